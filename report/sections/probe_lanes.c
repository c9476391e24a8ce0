#include "report/sections/probe_lanes.h"
#include "report/aggregate/probe_words.h"
#include "report/out/phrase.h"
#include "report/sections/section.h"
#include <math.h>
#include <string.h>

enum { MOST_ALERT_LANES = 8, MOST_ROWS = 100 /* of each probe */, N_SLOTS = 200 };

const char *const probe_look_words[N_PROBE_LOOKS] = {
	[PROBE_LOOK_EMPTY] = "",
	[PROBE_LOOK_OK] = "fine",
	[PROBE_LOOK_OLD] = "does not count",
	[PROBE_LOOK_FIRING] = "firing",
	[PROBE_LOOK_SLOW] = "slow",
	[PROBE_LOOK_UNKNOWN] = "unknown",
	[PROBE_LOOK_PARTIAL] = "partial",
	[PROBE_LOOK_FAILED] = "failed",
};

static const enum probe_look looks[N_PROBE_STATES] = {
	[PROBE_OK] = PROBE_LOOK_OK,	      [PROBE_SLOW] = PROBE_LOOK_SLOW,
	[PROBE_PARTIAL] = PROBE_LOOK_PARTIAL, [PROBE_FAILED] = PROBE_LOOK_FAILED,
	[PROBE_UNKNOWN] = PROBE_LOOK_UNKNOWN, [PROBE_FIRING] = PROBE_LOOK_FIRING,
};

/* The middle of an edge, or its only end. */
static double middle_s(struct probe_time edge)
{
	if (isinf(edge.lo_s))
		return edge.hi_s;
	return isinf(edge.hi_s) ? edge.lo_s : (edge.lo_s + edge.hi_s) / 2;
}

/* ---- lanes ---- */

static void add_span(struct probe_lane *lane, enum probe_look look, double from_s, double to_s,
		     const char *detail)
{
	keep_push(&lane->spans, (struct probe_span){look, from_s, fmax(from_s, to_s), detail});
}

/* No interval says so if the probe had no answer at the fault, or none for long before the end. */
static void add_unobserved_ends(struct probe_lane *lane, const struct model_probe *probe)
{
	double from_s = -probe->outage_s, to_s = from_s + probe->observed_s;
	double first_s = to_s, last_s = from_s;

	if (!probe->has_gap || probe->period_s == 0)
		return;
	vec_for (span, &lane->spans) {
		first_s = fmin(first_s, span->from_s);
		last_s = fmax(last_s, span->to_s);
	}
	if (lane->spans.n && first_s > from_s)
		add_span(lane, PROBE_LOOK_UNKNOWN, from_s, first_s, NULL);
	if (!lane->spans.n || to_s - last_s > probe->period_s)
		add_span(lane, PROBE_LOOK_UNKNOWN, last_s, to_s, NULL);
}

/* A single answer leaves no room for a word in its bar, so the note has its result. */
static const char *note_of_check(const struct model_probe *probe)
{
	if (probe->period_s > 0)
		return "check";
	if (probe_has_failed(probe))
		return "failed at the end";
	return probe->has_gap ? "no result at the end" : "passed at the end";
}

static struct probe_lane lane_of_answers(const struct model_probe *probe)
{
	struct probe_lane lane = {.name = "searches"};

	if (probe->kind == PROBE_ALERTS)
		lane = (struct probe_lane){.name = "monitoring", .is_monitoring = true};
	else if (probe->kind == PROBE_CHECK)
		lane = (struct probe_lane){.name = probe_words_name(probe->name),
					   .note = note_of_check(probe)};
	vec_for (interval, &probe->intervals)
		if (interval->state != PROBE_FIRING)
			add_span(&lane, looks[interval->state], middle_s(interval->begin),
				 middle_s(interval->end), probe_words_detail(interval->detail));
	add_unobserved_ends(&lane, probe);
	return lane;
}

/* An alert is drawn only where it was seen, as its edges can lie in a long unknown time. */
static struct probe_lane lane_of_alert(const struct model_probe *probe,
				       const struct probe_alert *alert)
{
	struct probe_lane lane = {.name = probe_words_name(alert->name), .note = "alert"};
	enum probe_look look =
		alert->cause == ALERT_AFTER_FAULT ? PROBE_LOOK_FIRING : PROBE_LOOK_OLD;

	if (look == PROBE_LOOK_OLD)
		lane.note = "alert, not counted";
	vec_for (interval, &probe->intervals)
		if (interval->cause == alert->cause && str_same(interval->alert, alert->name))
			add_span(&lane, look, interval->begin.hi_s, interval->end.lo_s,
				 lane.spans.n < MOST_ROWS ? probe_words_labels(interval->labels)
							  : NULL);
	return lane;
}

/* Those of the fault come first, the earliest at the top. */
static int by_cause_and_time(const void *a, const void *b)
{
	const struct probe_alert *x = a, *y = b;

	if (x->cause != y->cause)
		return (int)y->cause - (int)x->cause;
	if (x->began.hi_s != y->began.hi_s)
		return x->began.hi_s < y->began.hi_s ? -1 : 1;
	return strcmp(x->name, y->name);
}

