/* verify derives old recordings again, and must get what they have stored. So a rule of this folder
 * may only change with a new line in schema/types/version.h. */
#include "schema/derive/derive.h"
#include "schema/derive/health_times.h"
#include "schema/derive/probe_times.h"
#include "schema/track/metrics.h"
#include <string.h>

/* ---- masters that were elected but never applied ---- */

static bool was_term_applied(const struct trial_rows *rows, int64_t term)
{
	vec_for (election, &rows->elections)
		if (election->applied && election->term == term)
			return true;
	vec_for (s, &rows->samples)
		if (s->view && s->view->master_id && s->view->term == term)
			return true;
	return false;
}

/* Tells whether there is a log of every node that could have won an election. */
static bool has_all_logs(const struct trial_rows *rows, const struct derived *to)
{
	/* In a watch, nobody knows whether a lost node was really down. */
	bool may_victim_win = track_steps(to->track)->watched;

	for (size_t i = 0; i < rows->n_nodes; i++) {
		if (track_is_victim(to->track, (int)i) && !may_victim_win)
			continue;
		if (!rows->has_log[i])
			return false;
	}
	return true;
}

/* Counts the terms between the old and the new master's that a node won and no node applied. Only
 * the nodes' logs tell, so it returns -1 if one is missing. */
static int count_deposed(const struct trial_rows *rows, const struct derived *to)
{
	int n = 0;

	if (!has_all_logs(rows, to))
		return -1;
	vec_for (election, &rows->elections) {
		if (election->term <= to->term_before)
			continue;
		if (to->term_after >= 0 && election->term >= to->term_after)
			continue;
		if (!was_term_applied(rows, election->term))
			n++;
	}
	return n;
}

/* ---- the three sources of a trial ---- */

static void add_later_outage(const struct trial_rows *rows, struct derived *to)
{
	int64_t usable_us = TRACK_NEVER;
	struct interval length;

	vec_for (change, &rows->changes)
		if (change->acked)
			usable_us = change->done_us;
	if (track_later_outage(to->track, usable_us, &length))
		vec_push(&to->metrics,
			 metric_value_of_length(METRIC_LATER_OUTAGE, ORIGIN_OWN, length));
}

/* If the side that is cut off goes on, the survivors are not meant to get a master. */
static void drop_times_of_survivors_master(metric_values *values)
{
	size_t n_kept = 0;

	vec_for (value, values)
		if (!metric_awaits_survivors_master(value->metric))
			values->v[n_kept++] = *value;
	values->n = n_kept;
}

/* Takes the master that all nodes name in their last answers as the new one. */
static void note_master_at_end(struct derived *to)
{
	to->new_master = track_master(to->track);
	if (to->new_master >= 0)
		to->term_after = track_view(to->track, to->new_master)->term;
}

/* rejoin made the fault itself, and its steps say what was done. */
static void derive_drilled(const struct trial_rows *rows, struct derived *to)
{
	struct metric_value not_green;

	replay_trial(rows, to);
	to->changes = track_master_changes(to->track);
	if (!to->has_fault)
		return;
	track_metrics(to->track, &to->metrics);
	client_times_add_metrics(rows, to);
	probe_times_add_metrics(rows, to);
	add_later_outage(rows, to);
	if (health_times_not_green(rows, &not_green))
		vec_push(&to->metrics, not_green);
	if (track_cut_off_side_may_lead(to->track))
		drop_times_of_survivors_master(&to->metrics);
	if (track_steps(to->track)->noop)
		note_master_at_end(to);
	else
		to->new_master = track_new_master(to->track, &to->term_after);
	to->counts = track_count(to->track);
}

/* rejoin only polled, so the samples must tell what happened. */
static void derive_watched(const struct trial_rows *rows, struct derived *to)
{
	watch_times_read(rows, to);
	to->changes = track_master_changes(to->track);
	if (!to->has_fault)
		return;
	note_master_at_end(to);
	to->counts = track_count(to->track);
}

void derive(const struct trial_rows *rows, struct derived *ret_derived)
{
	*ret_derived =
		(struct derived){.victim = -1,
				 .old_master = -1,
				 .new_master = -1,
				 .term_before = -1,
				 .term_after = -1,
				 .deposed = -1,
				 .track = track_new(rows->n_nodes, rows->names, rows->version)};
	if (strcmp(rows->fault, "watched") == 0)
		derive_watched(rows, ret_derived);
	else if (strcmp(rows->fault, "logged") == 0)
		log_times_read(rows, ret_derived);
	else
		derive_drilled(rows, ret_derived);
	if (ret_derived->has_fault)
		ret_derived->deposed = count_deposed(rows, ret_derived);
}

void derived_done(struct derived *derived)
{
	track_free(derived->track);
	vec_done(&derived->metrics);
	vec_done(&derived->onsets);
	vec_done(&derived->reelections);
	vec_done(&derived->logged);
	vec_done(&derived->views);
}
