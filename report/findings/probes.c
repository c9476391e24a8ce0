/* probes: who would have noticed? A sentence for the alerts, the searches and each check, and one
 * more wherever a probe could not tell. */
#include "report/aggregate/probe_words.h"
#include "report/findings/writer.h"
#include <math.h>
#include <string.h>

/* More checks than this share sentences, so that the first table stays on the first screen. */
enum { MOST_CHECKS = 3 };
enum { MOST_SET_UPS = 2, MOST_ALERT_NAMES = 2 }; /* that a sentence names */

/* ---- parts of sentences ---- */

/* Returns " (disk)" if only a few of the set-ups have the cases; else "". */
static const char *set_ups_of(const struct finding_writer *w, const struct probe_cases *cases)
{
	struct str text = STR_INIT;

	if (cases->groups.n > MOST_SET_UPS || cases->groups.n == w->grouping->groups.n)
		return "";
	vec_for (place, &cases->groups)
		str_addf(&text, "%s%s", text.n ? "; " : "",
			 group_name(w->grouping, &w->grouping->groups.v[*place]));
	return textf(" (%s)", keep_str(&text));
}

/* "2 of 3 trials", "all 3 trials" */
static const char *trials_text(size_t n, size_t n_all)
{
	if (n == n_all)
		return phrase_all(n, "trial", "trials");
	return textf("%s of %s trials", phrase_integer(n), phrase_integer(n_all));
}

/* " in 2 of 3 trials (disk)". "" if there is only one. */
static const char *in_trials(const struct finding_writer *w, const struct probe_cases *cases,
			     size_t n_all)
{
	if (n_all == 1)
		return "";
	return textf(" in %s%s", trials_text(cases->n, n_all),
		     cases->n < n_all ? set_ups_of(w, cases) : "");
}

/* Returns a sentence to append if other trials did not observe the probe; else "". */
static const char *coverage_of(const struct finding_writer *w, const struct probe_tally *tally)
{
	size_t n_all = 0;

	vec_for (group, &w->grouping->groups)
		n_all += group->n_trials;
	if (tally->n_trials == n_all)
		return "";
	return textf(" This covers only %s.", trials_text(tally->n_trials, n_all));
}

/* Returns " First error: HTTP status 401.", or "" if the recording does not say why. */
static const char *reason_of(const struct probe_tally *tally, enum probe_state state)
{
	const char *detail = probe_words_detail(tally->details[state]);

	return detail && *detail ? textf(" First error: %s.", detail) : "";
}

/* " for 40 of 180 s in 1 of 3 trials" */
static const char *gaps_text(const struct finding_writer *w, const struct probe_tally *tally)
{
	const char *trials = in_trials(w, &tally->gaps, tally->n_trials);

	if (tally->unknown_s == 0)
		return trials;
	return textf(" for %s%s", probe_words_share(tally->unknown_s, tally->gaps_observed_s),
		     trials);
}

/* ---- alerts ---- */

/* Returns " Alerts: NodeDown and Red.": those that the trials raised, the earliest first. */
static const char *alert_names(const struct finding_writer *w, bool of_controls)
{
	struct grouping chosen = {0};
	vec_auto named_alerts alerts = {0};
	struct str text = STR_INIT;
	size_t n = 0;

	vec_for (group, &w->grouping->groups)
		if (compare_is_noop(w->model, group) == of_controls)
			keep_push(&chosen.groups, *group);
	probe_tally_alerts(w->model, &chosen, PROBE_ALL_GROUPS, &alerts);
	while (n < alerts.n && alerts.v[n].cause == ALERT_AFTER_FAULT)
		n++;
	if (!n)
		return "";
	for (size_t i = 0; i < n && i < MOST_ALERT_NAMES; i++)
		str_addf(&text, "%s%s", str_list_separator(i, n),
			 probe_words_name(alerts.v[i].name));
	if (n > MOST_ALERT_NAMES)
		str_addf(&text, " and %s more", phrase_integer(n - MOST_ALERT_NAMES));
	return textf(" Alert%s: %s.", plural(n), keep_str(&text));
}

