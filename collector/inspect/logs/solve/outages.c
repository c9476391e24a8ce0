#include "collector/inspect/logs/solve/node_state.h"
#include "collector/inspect/logs/solve/solve.h"

/* ---- terms ---- */

/* Takes the term of an event. Notices if it falls and rises again within one file. */
static void set_term(struct node_state *state, const struct past_event *event)
{
	bool falls = event->term >= 0 && event->term < state->term;

	if (state->term_before_fall && event->term != state->term) {
		if (event->term >= state->term_before_fall && !state->fell_us)
			state->fell_us = state->term_us;
		state->term_before_fall = 0;
	}
	/* After a restart, the node may have lost its data; restarts.c warns of that. */
	if (falls && event->file == state->term_file && !node_state_was_down(state))
		state->term_before_fall = state->term;
	state->term = event->term;
	state->term_us = event->utc_us;
	state->term_file = event->file;
}

/* No outage accounts for the term of this event. If it has risen, an election is missing. */
static void note_term_jump(struct node_state *state, const struct past_event *event)
{
	if (state->term >= 0 && event->term > state->term)
		missing_add_jump(state->past, (struct past_jump){state->term, event->term,
								 state->term_us, event->utc_us});
}

/* ---- the node has no master ---- */

/* Adds an outage of this node alone: the master was in office all the time. */
static void add_lost_contact(struct node_state *state, struct past_outage outage,
			     const char *master, int64_t term)
{
	outage.new_master = master;
	outage.term = term;
	outage.proven_until_us = 0;
	vec_push(&state->past->lost_contact, outage);
}

/* Adds the outage that lasts, although the log does not say when the next master took office. won:
 * who that is, or NULL. */
static void add_unfinished_outage(struct node_state *state, const struct past_event *won)
{
	struct past_outage outage = node_state_whole_outage(state);

	if (won) {
		outage.new_master = won->master;
		outage.term = won->term;
	}
	if (outage.detail == DETAIL_REMOVED && !outage.proven_until_us)
		add_lost_contact(state, outage, outage.old_master, outage.old_term);
	else
		node_state_add_outage(state, outage, outage.least_us, INT64_MAX);
	state->has_earlier = false;
	if (state->phase == NODE_SEEKING)
		state->phase = NODE_SETTLED;
	else if (state->phase == NODE_STARTED_SEEKING)
		state->phase = NODE_STARTED;
}

/* Begins an outage at a line that is not the loss itself. */
static void begin_seeking(struct node_state *state, const struct past_event *event)
{
	state->outage = node_state_new_outage(state, event->utc_us);
	state->saw_loss = false;
	if (state->phase == NODE_STARTED) {
		state->outage.lost_us = state->up_us;
		state->phase = NODE_STARTED_SEEKING;
	} else {
		state->phase = NODE_SEEKING;
	}
}

/* A line shows the node without a master. */
static void on_no_master(struct node_state *state, const struct past_event *event)
{
	int64_t silence_us = event->is_request ? 10 * PAST_SILENCE_US : PAST_SILENCE_US;

	if (event->kind == PAST_WITHOUT && event->accepted_term == 0)
		restarts_on_new_node(state, event);
	if (state->phase == NODE_DOWN)
		return;
	/* Somebody has left out the lines about the master in between. */
	if (node_state_is_seeking(state) && !state->has_master_changes && !state->is_new &&
	    event->utc_us - state->outage.found_us > silence_us)
		add_unfinished_outage(state, NULL);
	if (!node_state_is_seeking(state)) {
		/* The line is late: the node has just found a master. */
		if (state->master && event->utc_us < state->term_us + PAST_DISORDER_US)
			return;
		begin_seeking(state, event);
	}
	state->outage.found_us = event->utc_us;
	if (state->outage.cause < event->cause)
		state->outage.cause = event->cause;
	if (!state->outage.complaint && (event->accepted_term >= 0 || event->n_blocking))
		state->outage.complaint = event;
}

