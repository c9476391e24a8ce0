#include "collector/inspect/logs/solve/node_state.h"
#include "collector/inspect/logs/solve/solve.h"

struct past_outage node_state_new_outage(const struct node_state *state, int64_t at_us)
{
	return (struct past_outage){
		.node = state->node,
		.old_master = state->last_master,
		.old_term = state->term,
		.term = -1,
		.old_version = -1,
		.lost_us = at_us,
		.found_us = at_us,
		.n_checks = -1,
	};
}

struct past_outage node_state_whole_outage(const struct node_state *state)
{
	struct past_outage whole = state->has_earlier ? state->earlier : state->outage;
	const struct past_outage *now = &state->outage;

	if (!node_state_is_seeking(state))
		return whole;
	whole.found_us = now->found_us;
	whole.is_last = now->is_last;
	whole.least_us += now->found_us - now->lost_us;
	if (whole.cause < now->cause)
		whole.cause = now->cause;
	if (whole.proven_until_us < now->proven_until_us)
		whole.proven_until_us = now->proven_until_us;
	if (now->won)
		whole.won = now->won;
	if (!whole.complaint)
		whole.complaint = now->complaint;
	return whole;
}

void node_state_end_outage(struct past_outage *outage, const struct past_event *found)
{
	outage->found = found;
	outage->found_us = found->utc_us;
	outage->new_master = found->master;
	outage->term = found->term;
	if (proof_covers_outage(outage, found))
		outage->proven_until_us = found->utc_us;
}

void node_state_add_outage(struct node_state *state, struct past_outage outage, int64_t least_us,
			   int64_t most_us)
{
	outage.least_us = least_us;
	outage.most_us = most_us;
	if (past_is_exact(&outage))
		vec_push(&state->past->exact_outages, outage);
	else
		vec_push(&state->past->open_outages, outage);
}

void node_state_add_trouble(struct node_state *state, enum past_trouble_kind kind, int64_t from_us,
			    int64_t to_us)
{
	int64_t term = state->master ? state->term : -1;

	vec_push(&state->past->troubles,
		 (struct past_trouble){kind, state->node, term, from_us, to_us});
}

void node_state_add_reign(struct node_state *state, int64_t to_us)
{
	if (state->master == state->node)
		vec_push(&state->past->reigns,
			 (struct past_reign){state->node, state->term, state->term_us, to_us});
}
