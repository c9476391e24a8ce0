/* The member probes of a summary's JSON. summary.schema.json says what its fields mean. */
#include "lib/format/json.h"
#include "report/aggregate/probe_tally.h"
#include "report/render/summary/summary.h"

static json_t *range_of(const struct probe_range *range)
{
	if (!range->n)
		return json_null();
	return json_build("{sI so so so so}", "n", (json_int_t)range->n, "min",
			  json_text_figure(range->least_s), "max", json_text_figure(range->most_s),
			  "lo", json_text_figure(range->lo_s), "hi", json_text_figure(range->hi_s));
}

static json_t *named_alerts_of(const struct recording *r, size_t group)
{
	static const char *const causes[] = {[ALERT_BEFORE_FAULT] = "before_fault",
					     [ALERT_UNCLEAR] = "unclear",
					     [ALERT_AFTER_FAULT] = "after_fault"};
	vec_auto named_alerts alerts = {0};
	json_t *list = json_array();

	probe_tally_alerts(&r->model, &r->grouping, group, &alerts);
	vec_for (alert, &alerts)
		json_array_append_new(list, json_build("{ss ss sI so}", "name", alert->name,
						       "began", causes[alert->cause], "trials",
						       (json_int_t)alert->began.n, "first",
						       alert->cause == ALERT_AFTER_FAULT
							       ? range_of(&alert->began)
							       : json_null()));
	return list;
}

static json_t *alerts_of(const struct recording *r, size_t group, const struct probe_tally *tally)
{
	const struct alert_tally *alerts = &tally->alerts;
	size_t n_fired = alerts->first.n + alerts->n_false_alarms;
	size_t n_silent = alerts->results[ALERT_SILENT].n + alerts->n_quiet;

	if (tally->kind != PROBE_ALERTS)
		return json_null();
	return json_build(
		"{sI sI sI so so so so}", "fired", (json_int_t)n_fired, "silent",
		(json_int_t)n_silent, "unknown", (json_int_t)(tally->n_trials - n_fired - n_silent),
		"first", range_of(&alerts->first), "before_outage_end", range_of(&alerts->before),
		"after_outage_end", range_of(&alerts->after), "names", named_alerts_of(r, group));
}

static json_t *probe_of(const struct recording *r, size_t group, const struct probe_tally *tally)
{
	json_t *answers = json_object(), *times = json_object();

	for (enum probe_state state = PROBE_OK; state <= PROBE_UNKNOWN; state++)
		json_set_new(answers, probe_state_names[state],
			     json_integer(tally->n_answers[state]));
	for (enum probe_state state = PROBE_SLOW; state <= PROBE_FAILED; state++)
		json_set_new(times, probe_state_names[state], range_of(&tally->totals[state]));
	return json_build("{sO ss ss sb sI sI sI so so so so so}", "factors",
			  r->grouping.groups.v[group].factors, "name", tally->name, "kind",
			  probe_kind_names[tally->kind], "required", tally->is_required, "trials",
			  (json_int_t)tally->n_trials, "trials_failed", (json_int_t)tally->failed.n,
			  "trials_unknown", (json_int_t)tally->gaps.n, "unknown_s",
			  json_text_figure(tally->unknown_s), "slowest_s",
			  json_text_figure(tally->slowest_s), "answers", answers, "times", times,
			  "alerts", alerts_of(r, group, tally));
}

json_t *summary_json_probes(const struct recording *recording)
{
	json_t *list = json_array();

	for (size_t g = 0; g < recording->grouping.groups.n; g++) {
		probe_tallies all = probe_tallies_of(&recording->model, &recording->grouping, g);

		vec_for (tally, &all)
			json_array_append_new(list, probe_of(recording, g, tally));
	}
	return list;
}
