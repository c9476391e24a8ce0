/* silence: when a victim stopped answering polls, and when it answered again. It tells this from
 * the victim's own answers; what the other nodes say of it is in return.c. */
#include "schema/track/state.h"

/* Tells whether the return counts from the silence of the victims (track_steps.came_back_from). */
static bool return_counts_from_silence(const struct track *t)
{
	return t->steps.came_back && !interval_was_seen(t->steps.came_back_from);
}

struct interval silence_return_begins(const struct track *t)
{
	struct interval last = INTERVAL_NEVER;

	if (!t->steps.came_back)
		return interval_point(t->steps.start_issued_us);
	if (!return_counts_from_silence(t))
		return t->steps.came_back_from;
	track_each_victim (n, t) {
		if (!interval_was_seen(n->silent))
			return INTERVAL_NEVER;
		last = interval_last(last, n->silent);
	}
	return last;
}

/* ---- after each poll ---- */

static bool is_from_old_process(const struct track_node *n, const struct state_poll *poll)
{
	return poll->view && track_lists_old_process(poll->view, n);
}

/* Returns when the node stopped answering, if this poll is the first that it left unanswered. */
static struct interval since_last_answer(const struct track_node *n, const struct state_poll *poll)
{
	return (struct interval){n->answered_sent_us, poll->done_us};
}

static void note_served(const struct track *t, struct track_node *n, const struct state_poll *poll)
{
	/* The node may only have been slow when its polls timed out, if one is refused later. */
	bool is_better = n->served_until_timeout && !poll->has_timed_out && !track_has_start(t);

	if (is_from_old_process(n, poll)) {
		n->served = interval_not_until(poll->sent_us);
	} else if (n->served.lo_us != TRACK_NEVER && (!interval_was_seen(n->served) || is_better)) {
		n->served.hi_us = poll->done_us;
		n->served_until_timeout =
			poll->has_timed_out && t->version >= SINCE_TIMED_OUT_POLLS;
	}
}

static void note_refused(const struct track *t, struct track_node *n, const struct state_poll *poll)
{
	int64_t fault_us = t->steps.fault_issued_us;

	if (poll->is_answered || interval_was_seen(n->refused))
		return;
	/* A poll that failed before the fault was issued says nothing about the fault. */
	if (fault_us == TRACK_NEVER || poll->done_us < fault_us)
		return;
	n->refused = since_last_answer(n, poll);
}

static void note_booted(const struct track *t, struct track_node *n, const struct state_poll *poll)
{
	if (interval_was_seen(n->booted))
		return;
	/* The polls that have timed out before this answer may have found the node up, but slow. */
	if (poll->is_answered) {
		n->booted = (struct interval){n->turned_away_us, poll->done_us};
		return;
	}
	n->booted.lo_us = poll->sent_us;
	if (!poll->has_timed_out || t->version < SINCE_TIMED_OUT_POLLS)
		n->turned_away_us = poll->sent_us;
}

/* Nobody saw when the old process ended, so only the view tells which process answers. */
static void note_silent_or_booted_by_view(const struct track *t, struct track_node *n,
					  const struct state_poll *poll)
{
	bool was_silent = interval_was_seen(n->silent);

	if (was_silent && !is_from_old_process(n, poll)) {
		note_booted(t, n, poll);
	} else if (poll->is_answered) { /* The old process is still there. */
		n->silent = n->booted = INTERVAL_NEVER;
		n->turned_away_us = TRACK_NEVER;
	} else {
		n->silent = since_last_answer(n, poll);
	}
}

/* An answer before the return begins is the old process's, and one after it the new one's. */
static void note_silent_or_booted_by_time(const struct track *t, struct track_node *n,
					  const struct state_poll *poll)
{
	/* For nodes that come back by themselves, a replay knows this instant in advance. */
	int64_t return_us = silence_return_begins(t).hi_us;

	if (return_us != TRACK_NEVER && return_us < poll->done_us) {
		/* A poll that was under way at that instant may have reached either process. */
		if (poll->sent_us >= return_us)
			note_booted(t, n, poll);
	} else if (poll->is_answered) {
		n->silent = INTERVAL_NEVER;
	} else if (!interval_was_seen(n->silent)) {
		n->silent = since_last_answer(n, poll);
	}
}

void silence_note_poll(const struct track *t, struct track_node *victim,
		       const struct state_poll *poll)
{
	note_served(t, victim, poll);
	note_refused(t, victim, poll);
	if (return_counts_from_silence(t))
		note_silent_or_booted_by_view(t, victim, poll);
	else
		note_silent_or_booted_by_time(t, victim, poll);
}

/* ---- of all victims ---- */

/* Returns when both had happened. If one has not, the result has only a lower bound. */
static struct interval when_both_happened(struct interval a, struct interval b)
{
	struct interval last = interval_last(a, b);

	if (!interval_was_seen(a) || !interval_was_seen(b))
		last.hi_us = TRACK_NEVER;
	return last;
}

struct interval silence_all_refused(const struct track *t)
{
	const struct track_node *first = track_next(t, NULL, true);
	struct interval all = first ? first->refused : INTERVAL_NEVER;

	track_each_victim (n, t)
		all = when_both_happened(all, n->refused);
	return all;
}

struct interval silence_all_booted(const struct track *t)
{
	const struct track_node *first = track_next(t, NULL, true);
	struct interval all = first ? first->booted : INTERVAL_NEVER;

	track_each_victim (n, t)
		all = when_both_happened(all, n->booted);
	return all;
}

static bool was_silenced_by_fault(const struct track *t, const struct track_node *n)
{
	if (!interval_was_seen(n->refused))
		return false;
	/* One that has answered until after the start has had trouble of its own. */
	return t->version < SINCE_BOOT_NEEDS_SILENCE || n->refused.lo_us < t->steps.start_issued_us;
}

bool silence_any_was_away(const struct track *t)
{
	track_each_victim (n, t)
		if (was_silenced_by_fault(t, n) || interval_was_seen(track_process_end(t, n)))
			return true;
	return false;
}

bool silence_any_was_back_early(const struct track *t)
{
	if (!t->steps.came_back)
		return false;
	track_each_victim (n, t) {
		bool answered_again =
			interval_was_seen(n->refused) && !interval_was_seen(n->silent);

		if (answered_again && n->refused.hi_us < t->steps.came_back_from.hi_us)
			return true;
	}
	return false;
}
