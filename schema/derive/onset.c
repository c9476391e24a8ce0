/* Each piece of evidence gives a moment at which the node still worked, or one by which it had
 * stopped. Begin with onset_of_round, at the end. */
#include "schema/derive/onset.h"
#include "schema/derive/derive.h"
#include "schema/types/fault.h"

/* Stands for an upper bound that the evidence does not give. */
#define UNBOUNDED INT64_MAX
/* The polls within this time around a request show how quickly the nodes respond. */
#define NEARBY_US INT64_C(1000000)

/* ---- what the polls show ---- */

/* Returns by when a working node would have responded to a request. It is UNBOUNDED unless the
 * survivors respond promptly, because silence then shows nothing. */
static int64_t response_due_us(const struct onset_round *round, int64_t sent_us)
{
	const struct trial_rows *rows = round->rows;
	int64_t slowest_us = 0;
	bool has_later_response = false;

	vec_for (sample, &rows->samples) {
		bool is_later = sample_done_us(rows, sample) > sent_us;

		if (!sample->view || sample_done_us(rows, sample) < sent_us - NEARBY_US ||
		    sample_sent_us(rows, sample) > sent_us + NEARBY_US)
			continue;
		/* A paused node responds once it is resumed. */
		if (is_later && track_is_victim(round->track, sample->node))
			continue;
		slowest_us = track_max(slowest_us, sample->took_us);
		has_later_response |= sample_sent_us(rows, sample) > sent_us;
	}
	return has_later_response ? sent_us + 2 * slowest_us : UNBOUNDED;
}

/* Tells whether the survivors could not be reached either, as in a gap of rejoin's own network. */
static bool have_survivors_failed(const struct onset_round *round, int64_t sent_us)
{
	const struct trial_rows *rows = round->rows;
	bool has_failure = false;

	if (rows->version < SINCE_REFUSALS_IN_GAPS)
		return false;
	vec_for (sample, &rows->samples) {
		int64_t after_us = sample_sent_us(rows, sample) - sent_us;

		if (after_us < 0 || after_us > NEARBY_US ||
		    track_is_victim(round->track, sample->node))
			continue;
		if (sample->outcome == SAMPLE_OK || sample->outcome == SAMPLE_HTTP_ERROR)
			return false;
		has_failure |= sample->outcome == SAMPLE_NET_ERROR;
	}
	return has_failure;
}

/* Returns when the last poll was sent that the victim answered despite this step. */
static int64_t last_answer_us(const struct onset_round *round, const struct trial_step_row *step)
{
	/* A stop that was given up may still come after its undo. */
	if (step->role == STEP_ENDS)
		return track_served_until(round->track, step->node).lo_us;
	return rows_last_answer_us(round->rows, step->node, round->end_us);
}

/* What the victim's polls show after its last answer. */
struct silence {
	int64_t refused_us; /* It had closed its port, or a new process responded. */
	int64_t hung_us;    /* It had left a poll waiting while the survivors responded. */
};

static struct silence find_silence(const struct onset_round *round,
				   const struct trial_step_row *step, int64_t answered_us)
{
	const struct trial_rows *rows = round->rows;
	struct silence silence = {UNBOUNDED, UNBOUNDED};

	vec_for (sample, &rows->samples) {
		int64_t sent_us = sample_sent_us(rows, sample);
		int64_t done_us = sample_done_us(rows, sample), due_us;

		if (sample->node != step->node || sent_us <= answered_us ||
		    done_us <= step->issued_us)
			continue;
		if (step->role == STEP_SILENCES && sent_us > round->end_us)
			break;
		if (silence.refused_us == UNBOUNDED && sample->outcome == SAMPLE_NET_ERROR &&
		    have_survivors_failed(round, sent_us))
			continue;
		/* A connection to a dead machine may also fail after seconds of waiting. */
		if (sample->outcome != SAMPLE_TIMEOUT &&
		    !(sample->view && step->role != STEP_ENDS)) {
			silence.refused_us = track_min(silence.refused_us, done_us);
			if (sample->took_us < ONSET_QUICK_US)
				continue;
		}
		due_us = response_due_us(round, track_max(sent_us, step->issued_us));
		if (due_us < done_us) {
			silence.hung_us = due_us;
			break;
		}
	}
	return silence;
}

static bool names_old_master(const struct onset_round *round, const struct snapshot *view)
{
	return view->term == round->term && track_master_of(round->track, view) == round->master;
}

/* Tells whether the node names the old master in a poll that was sent after since_us. */
static bool still_follows(const struct onset_round *round, int node, int64_t since_us)
{
	vec_for (sample, &round->rows->samples)
		if (sample->node == node && sample->view &&
		    sample_sent_us(round->rows, sample) >= since_us &&
		    names_old_master(round, sample->view))
			return true;
	return false;
}

