/* Where the times began before 1.7. verify needs these rules for the trials of those versions, so
 * they must not change. */
#include "schema/derive/onset.h"
#include "schema/types/fault.h"

/* Returns when the old process stopped answering, for a command that has worked. The track only
 * knows that if it answered at least once after the call. Otherwise the node may have been slow
 * already, so a poll that times out only counts if it was to vanish. */
static struct interval served_until(const struct trial_rows *rows, const struct track *track,
				    const struct trial_step_row *step, enum action action)
{
	struct interval served = track_served_until(track, step->node);

	if (served.lo_us != TRACK_NEVER)
		return served;
	vec_for (sample, &rows->samples) {
		int64_t done_us = rows->base_us + sample->done_us;

		if (sample->node != step->node || done_us <= step->issued_us)
			continue;
		if (sample->outcome != SAMPLE_TIMEOUT || action == ACTION_VANISH)
			return (struct interval){step->issued_us, done_us};
	}
	return (struct interval){step->issued_us, step->done_us};
}

/* True if the poll of a survivor has timed out while the command ran. */
static bool is_other_node_slow(const struct trial_rows *rows, const struct track *track,
			       const struct trial_step_row *step)
{
	vec_for (sample, &rows->samples) {
		int64_t done_us = rows->base_us + sample->done_us;

		if (done_us < step->issued_us || done_us - sample->took_us > step->done_us)
			continue;
		if (sample->outcome == SAMPLE_TIMEOUT && !track_is_victim(track, sample->node))
			return true;
	}
	return false;
}

/* What the node's own answers and the command's return show. */
static struct interval arrival_at_node(const struct trial_rows *rows, const struct track *track,
				       const struct trial_step_row *step, enum action action)
{
	struct interval arrival;

	/* A command that has failed or was given up may have ended the node all the same. */
	if (step->failed || step->done_us == TRACK_NEVER)
		return action_rows[action].role == STEP_ENDS ? track_served_until(track, step->node)
							     : INTERVAL_NEVER;
	if (action_leaves_http(action))
		return (struct interval){step->issued_us, step->done_us};
	/* A paused node answers its last poll once it is resumed. And while other nodes are slow, a
	 * poll that times out does not show that the node has vanished. */
	if (action == ACTION_PAUSE ||
	    (action == ACTION_VANISH && is_other_node_slow(rows, track, step)))
		return (struct interval){rows_last_answer_us(rows, step->node, step->done_us),
					 step->done_us};
	arrival = served_until(rows, track, step, action);
	/* A stop may return before the node begins to end. Otherwise its return may come sooner
	 * than the next poll fails. */
	if (interval_was_seen(arrival) && step->done_us >= arrival.lo_us)
		arrival.hi_us = track_min(arrival.hi_us, step->done_us);
	return arrival;
}

static struct interval arrival_of_step(const struct trial_rows *rows, const struct track *track,
				       const struct trial_step_row *step)
{
	enum fault fault = fault_by_name(rows->fault);
	struct interval arrival;

	if (fault == N_FAULTS || fault_rows[fault].action == ACTION_NOOP)
		return interval_point(step->issued_us);
	arrival = arrival_at_node(rows, track, step, fault_rows[fault].action);
	if (!interval_was_seen(arrival))
		return interval_point(step->issued_us);

	/* The command may make the node step down while it still answers. */
	vec_for (change, track_master_changes(track)) {
		if (change->at.hi_us <= step->issued_us)
			continue;
		arrival.lo_us = track_min(arrival.lo_us, change->at.lo_us);
		arrival.hi_us = track_min(arrival.hi_us, change->at.hi_us);
		break;
	}
	arrival.lo_us = track_max(arrival.lo_us, step->issued_us);
	arrival.hi_us = track_max(arrival.hi_us, arrival.lo_us);
	return arrival;
}

/* Returns when the commands of a round reached their nodes: from the first one until the master, if
 * that is among them. */
static struct interval arrival_of_round(const struct onset_round *round, int master)
{
	bool takes_master = onset_round_takes(round, master);
	struct interval all = {INT64_MAX, INT64_MAX};

	vec_for (step, &round->rows->steps) {
		struct interval arrival;

		if (!onset_round_has_step(round, step))
			continue;
		/* The exclusion of a master is a request, and begins the election. */
		if (step->role == STEP_VOTE && (takes_master || round->number > 0))
			return interval_point(step->issued_us);
		if (step->role == STEP_VOTE)
			continue;
		arrival = arrival_of_step(round->rows, round->track, step);
		all.lo_us = track_min(all.lo_us, arrival.lo_us);
		if (!takes_master || step->node == master)
			all.hi_us = track_min(all.hi_us, arrival.hi_us);
	}
	if (all.hi_us == INT64_MAX)
		return interval_point(round->issued_us);
	return all;
}

/* Returns when the times of a round begin: with its first step, with the arrival of its command, or
 * when the first of its nodes stopped answering, if the stop was delayed. */
struct interval onset_by_older_rules(const struct onset_round *round, int first_master)
{
	int64_t issued_us = round->issued_us;
	struct interval first = INTERVAL_NO_EVENT;

	if (round->rows->counts_from_arrival)
		return arrival_of_round(round, first_master);
	if (!round->rows->has[INCIDENT_DELAYED])
		return interval_point(issued_us);
	for (size_t i = 0; i < round->rows->n_nodes; i++) {
		struct interval served = track_served_until(round->track, (int)i);

		if (!onset_round_takes(round, (int)i) || !interval_was_seen(served))
			continue;
		if (served.lo_us > issued_us && served.lo_us < first.lo_us)
			first = served;
	}
	return interval_was_seen(first) ? first : interval_point(issued_us);
}
