#include "schema/derive/derive.h"
#include "schema/derive/watch_judge.h"
#include "schema/track/metrics.h"

/* What the samples show of a window, apart from its track. */
struct window {
	int version;
	struct interval first_sign;
	master_gaps gaps, absences;
	time_spans unseen; /* no node responded */
};

static void window_done(struct window *window)
{
	vec_done(&window->gaps);
	vec_done(&window->absences);
	vec_done(&window->unseen);
}

/* The track can time only one absence, and only if rejoin kept contact with the cluster. */
static bool needs_absences(const struct window *window)
{
	return window->absences.n > (window->unseen.n ? 0 : 1);
}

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
		return !needs_absences(window);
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

/* While no node responds, the cluster may be well and only rejoin may be cut off. So that time does
 * not count in the lower bound. */
static struct interval length_of(const struct master_gap *gap, const struct window *window)
{
	struct interval length = gap_length(gap);

	vec_for (period, &window->unseen) {
		int64_t from_us = track_max(period->lo_us, gap->lost.hi_us);
		int64_t to_us = track_min(period->hi_us, gap->found.lo_us);

		if (to_us > from_us)
			length.lo_us = track_max(0, length.lo_us - (to_us - from_us));
	}
	return length;
}

/* Only the last gap can be without an end. */
static struct metric_value sum_of_gaps(const struct window *window)
{
	struct interval sum = {0, 0};

	vec_for (gap, &window->gaps) {
		struct interval length = length_of(gap, window);

		sum.lo_us += length.lo_us;
		sum.hi_us = interval_was_seen(length) ? sum.hi_us + length.hi_us : TRACK_NEVER;
	}
	return metric_value_of_length(METRIC_GAPS, ORIGIN_OWN, sum);
}

static struct metric_value longest_of(enum metric metric, const master_gaps *gaps,
				      const struct window *window)
{
	struct interval length = length_of(gaps_longest(gaps), window);

	/* Another gap may have been seen for longer than the one that may have lasted longest. */
	if (window->version >= SINCE_LOST_CONTACT)
		vec_for (gap, gaps)
			length.lo_us = track_max(length.lo_us, length_of(gap, window).lo_us);
	return metric_value_of_length(metric, ORIGIN_FAULT_ISSUED, length);
}

/* Others may stop several nodes one after another, with a master in between. So each gap counts for
 * itself: the longest is the time to a lasting master, and their sum is a metric too. Of several
 * absences, the longest counts. */
static void measure_each_gap(const struct trial_rows *rows, struct interval first_sign,
			     metric_values *values)
{
	struct window window = {.version = rows->version, .first_sign = first_sign};

	watch_gaps_find(rows, &window.gaps, &window.absences);
	if (rows->version >= SINCE_LOST_CONTACT)
		watch_gaps_find_unseen(rows, WATCH_SILENCE_US, &window.unseen);
	drop_invalid_metrics(values, &window);
	if (window.gaps.n) {
		vec_push(values, longest_of(METRIC_LASTING, &window.gaps, &window));
		vec_push(values, sum_of_gaps(&window));
	}
	if (needs_absences(&window))
		vec_push(values, longest_of(METRIC_NODE_AWAY, &window.absences, &window));
	window_done(&window);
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
}