/* Returns when the first node lost the old master for good. */
static struct interval master_lost(const struct onset_round *round)
{
	vec_for (change, track_master_changes(round->track)) {
		/* Another victim loses its master by its own fault. */
		if (change->node != round->master && track_is_victim(round->track, change->node))
			continue;
		if (change->at.hi_us > round->issued_us && names_old_master(round, change->from) &&
		    !still_follows(round, change->node, change->at.hi_us))
			return change->at;
	}
	return (struct interval){UNBOUNDED, UNBOUNDED};
}

/* Returns by when the driver had seen the process exit. */
static int64_t exit_seen_us(const struct onset_round *round, const struct trial_step_row *step)
{
	if (!interval_was_seen(step->gone) || step_row_assumes_exit(step) ||
	    round->rows->has[INCIDENT_END_EARLY])
		return UNBOUNDED;
	return step->gone.hi_us;
}

/* ---- what the updates show ---- */

struct updates {
	int64_t worked_us;  /* The old master accepted one that was sent then; TRACK_NEVER: none. */
	int64_t slowest_us; /* of those that it accepted */
	int64_t stalled_us; /* It would have accepted a later one by then. */
	int64_t stopped_us; /* The same, but only of updates that prove an outage. */
};

static bool is_of_round(const struct onset_round *round, const struct change_row *update)
{
	return update->sent_us >= round->issued_us && update->sent_us <= round->end_us;
}

/* A node passes an update on to the master that it names. So if it still names the old master
 * afterwards, no other can have accepted the update. */
static void note_accepted(const struct onset_round *round, struct updates *updates)
{
	vec_for (update, &round->rows->old_master_changes) {
		if (!update->acked || !is_of_round(round, update) ||
		    update->done_us > round->end_us)
			continue;
		if (!still_follows(round, update->node, update->done_us))
			break;
		updates->worked_us = update->sent_us;
		updates->slowest_us =
			track_max(updates->slowest_us, update->done_us - update->sent_us);
	}
}

static void note_stalled(const struct onset_round *round, const change_rows *all,
			 int64_t slow_until_us, struct updates *updates)
{
	vec_for (update, all) {
		int64_t sent_us = update->sent_us, due_us, waited_until_us;

		if (!is_of_round(round, update) || sent_us <= updates->worked_us ||
		    update->done_us - sent_us < ONSET_QUICK_US)
			continue;
		due_us = track_max(response_due_us(round, sent_us),
				   sent_us + 2 * updates->slowest_us);
		waited_until_us = stall_earliest_end_us(round->rows, sent_us, update->done_us);
		if (due_us >= waited_until_us || !still_follows(round, update->node, due_us))
			continue;
		updates->stalled_us = track_min(updates->stalled_us, due_us);
		if (sent_us > slow_until_us)
			updates->stopped_us = track_min(updates->stopped_us, due_us);
	}
}

/* An update that was sent until slow_until_us may have stalled because the master was busy. */
static struct updates read_updates(const struct onset_round *round, int node, int64_t slow_until_us)
{
	struct updates updates = {
		.worked_us = TRACK_NEVER, .stalled_us = UNBOUNDED, .stopped_us = UNBOUNDED};

	if (node != round->master)
		return updates;
	note_accepted(round, &updates);
	note_stalled(round, &round->rows->old_master_changes, slow_until_us, &updates);
	note_stalled(round, &round->rows->changes, slow_until_us, &updates);
	return updates;
}

/* ---- weighing them ---- */

static struct onset onset_at(struct interval at)
{
	return (struct onset){.arrival = at, .outage = at};
}

/* Ignores a bound that lies before a moment at which the node was seen to work. */
static void apply_bound(struct interval *at, int64_t hi_us)
{
	if (hi_us >= at->lo_us)
		at->hi_us = track_min(at->hi_us, hi_us);
}

/* Everything that is known about one victim. */
struct evidence {
	enum action action;
	const struct trial_step_row *step;
	int64_t answered_us, exit_us;
	struct silence silence;
	struct updates updates;
	struct interval master_lost;
};

/* Returns until when the polls suggest that the fault had not arrived; TRACK_NEVER: they cannot
 * tell. */
static int64_t unaffected_until_us(const struct onset_round *round, const struct evidence *e)
{
	if (round->rows->version < SINCE_SLOW_UPDATES || action_leaves_http(e->action))
		return TRACK_NEVER;
	/* A delayed stop gets updates at any time, so also between the last response and the exit.
	 */
	if (e->action == ACTION_STOP)
		return track_min(e->silence.refused_us, e->silence.hung_us);
	return e->answered_us;
}

/* Returns when the victim's HTTP port showed the fault. */
static struct interval port_affected(const struct evidence *e)
{
	struct interval at = {e->step->issued_us, UNBOUNDED};
	int64_t answered_us = track_min(e->answered_us, e->master_lost.lo_us);

