#include "schema/derive/probe_times.h"
#include <stdlib.h>

/* ---- for how long a probe was in a state ---- */

/* If observing went on for a period and this much after the last answer, that time is unknown. */
#define SILENCE_ALLOWED_US INT64_C(1000000)

struct total {
	enum probe_state state;
	int64_t fault_us;
	int64_t end_us;	     /* when the last of the probes ended */
	time_spans certain;  /* in which a probe was in the state */
	time_spans possible; /* in which one may have been */
	bool has_answer;     /* a probe could tell something after the fault */
	bool was_seen, is_still_so;
};

/* Only the part after the fault is kept. */
static void add_span(const struct total *total, time_spans *spans, int64_t from_us, int64_t to_us)
{
	from_us = track_max(from_us, total->fault_us);
	if (to_us > from_us)
		vec_push(spans, (struct interval){from_us, to_us});
}

static bool has_answer_after(const struct probe_interval_row *row, int64_t fault_us)
{
	return row->end.lo_us > fault_us || row->begin.hi_us > fault_us;
}

/* Tells whether the probe gave any answer that makes sense after the fault. */
static bool could_tell(const struct probe_row *probe, int64_t fault_us)
{
	vec_for (row, &probe->intervals)
		if (row->state != PROBE_UNKNOWN && has_answer_after(row, fault_us))
			return true;
	return false;
}

static void add_interval(struct total *total, const struct probe_row *probe,
			 const struct probe_interval_row *row)
{
	bool has_ended = interval_was_seen(row->end);

	if (row->state != total->state && row->state != PROBE_UNKNOWN)
		return;
	add_span(total, &total->possible, row->begin.lo_us,
		 has_ended ? row->end.hi_us : track_max(probe->end_us, row->begin.hi_us));
	if (row->state == PROBE_UNKNOWN || !has_answer_after(row, total->fault_us))
		return;
	add_span(total, &total->certain, row->begin.hi_us, row->end.lo_us);
	total->was_seen = true;
	if (!has_ended)
		total->is_still_so = true;
}

/* Adds the times before the first answer and after the last. The probe has intervals. */
static void add_unobserved_ends(struct total *total, const struct probe_row *probe)
{
	const struct probe_interval_row *first = &probe->intervals.v[0];
	const struct probe_interval_row *last = &probe->intervals.v[probe->intervals.n - 1];

	add_span(total, &total->possible, total->fault_us, first->begin.hi_us);
	if (probe->end_us - last->end.lo_us > probe->period_us + SILENCE_ALLOWED_US)
		add_span(total, &total->possible, last->end.lo_us, probe->end_us);
}

static void add_probe(struct total *total, const struct probe_row *probe)
{
	if (!could_tell(probe, total->fault_us)) {
		add_span(total, &total->possible, total->fault_us, total->end_us);
		return;
	}
	total->has_answer = true;
	vec_for (row, &probe->intervals)
		add_interval(total, probe, row);
	/* A check that runs once, after the trial, is not meant to cover the trial. */
	if (probe->period_us)
		add_unobserved_ends(total, probe);
}

bool probe_times_total(const struct probe_row *probes, size_t n_probes, enum probe_state state,
		       int64_t fault_us, struct interval *ret_length)
{
	/* What is unknown must take some time, even if observing ended before the fault. */
	struct total total = {.state = state, .fault_us = fault_us, .end_us = fault_us + 1};

	for (size_t i = 0; i < n_probes; i++)
		total.end_us = track_max(total.end_us, probes[i].end_us);
	for (size_t i = 0; i < n_probes; i++)
		add_probe(&total, &probes[i]);

	ret_length->lo_us = interval_covered_us(&total.certain);
	/* A single answer has no length, but it proves that the total is not 0. */
	if (total.was_seen)
		ret_length->lo_us = track_max(ret_length->lo_us, 1);
	ret_length->hi_us = track_max(ret_length->lo_us, interval_covered_us(&total.possible));
	if (total.is_still_so)
		ret_length->hi_us = TRACK_NEVER;
	vec_done(&total.certain);
	vec_done(&total.possible);
	return total.has_answer;
}

/* ---- the first alert ---- */

/* The fault falls between two answers. An alert that is new in the second one counts if the first
 * is at most this old. */
#define BASELINE_MAX_AGE_US INT64_C(2000000)

enum alert_cause probe_times_alert_cause(const struct probe_interval_row *firing, int64_t fault_us)
{
	if (firing->begin.hi_us <= fault_us)
		return ALERT_BEFORE_FAULT;
	/* This includes an alert that was in the first answer, as TRACK_NEVER is earlier than any.
	 */
	if (firing->begin.lo_us < fault_us - BASELINE_MAX_AGE_US)
		return ALERT_UNCLEAR;
	return ALERT_AFTER_FAULT;
}