/* Returns how long the node has waited for the checks that made it give up, at least. */
static int64_t time_of_checks_us(const struct past_event *gave_up)
{
	/* The last one may have taken longer than the others, because the node itself was slow. */
	const int64_t default_timeout_us = 10 * US_PER_S;
	const int64_t most_checks = 1000;
	int64_t last_us = gave_up->length_us;

	if (gave_up->n_timed_out < 1 || gave_up->n_timed_out > most_checks)
		return 0;
	return last_us + (gave_up->n_timed_out - 1) *
				 (last_us < default_timeout_us ? last_us : default_timeout_us);
}

/* Returns the line that says why the node has lost this master, or NULL. */
static const struct past_event *reason_of_loss(const struct node_state *state,
					       const struct past_event *loss)
{
	const struct past_event *gave_up = state->gave_up;

	if (!gave_up || gave_up->about != loss->about)
		return NULL;
	return loss->utc_us - gave_up->utc_us > PAST_SILENCE_US ? NULL : gave_up;
}

static void on_master_lost(struct node_state *state, const struct past_event *event)
{
	const struct past_event *reason = reason_of_loss(state, event);

	note_term_jump(state, event);
	node_state_add_reign(state, event->utc_us);
	state->master = NULL;
	state->last_master = event->about;
	set_term(state, event);
	/* A node that is being stopped loses its master, and waits for no other. */
	if (state->phase == NODE_DOWN)
		return;
	/* The master in between is not in the log. */
	if (node_state_is_seeking(state) &&
	    event->utc_us - state->outage.lost_us > PAST_DISORDER_US)
		add_unfinished_outage(state, NULL);

	state->outage = node_state_new_outage(state, event->utc_us);
	state->outage.old_version = event->version;
	state->outage.cause = event->cause;
	if (reason) {
		state->outage.cause = reason->cause;
		state->outage.detail = reason->detail;
		state->outage.n_checks = reason->n_checks;
		state->outage.checks_us = time_of_checks_us(reason);
	}
	state->saw_loss = true;
	state->has_earlier = false;
	state->phase = NODE_SEEKING;
}

/* ---- it finds one ---- */

/* Returns true if the node was the master and stood still. The others may have missed it since
 * then, and have had the next one before it could see that. */
static bool stood_still_as_master(const struct node_state *state, const struct past_event *found)
{
	const struct past_outage *outage = &state->outage;

	if (outage->old_master != state->node || found->master == state->node)
		return false;
	if (!state->paused_us || state->paused_us >= outage->lost_us)
		return false;
	return state->resumed_us > outage->lost_us - PAST_SILENCE_US;
}

/* The log lacks the loss, but a complaint shows that this master was already in office. */
static bool had_master_before(const struct node_state *state, const struct past_event *found)
{
	const struct past_event *complaint = state->outage.complaint;

	return !state->saw_loss && complaint && complaint->accepted_term == found->term;
}

/* Adds the outage of a node that has run since it lost its master. */
static void add_ended_outage(struct node_state *state, const struct past_event *found)
{
	struct past_outage outage = state->outage;
	int64_t least_us = found->utc_us - outage.lost_us;
	int64_t most_us = state->saw_loss ? least_us : INT64_MAX;

	/* If days are missing, only the time until its last complaint is sure. */
	if (past_last_line_us(state->past, state->node, outage.lost_us) < found->utc_us)
		least_us = outage.found_us - outage.lost_us;
	node_state_end_outage(&outage, found);
	if (outage.old_term == outage.term) {
		if (state->saw_loss)
			add_lost_contact(state, outage, found->master, found->term);
	} else if (had_master_before(state, found)) {
		add_lost_contact(state, outage, found->master, found->term);
	} else if (stood_still_as_master(state, found)) {
		outage.lost_us = state->paused_us;
		node_state_add_outage(state, outage, 0, found->utc_us - outage.lost_us);
	} else {
		node_state_add_outage(state, outage, least_us, most_us);
	}
}

