#include "report/findings/medians.h"
#include "lib/format/quantity.h"
#include "report/compare/compare_strata.h"
#include "report/compare/compare_units.h"
#include "report/compare/compare_words.h"
#include "report/model/rebuilds.h"
#include "report/out/phrase.h"
#include "schema/types/interval.h"
#include <math.h>

/* A difference in what was copied gets a sentence if it is at least so large. */
#define MORE_COPIED_RATIO 2
#define MORE_COPIED_BYTES 1e6

struct median {
	size_t place;	      /* of its group */
	int64_t first_utc_us; /* of the group's first drill; 0: the rows have an order of their own
			       */
	double value;
	const char *text;
};
typedef VEC(struct median) median_list;

static void add_median(median_list *list, const struct comparisons *of, size_t place, double value,
		       const char *text)
{
	const struct group *group = &of->grouping->groups.v[place];
	int64_t first_utc_us = compare_is_of_sizes(of) ? 0 : group_first_utc_us(of->model, group);

	keep_push(list, (struct median){place, first_utc_us, value, text});
}

static int by_start(const void *a, const void *b)
{
	const struct median *x = a, *y = b;

	if (x->first_utc_us != y->first_utc_us)
		return x->first_utc_us < y->first_utc_us ? -1 : 1;
	return (x->place > y->place) - (x->place < y->place);
}

static median_list select_stratum(const struct comparisons *of, const median_list *all,
				  size_t place)
{
	median_list stratum = {0};

	vec_for (median, all)
		if (of->strata[median->place] == of->strata[place])
			keep_push(&stratum, *median);
	return stratum;
}

struct extremes {
	const struct median *least, *most;
};

static struct extremes extremes_of(const median_list *list)
{
	struct extremes extremes = {list->v, list->v};

	vec_for (median, list) {
		if (median->value < extremes.least->value)
			extremes.least = median;
		if (median->value > extremes.most->value)
			extremes.most = median;
	}
	return extremes;
}

/* "3.10 s before, 0.55 s after" */
static const char *stratum_text(const struct comparisons *of, const median_list *stratum)
{
	struct extremes extremes = extremes_of(stratum);
	size_t places[ANSWER_MAX_NAMED];
	struct str text = STR_INIT;

	if (stratum->n > ANSWER_MAX_NAMED)
		return textf("%s to %s in %zu rows", extremes.least->text, extremes.most->text,
			     stratum->n);
	for (size_t i = 0; i < stratum->n; i++)
		places[i] = stratum->v[i].place;
	for (size_t i = 0; i < stratum->n; i++) {
		phrase_comma(&text);
		str_addf(&text, "%s %s", stratum->v[i].text,
			 compare_with(of, places, stratum->n, i));
	}
	return keep_str(&text);
}

/* If a reader cannot take in all strata, lists the one with the largest median. NULL: that, or
 * each, has only one row. */
static const char *list_text(const struct comparisons *of, median_list all)
{
	struct str text = STR_INIT;

	vec_sort(&all, by_start);
	if (all.n > ANSWER_MAX_NAMED)
		all = select_stratum(of, &all, extremes_of(&all).most->place);
	vec_for (median, &all) {
		median_list stratum = select_stratum(of, &all, median->place);

		if (stratum.n > 1 && stratum.v[0].place == median->place)
			str_addf(&text, "%s%s%s", text.n ? "; " : "", stratum_text(of, &stratum),
				 compare_stratum_suffix(of, median->place));
	}
	return text.n ? keep_str(&text) : NULL;
}

/* "one drill each", "3 to 5 trials each" */
static const char *samples_text(const struct comparisons *of, const median_list *all,
				enum metric metric, bool are_drills)
{
	const char *unit = are_drills ? "drill" : "trial";
	vec_auto group_trials drills = {0};
	size_t fewest = SIZE_MAX, most = 0;

	vec_for (median, all) {
		const struct group *group = &of->grouping->groups.v[median->place];
		size_t n = group->estimates[metric].n;

		if (are_drills) {
			compare_collect(of->model, group, metric, COMPARE_DRILL, &drills);
			n = drills.n;
		}
		fewest = n < fewest ? n : fewest;
		most = n > most ? n : most;
	}
	if (fewest < most)
		return textf("%zu to %zu %ss each", fewest, most, unit);
	return most == 1 ? textf("one %s each", unit) : textf("%zu %ss each", most, unit);
}

