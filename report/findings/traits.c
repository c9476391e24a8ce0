#include "report/findings/traits.h"
#include "lib/keep.h"
#include "lib/str.h"
#include "report/aggregate/rounds.h"
#include "report/compare/compare.h"
#include "schema/types/fault.h"

const struct group *traits_slowest_group(const struct recording *r, enum metric metric)
{
	const struct group *slowest = NULL;

	vec_for (group, &r->grouping.groups) {
		const struct estimate *e = &group->estimates[metric];

		if (e->n_censored)
			return NULL;
		if (!e->n || compare_is_noop(&r->model, group))
			continue;
		if (!slowest || e->last_s > slowest->estimates[metric].last_s)
			slowest = group;
	}
	return slowest;
}

const char *traits_lasting_words(const struct model *model)
{
	if (model->from != ORIGIN_FAULT_ISSUED)
		return textf("from %s to a stable master", origin_names[model->from]);
	if (traits_may_hold_gaps(model))
		return "from the first symptom to a stable master";
	return "without a stable master";
}

bool traits_may_hold_gaps(const struct model *model)
{
	vec_for (trial, &model->trials) {
		if (fault_by_name(model->arms.v[trial->arm].fault) != FAULT_WATCHED)
			continue;
		if (trial->values[METRIC_LASTING].present && !trial->values[METRIC_GAPS].present)
			return true;
	}
	return false;
}

size_t traits_n_quorum_lost(const struct model *model)
{
	size_t n = 0;

	vec_for (trial, &model->trials)
		n += model_after_fault(trial, METRIC_RECOVERY) != NULL;
	return n;
}

const struct model_trial *traits_refused_upgrade(const struct model *model)
{
	vec_for (trial, &model->trials) {
		size_t cluster = model->arms.v[trial->arm].cluster;

		if (cluster != MODEL_NO_CLUSTER && model->clusters.v[cluster].upgrade &&
		    str_same(trial->diagnosis, "version"))
			return trial;
	}
	return NULL;
}

bool traits_is_rolling(const struct model *model)
{
	vec_for (arm, &model->arms)
		if (!rounds_has(arm))
			return false;
	return true;
}

struct noop_counts traits_count_noops(const struct recording *r)
{
	struct noop_counts counts = {0};

	vec_for (group, &r->grouping.groups) {
		if (!compare_is_noop(&r->model, group))
			continue;
		counts.n_trials += group->n_trials;
		counts.n_false_changes += group->n_false_changes;
	}
	return counts;
}