/* Returns until when the monitoring system answered without a break, from the fault on. An alert
 * can fire and resolve unseen during a break. */
static int64_t answered_until_us(const struct probe_row *alerts, int64_t fault_us)
{
	vec_for (row, &alerts->intervals)
		if (row->state == PROBE_OK && row->begin.hi_us <= fault_us &&
		    row->end.lo_us > fault_us)
			return row->end.lo_us;
	return fault_us;
}

struct interval probe_times_first_alert(const struct probe_row *alerts, int64_t fault_us)
{
	struct interval first = interval_not_until(answered_until_us(alerts, fault_us));

	vec_for (row, &alerts->intervals) {
		if (row->state != PROBE_FIRING)
			continue;
		switch (probe_times_alert_cause(row, fault_us)) {
		case ALERT_BEFORE_FAULT:
			break;
		case ALERT_UNCLEAR:
			/* It may have been the first, but it proves nothing. */
			first.lo_us = fault_us;
			break;
		case ALERT_AFTER_FAULT:
			first = interval_first(first, row->begin);
			break;
		}
	}
	return interval_after(first, fault_us);
}

/* ---- metrics ---- */

/* Returns when rejoin began the fault. This is before fault_issued_us if the stop was delayed, and
 * users or alerts can notice a node that is about to stop. */
static int64_t first_step_us(const struct trial_rows *rows)
{
	int64_t first_us = TRACK_NEVER;

	vec_for (step, &rows->steps)
		if (!step->undoes)
			first_us = track_first(first_us, step->issued_us);
	return first_us;
}

static void add_first_alert(const struct trial_rows *rows, const struct probe_row *alerts,
			    struct derived *to)
{
	const struct track_steps *steps = track_steps(to->track);
	struct interval at = probe_times_first_alert(alerts, first_step_us(rows));
	struct interval length = interval_not_until(
		track_max(0, at.lo_us - steps->fault_issued_us - steps->fault_slack_us));

	/* An alert that is still firing cannot fire again, so its silence proves nothing. */
	if (rows->has[INCIDENT_ALERTS_UNRESOLVED])
		length.lo_us = 0;
	if (interval_was_seen(at)) {
		length.hi_us = track_max(1, at.hi_us - steps->fault_issued_us);
	} else {
		/* Without a fault, no alert is due, so none has timed out. */
		if (steps->noop)
			return;
		/* "At least 0 s" would read as if no alert had fired. */
		if (length.lo_us == 0)
			return;
	}
	vec_push(&to->metrics,
		 metric_value_of_length(METRIC_FIRST_ALERT, ORIGIN_FAULT_ISSUED, length));
}

static const struct total_metric {
	enum metric metric;
	enum probe_kind kind;
	enum probe_state state;
} total_metrics[] = {
	{METRIC_SEARCH_SLOW, PROBE_SEARCH, PROBE_SLOW},
	{METRIC_SEARCH_PARTIAL, PROBE_SEARCH, PROBE_PARTIAL},
	{METRIC_SEARCH_FAILED, PROBE_SEARCH, PROBE_FAILED},
	{METRIC_CHECK_FAILED, PROBE_CHECK, PROBE_FAILED},
};

static struct metric_value value_of_total(enum metric metric, struct interval length)
{
	if (length.hi_us == 0)
		return metric_value_between(metric, ORIGIN_OWN, 0, 0);
	return metric_value_of_length(metric, ORIGIN_OWN, length);
}

static void add_total(const struct trial_rows *rows, const struct total_metric *of,
		      struct derived *to)
{
	vec_auto VEC(struct probe_row) probes = {0}; /* they share their intervals with rows */
	struct interval length;

	vec_for (probe, &rows->probes)
		if (probe->kind == of->kind)
			vec_push(&probes, *probe);
	if (probe_times_total(probes.v, probes.n, of->state, first_step_us(rows), &length))
		vec_push(&to->metrics, value_of_total(of->metric, length));
}

void probe_times_add_metrics(const struct trial_rows *rows, struct derived *to)
{
	if (!rows->probes.n)
		return;
	vec_for (probe, &rows->probes) {
		if (probe->kind != PROBE_ALERTS)
			continue;
		add_first_alert(rows, probe, to);
		break; /* a plan names one monitoring system */
	}
	for (size_t i = 0; i < sizeof total_metrics / sizeof *total_metrics; i++)
		add_total(rows, &total_metrics[i], to);
}