static void add_alert_lanes(struct probe_lanes *lanes, const struct model_probe *probe)
{
	vec_auto VEC(struct probe_alert) alerts = {0};

	vec_for (alert, &probe->alerts)
		vec_push(&alerts, *alert);
	vec_sort(&alerts, by_cause_and_time);
	for (size_t i = 0; i < alerts.n && i < MOST_ALERT_LANES; i++)
		keep_push(&lanes->all, lane_of_alert(probe, &alerts.v[i]));
	if (alerts.n > MOST_ALERT_LANES)
		lanes->left_out = textf("Only the first %d of %s alerts are shown.",
					MOST_ALERT_LANES, phrase_integer(alerts.n));
}

struct probe_lanes probe_lanes_make(const model_probes *probes)
{
	struct probe_lanes lanes = {0};

	/* The alerts come last, because they have a lane each. */
	vec_for (probe, probes) {
		lanes.from_s = -probe->outage_s;
		lanes.to_s = fmax(lanes.to_s, lanes.from_s + probe->observed_s);
		if (probe->kind != PROBE_ALERTS)
			keep_push(&lanes.all, lane_of_answers(probe));
	}
	vec_for (probe, probes) {
		if (probe->kind != PROBE_ALERTS)
			continue;
		keep_push(&lanes.all, lane_of_answers(probe));
		add_alert_lanes(&lanes, probe);
	}
	return lanes;
}

const char *probe_lane_word(const struct probe_lane *lane, enum probe_look look)
{
	return lane->is_monitoring && look == PROBE_LOOK_OK ? "answers" : probe_look_words[look];
}

/* ---- fewer spans ---- */

/* Divides the time into slots, gives each the last look that touches it, and joins equal ones. */
static probe_spans spans_of_slots(const struct probe_lane *lane, double from_s, double to_s,
				  size_t n_slots)
{
	enum probe_look slots[N_SLOTS] = {PROBE_LOOK_EMPTY};
	double slot_s = (to_s - from_s) / (double)n_slots;
	probe_spans joined = {0};

	vec_for (span, &lane->spans) {
		double first = fmax(0, round((span->from_s - from_s) / slot_s));
		double end = fmin((double)n_slots, round((span->to_s - from_s) / slot_s));

		if (span->to_s < from_s || span->from_s > to_s)
			continue;
		first = fmin(first, (double)n_slots - 1);
		for (size_t i = (size_t)first; i < (size_t)fmax(end, first + 1); i++)
			if (span->look > slots[i])
				slots[i] = span->look;
	}
	for (size_t i = 0; i < n_slots; i++) {
		if (i == 0 || slots[i] != slots[i - 1])
			keep_push(&joined,
				  (struct probe_span){.look = slots[i],
						      .from_s = from_s + (double)i * slot_s});
		joined.v[joined.n - 1].to_s = from_s + (double)(i + 1) * slot_s;
	}
	return joined;
}

probe_spans probe_lane_simplify(const struct probe_lane *lane, double from_s, double to_s,
				size_t n_most)
{
	probe_spans spans = spans_of_slots(lane, from_s, to_s, N_SLOTS);

	return spans.n <= n_most ? spans : spans_of_slots(lane, from_s, to_s, n_most);
}

/* ---- the numbers ---- */

static void add_edge(struct section_table *table, struct probe_time edge)
{
	bool is_seen = isfinite(edge.lo_s) && isfinite(edge.hi_s);

	section_number(table, middle_s(edge));
	section_number(table, is_seen ? fabs(edge.hi_s - edge.lo_s) / 2 : NAN);
}

static void add_row(struct section_table *table, const struct model_probe *probe,
		    const struct probe_interval *interval)
{
	bool is_alert = interval->state == PROBE_FIRING;

	section_cell(table, probe_words_name(is_alert ? interval->alert : probe->name));
	section_cell(table, is_alert ? "alert" : probe_kind_names[probe->kind]);
	section_cell(table, probe_state_names[interval->state]);
	section_number(table, (double)interval->n_answers);
	add_edge(table, interval->begin);
	add_edge(table, interval->end);
	section_cell(table, is_alert ? probe_words_labels(interval->labels)
				     : probe_words_detail(interval->detail));
}

void probe_lanes_add_numbers(const model_probes *probes, struct section *to)
{
	struct section_table *table;
	size_t n_left_out = 0;

	if (!probes->n)
		return;
	table = SECTION_TABLE(to, "What searches, alerts and checks showed",
			      COL_KEY("probe or alert"), COL(TEXT, "kind"), COL(TEXT, "state"),
			      COL(COUNT, "answers"), COL(SECONDS, "from"), COL(SECONDS, "±"),
			      COL(SECONDS, "to"), COL(SECONDS, "±"), COL(TEXT, "reason or labels"));
	vec_for (probe, probes) {
		for (size_t i = 0; i < probe->intervals.n && i < MOST_ROWS; i++)
			add_row(table, probe, &probe->intervals.v[i]);
		if (probe->intervals.n > MOST_ROWS)
			n_left_out += probe->intervals.n - MOST_ROWS;
	}
	section_note(
		to,
		"Where ± is empty, the start or end was not observed, and the time shown is "
		"that of the first or last response.%s",
		n_left_out ? textf(" %s omitted; see the v_probe_interval view for the full list.",
				   phrase_count(n_left_out, "row is", "rows are"))
			   : "");
}
