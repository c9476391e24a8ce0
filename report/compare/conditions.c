#include "report/compare/conditions.h"
#include "lib/str.h"
#include "report/aggregate/factor.h"
#include "report/out/column.h"
#include "schema/sql.h"
#include "schema/types/setting_names.h"
#include "schema/types/setting_value.h"
#include <stdlib.h>
#include <string.h>

#define IN_FORCE "in force: "
#define NOT_SET "not set"
#define HEAP "heap"

/* Programs know the conditions by these names, so they do not change. */
static enum condition_kind kind_of(const char *what)
{
	static const struct {
		const char *prefix;
		enum condition_kind kind;
	} kinds[] = {
		{IN_FORCE, CONDITION_SETTING},
		{"kernel setting: net.ipv4.tcp_", CONDITION_SETTING},
		{"set by the plan: ", CONDITION_PLANNED},
		{CONDITIONS_JVMS, CONDITION_NODES},
		{"indices", CONDITION_INDICES},
		{HEAP, CONDITION_HEAP},
	};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (str_starts(what, kinds[i].prefix))
			return kinds[i].kind;
	return CONDITION_OTHER;
}

/* Returns the first spelling of the value that any drill has used for this setting. */
static const char *first_spelling(json_t *spellings, const char *what, const char *value)
{
	mem_auto char *normal = setting_value_normal(value);
	mem_auto char *key = mem_printf("%s=%s", what, normal);
	const char *first = json_string_value(json_object_get(spellings, key));

	if (!first)
		json_object_set_new(spellings, key, json_string(value));
	return !first || str_same(first, value) ? value : keep_copy(first);
}

static bool is_in_list(const char *list, const char *value)
{
	size_t n = strlen(value);

	for (const char *p = list; p; p = strstr(p, ", ")) {
		p += p == list ? 0 : 2;
		if (strncmp(p, value, n) == 0 && (!p[n] || strncmp(p + n, ", ", 2) == 0))
			return true;
	}
	return false;
}

/* A new condition gets a place for the value of each side. */
static struct compare_condition *find_or_add_condition(struct conditions *all, const char *what)
{
	struct compare_condition *condition;

	vec_each (condition, &all->all)
		if (strcmp(condition->what, what) == 0)
			return condition;
	keep_push(&all->all, (struct compare_condition){.kind = kind_of(what), .what = what});
	condition = &all->all.v[all->all.n - 1];
	while (condition->values.n < all->labels.n)
		keep_push(&condition->values, NULL);
	return condition;
}

static void add_value(const char **present, const char *value)
{
	if (!*present)
		*present = value;
	else if (!is_in_list(*present, value))
		*present = textf("%s, %s", *present, value);
}

static size_t find_or_add_side(struct conditions *conditions, const char *label)
{
	size_t i = 0;

	while (i < conditions->labels.n && strcmp(conditions->labels.v[i], label) != 0)
		i++;
	if (i == conditions->labels.n)
		keep_push(&conditions->labels, label);
	return i;
}

/* Returns an object that has the name of each setting in force as a key. */
static json_t *load_side(const struct condition_side *side, bool is_cluster, json_t *spellings,
			 struct conditions *to, struct err *err)
{
	size_t place = find_or_add_side(to, side->label);
	json_t *in_force = json_object();

	store_for (row, side->store, SQL_REPORT_CONDITIONS, err, STORE_INT(side->study_id),
		   STORE_TEXT(is_cluster ? side->label : "")) {
		const char *what = text_column(row, REPORT_CONDITIONS_WHAT);
		const char *value = text_column(row, REPORT_CONDITIONS_VALUE);
		struct compare_condition *condition;

		if (!what || !value)
			continue;
		/* It is stored like a setting, but splits no rows. */
		if (str_same(what, IN_FORCE SETTING_HEAP)) {
			what = HEAP;
			value = textf("%.0f MiB", strtod(value, NULL) / (1 << 20));
		}
		condition = find_or_add_condition(to, what);
		if (condition->kind == CONDITION_SETTING || condition->kind == CONDITION_PLANNED)
			value = first_spelling(spellings, what, value);
		add_value(&condition->values.v[place], value);
		condition->is_set |= store_int(row, REPORT_CONDITIONS_IS_SET) != 0;
		if (str_starts(what, IN_FORCE))
			json_object_set_new(in_force, conditions_name(condition), json_true());
	}
	return in_force;
}

/* Tells for each setting that a study lacks whether it was not set, or not recorded. */
static void fill_in_settings(const char *label, const json_t *in_force, struct conditions *to)
{
	size_t place = find_or_add_side(to, label);
	bool has_tuning = json_object_get(in_force, SETTING_DELAY) != NULL;
	struct compare_condition *condition;

	if (!has_tuning && !factor_has(&to->without_tuning, label))
		keep_push(&to->without_tuning, label);
	vec_each (condition, &to->all) {
		const char *name = conditions_name(condition);

		if (condition->kind == CONDITION_HEAP && !condition->values.v[place])
			condition->lacks_record = true;
		if (!str_starts(condition->what, IN_FORCE) || json_object_get(in_force, name))
			continue;
		if (!has_tuning && !setting_is_of_elections(name))
			condition->lacks_record = true;
		else if (condition->is_set && json_object_size(in_force))
			add_value(&condition->values.v[place], NOT_SET);
		else /* Its version does not have this default, or its nodes told nothing. */
			add_value(&condition->values.v[place], "-");
	}
}

