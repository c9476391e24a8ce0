/* The factors by which 1.6.0 told drills apart. Each has a column before the times in the sheet
 * Data, so these rules must never change. Begin with older_factors, at the end. */
#include "report/compare/drill_factors.h"
#include "report/compare/older.h"
#include <math.h>
#include <string.h>

/* In this file, factors is an object that has an array for each factor, with each drill's level. */

static bool have_same_level(const json_t *levels, size_t a, size_t b)
{
	return json_equal(json_array_get(levels, a), json_array_get(levels, b));
}

static bool are_alike(json_t *factors, size_t a, size_t b)
{
	const char *factor;
	json_t *levels;

	json_object_foreach (factors, factor, levels)
		if (!have_same_level(levels, a, b))
			return false;
	return true;
}

/* Whether the levels tell two drills apart that are alike so far. */
static bool splits_drills(json_t *factors, const json_t *levels)
{
	for (size_t a = 0; a < json_array_size(levels); a++)
		for (size_t b = 0; b < a; b++)
			if (!have_same_level(levels, a, b) && are_alike(factors, a, b))
				return true;
	return false;
}

static bool is_known_in_each_drill(const struct compare_condition *condition)
{
	vec_for (parts, &condition->parts)
		if (factor_has(parts, "-"))
			return false;
	return !condition->lacks_record;
}

static void add_settings(json_t *factors, const struct conditions *conditions)
{
	vec_for (condition, &conditions->all)
		if (condition->kind == CONDITION_SETTING && is_known_in_each_drill(condition))
			json_object_set_new(factors, condition->name,
					    drill_factors_levels(condition));
}

/* A drill's level counts the large steps in the number of documents up to its own. */
static void add_documents(json_t *factors, const struct model *model)
{
	vec_auto group_values documents = {0}, ascending = {0};
	json_auto_t *levels = json_array();

	for (size_t i = 0; i < model->studies.n; i++) {
		double n = drill_factors_amount(model, i, AMOUNT_DOCUMENTS);

		if (isnan(n))
			return;
		vec_push(&documents, n);
		vec_push(&ascending, n);
	}
	stats_sort(ascending.v, ascending.n);
	vec_for (n, &documents) {
		json_int_t n_steps = 0;

		for (size_t i = 1; i < ascending.n && ascending.v[i] <= *n; i++)
			n_steps += drill_factors_is_more_data(ascending.v[i], ascending.v[i - 1]);
		json_array_append_new(levels, json_integer(n_steps));
	}
	if (splits_drills(factors, levels))
		json_object_set(factors, "documents", levels);
}

static void add_capacity(json_t *factors, const struct conditions *conditions)
{
	vec_for (condition, &conditions->all) {
		json_auto_t *levels = drill_factors_levels(condition);
		bool is_of_capacity = condition->kind == CONDITION_NODES ||
				      condition->kind == CONDITION_INDICES ||
				      condition->kind == CONDITION_PLANNED;

		if (is_of_capacity && splits_drills(factors, levels))
			json_object_set(factors, condition->name, levels);
	}
}

static bool has_equal_levels(const json_t *levels)
{
	for (size_t a = 0; a < json_array_size(levels); a++)
		for (size_t b = 0; b < a; b++)
			if (have_same_level(levels, a, b))
				return true;
	return false;
}

static void add_name(struct model *model, json_t *factors, factor_names *ret_added)
{
	json_auto_t *names = json_array();

	vec_for (study, &model->studies) {
		size_t n = strlen(study->name);

		while (n && strchr("0123456789-_. ", study->name[n - 1]))
			n--;
		json_array_append_new(names, json_stringn(study->name, n));
	}
	/* The factor study does the same. */
	if (!json_object_size(factors) && !has_equal_levels(names))
		return;
	if (splits_drills(factors, names))
		drill_factors_add(model, FACTOR_NAME, names, ret_added);
}

static struct grouping set_ups_of(const struct recording *recording, const struct model *model)
{
	struct err ignored = ERR_INIT; /* recording_open has accepted the same factors. */
	struct grouping grouping;

	grouping_make_across_drills(model, recording->selection->by,
				    recording->grouping.include_warmup, &grouping, &ignored);
	return grouping;
}

static bool has_set_ups_to_compare(const struct recording *recording, const struct model *model)
{
	struct grouping set_ups = set_ups_of(recording, model);
	size_t n = 0;

	vec_for (group, &set_ups.groups)
		n += group->n_trials > group->n_failed && !compare_is_noop(model, group);
	return n > 1;
}

const struct model *older_factors(const struct recording *recording)
{
	struct err ignored = ERR_INIT; /* as in answer_make, which reads the same conditions */
	struct model *model = drill_factors_copy_model(&recording->model);
	json_auto_t *factors = json_object();
	struct conditions conditions;
	struct grouping set_ups;
	factor_names added = {0};
	const char *factor;
	json_t *levels;

	if (model->studies.n < 2 || model->is_pooled)
		return model;
	set_ups = set_ups_of(recording, model);
	if (factor_has(&set_ups.names, "study"))
		return model;
	if (conditions_as_spelled(recording->store, model, &conditions, &ignored))
		return model;
	/* Drills that have the same label share a side of the conditions. */
	if (conditions.labels.n != model->studies.n)
		conditions.all.n = 0;
	add_settings(factors, &conditions);
	add_documents(factors, model);
	if (set_ups.groups.n < 2) {
		add_capacity(factors, &conditions);
		add_name(model, factors, &added);
	}
	json_object_foreach (factors, factor, levels) {
		drill_factors_add(model, keep_copy(factor), levels, &added);
	}
	return added.n && has_set_ups_to_compare(recording, model) ? model : &recording->model;
}
