#include "report/sections/trend.h"
#include "report/compare/drill_names.h"
#include "report/model/clocks.h"
#include "report/out/phrase.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_NAMED = 4 };
enum { DAY = 10, MINUTE = 16 }; /* the lengths of "2026-01-31" and "2026-01-31 12:00" */

/* ---- a drill ---- */

bool trend_has_history(const struct model *model)
{
	return model->studies.n >= ANSWER_LEAST_HISTORY && !model->is_pooled;
}

/* Finds the time that "Over time" shows of this drill. Returns false if it shows none. */
static bool find_metric(const struct report *report, size_t study, enum metric *ret)
{
	const struct model *model = &report->recording->model;

	/* One point cannot stand for the variants of a study. */
	if (model_varies_one_cluster(&model->studies.v[study]))
		return false;
	if (report->recording->metrics_asked) {
		*ret = report->findings->answer.subject;
		return true;
	}
	if (model_study_subject(model, study) == METRIC_REBUILD) {
		*ret = METRIC_REBUILD;
		return true;
	}
	*ret = model_shared_subject(model);
	return *ret != METRIC_REBUILD; /* Otherwise, no drill has had a failover. */
}

static bool is_of_kind(const struct model_arm *arm, size_t study, const char *kind)
{
	return arm->study == study && (!kind || str_same(model_kind_of_arm(arm), kind));
}

struct trend_drill trend_load_drill(const struct model *model, size_t study, const char *kind,
				    enum metric metric)
{
	struct trend_drill drill = {.study = &model->studies.v[study]};
	mem_auto bool *is_wanted = mem_alloc((model->arms.n + 1) * sizeof *is_wanted);
	vec_auto group_trials trials = {0};
	struct group group = {0};

	for (size_t i = 0; i < model->arms.n; i++)
		is_wanted[i] = is_of_kind(&model->arms.v[i], study, kind);
	vec_for (trial, &model->trials)
		if (is_wanted[trial->arm] && model_after_fault(trial, metric))
			keep_push(&group.trials, (size_t)(trial - model->trials.v));
	group_collect(model, &group, metric, &trials);
	estimate_series(trials.v, trials.n, &drill.estimate);
	return drill;
}

static int by_start(const void *a, const void *b)
{
	const struct trend_drill *x = a, *y = b;
	int order = strcmp(x->study->created, y->study->created);

	return order ? order : (x->study > y->study) - (x->study < y->study);
}

static void sort_and_date(trend_drills *all)
{
	struct trend_drill *drill;
	int n = DAY;

	vec_sort(all, by_start);
	for (size_t i = 1; i < all->n; i++)
		if (strncmp(all->v[i].study->created, all->v[i - 1].study->created, DAY) == 0)
			n = MINUTE;
	vec_each (drill, all)
		drill->started = textf("%.*s", n, drill->study->created);
}

trend_drills trend_list_drills(const struct model *model)
{
	trend_drills all = {0};

	vec_for (study, &model->studies)
		keep_push(&all, (struct trend_drill){.study = study});
	sort_and_date(&all);
	return all;
}

/* ---- which drills share a trend ---- */

static const char *list_sizes(const struct model *model, size_t study, const char *kind)
{
	struct str list = STR_INIT;
	factor_names sizes = {0};

	vec_for (arm, &model->arms)
		if (is_of_kind(arm, study, kind))
			factor_add(&sizes, textf("%" PRId64, arm->master_eligible));
	factor_sort(&sizes);
	str_add_list(&list, sizes.v, sizes.n, sizes.n);
	return keep_str(&list);
}

/* Two drills can each share a cluster with a third, but not with each other. */
static bool is_on_other_cluster(const struct model *model, const factor_names *variants,
				const struct trend_series *series, size_t study)
{
	vec_for (drill, &series->drills)
		if (drill_names_are_of_two_clusters(
			    model, variants, (size_t)(drill->study - model->studies.v), study))
			return true;
	return false;
}

