#include "report/findings/failures.h"
#include "report/compare/compare_units.h"
#include "report/compare/drill_names.h"
#include "report/findings/clearing.h"
#include "report/out/phrase.h"
#include <string.h>

enum { MAX_NAMES = 4, MAX_SENTENCES = 3 };

static const struct {
	const char *of_one;
	const char *of_several; /* NULL: the same */
} predicates[CAUSE_NONE] = {
	[CAUSE_LOST_WRITES] = {"failed, because acknowledged writes were lost", NULL},
	[CAUSE_NOT_RECOVERED] = {"failed, because the cluster did not recover", NULL},
	[CAUSE_NOT_REBUILT] = {"failed, because the shards were not rebuilt", NULL},
	[CAUSE_NO_END_IN_LOGS] = {"failed, because an outage has no recorded end in the logs",
				  NULL},
	[CAUSE_LEFT_WORSE] = {"failed, because the cluster was not left as it was", NULL},
	[CAUSE_UNPLANNED] = {"failed, because a trial did not go as planned", NULL},
	[CAUSE_NODE_LEFT] = {"failed, because the cluster was not restored", NULL},
	[CAUSE_RTO] = {"missed the RTO", NULL},
	[CAUSE_REQUIREMENT] = {"did not meet a requirement", NULL},
	[CAUSE_PROBE] = {"failed a required probe", NULL},
	[CAUSE_REJECTED] = {"was rejected", "were rejected"},
	[CAUSE_NOT_MEASURED] = {"is inconclusive, because a trial could not be measured",
				"are inconclusive, because trials could not be measured"},
	[CAUSE_FOREIGN_CHANGE] = {"is inconclusive, because something else changed the cluster",
				  "are inconclusive, because something else changed the cluster"},
	[CAUSE_ALLOWED_FAILURE] = {"had failed trials, which the plan allows", NULL},
};

/* ---- the rows or drills ---- */

struct result {
	const char *name;
	enum verdict_cause cause;
	int64_t priority; /* The highest are named first. */
};

struct results {
	VEC(struct result) all;
	bool are_rows, are_of_one_drill;
};

static void add_arm(struct result *result, const struct verdicts *verdicts, size_t arm)
{
	if (verdicts->cause_of_arm[arm] < result->cause)
		result->cause = verdicts->cause_of_arm[arm];
}

/* Control trials have no row in the first table, but they can fail too. */
static void list_rows(const struct answer *answer, const struct verdicts *verdicts,
		      const struct group *winner, struct results *ret)
{
	vec_for (group, &answer->grouping->groups) {
		struct result row = {group_name(answer->grouping, group), CAUSE_NONE,
				     group == winner};

		vec_for (arm, &group->arms)
			add_arm(&row, verdicts, *arm);
		keep_push(&ret->all, row);
	}
}

/* The newest drill matters most. */
static void list_drills(const struct model *model, const struct verdicts *verdicts,
			struct results *ret)
{
	for (size_t i = 0; i < model->studies.n; i++) {
		struct result drill = {model->studies.v[i].title, CAUSE_NONE,
				       model->studies.v[i].created_utc_us};

		for (size_t arm = 0; arm < model->arms.n; arm++)
			if (model->arms.v[arm].study == i)
				add_arm(&drill, verdicts, arm);
		/* That only matters to somebody who chooses between rows. */
		if (drill.cause == CAUSE_ALLOWED_FAILURE)
			drill.cause = CAUSE_NONE;
		keep_push(&ret->all, drill);
	}
}

static int by_priority(const void *a, const void *b)
{
	const struct result *x = a, *y = b;

	if (x->priority != y->priority)
		return x->priority > y->priority ? -1 : 1;
	return strverscmp(x->name, y->name);
}

/* ---- the sentences ---- */

static factor_names names_with(const struct results *results, enum verdict_cause cause)
{
	factor_names names = {0};

	vec_for (result, &results->all)
		if (result->cause == cause)
			keep_push(&names, textf("\"%s\"", result->name));
	return names;
}