static void keep_differences(struct conditions *conditions)
{
	struct compare_condition *condition;
	size_t n_kept = 0;

	vec_each (condition, &conditions->all) {
		const char *first = NULL;
		bool differs = false;

		for (size_t i = 0; i < condition->values.n; i++) {
			const char **value = &condition->values.v[i];

			if (!*value && condition->lacks_record) {
				*value = CONDITIONS_NOT_RECORDED;
				continue;
			}
			if (!*value)
				*value = "-";
			if (!first)
				first = *value;
			differs |= strcmp(*value, first) != 0;
		}
		if (differs)
			conditions->all.v[n_kept++] = *condition;
	}
	conditions->all.n = n_kept;
}

/* are_clusters: of each side's study, only the cluster with the side's label counts. */
static int load_sides(const struct condition_side *sides, size_t n, bool are_clusters,
		      struct conditions *ret, struct err *err)
{
	json_auto_t *in_force = json_array(), *spellings = json_object();

	*ret = (struct conditions){0};
	for (size_t i = 0; i < n; i++)
		find_or_add_side(ret, sides[i].label);
	for (size_t i = 0; i < n; i++)
		json_array_append_new(in_force,
				      load_side(&sides[i], are_clusters, spellings, ret, err));
	if (err->code)
		return err->code;
	for (size_t i = 0; i < n; i++)
		fill_in_settings(sides[i].label, json_array_get(in_force, i), ret);
	keep_differences(ret);
	return 0;
}

int conditions_load(const struct condition_side *sides, size_t n, struct conditions *ret,
		    struct err *err)
{
	return load_sides(sides, n, false, ret, err);
}

const char *conditions_name(const struct compare_condition *condition)
{
	const char *colon = strstr(condition->what, ": ");

	return colon ? colon + 2 : condition->what;
}

bool conditions_differ(const struct compare_condition *condition, size_t side, size_t other)
{
	const char *a = condition->values.v[side], *b = condition->values.v[other];

	if (str_same(a, CONDITIONS_NOT_RECORDED) || str_same(b, CONDITIONS_NOT_RECORDED))
		return false;
	return !str_same(a, b);
}

bool conditions_has_two_values(const struct compare_condition *condition)
{
	const char *first = NULL;

	/* A plan that sets nothing differs from one that does. */
	if (condition->kind == CONDITION_PLANNED)
		return true;
	vec_for (value, &condition->values) {
		if (str_same(*value, CONDITIONS_NOT_RECORDED) || is_in_list(*value, "-"))
			continue;
		if (first && !str_same(first, *value))
			return true;
		first = *value;
	}
	return false;
}

bool conditions_has_one_value_each(const struct compare_condition *condition)
{
	vec_for (value, &condition->values)
		if (str_same(*value, "-") || str_same(*value, NOT_SET) || strstr(*value, ", "))
			return false;
	return !condition->lacks_record;
}

factor_names conditions_values_of(const struct compare_condition *condition,
				  const struct group *group)
{
	factor_names values = {0};

	vec_for (study, &group->studies)
		if (*study < condition->values.n &&
		    !factor_has(&values, condition->values.v[*study]))
			keep_push(&values, condition->values.v[*study]);
	factor_sort(&values);
	return values;
}

typedef VEC(struct condition_side) side_list;

static void list_clusters(struct store *store, const struct model *model, side_list *ret)
{
	vec_for (arm, &model->arms) {
		const char *label;

		if (arm->cluster == MODEL_NO_CLUSTER)
			continue;
		label = model->clusters.v[arm->cluster].label;
		if (!ret->n || !str_same(ret->v[ret->n - 1].label, label))
			vec_push(ret,
				 (struct condition_side){store, model->studies.v[0].id, label});
	}
}

/* Whether the clusters have more or fewer nodes only because of their master-eligible ones. */
static bool have_same_other_nodes(const struct model *model)
{
	const struct model_cluster *first = model->clusters.v;

	vec_for (cluster, &model->clusters)
		if (cluster->n_nodes - cluster->master_eligible !=
		    first->n_nodes - first->master_eligible)
			return false;
	return true;
}

bool conditions_is_factor(const struct compare_condition *condition, const struct model *model,
			  const struct grouping *grouping)
{
	if (condition->kind == CONDITION_NODES && have_same_other_nodes(model))
		return true;
	return factor_has(&grouping->names, conditions_name(condition));
}

static void drop_planned(const struct model *model, struct conditions *conditions)
{
	factor_names factors;
	size_t n_kept = 0;

	factor_known(model, &factors);
	if (have_same_other_nodes(model))
		keep_push(&factors, CONDITIONS_JVMS);
	vec_for (condition, &conditions->all)
		if (!factor_has(&factors, conditions_name(condition)))
			conditions->all.v[n_kept++] = *condition;
	conditions->all.n = n_kept;
}

int conditions_of_model(struct store *store, const struct model *model, struct conditions *ret,
			struct err *err)
{
	vec_auto side_list sides = {0};

	*ret = (struct conditions){0};
	if (model->studies.n == 1)
		list_clusters(store, model, &sides);
	else
		vec_for (study, &model->studies)
			vec_push(&sides, (struct condition_side){store, study->id, study->label});
	if (sides.n < 2 || load_sides(sides.v, sides.n, model->studies.n == 1, ret, err))
		return err->code;
	if (model->studies.n == 1)
		drop_planned(model, ret);
	return 0;
}
