#include "collector/inspect/logs/solve/periods.h"
#include "collector/inspect/logs/solve/solve.h"

/* What is known at some line of a node's log. */
struct reader {
	const struct past *past;
	periods *all;
	struct period now;
	uint32_t node_id;
	int n_members;	  /* master-eligible ones, in the node's last state; 0: not known */
	bool has_started; /* this process has not applied a state yet */
	bool has_won_alone;
	int64_t stopped_us,
		failed_us; /* when this process was stopped, or failed to start; 0: not */
};

static bool has_no_master(const struct reader *reader)
{
	return reader->now.state == PERIOD_SEEKING || reader->now.state == PERIOD_DOWN;
}

/* Ends the period at to_us, and begins one of this state at from_us. */
static void begin_period(struct reader *reader, int64_t to_us, enum period_state state,
			 int64_t from_us)
{
	struct period old = reader->now;

	old.to_us = to_us;
	old.node_id = reader->node_id;
	if (old.state != PERIOD_UNKNOWN)
		vec_push(reader->all, old);
	reader->now = (struct period){.node = old.node,
				      .state = state,
				      .from_us = from_us,
				      .to_us = from_us,
				      .master = old.master,
				      .term = old.term,
				      .version = old.version,
				      .last = old.last,
				      .n_last_members = reader->n_members};
}

/* The node may have followed a master in lines that are missing. */
static void forget_period(struct reader *reader)
{
	reader->now = (struct period){.node = reader->now.node, .term = -1, .version = -1};
	reader->n_members = 0;
}

/* ---- it loses its master ---- */

static void on_master_lost(struct reader *reader, const struct past_event *event)
{
	if (!reader->stopped_us) {
		if (has_no_master(reader))
			forget_period(reader);
		reader->now.state = PERIOD_FOLLOWING;
		reader->now.term = event->term;
		begin_period(reader, event->utc_us, PERIOD_SEEKING, event->utc_us);
		reader->now.cause = event->cause;
	}
	reader->now.master = event->about;
	reader->now.term = event->term;
	reader->now.version = event->version;
}

static void on_complaint(struct reader *reader, const struct past_event *event)
{
	const struct past_event *before = reader->now.complaint;

	/* The line may be late, and the node may just have found a master. */
	if (reader->now.state == PERIOD_FOLLOWING &&
	    event->utc_us < reader->now.from_us + PAST_DISORDER_US)
		return;
	if (before && before->version != event->version &&
	    event->utc_us - before->utc_us > PAST_SILENCE_US) {
		begin_period(reader, before->utc_us, PERIOD_UNKNOWN, 0);
		forget_period(reader);
	}
	if (!has_no_master(reader))
		begin_period(reader, reader->now.to_us, PERIOD_SEEKING, event->utc_us);
	reader->now.complaint = event;
	if (event->accepted_term == reader->now.term)
		reader->now.version = event->version;
}

/* The node was running at sign_us, and has been down since event at the latest. */
static void go_down(struct reader *reader, int64_t sign_us, const struct past_event *event)
{
	/* The process that failed to start was a second one, and the first went on. */
	if (reader->failed_us && sign_us > reader->failed_us + PAST_EXIT_US)
		forget_period(reader);
	if (!has_no_master(reader)) {
		if (sign_us < reader->now.to_us)
			sign_us = reader->now.to_us;
		begin_period(reader, sign_us, PERIOD_DOWN, event->utc_us);
		reader->now.last_sign_us = reader->now.term >= 0 ? sign_us : 0;
	}
	reader->now.state = PERIOD_DOWN;
	reader->now.was_down = true;
}

static void on_start(struct reader *reader, const struct past_event *event)
{
	go_down(reader, event->before_us, event);
	reader->now.state = PERIOD_SEEKING;
	reader->has_started = true;
	reader->stopped_us = reader->failed_us = 0;
}

/* ---- it applies a state ---- */

/* Counts the members. Only the first state of a process lists them all; later lines list changes.
 */
static void count_members(struct reader *reader, const struct past_event *event, bool is_list_next)
{
	if (event->kind == PAST_FOUND) {
		if (reader->has_started)
			reader->n_members = is_list_next;
		if (reader->has_won_alone && event->master == event->node)
			reader->n_members = 1;
		reader->has_started = reader->has_won_alone = false;
	} else if (reader->n_members && event->role != ROLE_NOT_ELIGIBLE) {
		reader->n_members += event->kind == PAST_ADDED ? 1 : -1;
	}
}

static bool is_first_master(const struct period *period, const struct past_event *found)
{
	if (period->complaint && period->complaint->accepted_term == 0)
		return true;
	return period->term < 0 ? past_is_first_master(found) : found->term < period->term;
}

