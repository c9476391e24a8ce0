#include "report/compare/answer_rows.h"
#include "lib/str.h"
#include "report/compare/drill_factors.h"
#include <string.h>

/* What every grouping of one answer is made from. */
struct request {
	const struct recording *recording;
	const struct conditions *conditions;
	enum answer_reader reader;
	const char *only;  /* the factors of summary --by; NULL: all that vary */
	const char *asked; /* the factors of compare --by; NULL: none */
};

static bool names_study(const char *factors)
{
	return factors && strstr(textf(",%s,", factors), ",study,");
}

static const char *with_commas(const factor_names *names)
{
	struct str text = STR_INIT;

	vec_for (name, names)
		str_addf(&text, "%s%s", text.n ? "," : "", *name);
	return keep_str(&text);
}

static struct grouping *group_by(const struct request *request, const struct model *model,
				 struct err *err)
{
	bool include_warmup = request->recording->grouping.include_warmup;
	struct grouping *grouping = keep_alloc(sizeof *grouping);

	/* compare adds its second file to the model after the recording has been grouped. */
	if (!request->asked && model == &request->recording->model)
		*grouping = request->recording->grouping;
	else
		grouping_make(model, request->only, include_warmup, grouping, err);
	if (!err->code && request->asked)
		grouping_make(model, textf("%s,%s", with_commas(&grouping->names), request->asked),
			      include_warmup, grouping, err);
	grouping_name_drills(grouping, model);
	return grouping;
}

/* The copy has its own arms, so that factors can be added to it. */
static struct model *copy_model(const struct request *request, bool is_pooled)
{
	struct model *copy = keep_alloc(sizeof *copy);

	*copy = request->recording->model;
	copy->is_pooled = is_pooled;
	memset(&copy->arms, 0, sizeof copy->arms);
	vec_for (recorded, &request->recording->model.arms) {
		struct model_arm arm = *recorded;

		arm.factors = json_copy(recorded->factors);
		keep_push(&copy->arms, arm);
	}
	return copy;
}

static struct row_choice rows_as_recorded(const struct request *request, struct err *err)
{
	const struct model *model = &request->recording->model;

	return (struct row_choice){
		.model = model, .grouping = group_by(request, model, err), .by = request->asked};
}

/* For compare, whose sides are two files, or whose programs expect the rows of 1.5.0. */
static struct row_choice rows_of_set_ups(const struct request *request, struct err *err)
{
	struct model *pooled = copy_model(request, true);
	struct conditions uniform = {.labels = request->conditions->labels};
	factor_names added = {0};

	if (group_by(request, pooled, err)->groups.n < 2)
		return rows_as_recorded(request, err);
	vec_for (condition, &request->conditions->all)
		if (conditions_has_one_value_each(condition))
			keep_push(&uniform.all, *condition);
	drill_factors_add_conditions(pooled, &uniform, CONDITION_SETTING, &added);
	return (struct row_choice){
		.model = pooled, .grouping = group_by(request, pooled, err), .by = request->asked};
}

/* ---- a row for each drill ---- */

static struct row_choice rows_of_each_drill(const struct request *request, struct err *err)
{
	struct model *model = copy_model(request, false);
	struct row_choice rows = {.model = model, .by = request->asked};
	factor_names compared = {0};

	keep_push(&compared, "study");
	drill_factors_add_documents(model, &compared);
	if (compared.n == 1)
		rows.model = &request->recording->model;
	rows.grouping = group_by(request, rows.model, err);
	if (compared.n > 1 && !grouping_needs(rows.grouping, "study"))
		rows.grouping->not_for_programs = "study";
	if (!rows.by)
		rows.by = with_commas(&compared);
	return rows;
}

/* ---- a row for each variant ---- */

static bool is_local(const struct model *model)
{
	vec_for (cluster, &model->clusters)
		if (!str_same(cluster->driver, "local"))
			return false;
	return true;
}

static factor_names add_drill_factors(struct model *pooled, const struct conditions *conditions)
{
	factor_names added = {0};

	drill_factors_add_name(pooled, &added);
	drill_factors_add_conditions(pooled, conditions, CONDITION_SETTING, &added);
	drill_factors_add_conditions(pooled, conditions, CONDITION_PLANNED, &added);
	drill_factors_add_nodes(pooled, &added);
	/* A local cluster has the indices that its plan asks for. Others' come and go. */
	if (is_local(pooled))
		drill_factors_add_conditions(pooled, conditions, CONDITION_INDICES, &added);
	return added;
}

