/* Searches, alerts and checks: a table for each kind with a row for each set-up, and which alerts
 * fired. */
#include "report/aggregate/probe_words.h"
#include "report/out/phrase.h"
#include "report/sections/sections.h"
#include <math.h>
#include <string.h>

/* How many alerts of each set-up are listed. */
enum { MOST_ALERTS_IN_TERMINAL = 10, MOST_ALERTS = 100 };

/* The probes of each set-up. */
struct probe_rows {
	const struct recording *recording;
	probe_tallies *of_group;
};

/* Adds "2 of 3". */
static void add_trials(struct section_table *table, size_t n, size_t n_all, bool needs_attention)
{
	section_cell(table, textf("%zu of %zu", n, n_all));
	if (needs_attention)
		section_mark(table);
}

static void add_answers(struct section_table *table, int64_t n)
{
	section_number(table, (double)n);
	if (n)
		section_mark(table);
}

/* A table leaves the column out if it is empty in every row. */
static void add_unknown(struct section_table *table, const struct probe_tally *tally)
{
	if (!tally->gaps.n) {
		section_cell(table, NULL);
		return;
	}
	section_cell(table, tally->unknown_s > 0
				    ? probe_words_share(tally->unknown_s, tally->gaps_observed_s)
				    : phrase_count(tally->gaps.n, "trial", "trials"));
	section_mark(table);
}

/* ---- a row for each set-up ---- */

/* "5 to 9 s after", "2 before, 1 after". NULL: that is not known of any trial. */
static const char *order_text(const struct alert_tally *alerts)
{
	size_t n_before = alerts->before.n + alerts->n_endless;
	struct str text = STR_INIT;

	if (alerts->first.n && alerts->after.n == alerts->first.n)
		return textf("%s after", probe_words_range(&alerts->after));
	if (alerts->first.n && alerts->before.n == alerts->first.n)
		return textf("%s before", probe_words_range(&alerts->before));
	if (n_before)
		str_addf(&text, "%zu before", n_before);
	if (alerts->after.n)
		str_addf(&text, "%s%zu after", text.n ? ", " : "", alerts->after.n);
	if (alerts->n_close)
		str_addf(&text, "%s%zu unclear", text.n ? ", " : "", alerts->n_close);
	return text.n ? keep_str(&text) : NULL;
}

/* "11 to 14 s", "none in 180 s", "unknown", or several of these. */
static const char *first_alert_text(const struct alert_tally *alerts)
{
	size_t n_unknown = alerts->results[ALERT_UNKNOWN].n + alerts->n_controls -
			   alerts->n_false_alarms - alerts->n_quiet;
	struct str text = STR_INIT;

	if (alerts->first.n)
		str_add(&text, probe_words_range(&alerts->first));
	if (alerts->n_false_alarms)
		str_addf(&text, "%sfalse alert", text.n ? ", " : "");
	if (alerts->results[ALERT_SILENT].n || alerts->n_quiet)
		str_addf(&text, "%snone in %s", text.n ? ", " : "",
			 probe_words_floor(alerts->n_quiet ? alerts->quiet_s : alerts->silent_s));
	if (n_unknown)
		str_addf(&text, "%sunknown", text.n ? ", " : "");
	return keep_str(&text);
}

static void add_alerts_row(struct section_table *table, const struct probe_tally *tally)
{
	const struct alert_tally *alerts = &tally->alerts;

	add_trials(table, alerts->first.n + alerts->n_false_alarms, tally->n_trials,
		   alerts->n_false_alarms ||
			   alerts->first.n < tally->n_trials - alerts->n_controls);
	section_cell(table, first_alert_text(alerts));
	section_cell(table, order_text(alerts));
	add_unknown(table, tally);
}

static void add_search_row(struct section_table *table, const struct probe_tally *tally)
{
	section_number(table, (double)probe_tally_n_judged(tally));
	section_number(table, (double)tally->n_answers[PROBE_SLOW]);
	add_answers(table, tally->n_answers[PROBE_PARTIAL]);
	add_answers(table, tally->n_answers[PROBE_FAILED]);
	section_number(table, tally->slowest_s);
	for (enum probe_state state = PROBE_SLOW; state <= PROBE_FAILED; state++)
		section_cell(table, probe_words_range(&tally->totals[state]));
	add_unknown(table, tally);
}

static void add_check_row(struct section_table *table, const struct probe_tally *tally)
{
	section_cell(table, probe_words_name(tally->name));
	section_number(table, (double)probe_tally_n_judged(tally));
	add_answers(table, tally->n_answers[PROBE_FAILED]);
	add_trials(table, tally->failed.n, tally->n_trials, tally->failed.n > 0);
	section_cell(table, probe_words_range(&tally->totals[PROBE_FAILED]));
	add_unknown(table, tally);
}

static void add_rows(const struct probe_rows *rows, enum probe_kind kind,
		     void (*add_row)(struct section_table *, const struct probe_tally *),
		     struct section_table *table)
{
	const struct grouping *grouping = &rows->recording->grouping;

