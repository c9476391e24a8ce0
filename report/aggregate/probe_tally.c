#include "report/aggregate/probe_tally.h"
#include <math.h>
#include <string.h>

static void add_to_range(struct probe_range *range, struct probe_time time)
{
	bool has_end = isfinite(time.hi_s);
	double middle_s = has_end ? (time.lo_s + time.hi_s) / 2 : time.lo_s;

	if (!range->n)
		*range = (struct probe_range){.lo_s = INFINITY, .least_s = INFINITY};
	range->n++;
	range->lo_s = fmin(range->lo_s, time.lo_s);
	range->hi_s = fmax(range->hi_s, time.hi_s);
	range->least_s = fmin(range->least_s, middle_s);
	range->most_s = fmax(range->most_s, middle_s);
	if (!has_end)
		return;
	range->error_s = fmax(range->error_s, (time.hi_s - time.lo_s) / 2);
	if (interval_is_vague(time.lo_s, time.hi_s))
		range->is_vague = true;
}

/* The trials come group by group. */
static void add_case(struct probe_cases *cases, size_t group)
{
	cases->n++;
	if (!cases->groups.n || cases->groups.v[cases->groups.n - 1] != group)
		keep_push(&cases->groups, group);
}

/* ---- alerts ---- */

static bool has_alert_of(const struct model_probe *probe, enum alert_cause cause)
{
	vec_for (alert, &probe->alerts)
		if (alert->cause == cause)
			return true;
	return false;
}

static void compare_with_outage(struct alert_tally *tally, const struct model *model,
				const struct model_trial *trial, struct probe_time alert)
{
	const struct model_value *value = model_counted(trial, model_subject(model));
	struct probe_time outage;

	/* With --from, the two times count from different instants. */
	if (!value || model->from != ORIGIN_FAULT_ISSUED)
		return;
	/* The cluster may have worked all the time. */
	if (!value->lo_us)
		return;
	outage.lo_s = (double)value->lo_us / 1e6;
	outage.hi_s = (double)value->hi_us / 1e6;
	if (value->censored > 0) {
		if (alert.hi_s > 0 && alert.hi_s <= outage.lo_s)
			tally->n_endless++;
	} else if (alert.lo_s > outage.hi_s) {
		add_to_range(&tally->after, (struct probe_time){alert.lo_s - outage.hi_s,
								alert.hi_s - outage.lo_s});
	} else if (alert.hi_s < outage.lo_s) {
		add_to_range(&tally->before, (struct probe_time){outage.lo_s - alert.hi_s,
								 outage.hi_s - alert.lo_s});
	} else {
		tally->n_close++;
	}
}

/* Whether no alert can have been missed. */
static bool is_silence_proof(const struct model_probe *probe)
{
	return !probe->has_gap && !probe->has_unresolved && !has_alert_of(probe, ALERT_UNCLEAR);
}

static void add_control(struct alert_tally *tally, const struct model_probe *probe)
{
	tally->n_controls++;
	if (probe_has_alerted(probe)) {
		tally->n_false_alarms++;
	} else if (is_silence_proof(probe)) {
		tally->n_quiet++;
		tally->quiet_s += probe->observed_s;
	}
}

static enum alert_result result_of_alerts(const struct model_probe *probe)
{
	if (probe_has_alerted(probe))
		return ALERT_FIRED;
	return is_silence_proof(probe) && probe->first_alert.lo_s > 0 ? ALERT_SILENT
								      : ALERT_UNKNOWN;
}

static void add_alerts(struct alert_tally *tally, const struct model *model, size_t group,
		       const struct model_trial *trial, const struct model_probe *probe)
{
	enum alert_result result = result_of_alerts(probe);

	if (has_alert_of(probe, ALERT_BEFORE_FAULT))
		tally->has_old_alerts = true;
	if (result != ALERT_FIRED && probe->has_unresolved)
		tally->n_unresolved++;
	else if (result != ALERT_FIRED && !probe->has_gap && has_alert_of(probe, ALERT_UNCLEAR))
		tally->n_unclear++;
	if (trial->false_changes >= 0) {
		add_control(tally, probe);
		return;
	}
	add_case(&tally->results[result], group);
	if (result == ALERT_SILENT)
		tally->silent_s = fmin(tally->silent_s, probe->first_alert.lo_s);
	if (result != ALERT_FIRED)
		return;
	add_to_range(&tally->first, probe->first_alert);
	compare_with_outage(tally, model, trial, probe_alert_since_outage(probe));
}

/* ---- every kind of probe ---- */

static void add_gap(struct probe_tally *tally, size_t group, const struct model_probe *probe)
{
	add_case(&tally->gaps, group);
	tally->unknown_s += probe->unknown_s;
	tally->gaps_observed_s += probe->observed_s;
	if (probe->kind == PROBE_ALERTS && probe->answered_until_s < probe->first_alert.hi_s)
		tally->n_hiding_gaps++;
}