/* Returns true if this master was elected just now, although the log has no outage before it. */
static bool shows_election(const struct node_state *state, const struct past_event *found)
{
	if (state->master)
		return found->term > state->term;
	if (state->is_new || node_state_is_first_master(state, found))
		return false;
	/* The log begins with the node taking office. */
	return state->term < 0 && found->master == state->node;
}

/* Adds an outage of unknown length if there must have been one. Returns true if it has. */
static bool add_outage_without_loss(struct node_state *state, const struct past_event *found)
{
	struct past_outage outage = node_state_new_outage(state, found->utc_us);

	if (!shows_election(state, found))
		return false;
	outage.old_master = state->master;
	node_state_end_outage(&outage, found);
	node_state_add_outage(state, outage, 0, INT64_MAX);
	return true;
}

static void on_master_found(struct node_state *state, const struct past_event *event)
{
	bool has_outage = false;

	/* The node goes from one master to the next in a single line. */
	if (state->phase == NODE_SETTLED && event->about) {
		struct past_event loss = *event;

		loss.cause = CAUSE_UNKNOWN;
		loss.term = state->term;
		loss.version = -1;
		on_master_lost(state, &loss);
	}
	if (state->phase == NODE_SEEKING && !node_state_is_first_master(state, event)) {
		add_ended_outage(state, event);
		has_outage = true;
	} else if (node_state_was_down(state)) {
		has_outage = restarts_on_master_found(state, event);
	}
	if (!has_outage)
		has_outage = add_outage_without_loss(state, event);
	if (!has_outage)
		note_term_jump(state, event);

	set_term(state, event);
	state->phase = NODE_SETTLED;
	state->has_earlier = state->is_new = false;
	state->gave_up = NULL;
	state->died_us = 0;
	state->master = state->last_master = event->master;
}

/* ---- it wins an election ---- */

static void add_deposed(struct node_state *state, const struct past_event *won)
{
	vec_push(&state->past->deposed, (struct past_deposed){won->node, won->utc_us, won->term});
}

/* Somebody has kept only the lines of winners, so each has taken office, as far as we know. */
static void assume_winner_took_office(struct node_state *state)
{
	if (node_state_is_seeking(state))
		add_unfinished_outage(state, state->won);
}

/* Settles what became of the node's last win: it was deposed, unless event shows it in office. */
static void settle_last_win(struct node_state *state, const struct past_event *event)
{
	const struct past_event *won = state->won;

	if (!won)
		return;
	if (!state->has_master_changes)
		assume_winner_took_office(state);
	else if (event->term != won->term || event->master != won->master)
		add_deposed(state, won);
	state->won = NULL;
}

static void on_election_won(struct node_state *state, const struct past_event *event)
{
	settle_last_win(state, event);
	/* Another thread writes who has won, so a newer master may be in office already. */
	if (event->term < state->term && !node_state_was_down(state))
		add_deposed(state, event);
	if (event->term <= state->term)
		return;
	state->won = event;
	if (!node_state_was_down(state))
		on_no_master(state, event);
	/* A node that has missed a master seldom wins; winners.c finds the exceptions. */
	if (node_state_is_seeking(state) && !state->is_new) {
		state->outage.proven_until_us = event->utc_us;
		state->outage.won = event;
	}
}

static void on_commit_failed(struct node_state *state, const struct past_event *event)
{
	if (!state->won)
		return;
	add_deposed(state, state->won);
	state->won = NULL;
	on_no_master(state, event);
}

/* ---- other lines ---- */

static void on_other_node_left(struct node_state *state, const struct past_event *event)
{
	/* Only the master removes nodes, so this tells who it is if nothing else has. */
	if (state->phase == NODE_SETTLED && state->term < 0 && event->term >= 0) {
		state->master = state->last_master = state->node;
		set_term(state, event);
	}
}

