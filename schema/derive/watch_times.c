#include "schema/derive/derive.h"
#include "schema/derive/watch_judge.h"
#include "schema/track/metrics.h"

/* What the samples show of a window, apart from its track. */
struct window {
	struct interval first_sign;
	master_gaps gaps, absences;
};

/* The track counts its times from the first sign. Tells whether such a time still means what its
 * name says. */
static bool is_still_valid(const struct metric_value *value, const struct window *window)
{
	bool is_only_gap =
		window->gaps.n == 1 && window->gaps.v[0].lost.hi_us == window->first_sign.hi_us;

	switch (value->metric) {
	case METRIC_DETECTION:
	case METRIC_REELECTION:
	case METRIC_AGREEMENT:
		return is_only_gap;
	case METRIC_LASTING:
		/* The longest gap takes the place of the one from this origin. */
		return is_only_gap && value->origin != ORIGIN_FAULT_ISSUED;
	case METRIC_NODE_AWAY:
		return window->absences.n <= 1;
	default:
		return true;
	}
}

static void drop_invalid_metrics(metric_values *values, const struct window *window)
{
	size_t n_kept = 0;

	vec_for (value, values) {
		if (!is_still_valid(value, window))
			continue;
		values->v[n_kept] = *value;
		n_kept++;
	}
	values->n = n_kept;
}

/* Only the last gap can be without an end. */
static struct interval sum_of_gaps(const master_gaps *gaps)
{
	struct interval sum = {0, 0};

	vec_for (gap, gaps) {
		struct interval length = gap_length(gap);

		sum.lo_us += length.lo_us;
		sum.hi_us = interval_was_seen(length) ? sum.hi_us + length.hi_us : TRACK_NEVER;
	}
	return sum;
}

static void add_longest(metric_values *values, enum metric metric, const master_gaps *gaps)
{
	struct interval length = gap_length(gaps_longest(gaps));

	vec_push(values, metric_value_of_length(metric, ORIGIN_FAULT_ISSUED, length));
}

/* Others may stop several nodes one after another, with a master in between. So each gap counts for
 * itself: the longest is the time to a lasting master, and their sum is a metric too. Of several
 * absences, the longest counts. */
static void measure_each_gap(const struct trial_rows *rows, struct interval first_sign,
			     metric_values *values)
{
	struct window window = {.first_sign = first_sign};

	watch_gaps_find(rows, &window.gaps, &window.absences);
	drop_invalid_metrics(values, &window);
	if (window.gaps.n) {
		add_longest(values, METRIC_LASTING, &window.gaps);
		vec_push(values, metric_value_of_length(METRIC_GAPS, ORIGIN_OWN,
							sum_of_gaps(&window.gaps)));
	}
	if (window.absences.n > 1)
		add_longest(values, METRIC_NODE_AWAY, &window.absences);
	vec_done(&window.gaps);
	vec_done(&window.absences);
}

/* While no node responds, the cluster may be well and only rejoin may be cut off. So that time
 * counts in no lower bound. */
static void widen_for_lost_contact(const struct trial_rows *rows, metric_values *values)
{
	int64_t unseen_us = watch_gaps_unseen_us(rows);
	struct metric_value *value;

	vec_each (value, values)
		if (value->lo_us > 0)
			value->lo_us = track_max(0, value->lo_us - unseen_us);
}

void watch_times_read(const struct trial_rows *rows, struct derived *to)
{
	struct watch_verdict verdict;

	watch_judge(rows, &verdict);
	/* Nothing happened, so no master has changed either. */
	if (!verdict.track)
		return;
	track_free(to->track);
	to->track = verdict.track;
	to->has_fault = true;
	to->victim = verdict.first_lost;
	to->old_master = snapshot_master_among(verdict.before, rows->names, rows->n_nodes);
	to->term_before = verdict.before ? verdict.before->term : -1;
	if (to->victim >= 0)
		to->old_ephemeral_id = snapshot_process(verdict.before, rows->names[to->victim]);

	/* The event began before the watch did, so no time has a beginning. */
	if (rows->has[INCIDENT_UNDER_WAY])
		return;
	track_metrics(to->track, &to->metrics);
	if (rows->version >= SINCE_WATCH_GAPS)
		measure_each_gap(rows, verdict.first_sign, &to->metrics);
	if (rows->version >= SINCE_LOST_CONTACT)
		widen_for_lost_contact(rows, &to->metrics);
}