static void add_time(median_list *list, const struct comparisons *of, size_t place,
		     enum metric metric)
{
	const struct estimate *estimate = &of->grouping->groups.v[place].estimates[metric];
	const struct estimate_figure *median = &estimate->of[STATS_P50];

	if (isnan(median->value))
		add_median(list, of, place, INFINITY,
			   isinf(estimate->last_s) ? NOT_REBUILT : "a timeout");
	else if (estimate_is_lower_bound(estimate, STATS_P50))
		add_median(list, of, place, median->value, phrase_at_least(median->value));
	else if (interval_is_vague(median->lo, median->hi))
		add_median(list, of, place, median->value, phrase_range(median->lo, median->hi));
	else
		add_median(list, of, place, median->value, phrase_time_of(metric, median->value));
}

const char *medians_of_time(const struct comparisons *of, enum metric metric,
			    const struct compare_pair *only)
{
	bool are_drills = false;
	median_list all = {0};

	vec_for (comparison, &of->all) {
		if (comparison->metric != metric)
			continue;
		are_drills |= comparison->unit == COMPARE_DRILL;
		vec_for (group, &comparison->groups)
			if (!only || group->place == only->a || group->place == only->b)
				add_time(&all, of, group->place, metric);
	}
	if (!all.n)
		return NULL;
	return textf(*compare_stratum_of(of, all.v[0].place) ? "Median %s: %s; %s."
							     : "Median %s: %s (%s).",
		     metric == METRIC_USABLE ? "failover" : phrase_metric(metric),
		     list_text(of, all), samples_text(of, &all, metric, are_drills));
}

/* Only rows of one stratum are compared: a stop may well copy more than a pause. */
static bool does_copying_differ(const struct comparisons *of, const median_list *all)
{
	vec_for (least, all)
		vec_for (most, all) {
			if (of->strata[least->place] != of->strata[most->place])
				continue;
			if (most->value >= fmax(MORE_COPIED_RATIO * least->value,
						least->value + MORE_COPIED_BYTES))
				return true;
		}
	return false;
}

/* Returns NAN if no trial has recorded it. */
static double median_node_bytes(const struct model *model, const struct group *group)
{
	vec_auto group_values sizes = {0};

	vec_for (place, &group->trials) {
		const struct model_trial *trial = &model->trials.v[*place];

		if (trial->rebuild && model_counted(trial, METRIC_REBUILD) &&
		    !isnan(trial->rebuild->held_bytes))
			vec_push(&sizes, trial->rebuild->held_bytes);
	}
	if (!sizes.n)
		return NAN;
	stats_sort(sizes.v, sizes.n);
	return stats_quantile(sizes.v, sizes.n, sizes.n, 0.5);
}

const char *medians_of_node_size(const struct comparisons *of)
{
	median_list all = {0};
	const char *list;

	for (size_t g = 0; g < of->grouping->groups.n; g++) {
		double bytes = median_node_bytes(of->model, &of->grouping->groups.v[g]);

		if (!isnan(bytes))
			add_median(&all, of, g, bytes, keep_copy(quantity_size(bytes).s));
	}
	if (all.n < 2)
		return NULL;
	if (str_same(extremes_of(&all).least->text, extremes_of(&all).most->text))
		return textf("The lost node held %s.", all.v[0].text);
	list = list_text(of, all);
	return list ? textf("The lost node held %s.", list) : NULL;
}

const char *medians_of_copying(const struct comparisons *of)
{
	median_list all = {0};
	const char *list;

	for (size_t g = 0; g < of->grouping->groups.n; g++) {
		const struct group *group = &of->grouping->groups.v[g];
		double bytes = group->amounts[AMOUNT_COPIED_BYTES].median;

		/* A rebuild copies the node's data in both directions. */
		if (group_awaits_rebuild(of->model, group))
			continue;
		if (!isnan(bytes) && !compare_is_noop(of->model, group))
			add_median(&all, of, g, bytes, bytes > 0 ? phrase_bytes(bytes) : "none");
	}
	if (!does_copying_differ(of, &all))
		return NULL;
	list = list_text(of, all);
	return list ? textf("Median data copied per trial: %s.", list) : NULL;
}
