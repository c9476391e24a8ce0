#include "schema/derive/derive.h"
#include "schema/track/gaps.h"

/* Such a row says that a node still has no master: the loss, or its end, is not in the logs. */
static bool is_still_masterless(const struct trial_applied *applied)
{
	return applied->old_master < 0 && applied->new_master < 0;
}

static bool is_loss_of_master(const struct trial_applied *applied)
{
	return applied->old_master >= 0 && applied->new_master < 0;
}

/* ---- masters ---- */

static struct snapshot view_with_master(const struct trial_rows *rows, int master, int64_t term)
{
	return (struct snapshot){.master_id = master < 0 ? NULL : rows->names[master],
				 .term = term};
}

/* Two changes of a node within the same millisecond become one. */
static bool is_same_change(const struct master_change *last, const struct trial_applied *applied)
{
	return last->node == applied->node && last->at.hi_us == applied->at.hi_us;
}

static void add_master_change(const struct trial_rows *rows, const struct trial_applied *applied,
			      struct derived *to)
{
	struct snapshot *views = to->views.v + to->views.n;
	struct snapshot after = view_with_master(rows, applied->new_master, applied->term);

	if (to->logged.n && is_same_change(&to->logged.v[to->logged.n - 1], applied)) {
		to->views.v[to->views.n - 1] = after;
		return;
	}
	vec_push(&to->views, view_with_master(rows, applied->old_master, -1));
	vec_push(&to->views, after);
	vec_push(&to->logged, (struct master_change){.node = applied->node,
						     .at = applied->at,
						     .from = &views[0],
						     .to = &views[1]});
}

/* The old master and its term are the first that a log names. The new one has the highest term. */
static void note_old_and_new_master(const struct trial_applied *applied, struct derived *to)
{
	if (applied->old_master >= 0 && to->old_master < 0)
		to->old_master = applied->old_master;
	if (applied->new_master < 0 && to->term_before < 0)
		to->term_before = applied->term;
	if (applied->new_master >= 0 && applied->term >= to->term_after) {
		to->new_master = applied->new_master;
		to->term_after = applied->term;
	}
}

/* ---- the time without a master ---- */

/* Returns the time from the first change until the last one that ends the gap. Logs cut their times
 * to milliseconds, so it is an interval. If the nodes' clocks cannot be compared, each node counts
 * for itself, and the longest time is returned. */
static struct interval longest_time_without_master(const struct trial_rows *rows)
{
	struct interval lost = INTERVAL_NEVER, found = INTERVAL_NEVER, longest = {-1, -1};
	int node = -1;

	vec_for (applied, &rows->applied) {
		if (node != applied->node && !rows->compares_clocks)
			lost = found = INTERVAL_NEVER;
		node = applied->node;
		if (!interval_was_seen(lost) || applied->at.hi_us < lost.hi_us)
			lost = applied->at;
		/* The loss of a master only begins the gap. Any other row may end it. */
		if (!is_loss_of_master(applied) && applied->at.hi_us > found.hi_us)
			found = applied->at;
		if (interval_was_seen(found) && found.hi_us - lost.lo_us > longest.hi_us)
			longest = gap_length(&(struct master_gap){lost, found});
	}
	longest.lo_us = track_max(0, longest.lo_us);
	return longest;
}

void log_times_read(const struct trial_rows *rows, struct derived *to)
{
	struct interval length = longest_time_without_master(rows);

	to->changes = &to->logged;
	to->counts =
		(struct track_counts){.masters = 1, .masters_after = -1, .joins = -1, .drops = -1};
	/* The changes point into the views, so these must not move. */
	vec_reserve(&to->views, 2 * rows->applied.n + 1);
	vec_for (applied, &rows->applied) {
		if (is_still_masterless(applied)) {
			length.hi_us = TRACK_NEVER;
			continue;
		}
		add_master_change(rows, applied, to);
		note_old_and_new_master(applied, to);
	}
	to->has_fault = to->new_master >= 0 || !interval_was_seen(length);
	if (to->has_fault)
		vec_push(&to->metrics,
			 metric_value_of_length(METRIC_LASTING, ORIGIN_FAULT_ISSUED, length));
}