static bool has_row_of_all_drills(const struct model *model, const struct grouping *grouping)
{
	vec_for (group, &grouping->groups)
		if (group->studies.n == model->studies.n && !compare_is_noop(model, group))
			return true;
	return false;
}

/* The factors that make a variant are compared together. NULL: the variants are sizes. */
static const char *factors_of_variants(const struct grouping *grouping, factor_names added)
{
	keep_push(&added, "product");
	keep_push(&added, "version");
	vec_for (name, &added)
		if (!grouping_follows(grouping, *name, "master_eligible"))
			return with_commas(&added);
	return NULL;
}

/* Whether each variant is named after its level of the factor, as in "30s". */
static bool do_names_repeat(const struct grouping *grouping, const char *factor)
{
	vec_for (group, &grouping->groups)
		if (!str_same(group->drill_name,
			      factor_level_text(json_object_get(group->factors, factor))))
			return false;
	return true;
}

/* The name of a variant stands for its settings, and a version for its defaults. These are then
 * listed below the table. */
static void shorten_labels(struct grouping *grouping, const factor_names *added)
{
	vec_for (name, added) {
		if (str_same(*name, FACTOR_NAME))
			continue;
		if (do_names_repeat(grouping, *name))
			keep_push(&grouping->not_for_people, FACTOR_NAME);
		else if (grouping_follows(grouping, *name, FACTOR_NAME) ||
			 grouping_follows(grouping, *name, "version"))
			keep_push(&grouping->not_for_people, *name);
	}
}

/* For programs, a name that splits no row changes neither the order of the rows nor their labels.
 */
static void put_name_last(const struct model *model, struct grouping *grouping, struct err *err)
{
	factor_names names = {0};

	vec_for (name, &grouping->names)
		if (!str_same(*name, FACTOR_NAME))
			keep_push(&names, *name);
	keep_push(&names, FACTOR_NAME);
	grouping_make(model, with_commas(&names), grouping->include_warmup, grouping, err);
	grouping_name_drills(grouping, model);
	grouping->not_for_programs = FACTOR_NAME;
}

static bool do_plans_vary(const struct grouping *grouping, const factor_names *added)
{
	vec_for (name, &grouping->names)
		if (!factor_has(added, *name) && grouping_varies(grouping, *name))
			return true;
	return false;
}

static struct row_choice rows_of_variants(const struct request *request, struct err *err)
{
	struct model *pooled = copy_model(request, true);
	factor_names added = add_drill_factors(pooled, request->conditions);
	struct row_choice rows = {.model = pooled, .by = request->asked};
	bool is_asked = request->only || request->asked;

	if (str_same(request->asked, "documents"))
		drill_factors_add_documents(pooled, &added);
	rows.grouping = group_by(request, pooled, err);
	if (err->code)
		return rows;
	if (rows.grouping->groups.n < 2)
		return rows_of_each_drill(request, err);
	/* With --by, the user has said what the rows are. */
	if (!is_asked && has_row_of_all_drills(pooled, rows.grouping)) {
		rows.is_of_repetitions = grouping_compares_clusters(rows.grouping) ||
					 pooled->studies.n > ANSWER_MAX_NAMED;
		return rows.is_of_repetitions ? rows : rows_of_each_drill(request, err);
	}
	if (factor_has(&rows.grouping->names, FACTOR_NAME) &&
	    !grouping_needs(rows.grouping, FACTOR_NAME))
		put_name_last(pooled, rows.grouping, err);
	shorten_labels(rows.grouping, &added);
	if (is_asked)
		return rows;
	if (request->reader == ANSWER_FOR_1_6 && do_plans_vary(rows.grouping, &added) &&
	    !grouping_needs(rows.grouping, FACTOR_NAME))
		return rows;
	rows.by = factors_of_variants(rows.grouping, added);
	return rows;
}

struct row_choice answer_rows_choose(const struct recording *recording,
				     const struct answer_question *question,
				     const struct conditions *conditions, struct err *err)
{
	const struct request request = {.recording = recording,
					.conditions = conditions,
					.only = recording->selection ? recording->selection->by
								     : NULL,
					.reader = question->reader,
					.asked = question->by};

	if (recording->model.studies.n < 2 || recording->model.is_pooled ||
	    !recording->model.arms.n)
		return rows_as_recorded(&request, err);
	if (names_study(request.only) || names_study(request.asked))
		return rows_as_recorded(&request, err);
	if (question->is_of_two || question->reader == ANSWER_FOR_1_5)
		return rows_of_set_ups(&request, err);
	return rows_of_variants(&request, err);
}