static void add_answers(struct probe_tally *tally, size_t group, const struct model_probe *probe)
{
	tally->n_trials++;
	if (probe->period_s == 0)
		tally->n_once++;
	if (probe->is_required)
		tally->is_required = true;
	tally->slowest_s = fmax(tally->slowest_s, probe->slowest_s);
	for (enum probe_state state = 0; state < N_PROBE_STATES; state++) {
		store_int_add(&tally->n_answers[state], probe->n_answers[state]);
		if (!tally->details[state])
			tally->details[state] = probe->details[state];
		if (probe->period_s > 0 && probe->totals[state].lo_s > 0)
			add_to_range(&tally->totals[state], probe->totals[state]);
	}
	if (probe_has_failed(probe))
		add_case(&tally->failed, group);
	if (probe->has_gap)
		add_gap(tally, group, probe);
}

static struct probe_tally *find_tally(probe_tallies *all, const struct model_probe *probe)
{
	struct probe_tally *tally;

	vec_each (tally, all)
		if (tally->kind == probe->kind && strcmp(tally->name, probe->name) == 0)
			return tally;
	keep_push(all, (struct probe_tally){.name = probe->name,
					    .kind = probe->kind,
					    .slowest_s = NAN,
					    .alerts.silent_s = INFINITY});
	return &all->v[all->n - 1];
}

static bool is_tallied(const struct model_trial *trial, const struct model_probe *probe)
{
	/* The first alert is one of the trial's times, and some trials have none that count. */
	if (probe->kind == PROBE_ALERTS)
		return outcome_is_measured(trial->outcome);
	return outcome_counts(trial->outcome);
}

static void add_trial(probe_tallies *all, const struct model *model, size_t group,
		      const struct model_trial *trial)
{
	vec_for (probe, &trial->probes) {
		struct probe_tally *tally;

		if (!is_tallied(trial, probe))
			continue;
		tally = find_tally(all, probe);
		add_answers(tally, group, probe);
		if (probe->kind == PROBE_ALERTS)
			add_alerts(&tally->alerts, model, group, trial, probe);
	}
}

static int by_kind_and_name(const void *a, const void *b)
{
	const struct probe_tally *x = a, *y = b;

	return x->kind != y->kind ? (int)x->kind - (int)y->kind : strcmp(x->name, y->name);
}

probe_tallies probe_tallies_of(const struct model *model, const struct grouping *grouping,
			       size_t group)
{
	probe_tallies all = {0};

	for (size_t g = 0; g < grouping->groups.n; g++) {
		if (group != PROBE_ALL_GROUPS && g != group)
			continue;
		vec_for (index, &grouping->groups.v[g].trials)
			add_trial(&all, model, g, &model->trials.v[*index]);
	}
	vec_sort(&all, by_kind_and_name);
	return all;
}

int64_t probe_tally_n_judged(const struct probe_tally *tally)
{
	return tally->n_answers[PROBE_OK] + tally->n_answers[PROBE_SLOW] +
	       tally->n_answers[PROBE_PARTIAL] + tally->n_answers[PROBE_FAILED];
}

/* ---- which alerts fired ---- */

typedef VEC(struct probe_alert) alert_list;

static void collect_alerts(const struct model_trial *trial, alert_list *to)
{
	vec_for (probe, &trial->probes)
		vec_for (alert, &probe->alerts)
			if (is_tallied(trial, probe))
				vec_push(to, *alert);
}

static int compare_times(double a_s, double b_s)
{
	return (a_s > b_s) - (a_s < b_s);
}

static int by_name_and_time(const void *a, const void *b)
{
	const struct probe_alert *x = a, *y = b;
	int order = strcmp(x->name, y->name);

	if (!order)
		order = (int)x->cause - (int)y->cause;
	if (!order)
		order = compare_times(x->began.hi_s, y->began.hi_s);
	/* qsort is not stable, and a report must always be the same. */
	return order ? order : strcmp(x->labels, y->labels);
}

static int by_cause_and_time(const void *a, const void *b)
{
	const struct named_alert *x = a, *y = b;
	int order = (int)y->cause - (int)x->cause;

	if (!order)
		order = compare_times(x->began.least_s, y->began.least_s);
	return order ? order : strcmp(x->name, y->name);
}

void probe_tally_alerts(const struct model *model, const struct grouping *grouping, size_t group,
			named_alerts *ret_alerts)
{
	vec_auto alert_list all = {0};
	struct named_alert *last = NULL;

	ret_alerts->n = 0;
	for (size_t g = 0; g < grouping->groups.n; g++) {
		if (group != PROBE_ALL_GROUPS && g != group)
			continue;
		vec_for (index, &grouping->groups.v[g].trials)
			collect_alerts(&model->trials.v[*index], &all);
	}
	vec_sort(&all, by_name_and_time);
	vec_for (alert, &all) {
		if (!last || last->cause != alert->cause || strcmp(last->name, alert->name) != 0) {
			vec_push(ret_alerts, (struct named_alert){.name = alert->name,
								  .labels = alert->labels,
								  .cause = alert->cause});
			last = &ret_alerts->v[ret_alerts->n - 1];
		}
		add_to_range(&last->began, alert->began);
	}
	vec_sort(ret_alerts, by_cause_and_time);
}