/* "100 s after the fault (7 s after the failover ended)" */
static const char *when_alerts_fired(const struct model *model, const struct alert_tally *alerts)
{
	const char *outage_end = probe_words_outage_end(model);
	const char *from_fault = textf("%s after the fault", probe_words_range(&alerts->first));
	size_t n = alerts->first.n;

	if (alerts->after.n == n)
		return textf("%s (%s after %s)", from_fault, probe_words_range(&alerts->after),
			     outage_end);
	if (alerts->before.n == n)
		return textf("%s (%s before %s)", from_fault, probe_words_range(&alerts->before),
			     outage_end);
	if (alerts->n_endless == n && model_subject(model) != METRIC_REBUILD)
		return textf("%s, during the outage", from_fault);
	if (alerts->after.n)
		return textf("%s; in %s of them, it did not fire until after %s", from_fault,
			     phrase_integer(alerts->after.n), outage_end);
	/* A break of the monitoring also leaves the order open, and then "about" would be wrong. */
	if (alerts->n_close == n && alerts->first.error_s <= 2)
		return textf("%s, about when %s", from_fault, outage_end);
	return from_fault;
}

static const char *no_alert_text(const struct alert_tally *alerts, double seconds)
{
	return textf("No %salert fired in %s", alerts->has_old_alerts ? "new " : "",
		     probe_words_floor(seconds));
}

static void say_first_alert(struct finding_writer *w, const struct probe_tally *tally)
{
	const struct alert_tally *alerts = &tally->alerts;
	const struct probe_cases *fired = &alerts->results[ALERT_FIRED];
	const struct probe_cases *silent = &alerts->results[ALERT_SILENT];
	size_t n = tally->n_trials - alerts->n_controls;

	if (silent->n && n == 1)
		add_caution(w, FINDING_PROBE, "%s.", no_alert_text(alerts, alerts->silent_s));
	else if (silent->n)
		add_caution(w, FINDING_PROBE, "In %s%s, %s.", trials_text(silent->n, n),
			    silent->n < n ? set_ups_of(w, silent) : "",
			    phrase_lower_first(no_alert_text(alerts, alerts->silent_s)));
	if (!fired->n)
		return;
	add_fact(w, FINDING_PROBE, "%s first alert fired %s.%s",
		 n == 1 ? "The" : textf("In %s, the", trials_text(fired->n, n)),
		 when_alerts_fired(w->model, alerts), alert_names(w, false));
}

static void say_false_alarms(struct finding_writer *w, const struct alert_tally *alerts)
{
	if (alerts->n_false_alarms)
		add_caution(w, FINDING_PROBE, "An alert fired in %s without a fault.%s",
			    trials_text(alerts->n_false_alarms, alerts->n_controls),
			    alert_names(w, true));
	else if (alerts->n_quiet)
		add_fact(w, FINDING_PROBE, "%s without a fault.",
			 no_alert_text(alerts, alerts->quiet_s));
}

static const char *effect_of_gaps(const struct probe_tally *tally)
{
	const struct alert_tally *alerts = &tally->alerts;
	size_t n_alerted = alerts->first.n + alerts->n_false_alarms;

	if (!probe_tally_n_judged(tally))
		return "it is unknown whether an alert fired";
	if (!tally->n_hiding_gaps)
		return "later alerts may have been missed";
	if (n_alerted == tally->n_trials)
		return "the first alert may have fired earlier than it was seen";
	return "an alert may have been missed";
}

/* Begins a sentence: "In 1 of 3 trials, it" or "It". */
static const char *lead_with_trials(size_t n, size_t n_all, const char *sentence)
{
	if (n_all == 1)
		return phrase_upper_first(sentence);
	return textf("In %s, %s", trials_text(n, n_all), sentence);
}

static void say_unknown_alerts(struct finding_writer *w, const struct probe_tally *tally)
{
	const struct alert_tally *alerts = &tally->alerts;

	if (tally->gaps.n)
		add_caution(w, FINDING_PROBE, "The monitoring system did not respond%s, so %s.%s",
			    gaps_text(w, tally), effect_of_gaps(tally),
			    reason_of(tally, PROBE_UNKNOWN));
	if (alerts->n_unresolved)
		add_caution(
			w, FINDING_PROBE, "%s",
			lead_with_trials(alerts->n_unresolved, tally->n_trials,
					 "alerts from the previous trial were still firing when "
					 "the fault was injected, so they could not fire again."));
	if (alerts->n_unclear)
		add_caution(w, FINDING_PROBE, "%s",
			    lead_with_trials(alerts->n_unclear, tally->n_trials,
					     "an alert may have started firing before the fault, "
					     "so it was not counted."));
}

static void say_alerts(struct finding_writer *w, const struct probe_tally *tally)
{
	size_t first = w->to->all.n;

	say_first_alert(w, tally);
	say_false_alarms(w, &tally->alerts);
	say_unknown_alerts(w, tally);
	if (w->to->all.n == first)
		add_caution(w, FINDING_PROBE,
			    "No alert was seen, but the recording has gaps in which one may have "
			    "fired.");
}

/* ---- searches ---- */