	/* Responses prove nothing if the fault leaves the port open, or if updates had stalled long
	 * before the last one. A stop script may block the transport port first. */
	if (!action_leaves_http(e->action) && answered_us > at.lo_us &&
	    answered_us - ONSET_QUICK_US <= e->updates.stalled_us)
		at.lo_us = answered_us;
	apply_bound(&at, track_min(e->silence.refused_us, e->silence.hung_us));
	apply_bound(&at, e->exit_us);
	return at;
}

/* Tells whether a master may have stayed in office for long after it closed its port. */
static bool is_slow_shutdown(const struct trial_rows *rows, const struct evidence *e,
			     struct interval port)
{
	struct interval left = interval_first(e->master_lost, interval_point(e->exit_us));
	int64_t closed_us = port.hi_us, earliest_us = closed_us;

	if (e->action != ACTION_STOP || e->updates.stopped_us < closed_us)
		return false;
	if (e->updates.worked_us > closed_us)
		return true;
	if (left.hi_us == UNBOUNDED)
		return false;
	/* A long gap in the polls may hide the beginning or the end of a slow shutdown. */
	if (rows->version >= SINCE_GAPS_IN_SHUTDOWN && closed_us < left.hi_us)
		earliest_us = port.lo_us;
	else if (rows->version >= SINCE_STALLS_IN_SHUTDOWN)
		earliest_us = stall_earliest_end_us(rows, port.lo_us, closed_us);
	return left.lo_us - ONSET_QUICK_US > closed_us || left.hi_us - NEARBY_US > earliest_us;
}

/* A command may return before its effect, so its return only counts for want of better evidence.
 * The exit of a process always shows in the polls. */
static bool needs_word_of_command(const struct evidence *e)
{
	if (e->action == ACTION_STOP || e->action == ACTION_KILL || e->step->failed)
		return false;
	return e->silence.hung_us == UNBOUNDED && e->updates.stopped_us == UNBOUNDED;
}

static struct onset weigh_evidence(const struct onset_round *round, const struct evidence *e)
{
	struct interval call = interval_point(round->issued_us), port = port_affected(e), at;
	bool is_slow = e->step->node == round->master && is_slow_shutdown(round->rows, e, port);

	/* rejoin signals its own nodes itself, so the call is the arrival. */
	if (round->rows->is_local && !is_slow)
		return onset_at(call);

	at = (struct interval){track_max(port.lo_us, e->updates.worked_us), UNBOUNDED};
	/* A closed port does not end a slow shutdown, but a port that hangs does. */
	apply_bound(&at, is_slow ? e->silence.hung_us : port.hi_us);
	apply_bound(&at, e->updates.stopped_us);
	apply_bound(&at, e->exit_us);
	apply_bound(&at, e->master_lost.hi_us);
	if (needs_word_of_command(e))
		apply_bound(&at, e->step->done_us);

	if (!is_slow)
		return onset_at(at.hi_us == UNBOUNDED ? call : at);
	/* The trial may have given up before the master left. */
	if (at.hi_us == UNBOUNDED)
		at.hi_us = at.lo_us;
	return (struct onset){.arrival = round->rows->is_local ? call : port,
			      .outage = at,
			      .is_in_doubt = e->updates.worked_us < port.hi_us};
}

static struct onset onset_of_step(const struct onset_round *round,
				  const struct trial_step_row *step)
{
	enum fault fault = fault_by_name(round->rows->fault);
	struct evidence e = {.action = fault == N_FAULTS ? ACTION_NOOP : fault_rows[fault].action,
			     .step = step,
			     .answered_us = last_answer_us(round, step),
			     .exit_us = exit_seen_us(round, step),
			     .master_lost = master_lost(round)};

	e.silence = find_silence(round, step, e.answered_us);
	e.updates = read_updates(round, step->node, unaffected_until_us(round, &e));
	return weigh_evidence(round, &e);
}

struct onset onset_of_round(const struct onset_round *round)
{
	struct interval call = interval_point(round->issued_us), first = INTERVAL_NO_EVENT;
	struct onset of_master = onset_at(INTERVAL_NEVER);

	vec_for (step, &round->rows->steps) {
		struct onset onset;

		if (!onset_round_has_step(round, step))
			continue;
		/* The exclusion of a master is a request, and begins the election. */
		if (step->role == STEP_VOTE && step->node == round->master)
			return onset_at(call);
		if (step->role == STEP_VOTE)
			continue;
		onset = onset_of_step(round, step);
		first = interval_first(first, onset.arrival);
		if (step->node == round->master)
			of_master = onset;
	}
	if (!interval_was_seen(first))
		first = call;
	if (!interval_was_seen(of_master.outage))
		return onset_at(first);

	/* A master also stops working once the other victims have taken its quorum. */
	if (round->rows->rounds.v[round->number].takes_quorum)
		of_master.outage.lo_us = track_max(
			first.lo_us, read_updates(round, round->master, TRACK_NEVER).worked_us);
	if (round->rows->version >= SINCE_LASTING_QUORUM)
		of_master.outage = interval_after(of_master.outage, of_master.outage.lo_us);
	of_master.arrival = first;
	return of_master;
}