static struct trend_series *find_or_add_series(const struct model *model,
					       const factor_names *variants, trend_series_list *all,
					       struct trend_series wanted)
{
	struct trend_series *series;

	vec_each (series, all)
		if (series->metric == wanted.metric && str_same(series->kind, wanted.kind) &&
		    str_same(series->sizes, wanted.sizes) &&
		    !is_on_other_cluster(model, variants, series, wanted.arm->study))
			return series;
	keep_push(all, wanted);
	return &all->v[all->n - 1];
}

/* A drill without the time, such as an older one, is in no series. */
static void add_drill(const struct model *model, const factor_names *variants, size_t study,
		      enum metric metric, trend_series_list *all)
{
	factor_names kinds = {0};

	vec_for (arm, &model->arms) {
		struct trend_series own = {.metric = metric, .arm = arm};
		struct trend_drill drill;
		struct trend_series *series;

		if (arm->study != study)
			continue;
		own.kind = model_kind_of_arm(arm);
		if (factor_has(&kinds, own.kind))
			continue;
		factor_add(&kinds, own.kind);
		drill = trend_load_drill(model, study, own.kind, metric);
		if (!drill.estimate.n)
			continue;
		drill.arm = (size_t)(arm - model->arms.v);
		own.sizes = list_sizes(model, study, own.kind);
		series = find_or_add_series(model, variants, all, own);
		keep_push(&series->drills, drill);
	}
}

static const char *name_series(const struct model *model, const factor_names *variants,
			       const trend_series_list *all, const struct trend_series *series)
{
	const char *node = model_named_node(series->arm), *fault = model_fault_words(series->arm);
	bool needs_fault = false, needs_sizes = false, needs_cluster = false;

	vec_for (other, all) {
		if (other == series || other->metric != series->metric)
			continue;
		needs_fault |= !str_same(model_fault_words(other->arm), fault);
		needs_sizes |= !str_same(other->sizes, series->sizes);
		needs_cluster |= is_on_other_cluster(model, variants, other, series->arm->study);
	}
	return textf("%s%s%s%s%s", phrase_metric(series->metric), node ? textf(" of %s", node) : "",
		     needs_fault ? textf(" with %s", fault) : "",
		     needs_sizes ? textf(" at %s master-eligible nodes", series->sizes) : "",
		     needs_cluster ? textf(" on \"%s\"", variants->v[series->arm->study]) : "");
}

trend_series_list trend_load_series(const struct report *report)
{
	const struct answer *answer = &report->findings->answer;
	const struct model *model = &report->recording->model;
	trend_series_list all = {0};
	struct trend_series *series;
	factor_names variants;

	if (!trend_has_history(model))
		return all;
	variants = drill_names_variants(answer->model, &answer->conditions);
	for (size_t i = 0; i < model->studies.n; i++) {
		enum metric metric;

		if (find_metric(report, i, &metric))
			add_drill(model, &variants, i, metric, &all);
	}
	vec_each (series, &all) {
		sort_and_date(&series->drills);
		series->name = name_series(model, &variants, &all, series);
	}
	return all;
}

/* ---- since when ---- */

/* Gathers the medians of the drills from..to, ascending. */
static struct stats_sample gather(const trend_drills *all, size_t from, size_t to,
				  group_values *ret)
{
	ret->n = 0;
	for (size_t i = from; i < to; i++)
		vec_push(ret, all->v[i].estimate.of[STATS_P50].value);
	stats_sort(ret->v, ret->n);
	return (struct stats_sample){.sorted = ret->v, .n = ret->n};
}

/* Returns how many drills a moment must have before and after it. Each moment is a test of its own
 * (Bonferroni), so with fewer, no medians could show a change. 0: there are too few drills. */
static size_t least_beside(size_t n)
{
	for (size_t least = 1; 2 * least <= n; least++)
		if (compare_least_p(least, n - least) * (double)(n - 2 * least + 1) < COMPARE_ALPHA)
			return least;
	return 0;
}

/* Returns the first drill after the moment that parts the drills best; 0: no moment shows a change.
 * Drills are compared, not their trials, because two drills differ even if nobody changed the
 * cluster. */