static void on_state_applied(struct reader *reader, const struct past_event *event)
{
	bool is_stopping = reader->stopped_us && event->utc_us - reader->stopped_us < PAST_EXIT_US;
	bool is_found = event->kind == PAST_FOUND;

	/* Unless it finds a master after none, it has had one before this line. */
	if (has_no_master(reader) && is_found && !event->about &&
	    !is_first_master(&reader->now, event))
		reader->now.found = event;
	else if (has_no_master(reader))
		reader->now.state = PERIOD_UNKNOWN;
	if (is_found || reader->now.state != PERIOD_FOLLOWING)
		begin_period(reader, event->utc_us, PERIOD_FOLLOWING, event->utc_us);
	if (is_found) {
		reader->now.found = event;
		reader->now.master = event->master;
	}
	reader->now.term = event->term;
	reader->now.version = event->version;
	reader->now.last = event;
	/* A node that is being stopped still takes part for a moment. */
	if (is_stopping)
		go_down(reader, event->utc_us, event);
	else
		reader->stopped_us = reader->failed_us = 0;
}

/* The members of a state follow the line of its master one by one. */
static void note_found_members(struct reader *reader, const struct past_event *event)
{
	struct period *before = reader->all->n ? &reader->all->v[reader->all->n - 1] : NULL;

	if (before && before->node == event->node && before->state != PERIOD_FOLLOWING &&
	    before->found && before->found->version == event->version)
		before->n_found_members = reader->n_members;
}

/* ---- the whole log ---- */

/* Returns true if the node's next state shows that it has had no master since its last one. */
static bool continues_term(const struct period *period, const struct past_event *event,
			   const struct past_event *end)
{
	for (; event < end && period->term >= 0; event++) {
		if (event->kind == PAST_FOUND)
			return event->term == period->term + 1;
		if (event->kind == PAST_WITHOUT && event->accepted_term >= 0)
			return event->accepted_term == period->term;
	}
	return false;
}

/* A quiet node, or one that is down, writes nothing for days. But files may be missing, too. */
static void allow_for_missing_days(struct reader *reader, const struct past_event *event,
				   const struct past_event *end)
{
	int64_t last_us;

	if (event->utc_us - event[-1].utc_us <= PAST_GAP_US)
		return;
	last_us = past_last_line_us(reader->past, event->node, event[-1].utc_us);
	if (last_us >= event->utc_us)
		return;
	if (event->file == event[-1].file && reader->now.state != PERIOD_SEEKING)
		return;
	reader->n_members = 0;
	if (has_no_master(reader) && !continues_term(&reader->now, event, end))
		forget_period(reader);
}

static void on_event(struct reader *reader, const struct past_event *event,
		     const struct past_event *end)
{
	if (past_is_applied(event)) {
		count_members(reader, event,
			      event + 1 < end && event[1].kind == PAST_ADDED &&
				      event[1].version == event->version);
		/* The line may be cut off before its term. */
		if (event->version >= 0)
			on_state_applied(reader, event);
		note_found_members(reader, event);
	} else if (event->kind == PAST_LOST) {
		on_master_lost(reader, event);
	} else if (event->kind == PAST_WITHOUT &&
		   (event->accepted_term >= 0 || event->n_blocking)) {
		on_complaint(reader, event);
	} else if (event->kind == PAST_WON) {
		reader->has_won_alone = event->n_votes == 1;
	} else if (event->kind == PAST_STARTED) {
		on_start(reader, event);
	} else if (event->kind == PAST_STOPPING ||
		   (event->problem == PROBLEM_FATAL_ERROR && !event->lacks_time)) {
		go_down(reader, event->utc_us, event);
		reader->stopped_us = event->utc_us;
	} else if (event->problem == PROBLEM_FAILED_START && has_no_master(reader)) {
		reader->now.state = PERIOD_DOWN;
		reader->failed_us = event->utc_us;
	}
	reader->now.to_us = event->utc_us;
}

static void on_end_of_log(struct reader *reader)
{
	struct period *now = &reader->now;
	int64_t last_us = past_last_line_us(reader->past, now->node, now->to_us);

	/* Another log shows that the node is back. */
	if (now->was_down && !absent_node(reader->past, now->node))
		return;
	/* A node that seeks a master says so again and again. */
	if (now->state == PERIOD_SEEKING && last_us - now->to_us >= PAST_SILENCE_US)
		last_us = now->to_us;
	else
		now->ends_log = true;
	begin_period(reader, last_us, PERIOD_UNKNOWN, 0);
}

/* Returns the last id that any log has for the node, or 0. */
static uint32_t find_node_id(const struct past *past, const char *node)
{
	const struct past_event *last = NULL;

	vec_for (event, &past->events)
		if (event->kind == PAST_ROLE && event->about == node &&
		    (!last || event->utc_us > last->utc_us))
			last = event;
	if (!last)
		return 0;
	/* A node that was renamed only seems to stay down. */
	vec_for (event, &past->events)
		if (event->kind == PAST_ROLE && event->node_id == last->node_id &&
		    event->about != node)
			return 0;
	return last->node_id;
}

void periods_find(const struct past *past, periods *ret_periods)
{
	for (size_t first = 0, n; first < past->events.n; first += n) {
		const struct past_event *events = &past->events.v[first];
		struct reader reader = {.past = past, .all = ret_periods, .now.node = events->node};

		reader.node_id = find_node_id(past, events->node);
		n = past_count_events_of_node(past, first);
		forget_period(&reader);
		for (size_t i = 0; i < n; i++) {
			if (i)
				allow_for_missing_days(&reader, &events[i], events + n);
			on_event(&reader, &events[i], events + n);
		}
		on_end_of_log(&reader);
	}
}