static const char *noun_of(const struct results *results, size_t n)
{
	return textf("%s%s", results->are_rows ? "set-up" : "drill", plural(n));
}

static void add_sentence(struct str *text, const struct results *results, const factor_names *names,
			 enum verdict_cause cause)
{
	bool is_plural = names->n > 1 && predicates[cause].of_several;

	str_add(text, text->n ? " " : "");
	if (names->n == results->all.n && results->are_of_one_drill) {
		str_add(text, "The drill");
		is_plural = false;
	} else if (names->n == results->all.n && names->n > MAX_NAMES) {
		str_addf(text, "All %zu %s", names->n, noun_of(results, names->n));
	} else {
		if (!results->are_rows)
			str_addf(text, "Drill%s ", plural(names->n));
		str_add_list(text, names->v, names->n, MAX_NAMES);
	}
	str_addf(text, " %s.", is_plural ? predicates[cause].of_several : predicates[cause].of_one);
}

static struct failures describe_results(const struct results *results)
{
	struct failures failures = {0};
	struct str text = STR_INIT;
	size_t n_sentences = 0, n_more = 0;

	for (enum verdict_cause cause = 0; cause < CAUSE_NONE; cause++) {
		factor_names names = names_with(results, cause);

		if (!names.n)
			continue;
		failures.is_of_all = names.n == results->all.n;
		if (n_sentences++ < MAX_SENTENCES)
			add_sentence(&text, results, &names, cause);
		else if (cause != CAUSE_ALLOWED_FAILURE)
			n_more += names.n;
	}
	if (n_more)
		str_addf(&text, " %zu more %s did not pass.", n_more, noun_of(results, n_more));
	failures.text = text.n ? keep_str(&text) : NULL;
	return failures;
}

/* ---- the drills of a row ---- */

static size_t count_failed_drills(const struct verdicts *verdicts, const struct group *group)
{
	size_t n = 0;

	vec_for (study, &group->studies)
		n += verdict_is_failure(verdicts->of_study[*study]);
	return n;
}

/* The label of such a row does not tell the reader which drill to look at. */
static bool has_partly_failed_row(const struct answer *answer, const struct verdicts *verdicts)
{
	vec_for (row, &answer->rows) {
		size_t n_failed = count_failed_drills(verdicts, row->group);

		if (n_failed && n_failed < row->group->studies.n)
			return true;
	}
	return false;
}

static const char *failed_drills_text(const struct model *model, const struct verdicts *verdicts)
{
	str_auto struct str list = STR_INIT;
	struct results drills = {0};
	factor_names names = {0};

	for (size_t i = 0; i < model->studies.n; i++)
		if (verdict_is_failure(verdicts->of_study[i]))
			keep_push(&drills.all,
				  (struct result){.name = model->studies.v[i].title,
						  .priority = model->studies.v[i].created_utc_us});
	vec_sort(&drills.all, by_priority);
	vec_for (drill, &drills.all)
		keep_push(&names, textf("\"%s\"", drill->name));
	str_add_list(&list, names.v, names.n, MAX_NAMES);
	return textf("Failed drill%s: %s.", plural(names.n), list.s);
}

/* ---- a cure ---- */

struct cure_search {
	const struct answer *answer;
	const struct verdicts *verdicts;
	factor_names variants;
	bool *has_unpassed_row; /* for each drill, like the next */
	clearing_checks *checks;
};

static clearing_checks checks_of_drill(const struct cure_search *search, size_t study)
{
	const struct answer *answer = search->answer;
	clearing_checks all = {0};

	for (size_t i = 0; i < answer->model->arms.n; i++) {
		clearing_checks own;

		if (answer->model->arms.v[i].study != study)
			continue;
		own = clearing_checks_of_arm(answer->model, answer->grouping, search->verdicts, i);
		vec_for (check, &own)
			keep_push(&all, *check);
	}
	return all;
}

static bool has_passed(const clearing_checks *checks, const char *key)
{
	vec_for (check, checks)
		if (!check->has_failed && str_same(check->key, key))
			return true;
	return false;
}

