/* Collects what a comparison counts: trials, rounds or drills. */
#include "report/findings/compare.h"
#include "report/model/rounds.h"
#include <math.h>

const char *const compare_unit_names[] = {"trial", "round", "turn", "drill"};

size_t compare_drill(const struct model *model, size_t study)
{
	size_t first = 0;

	while (!str_same(model->studies.v[first].uuid, model->studies.v[study].uuid))
		first++;
	return first;
}

enum compare_unit compare_unit_of(const struct comparisons *c, enum metric metric, size_t stratum)
{
	const struct model *model = c->model;
	size_t study = SIZE_MAX, drill = SIZE_MAX;
	bool is_rolling = true;

	for (size_t g = stratum; g < c->grouping->groups.n; g++) {
		const struct group *group = &c->grouping->groups.v[g];

		if (!compare_has(c, metric, stratum, g))
			continue;
		vec_for (place, &group->trials) {
			const struct model_trial *trial = &model->trials.v[*place];

			is_rolling &= rounds_has(&model->arms.v[trial->arm]);
			if (trial->study == study)
				continue;
			study = trial->study;
			if (drill != SIZE_MAX && compare_drill(model, study) != drill)
				return COMPARE_DRILL;
			drill = compare_drill(model, study);
		}
	}
	return is_rolling ? COMPARE_ROUND : COMPARE_TRIAL;
}

static void collect_rounds(const struct model *model, const struct group *group, enum metric metric,
			   group_trials *ret)
{
	vec_auto rounds all;

	rounds_make(model, group, &all);
	vec_for (round, &all) {
		double lo = round->lo_s[metric], hi = round->hi_s[metric];
		bool censored = isinf(hi);

		if (hi > 0)
			vec_push(ret, (struct estimate_trial){censored ? lo : (lo + hi) / 2, lo,
							      censored ? lo : hi, censored, false,
							      model->arms.v[round->arm].study});
	}
}

/* Replaces the values of each drill by their median. They stand side by side. */
static void take_medians(group_trials *values)
{
	size_t n = 0;

	for (size_t i = 0, end; i < values->n; i = end) {
		const struct estimate_figure *median;
		struct estimate drill;
		size_t place = values->v[i].place;

		for (end = i; end < values->n && values->v[end].place == place; end++)
			;
		estimate_make(values->v + i, end - i, &drill);
		median = &drill.of[STATS_P50];
		if (isnan(median->value)) /* longer than all that is known */
			values->v[n++] = (struct estimate_trial){
				drill.last_s, drill.last_s, drill.last_s, true, false, place};
		else
			values->v[n++] = (struct estimate_trial){
				median->value, median->lo, median->hi, false, false, place};
	}
	values->n = n;
}

/* Whether both trials, one after the other, belong to one turn of a set-up. */
static bool is_same_turn(const struct model *model, size_t before, size_t place)
{
	const struct model_trial *trials = model->trials.v;

	return before != SIZE_MAX && place == before + 1 &&
	       trials[before].study == trials[place].study &&
	       trials[before].block == trials[place].block;
}

/* One cause can let several trials in a row time out, so those of one turn count once. */
static void collect_trials(const struct model *model, const struct group *group, enum metric metric,
			   group_trials *ret)
{
	size_t n = 0, failed = SIZE_MAX; /* the last trial that timed out */

	group_collect(model, group, metric, ret);
	for (size_t i = 0; i < ret->n; i++) {
		struct estimate_trial value = ret->v[i];
		size_t place = value.place;
		bool is_again = value.censored && is_same_turn(model, failed, place);

		failed = value.censored ? place : failed;
		value.place = model->trials.v[place].study;
		if (!is_again)
			ret->v[n++] = value;
	}
	ret->n = n;
}

void compare_collect(const struct model *model, const struct group *group, enum metric metric,
		     enum compare_unit unit, group_trials *ret)
{
	ret->n = 0;
	if (group->trials.n && unit != COMPARE_TRIAL &&
	    rounds_has(&model->arms.v[model->trials.v[group->trials.v[0]].arm]))
		collect_rounds(model, group, metric, ret);
	else
		collect_trials(model, group, metric, ret);
	if (unit == COMPARE_DRILL)
		take_medians(ret);
}
