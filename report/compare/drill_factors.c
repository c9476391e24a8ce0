#include "report/compare/drill_factors.h"
#include "report/aggregate/group.h"
#include "report/model/study_variants.h"
#include <math.h>
#include <string.h>

#define MORE_DATA_RATIO 1.5
#define MORE_DATA_DOCUMENTS 1000

struct model *drill_factors_copy_model(const struct model *model)
{
	struct model *copy = keep_alloc(sizeof *copy);

	*copy = *model;
	memset(&copy->arms, 0, sizeof copy->arms);
	vec_for (recorded, &model->arms) {
		struct model_arm arm = *recorded;

		arm.factors = json_copy(recorded->factors);
		keep_push(&copy->arms, arm);
	}
	return copy;
}

void drill_factors_add(struct model *model, const char *factor, const json_t *levels,
		       factor_names *ret_added)
{
	vec_for (arm, &model->arms)
		if (!json_object_get(arm->factors, factor))
			json_object_set(arm->factors, factor, json_array_get(levels, arm->study));
	if (factor_varies(model, factor))
		factor_add(ret_added, factor);
}

void drill_factors_add_name(struct model *model, const factor_names *names, factor_names *ret_added)
{
	json_auto_t *levels = json_array();

	vec_for (name, names)
		json_array_append_new(levels, json_string(*name));
	drill_factors_add(model, FACTOR_NAME, levels, ret_added);
}

/* Nodes that come and go with the size are no factor of their own. */
static bool do_nodes_vary_within_size(const struct model *model)
{
	vec_for (a, &model->clusters)
		vec_for (b, &model->clusters)
			if (a->master_eligible == b->master_eligible && a->n_nodes != b->n_nodes)
				return true;
	return false;
}

void drill_factors_add_nodes(struct model *model, factor_names *ret_added)
{
	if (!do_nodes_vary_within_size(model))
		return;
	vec_for (arm, &model->arms)
		if (arm->cluster != MODEL_NO_CLUSTER)
			json_object_set_new(
				arm->factors, FACTOR_NODES,
				json_sprintf("%d", (int)model->clusters.v[arm->cluster].n_nodes));
	if (factor_varies(model, FACTOR_NODES))
		keep_push(ret_added, FACTOR_NODES);
}

json_t *drill_factors_levels(const struct compare_condition *condition)
{
	json_t *levels = json_array();

	vec_for (value, &condition->values)
		json_array_append_new(levels, json_string(*value));
	return levels;
}

void drill_factors_add_conditions(struct model *model, const struct conditions *conditions,
				  enum condition_kind kind, factor_names *ret_added)
{
	/* Drills that have the same label share a side of the conditions. */
	if (conditions->labels.n != model->studies.n)
		return;
	vec_for (condition, &conditions->all) {
		json_auto_t *levels = drill_factors_levels(condition);

		if (study_variants_hook_has_changed(model, conditions_name(condition)))
			continue;
		if (condition->kind == kind && conditions_has_two_values(condition))
			drill_factors_add(model, conditions_name(condition), levels, ret_added);
	}
}

double drill_factors_amount(const struct model *model, size_t study, enum amount amount)
{
	vec_auto group_values counts = {0};

	vec_for (trial, &model->trials)
		if (trial->study == study && trial->amounts[amount] >= 0)
			vec_push(&counts, (double)trial->amounts[amount]);
	if (!counts.n)
		return NAN;
	stats_sort(counts.v, counts.n);
	return stats_quantile(counts.v, counts.n, counts.n, 0.5);
}

static double round_to_two_digits(double n)
{
	double step = pow(10, fmax(0, floor(log10(fmax(n, 1))) - 1));

	return round(n / step) * step;
}

bool drill_factors_is_more_data(double larger, double smaller)
{
	return larger >= MORE_DATA_RATIO * smaller && larger - smaller >= MORE_DATA_DOCUMENTS;
}

void drill_factors_add_documents(struct model *model, factor_names *ret_added)
{
	json_auto_t *levels = json_array();
	double fewest = INFINITY, most = 0;

	for (size_t i = 0; i < model->studies.n; i++) {
		double n = round_to_two_digits(drill_factors_amount(model, i, AMOUNT_DOCUMENTS));

		if (isnan(n))
			return;
		fewest = fmin(fewest, n);
		most = fmax(most, n);
		json_array_append_new(levels, json_integer(llround(n)));
	}
	if (!drill_factors_is_more_data(most, fewest))
		return;
	drill_factors_add(model, "documents", levels, ret_added);
}
