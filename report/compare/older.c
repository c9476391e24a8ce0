/* The comparisons in JSON and CSV. */
#include "report/compare/older.h"
#include "report/aggregate/recorded.h"
#include "report/compare/answer_rows.h"
#include "report/compare/compare_strata.h"
#include "report/compare/drill_factors.h"

enum rules { RULES_OF_1_5, RULES_OF_1_6, RULES_OF_TODAY };

struct request {
	const struct recording *recording;
	const struct answer_question *question;
	const struct conditions *conditions;
	enum rules rules;
};

/* ---- the rows of each version ---- */

static bool has_one_value_each(const struct compare_condition *condition)
{
	vec_for (parts, &condition->parts)
		if (parts->n != 1 || factor_has(parts, "-") ||
		    factor_has(parts, CONDITIONS_NOT_SET))
			return false;
	return !condition->lacks_record;
}

/* Only settings on which all nodes of each drill agree tell drills apart. */
static struct row_choice rows_of_1_5(const struct request *request, struct err *err)
{
	struct conditions uniform = {.labels = request->conditions->labels};

	vec_for (condition, &request->conditions->all)
		if (has_one_value_each(condition))
			keep_push(&uniform.all, *condition);
	return answer_rows_by_settings(request->recording, request->question->by, &uniform, err);
}

static bool do_plans_vary(const struct row_choice *rows)
{
	vec_for (name, &rows->grouping->names)
		if (!factor_has(&rows->added, *name) && grouping_varies(rows->grouping, *name))
			return true;
	return false;
}

/* The plan's factors are compared first, unless a name splits their rows. */
static struct row_choice rows_of_1_6(const struct request *request, struct err *err)
{
	struct row_choice rows = answer_rows_choose(request->recording, request->question->by,
						    request->conditions, err);

	if (rows.kind == ANSWER_OF_VARIANTS && do_plans_vary(&rows) &&
	    !grouping_needs(rows.grouping, FACTOR_NAME))
		rows.by = request->question->by;
	return rows;
}

/* Fails if --by names a factor that the version lacked, and then leaves ret as it is. */
static int ask_by_rules(const struct request *request, struct answer *ret)
{
	struct err err = ERR_INIT;
	struct row_choice rows;

	if (request->rules == RULES_OF_TODAY)
		return answer_ask(request->recording, request->question, ret, &err);
	rows = request->rules == RULES_OF_1_5 ? rows_of_1_5(request, &err)
					      : rows_of_1_6(request, &err);
	if (!err.code)
		*ret = answer_of_rows(request->recording, request->question, request->conditions,
				      &rows);
	return err.code;
}

struct answer older_answer(const struct recording *recording, const struct answer *today)
{
	const struct answer_question question = {.metrics = &today->times};
	struct answer answer = *today;

	if (today->kind == ANSWER_OF_VARIANTS)
		ask_by_rules(
			&(struct request){recording, &question, &today->conditions, RULES_OF_1_6},
			&answer);
	return answer;
}

struct answer_groups older_groups(const struct recording *recording, const struct answer *today)
{
	if (today->rows.n && today->kind != ANSWER_OF_REPETITIONS)
		return (struct answer_groups){today->model, grouping_for_programs(today->grouping)};
	return (struct answer_groups){&recording->model,
				      grouping_for_programs(&recording->grouping)};
}

/* ---- the list of compare ---- */

/* Programs also get the times that the reports for people leave out. Where those have a comparison
 * of the same groups, it stays. */
static struct comparisons with_left_out(const struct request *request, struct comparisons shown)
{
	struct request full = *request;
	struct comparisons of;
	struct answer answer;
	struct comparison *comparison;

	full.recording = recorded_in_full(request->recording);
	if (full.recording == request->recording || ask_by_rules(&full, &answer) || !answer.of.n)
		return shown;
	of = answer_first_comparisons(&answer, request->question->metrics);
	vec_each (comparison, &of.all)
		vec_for (first, &shown.all)
			if (first->metric == comparison->metric &&
			    first->groups.n == comparison->groups.n &&
			    first->groups.v[0].place == comparison->groups.v[0].place)
				*comparison = *first;
	return of;
}

/* Whether b would only repeat a: it compares the same factors, at the same levels. A name that
 * splits no row makes no difference. */
static bool is_repetition(const struct comparisons *a, const struct comparisons *b)
{
	const struct grouping *of_a = a->grouping, *of_b = b->grouping;

	if (of_a->groups.n != of_b->groups.n)
		return false;
	for (size_t g = 0; g < of_a->groups.n; g++) {
		if (!str_same(compare_label_for_programs(a, g), compare_label_for_programs(b, g)))
			return false;
		vec_for (name, &of_b->names)
			if (!str_same(*name, of_b->not_for_programs) &&
			    !group_has_same_level(&of_a->groups.v[g], &of_b->groups.v[g], *name))
				return false;
	}
	return true;
}

static void add_unless_listed(comparisons_list *list, const struct request *request,
			      const struct answer *answer)
{
	struct comparisons of = answer_first_comparisons(answer, request->question->metrics);

	vec_for (listed, list)
		if (is_repetition(listed, &of))
			return;
	keep_push(list, with_left_out(request, of));
}

comparisons_list older_comparisons(const struct recording *recording,
				   const struct answer_question *question,
				   const struct answer *today)
{
	struct request request = {recording, question, &today->conditions, RULES_OF_1_5};
	comparisons_list list = {0};

	/* All versions have the same rows for these. */
	if (question->is_of_two || today->kind == ANSWER_OF_ONE_DRILL ||
	    today->kind == ANSWER_OF_POOLED_TRIALS)
		request.rules = RULES_OF_TODAY;
	for (; request.rules < RULES_OF_TODAY; request.rules++) {
		struct answer answer;

		if (ask_by_rules(&request, &answer) == 0)
			add_unless_listed(&list, &request, &answer);
	}
	add_unless_listed(&list, &request, today);
	return list;
}