	for (size_t g = 0; g < grouping->groups.n; g++)
		vec_for (tally, &rows->of_group[g]) {
			if (tally->kind != kind)
				continue;
			section_group(table, grouping, g);
			add_row(table, tally);
		}
}

/* ---- which alerts fired ---- */

static const char *began_text(const struct named_alert *alert)
{
	if (alert->cause == ALERT_AFTER_FAULT)
		return probe_words_range(&alert->began);
	return alert->cause == ALERT_BEFORE_FAULT ? "before it" : "perhaps before it";
}

static size_t n_alert_trials(const probe_tallies *all)
{
	vec_for (tally, all)
		if (tally->kind == PROBE_ALERTS)
			return tally->n_trials;
	return 0;
}

static void add_named_alerts(const struct probe_rows *rows, unsigned output, struct section *to)
{
	const struct recording *r = rows->recording;
	size_t most = output == IN_TERMINAL ? MOST_ALERTS_IN_TERMINAL : MOST_ALERTS, n_left_out = 0;
	struct section_table *table = SECTION_TABLE(
		to, "Which alerts fired", COL_GROUP, COL_KEY("alert"), COL(TEXT, "trials"),
		COL(TEXT, "after the fault"), COL_IN(IN_PAGE, CODE, "labels (first occurrence)"));
	vec_auto named_alerts alerts = {0};

	for (size_t g = 0; g < r->grouping.groups.n; g++) {
		probe_tally_alerts(&r->model, &r->grouping, g, &alerts);
		for (size_t i = 0; i < alerts.n && i < most; i++) {
			section_group(table, &r->grouping, g);
			section_cell(table, probe_words_name(alerts.v[i].name));
			add_trials(table, alerts.v[i].began.n, n_alert_trials(&rows->of_group[g]),
				   false);
			section_cell(table, began_text(&alerts.v[i]));
			section_cell(table, probe_words_labels(alerts.v[i].labels));
		}
		if (alerts.n > most)
			n_left_out += alerts.n - most;
	}
	if (n_left_out)
		section_note(to, "%s not shown; see the v_probe_interval view for the full list.",
			     phrase_count(n_left_out, "more alert is", "more alerts are"));
}

/* ---- what was asked ---- */

static bool is_same_question(const struct model_probe *a, const struct model_probe *b)
{
	return strcmp(a->name, b->name) == 0 && str_same(a->subject, b->subject) &&
	       a->period_s == b->period_s && a->is_required == b->is_required;
}

static void add_questions(const struct model *model, struct section *to)
{
	vec_auto VEC(const struct model_probe *) told = {0};

	section_title(to, "What was observed");
	vec_for (trial, &model->trials)
		vec_for (probe, &trial->probes) {
			size_t i = 0;

			while (i < told.n && !is_same_question(told.v[i], probe))
				i++;
			if (i < told.n)
				continue;
			vec_push(&told, probe);
			section_fact(to, probe_words_name(probe->name),
				     textf("%s, %s%s",
					   probe_words_detail(probe->subject ? probe->subject : ""),
					   probe->period_s > 0
						   ? textf("every %g s", probe->period_s)
						   : "once after each trial",
					   probe->is_required ? "; required" : ""));
		}
}

void section_probes(const struct report *report, struct section *ret, struct err *err)
{
	const struct recording *r = section_compared(report).recording;
	struct probe_rows rows = {.recording = r};
	const char *outage_head;

	if (!probes_exist(&r->model))
		return;
	rows.of_group = keep_alloc(r->grouping.groups.n * sizeof *rows.of_group);
	for (size_t g = 0; g < r->grouping.groups.n; g++)
		rows.of_group[g] = probe_tallies_of(&r->model, &r->grouping, g);
	outage_head = textf("relative to %s", metric_words[model_subject(&r->model)]);

	add_rows(&rows, PROBE_SEARCH, add_search_row,
		 SECTION_TABLE(ret, "Searches", COL_GROUP, COL(COUNT, "searches"),
			       COL(COUNT, "slow"), COL(COUNT, "partial"), COL(COUNT, "failed"),
			       COL(SECONDS, "slowest"), COL(TEXT, "slow for"),
			       COL(TEXT, "partial for"), COL(TEXT, "failed for"),
			       COL(TEXT, "unknown")));
	add_rows(&rows, PROBE_ALERTS, add_alerts_row,
		 SECTION_TABLE(ret, "The first alert", COL_GROUP, COL(TEXT, "trials with an alert"),
			       COL(TEXT, "after the fault"), COL(TEXT, outage_head),
			       COL(TEXT, "unknown")));
	add_named_alerts(&rows, report->output, ret);
	add_rows(&rows, PROBE_CHECK, add_check_row,
		 SECTION_TABLE(ret, "Checks", COL_GROUP, COL_KEY("check"), COL(COUNT, "runs"),
			       COL(COUNT, "failed"), COL(TEXT, "in trials"),
			       COL(TEXT, "failed for"), COL(TEXT, "unknown")));
	if (report->output == IN_TERMINAL)
		return;
	section_note(ret, "The counts, the time without a result and the time without a fault are "
			  "totals over all trials. The other times are ranges, from the shortest "
			  "to the longest trial.");
	add_questions(&r->model, ret);
}