static bool clears_all_failures(const struct cure_search *search, size_t study, size_t failed)
{
	vec_for (check, &search->checks[failed])
		if (check->has_failed && !has_passed(&search->checks[study], check->key))
			return false;
	return true;
}

/* Returns the row's newest drill that has passed in all its rows, on the cluster of the failed
 * drill, and that can clear each of its failures. NULL: there is none. */
static const struct model_study *newest_pass(const struct cure_search *search,
					     const struct group *row, size_t failed)
{
	const struct model *model = search->answer->model;
	const struct model_study *newest = NULL;

	vec_for (study, &row->studies) {
		if (search->verdicts->of_study[*study] != VERDICT_PASSED ||
		    search->has_unpassed_row[*study])
			continue;
		if (drill_names_are_of_two_clusters(model, &search->variants, failed, *study))
			continue;
		if (!clears_all_failures(search, *study, failed))
			continue;
		if (!newest || model->studies.v[*study].created_utc_us > newest->created_utc_us)
			newest = &model->studies.v[*study];
	}
	return newest;
}

static bool has_alternated_with(const struct cure_search *search, const struct group *passing,
				size_t failed)
{
	vec_for (row, &search->answer->rows) {
		size_t round =
			compare_round_of_drill(search->answer->model, row->group, passing, failed);

		if (round > 2)
			return true;
		/* Trying a setting and taking it back also makes two rounds. A failure after that
		 * is news, unless the row has always failed. */
		if (round == 2 &&
		    count_failed_drills(search->verdicts, row->group) == row->group->studies.n)
			return true;
	}
	return false;
}

static bool is_drill_cured(const struct cure_search *search, size_t failed)
{
	int64_t failed_utc_us = search->answer->model->studies.v[failed].created_utc_us;

	vec_for (row, &search->answer->rows) {
		const struct model_study *pass = newest_pass(search, row->group, failed);

		if (!pass)
			continue;
		if (pass->created_utc_us >= failed_utc_us ||
		    has_alternated_with(search, row->group, failed))
			return true;
	}
	return false;
}

static bool are_cured(const struct answer *answer, const struct verdicts *verdicts,
		      const struct group *winner)
{
	const struct model *model = answer->model;
	struct cure_search search = {.answer = answer, .verdicts = verdicts};

	if (verdicts->worst != VERDICT_OBJECTIVE_MISSED)
		return false;
	search.variants = drill_names_variants(model, &answer->conditions);
	search.has_unpassed_row = keep_alloc(model->studies.n);
	search.checks = keep_alloc(model->studies.n * sizeof *search.checks);
	for (size_t i = 0; i < model->studies.n; i++)
		search.checks[i] = checks_of_drill(&search, i);
	vec_for (row, &answer->rows) {
		if (verdicts_of_group(verdicts, row->group) == VERDICT_PASSED)
			continue;
		if (row->group == winner)
			return false;
		vec_for (study, &row->group->studies)
			search.has_unpassed_row[*study] = true;
	}
	for (size_t i = 0; i < model->studies.n; i++)
		if (verdicts->of_study[i] != VERDICT_PASSED && !is_drill_cured(&search, i))
			return false;
	return true;
}

struct failures failures_find(const struct answer *answer, const struct verdicts *verdicts,
			      const struct group *winner)
{
	bool is_comparison = answer_is_comparison(answer) && !answer->is_routine;
	struct results results = {.are_rows = is_comparison,
				  .are_of_one_drill = answer->kind == ANSWER_OF_ONE_DRILL};
	struct failures failures;

	if (results.are_rows)
		list_rows(answer, verdicts, winner, &results);
	else
		list_drills(answer->model, verdicts, &results);
	vec_sort(&results.all, by_priority);
	failures = describe_results(&results);
	failures.are_cured = is_comparison && are_cured(answer, verdicts, winner);
	if (failures.text && results.are_rows && !failures.are_cured &&
	    has_partly_failed_row(answer, verdicts))
		failures.text =
			textf("%s %s", failures.text, failed_drills_text(answer->model, verdicts));
	return failures;
}
