#include "collector/inspect/logs/solve/solve.h"
#include <inttypes.h>

/* ---- the node goes down ---- */

/* The node went down at down_us or later. */
static void go_down(struct node_state *state, int64_t down_us)
{
	if (state->phase == NODE_DOWN)
		return;
	/* A start that ends without a master does not change since when the node is away. */
	if (!node_state_is_starting(state))
		state->down_us = down_us;
	if (state->phase == NODE_STARTED_SEEKING && state->is_new)
		restarts_end_joining(state, NULL);
	node_state_add_reign(state, down_us);
	if (node_state_is_seeking(state)) {
		if (down_us > state->outage.found_us)
			state->outage.found_us = down_us;
		state->earlier = node_state_whole_outage(state);
		state->has_earlier = true;
	} else if (state->master == state->node) {
		state->earlier = node_state_new_outage(state, down_us);
		state->earlier.is_restart = true;
		state->has_earlier = true;
	}
	state->phase = NODE_DOWN;
	state->master = NULL;
}

void restarts_on_stop(struct node_state *state, const struct past_event *event)
{
	node_state_add_trouble(state, TROUBLE_STOPPED, event->utc_us, event->utc_us);
	go_down(state, event->utc_us);
}

void restarts_on_start(struct node_state *state, const struct past_event *event)
{
	/* The line before may be unknown: it is in another file, or the newest line comes first. */
	int64_t last_sign_us =
		event->before_us > state->last_event_us ? event->before_us : state->last_event_us;

	if (state->died_us)
		last_sign_us = state->died_us;
	/* A process ran before this one, and nobody has stopped it, unless that is in missing days.
	 */
	if (last_sign_us && state->phase != NODE_DOWN &&
	    (event->before_us || event->utc_us - last_sign_us < PAST_GAP_US))
		node_state_add_trouble(state, state->died_us ? state->death : TROUBLE_CRASHED,
				       last_sign_us, event->utc_us);
	go_down(state, last_sign_us ? last_sign_us : event->utc_us);
	state->phase = NODE_STARTED;
	state->up_us = event->utc_us;
	state->lacks_start = false;
	state->died_us = 0;
}

void restarts_on_death(struct node_state *state, const struct past_event *event,
		       enum past_trouble_kind death)
{
	/* The launcher also reports a process that the kernel has killed. */
	if (state->died_us && state->death > death)
		return;
	state->died_us = event->utc_us;
	state->death = death;
}

void restarts_on_new_node(struct node_state *state, const struct past_event *event)
{
	/* The log begins while it waits, with lines that did not say so. */
	if (state->phase == NODE_SEEKING && state->term < 0 && !state->saw_loss) {
		state->phase = NODE_STARTED_SEEKING;
		state->down_us = state->up_us = state->outage.lost_us;
		state->lacks_start = true;
	}
	if (!node_state_is_starting(state)) {
		restarts_on_start(state, event);
		state->lacks_start = true;
	}
	state->is_new = true;
}

void restarts_on_end_of_log(struct node_state *state)
{
	if (!state->died_us)
		return;
	node_state_add_trouble(state, state->death, state->died_us, state->died_us);
	go_down(state, state->died_us);
}

/* ---- it waits to be let in ---- */

void restarts_end_joining(struct node_state *state, const struct past_event *found)
{
	struct past_outage wait = state->outage;

	wait.lacks_start = state->lacks_start;
	if (found) {
		node_state_end_outage(&wait, found);
		wait.proven_until_us = 0;
	}
	/* A node complains after it has sought a master for 10 s. Without that, it only booted. */
	if (wait.complaint && wait.found_us - wait.lost_us >= 10 * US_PER_S)
		vec_push(&state->past->joining, wait);
	state->phase = NODE_STARTED;
}

static bool is_next_term(const struct node_state *state, const struct past_event *found)
{
	return found->term == state->term + 1;
}

/* Returns true if the wait of a new process is part of an outage, and not only its own absence. */
static bool has_waited_in_outage(const struct node_state *state, const struct past_event *found)
{
	if (state->is_new || node_state_is_first_master(state, found))
		return false;
	if (found->term == state->term)
		return false;
	if (state->has_earlier && is_next_term(state, found))
		return true;
	return proof_covers_outage(&state->outage, found);
}

/* ---- it has a master again ---- */

/* A term only falls if the node has forgotten its cluster. */
static void warn_of_new_cluster(struct node_state *state, const struct past_event *found)
{
	char at[32];

	past_warn(state->past,
		  "%s was part of a new cluster at %s (its term was %" PRId64
		  ", previously %" PRId64 "); check whether its data directory was lost",
		  state->node, clock_second_text(found->utc_us, at), found->term, state->term);
}

/* Another master was elected while the node was down. Its log only tells between which instants. */
static void add_unseen_outage(struct node_state *state, const struct past_event *found)
{
	struct past_outage outage = node_state_new_outage(state, state->down_us);

	node_state_end_outage(&outage, found);
	outage.is_restart = true;
	node_state_add_outage(state, outage, 0, found->utc_us - state->down_us);
}

/* Adds the outage that began before the node went down, or in which its new process has waited.
 * has_end: it lasted until this master; if not, others may have come between. */
static void add_outage_with_restart(struct node_state *state, const struct past_event *found,
				    bool has_end)
{
	struct past_outage outage = node_state_whole_outage(state);
	int64_t lost_us = outage.lost_us < state->down_us ? outage.lost_us : state->down_us;
	int64_t most_us = INT64_MAX;

	if (has_end)
		node_state_end_outage(&outage, found);
	if (is_next_term(state, found) && state->term >= 0)
		most_us = found->utc_us - lost_us;
	node_state_add_outage(state, outage, outage.least_us, most_us);
}

bool restarts_on_master_found(struct node_state *state, const struct past_event *found)
{
	bool is_seeking = state->phase == NODE_STARTED_SEEKING;
	bool has_waited = is_seeking && has_waited_in_outage(state, found);
	/* After a larger step of the term, any number of masters may have come between. */
	bool has_end = has_waited || is_next_term(state, found);

	if (found->term < state->term)
		warn_of_new_cluster(state, found);
	if (has_waited)
		state->outage.found_us = found->utc_us;
	else if (is_seeking)
		restarts_end_joining(state, found);

	/* The master has stayed, so only this node was away. */
	if (found->term == state->term)
		return false;
	if (has_waited || state->has_earlier) {
		add_outage_with_restart(state, found, has_end);
		return has_end;
	}
	if (!has_end || !state->last_master)
		return false;
	add_unseen_outage(state, found);
	return true;
}