/* "14 failed, 30 were partial and 1 was slow" */
static const char *list_bad_searches(const struct probe_tally *tally)
{
	static const struct {
		enum probe_state state;
		const char *one, *many;
	} kinds[] = {{PROBE_FAILED, "failed", "failed"},
		     {PROBE_PARTIAL, "was partial", "were partial"},
		     {PROBE_SLOW, "was slow", "were slow"}};
	const char *parts[sizeof kinds / sizeof *kinds];
	struct str text = STR_INIT;
	size_t n = 0;

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (tally->n_answers[kinds[i].state])
			parts[n++] = phrase_count((uint64_t)tally->n_answers[kinds[i].state],
						  kinds[i].one, kinds[i].many);
	str_add_list(&text, parts, n, n);
	return keep_str(&text);
}

/* Returns " Searches failed in 2 of 3 trials.", or "" if there is only one. */
static const char *trials_with_bad_searches(const struct finding_writer *w,
					    const struct probe_tally *tally)
{
	const char *what = "failed or were partial";

	if (tally->n_trials == 1)
		return "";
	if (!tally->n_answers[PROBE_PARTIAL])
		what = "failed";
	else if (!tally->n_answers[PROBE_FAILED])
		what = "were partial";
	return textf(" Searches %s%s.", what, in_trials(w, &tally->failed, tally->n_trials));
}

static void say_search_results(struct finding_writer *w, const struct probe_tally *tally)
{
	uint64_t n = (uint64_t)probe_tally_n_judged(tally);
	const char *slowest = "";

	if (!isnan(tally->slowest_s))
		slowest = textf("; the slowest took %s", phrase_time(tally->slowest_s));
	if (tally->failed.n) {
		add_caution(w, FINDING_PROBE, "Of %s, %s%s.%s",
			    phrase_count(n, "search", "searches"), list_bad_searches(tally),
			    slowest, trials_with_bad_searches(w, tally));
		return;
	}
	add_fact(w, FINDING_PROBE, "%s %s complete%s%s.",
		 phrase_upper_first(phrase_all(n, "search", "searches")), n == 1 ? "was" : "were",
		 tally->n_answers[PROBE_SLOW] ? textf(", but %s", list_bad_searches(tally)) : "",
		 slowest);
}

static void say_searches(struct finding_writer *w, const struct probe_tally *tally)
{
	if (probe_tally_n_judged(tally))
		say_search_results(w, tally);
	if (tally->gaps.n)
		add_caution(w, FINDING_PROBE, "Searches could not be tested%s.%s",
			    gaps_text(w, tally), reason_of(tally, PROBE_UNKNOWN));
}

/* ---- checks ---- */

/* " for 12 s in 2 of 3 trials", " after the trial" */
static const char *when_check_failed(const struct finding_writer *w,
				     const struct probe_tally *tally)
{
	const struct probe_range *time = &tally->totals[PROBE_FAILED];
	const char *trials = in_trials(w, &tally->failed, tally->n_trials);

	if (tally->n_once == tally->n_trials)
		return *trials ? textf(" after%s", trials + strlen(" in")) : " after the trial";
	if (!time->n && !tally->n_once)
		return textf(" before the fault%s", trials);
	/* Some of the failures have no length, so no time holds for all. */
	if (time->n < tally->failed.n)
		return trials;
	if (isinf(time->hi_s))
		return textf("%s, and was still failing at the end%s", trials,
			     time->n > 1 ? " of at least one of them" : "");
	return textf(" for %s%s", probe_words_range(time), trials);
}

static const char *when_check_passed(const struct probe_tally *tally)
{
	uint64_t n = (uint64_t)probe_tally_n_judged(tally);

	if (tally->n_once == tally->n_trials)
		return tally->n_trials == 1 ? "after the trial"
					    : textf("after %s", trials_text(n, tally->n_trials));
	return n == 1 ? "the only time it ran" : textf("every time (%s runs)", phrase_integer(n));
}

static void say_check(struct finding_writer *w, const struct probe_tally *tally)
{
	const char *check = textf("The check '%s'", probe_words_name(tally->name));

	if (tally->failed.n)
		add_caution(w, FINDING_PROBE, "%s failed%s.%s", check, when_check_failed(w, tally),
			    reason_of(tally, PROBE_FAILED));
	else if (!tally->gaps.n)
		add_fact(w, FINDING_PROBE, "%s passed %s.", check, when_check_passed(tally));
	if (tally->gaps.n)
		add_caution(w, FINDING_PROBE, "%s gave no result%s.%s", check, gaps_text(w, tally),
			    reason_of(tally, PROBE_UNKNOWN));
}

