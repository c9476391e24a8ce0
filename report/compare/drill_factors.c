#include "report/compare/drill_factors.h"
#include "report/aggregate/group.h"
#include <math.h>
#include <string.h>

/* Drills hold different amounts of data if one has so many times the documents of the next smaller
 * one, and so many more. A cluster that grows slowly stays one set-up. */
#define MORE_DATA_RATIO 1.5
#define MORE_DATA_DOCUMENTS 1000

struct drills {
	struct model *model;
	json_t *levels; /* by factor: an array with the level of each drill */
};

static bool are_alike(const struct drills *drills, size_t a, size_t b)
{
	const char *factor;
	json_t *levels;

	json_object_foreach (drills->levels, factor, levels)
		if (!json_equal(json_array_get(levels, a), json_array_get(levels, b)))
			return false;
	return true;
}

/* Whether the levels tell two drills apart that are alike so far. */
static bool splits_drills(const struct drills *drills, const json_t *levels)
{
	for (size_t a = 0; a < json_array_size(levels); a++)
		for (size_t b = 0; b < a; b++)
			if (!json_equal(json_array_get(levels, a), json_array_get(levels, b)) &&
			    are_alike(drills, a, b))
				return true;
	return false;
}

/* ---- settings and other conditions ---- */

static json_t *levels_of(const struct compare_condition *condition)
{
	json_t *levels = json_array();

	vec_for (value, &condition->values)
		json_array_append_new(levels, json_string(*value));
	return levels;
}

static void add_settings(struct drills *drills, const struct conditions *conditions)
{
	vec_for (condition, &conditions->all) {
		const char *setting = conditions_setting(condition);

		if (setting)
			json_object_set_new(drills->levels, setting, levels_of(condition));
	}
}

static bool is_of_capacity(const struct compare_condition *condition)
{
	return str_same(condition->what, "nodes (JVMs)") || str_same(condition->what, "indices") ||
	       str_starts(condition->what, "set by the plan: ");
}

static void add_capacity(struct drills *drills, const struct conditions *conditions)
{
	vec_for (condition, &conditions->all) {
		json_auto_t *levels = levels_of(condition);

		if (is_of_capacity(condition) && splits_drills(drills, levels))
			json_object_set(drills->levels, conditions_name(condition), levels);
	}
}

/* ---- the amount of data ---- */

/* The median over the drill's trials. NAN: it was not recorded. */
static double documents_of(const struct model *model, size_t study)
{
	vec_auto group_values counts = {0};

	vec_for (trial, &model->trials)
		if (trial->study == study && trial->amounts[AMOUNT_DOCUMENTS] >= 0)
			vec_push(&counts, (double)trial->amounts[AMOUNT_DOCUMENTS]);
	stats_sort(counts.v, counts.n);
	return counts.n ? stats_quantile(counts.v, counts.n, counts.n, 0.5) : NAN;
}

static bool is_more_data(double larger, double smaller)
{
	return larger >= MORE_DATA_RATIO * smaller && larger - smaller >= MORE_DATA_DOCUMENTS;
}

/* The median of the drills that hold about as much as this one, to two significant digits. */
static json_t *documents_level(const group_values *ascending, double documents)
{
	size_t first = 0, end = 1;
	double median, step;

	for (; end < ascending->n; end++) {
		if (!is_more_data(ascending->v[end], ascending->v[end - 1]))
			continue;
		if (ascending->v[end] > documents)
			break;
		first = end;
	}
	median = stats_quantile(ascending->v + first, end - first, end - first, 0.5);
	step = pow(10, fmax(0, floor(log10(fmax(median, 1))) - 1));
	return json_integer(llround(round(median / step) * step));
}

static void add_documents(struct drills *drills)
{
	vec_auto group_values documents = {0}, ascending = {0};
	json_auto_t *levels = json_array();

	for (size_t i = 0; i < drills->model->studies.n; i++) {
		double n = documents_of(drills->model, i);

		if (isnan(n))
			return;
		vec_push(&documents, n);
		vec_push(&ascending, n);
	}
	stats_sort(ascending.v, ascending.n);
	vec_for (n, &documents)
		json_array_append_new(levels, documents_level(&ascending, *n));
	if (splits_drills(&(struct drills){0}, levels))
		json_object_set(drills->levels, "documents", levels);
}

/* ---- names ---- */

/* "before" of "before-2" and of "before 2026-01-31". */
static json_t *name_without_number(const char *name)
{
	size_t n = strlen(name);

	while (n && strchr("0123456789-_. ", name[n - 1]))
		n--;
	return json_stringn(name, n);
}

static bool has_equal_levels(const json_t *levels)
{
	for (size_t a = 0; a < json_array_size(levels); a++)
		for (size_t b = 0; b < a; b++)
			if (json_equal(json_array_get(levels, a), json_array_get(levels, b)))
				return true;
	return false;
}

/* Names are how users tell drills apart by what rejoin cannot record, such as the load. */
static void add_names(struct drills *drills)
{
	json_auto_t *names = json_array();
	json_t *with_names;

	vec_for (study, &drills->model->studies)
		json_array_append_new(names, name_without_number(study->name));
	if (!splits_drills(drills, names))
		return;
	/* The factor study does the same. */
	if (!json_object_size(drills->levels) && !has_equal_levels(names))
		return;
	/* A row's label begins with the name. */
	with_names = json_pack("{sO}", "name", names);
	json_object_update(with_names, drills->levels);
	json_decref(drills->levels);
	drills->levels = with_names;
}

/* ---- all together ---- */

/* A factor that the plan has itself stays as it is. */
static void give_arms_levels(const struct drills *drills)
{
	const struct model recorded = *drills->model;
	const char *factor;
	json_t *levels;

	memset(&drills->model->arms, 0, sizeof drills->model->arms);
	vec_for (arm, &recorded.arms) {
		struct model_arm copy = *arm;

		copy.factors = json_copy(arm->factors);
		json_object_foreach (drills->levels, factor, levels)
			if (!json_object_get(arm->factors, factor))
				json_object_set(copy.factors, factor,
						json_array_get(levels, arm->study));
		keep_push(&drills->model->arms, copy);
	}
}

const char *drill_factors_add(struct model *pooled, const struct conditions *conditions,
			      bool do_plans_vary)
{
	struct drills drills = {pooled, json_object()};
	/* Drills that have the same label share a side of the conditions. */
	bool has_conditions = conditions->labels.n == pooled->studies.n;
	struct str added = STR_INIT;
	const char *factor;
	json_t *levels;

	if (has_conditions)
		add_settings(&drills, conditions);
	add_documents(&drills);
	if (has_conditions && !do_plans_vary)
		add_capacity(&drills, conditions);
	if (!do_plans_vary)
		add_names(&drills);
	give_arms_levels(&drills);
	json_object_foreach (drills.levels, factor, levels) {
		str_addf(&added, "%s%s", added.n ? "," : "", factor);
	}
	json_decref(drills.levels);
	return added.n ? keep_str(&added) : NULL;
}

void drill_factors_add_settings(struct model *pooled, const struct conditions *conditions)
{
	struct drills drills = {pooled, json_object()};

	if (conditions->labels.n == pooled->studies.n)
		add_settings(&drills, conditions);
	give_arms_levels(&drills);
	json_decref(drills.levels);
}