static size_t find_change(const trend_drills *all, size_t least)
{
	vec_auto group_values first = {0}, last = {0};
	double least_p = 1;
	size_t best = 0;

	for (size_t i = least; i <= all->n - least; i++) {
		struct stats_sample before = gather(all, 0, i, &first);
		struct stats_sample after = gather(all, i, all->n, &last);
		struct stats_mann_whitney test;

		stats_mann_whitney(&before, &after, &test);
		if (test.p < least_p) {
			least_p = test.p;
			best = i;
		}
	}
	return least_p * (double)(all->n - 2 * least + 1) < COMPARE_ALPHA ? best : 0;
}

static double median_s_of(const trend_drills *all, size_t from, size_t to)
{
	vec_auto group_values medians = {0};

	gather(all, from, to, &medians);
	return stats_quantile(medians.v, medians.n, medians.n, 0.5);
}

static bool has_censored_time(const trend_drills *all)
{
	vec_for (drill, all)
		if (drill->estimate.n_censored)
			return true;
	return false;
}

/* The times without a trend are left in steady, because they share a sentence. */
static void say_change(const struct model *model, const struct trend_series *series,
		       factor_names *steady, struct section *to)
{
	const trend_drills *all = &series->drills;
	enum metric metric = series->metric;
	const char *time = series->name;
	const char *conflict = clocks_conflict_in(model, metric);
	size_t change;
	double was_s = 0, is_s = 0;

	if (has_censored_time(all)) {
		section_note(to, "The %s is not tested for a trend, because %s.", time,
			     metric == METRIC_REBUILD ? "a rebuild did not finish"
						      : "trials timed out");
		return;
	}
	change = find_change(all, least_beside(all->n));
	if (change) {
		was_s = median_s_of(all, 0, change);
		is_s = median_s_of(all, change, all->n);
	}
	if (is_s > was_s)
		to->is_only_in_full = false;
	/* Upgrading rejoin can make a cluster look faster, but must not silence the warning. */
	if (conflict && is_s <= was_s)
		section_note(to, "The trend in the %s is not known, because %s.", time, conflict);
	else if (!change)
		keep_push(steady, textf("the %s", time));
	else
		section_add(to, is_s > was_s ? BLOCK_CAUTION : BLOCK_TEXT,
			    "Since %s, the %s has been %s: a median of %s across drills, compared "
			    "with %s "
			    "before.%s",
			    all->v[change].started, time, is_s > was_s ? "longer" : "shorter",
			    phrase_time_of(metric, is_s), phrase_time_of(metric, was_s),
			    conflict ? textf(" The drills were timed differently, because %s.",
					     conflict)
				     : "");
}

static void say_too_few(const trend_series_list *all, size_t n_short, struct section *to)
{
	if (all->n == 1)
		section_text(to, "There are too few drills to show a trend in the %s.",
			     all->v->name);
	else if (n_short == all->n)
		section_text(to, "There are too few drills of one kind and size to show a trend.");
	else
		section_text(
			to,
			"There are too few drills of the other kinds or sizes to show a trend.");
}

void trend_describe(const struct model *model, const trend_series_list *all, struct section *to)
{
	str_auto struct str list = STR_INIT;
	factor_names steady = {0};
	size_t n_short = 0;

	vec_for (series, all) {
		if (least_beside(series->drills.n))
			say_change(model, series, &steady, to);
		else
			n_short++;
	}
	str_add_list(&list, steady.v, steady.n, MAX_NAMED);
	if (steady.n)
		section_text(to, "These drills show no significant trend in %s.", list.s);
	if (n_short)
		say_too_few(all, n_short, to);
}

void section_slowdown(const struct report *report, struct section *ret)
{
	trend_series_list all = trend_load_series(report);
	struct section trends = {0};

	trend_describe(&report->recording->model, &all, &trends);
	vec_for (block, &trends.blocks)
		if (block->kind == BLOCK_CAUTION)
			section_put(ret, BLOCK_CAUTION, block->text);
}
