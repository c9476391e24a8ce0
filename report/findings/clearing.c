#include "report/findings/clearing.h"
#include "report/model/probes.h"

struct objectives {
	const struct model *model;
	size_t arm;
	bool are_met; /* Then all are wanted; otherwise only those that were missed. */
	clearing_checks checks;
};

static void add_check(struct objectives *to, const char *subject, const char *failure)
{
	const char *key = textf("%s\n%s", model_kind_of_arm(&to->model->arms.v[to->arm]), subject);

	vec_for (check, &to->checks)
		if (str_same(check->key, key))
			return;
	keep_push(&to->checks, (struct clearing_check){key, failure, !to->are_met});
}

static void add_time(struct objectives *to, enum metric metric, const char *failure)
{
	add_check(to, textf("metric %d", metric), failure);
	/* The RTO of older plans is about the stable master. The failover time has replaced it. */
	if (to->are_met && metric == METRIC_USABLE)
		add_check(to, textf("metric %d", METRIC_LASTING), failure);
}

static void add_rto(struct objectives *to)
{
	const struct model *model = to->model;
	const struct study_record *record = &model->studies.v[model->arms.v[to->arm].study].record;
	struct rto_counts counts = {0};

	if (!study_is_judged_by_rto(model, model->arms.v[to->arm].study))
		return;
	vec_for (trial, &model->trials)
		if (trial->arm == to->arm)
			study_count_rto(model, trial, &counts);
	if (to->are_met || counts.missed)
		add_time(to, record->rto_of, "missed its RTO");
}

static bool is_about_arm(const struct objectives *objectives, const struct grouping *grouping,
			 const struct gate_result *result)
{
	size_t study = objectives->model->arms.v[objectives->arm].study;

	if (result->group == GATE_NO_GROUP)
		return result->study == study || result->study == GATE_ALL_STUDIES;
	vec_for (arm, &grouping->groups.v[result->group].arms)
		if (*arm == objectives->arm)
			return true;
	return false;
}

static void add_requirement(struct objectives *to, const struct requirement *requirement)
{
	const char *failure = textf("missed '%s'", requirement->text);

	if (requirement->is_count)
		add_check(to,
			  textf("count %d %.*s", requirement->count, (int)requirement->check_length,
				requirement->check ? requirement->check : ""),
			  failure);
	else
		add_time(to, requirement->metric, failure);
}

static bool has_probe_passed(const struct model_probe *probe)
{
	if (probe->has_gap)
		return false;
	return probe->kind == PROBE_ALERTS ? probe_has_alerted(probe) : !probe_has_failed(probe);
}

static void add_probes(struct objectives *to, const struct model_trial *trial)
{
	vec_for (probe, &trial->probes)
		if (probe->is_required && (to->are_met || !has_probe_passed(probe)))
			add_check(to, textf("probe %s", probe->name),
				  textf("failed its probe '%s'", probe->name));
}

clearing_checks clearing_checks_of_arm(const struct model *model, const struct grouping *grouping,
				       const struct verdicts *verdicts, size_t arm)
{
	enum verdict verdict = verdicts->of_arm[arm];
	struct objectives found = {model, arm, .are_met = verdict >= VERDICT_PASSED};

	if (found.are_met && model_varies_one_cluster(&model->studies.v[model->arms.v[arm].study]))
		return found.checks;
	if (found.are_met || verdict == VERDICT_OBJECTIVE_MISSED) {
		add_rto(&found);
		vec_for (result, &verdicts->requirements.results)
			if (result->verdict == (found.are_met ? GATE_PASS : GATE_FAIL) &&
			    is_about_arm(&found, grouping, result))
				add_requirement(&found, result->requirement);
		vec_for (trial, &model->trials)
			if (trial->arm == arm)
				add_probes(&found, trial);
	}
	if (found.are_met || (verdict_is_failure(verdict) && !found.checks.n))
		add_check(&found, "recovery", "failed");
	return found.checks;
}