static void on_pause(struct node_state *state, const struct past_event *event)
{
	state->paused_us = event->utc_us - event->length_us;
	state->resumed_us = event->utc_us;
	node_state_add_trouble(state, event->kind == PAST_PAUSED ? TROUBLE_PAUSED : TROUBLE_FROZEN,
			       state->paused_us, state->resumed_us);
}

/* ---- one node after another ---- */

static void on_event(struct node_state *state, const struct past_event *event)
{
	switch (event->kind) {
	case PAST_WON:
		on_election_won(state, event);
		break;
	case PAST_FAILED:
		on_commit_failed(state, event);
		break;
	case PAST_FOUND:
		settle_last_win(state, event);
		on_master_found(state, event);
		break;
	case PAST_LOST:
		on_master_lost(state, event);
		break;
	case PAST_WITHOUT:
		/* Programs repeat old errors, so these only count if there is nothing better. */
		if (!event->is_request || !state->has_master_changes)
			on_no_master(state, event);
		break;
	case PAST_GAVE_UP:
		state->gave_up = event;
		/* Somebody has left out the line of the loss. */
		if (!state->has_master_changes)
			on_master_lost(state, event);
		break;
	case PAST_STOPPING:
		restarts_on_stop(state, event);
		break;
	case PAST_STARTED:
		restarts_on_start(state, event);
		break;
	case PAST_KILLED:
		restarts_on_death(state, event, TROUBLE_KILLED);
		break;
	case PAST_PAUSED:
	case PAST_FROZEN:
		on_pause(state, event);
		break;
	case PAST_LEFT:
		on_other_node_left(state, event);
		break;
	case PAST_PROBLEM:
		if (event->problem == PROBLEM_FATAL_ERROR)
			restarts_on_death(state, event, TROUBLE_CRASHED);
		break;
	case PAST_JOINED:
	case PAST_WAITING:
	case PAST_REMOVED:
	case PAST_ADDED:
	case PAST_ROLE:
		break; /* These are for departures.c, stalls.c and absent.c. */
	}
}

/* An outage lasts to the end of the log if the node complains of it until then. */
static void extend_outage_to_last_line(struct node_state *state)
{
	struct past_outage *outage = &state->outage;
	int64_t last_us = past_last_line_us(state->past, state->node, outage->found_us);

	outage->is_last = last_us - outage->found_us < PAST_SILENCE_US;
	if (outage->is_last)
		outage->found_us = last_us;
}

static void on_end_of_log(struct node_state *state)
{
	char at[32];

	if (state->fell_us)
		past_warn(state->past,
			  "the term in the log of %s goes backwards at %s; if two clusters write "
			  "to the same log, give each its own file",
			  state->node, clock_second_text(state->fell_us, at));
	restarts_on_end_of_log(state);
	if (state->won && !state->has_master_changes)
		assume_winner_took_office(state);
	node_state_add_reign(state, past_last_line_us(state->past, state->node, state->term_us));
	if (node_state_is_seeking(state))
		extend_outage_to_last_line(state);
	if (state->phase == NODE_STARTED_SEEKING && state->is_new)
		restarts_end_joining(state, NULL);
	if (node_state_has_outage(state))
		add_unfinished_outage(state, NULL);
}

/* Goes through the n events of one node. */
static void follow_node(struct past *past, const struct past_event *events, size_t n)
{
	struct node_state state = {.past = past, .node = events->node, .term = -1};

	for (size_t i = 0; i < n; i++)
		if (events[i].kind == PAST_FOUND || events[i].kind == PAST_LOST)
			state.has_master_changes = true;
	for (size_t i = 0; i < n; i++) {
		on_event(&state, &events[i]);
		state.last_event_us = events[i].utc_us;
	}
	on_end_of_log(&state);
}

void outages_find(struct past *past)
{
	past_each_node(past, follow_node);
}