static void say_probe(struct finding_writer *w, const struct probe_tally *tally)
{
	static void (*const say[N_PROBE_KINDS])(struct finding_writer *,
						const struct probe_tally *) = {
		[PROBE_SEARCH] = say_searches,
		[PROBE_ALERTS] = say_alerts,
		[PROBE_CHECK] = say_check};
	struct finding *last;
	size_t first = w->to->all.n;

	say[tally->kind](w, tally);
	if (w->to->all.n == first)
		return;
	last = &w->to->all.v[w->to->all.n - 1];
	last->text = textf("%s%s", last->text, coverage_of(w, tally));
}

static void say_checks(struct finding_writer *w, const probe_tallies *all)
{
	size_t n = 0, n_passed = 0, n_bad = 0;

	vec_for (tally, all)
		n += tally->kind == PROBE_CHECK;
	vec_for (tally, all) {
		if (tally->kind != PROBE_CHECK)
			continue;
		if (n > MOST_CHECKS && !tally->failed.n && !tally->gaps.n)
			n_passed++;
		else if (++n_bad <= MOST_CHECKS)
			say_probe(w, tally);
	}
	if (n_bad > MOST_CHECKS)
		add_caution(w, FINDING_PROBE, "%s failed or gave no result.",
			    phrase_count(n_bad - MOST_CHECKS, "more check", "more checks"));
	if (n_passed == n && n)
		add_fact(w, FINDING_PROBE, "All %zu checks passed every time they ran.", n);
	else if (n_passed)
		add_fact(w, FINDING_PROBE, "%s never failed.",
			 phrase_count(n_passed, "other check", "other checks"));
}

/* A trial that did not go as planned has no tally of alerts, but the reader expects a word. */
static void say_unmeasured_alerts(struct finding_writer *w, const probe_tallies *all)
{
	vec_for (tally, all)
		if (tally->kind == PROBE_ALERTS)
			return;
	vec_for (trial, &w->model->trials)
		vec_for (probe, &trial->probes)
			if (probe->kind == PROBE_ALERTS && !model_is_extra(trial)) {
				add_caution(w, FINDING_PROBE,
					    "None of the trials that monitored alerts could be "
					    "measured, so the time to the first alert is unknown.");
				return;
			}
}

void probes_add_findings(struct finding_writer *w)
{
	probe_tallies all = probe_tallies_of(w->model, w->grouping, PROBE_ALL_GROUPS);

	vec_for (tally, &all)
		if (tally->kind != PROBE_CHECK)
			say_probe(w, tally);
	say_unmeasured_alerts(w, &all);
	say_checks(w, &all);
}

/* ---- required probes ---- */

/* The collector has decided that a probe of the trial did not pass. This only finds its name. */
static bool may_have_failed(const struct model_probe *probe)
{
	if (!probe->is_required)
		return false;
	if (probe->kind == PROBE_ALERTS)
		return !probe_has_alerted(probe);
	return probe->has_gap || probe_has_failed(probe);
}

/* The trials in which a required probe did not pass. */
struct probe_failures {
	int64_t last_trial_id;
	size_t n_trials;
	const struct model_probe *probe; /* NULL: none was found */
	bool are_several;		 /* other probes failed too */
};

static void add_failure(struct probe_failures *failures, const struct model *model,
			int64_t trial_id)
{
	if (failures->n_trials && trial_id == failures->last_trial_id)
		return;
	failures->last_trial_id = trial_id;
	failures->n_trials++;
	vec_for (trial, &model->trials)
		vec_for (probe, &trial->probes) {
			if (trial->id != trial_id || !may_have_failed(probe))
				continue;
			if (failures->probe && strcmp(failures->probe->name, probe->name) != 0)
				failures->are_several = true;
			failures->probe = probe;
		}
}

static const char *failure_text(const struct probe_failures *failures)
{
	if (failures->are_several)
		return "required probes did not pass";
	if (!failures->probe)
		return "a required probe did not pass";
	if (failures->probe->kind == PROBE_SEARCH)
		return "the required searches did not pass";
	if (failures->probe->kind == PROBE_ALERTS)
		return "the required alert was not seen";
	return textf("the required check '%s' did not pass",
		     probe_words_name(failures->probe->name));
}

const char *probes_failure_reason(const struct model *model)
{
	struct probe_failures failures = {0};

	vec_for (study, &model->studies)
		vec_for (incident, &study->incident_list)
			if (incident_is(incident->kind, INCIDENT_PROBE_FAILED))
				add_failure(&failures, model, incident->trial_id);
	if (!failures.n_trials)
		return NULL;
	return textf("%s in %s", failure_text(&failures),
		     phrase_count(failures.n_trials, "trial", "trials"));
}
