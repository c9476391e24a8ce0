#include "report/compare/answer.h"
#include "lib/str.h"
#include "report/compare/compare_strata.h"
#include "schema/types/fault.h"
#include <math.h>
#include <string.h>

/* How the metrics share the 5 %. All others together get what is left. */
#define WEIGHT_OF_SUBJECT 0.9
#define WEIGHT_OF_REJOIN 0.08

/* ---- what is compared ----------------------------------------------------------------------- */

static bool has_varying_factor(const struct grouping *grouping)
{
	for (size_t i = 0; grouping->groups.n && i < grouping->names.n; i++)
		if (grouping_varies(grouping, grouping->names.v[i]))
			return true;
	return false;
}

static bool names_study(const char *factors)
{
	return factors && strstr(textf(",%s,", factors), ",study,");
}

/* Groups by the factors in only (NULL: by all that vary), and by those in also (NULL: none). */
static struct grouping *group_by(const struct model *model, const char *only, const char *also,
				 bool include_warmup, struct err *err)
{
	struct grouping *grouping = keep_alloc(sizeof *grouping);
	str_auto struct str all = STR_INIT;

	if (grouping_make(model, only, include_warmup, grouping, err) || !also)
		return grouping;
	for (size_t i = 0; i < grouping->names.n; i++)
		str_addf(&all, "%s,", grouping->names.v[i]);
	str_add(&all, also);
	grouping_make(model, all.s, include_warmup, grouping, err);
	return grouping;
}

/* Drills with different settings do not repeat the same set-up, so each such setting becomes a
 * factor of the pooled model. */
static void add_settings_as_factors(const struct conditions *conditions, struct model *pooled)
{
	const struct model recorded = *pooled;

	memset(&pooled->arms, 0, sizeof pooled->arms);
	vec_for (arm, &recorded.arms) {
		struct model_arm copy = *arm;

		copy.factors = json_copy(arm->factors);
		vec_for (condition, &conditions->all) {
			const char *setting = conditions_setting(condition);

			if (setting && !json_object_get(arm->factors, setting))
				json_object_set_new(copy.factors, setting,
						    json_string(condition->values.v[arm->study]));
		}
		keep_push(&pooled->arms, copy);
	}
}

/* Several drills are repetitions of their set-ups, so their trials are grouped without regard to
 * the drill. If that leaves only one set-up, the drills themselves are compared. */
static void choose_set_ups(const struct recording *recording,
			   const struct answer_question *question, struct answer *answer,
			   struct err *err)
{
	const char *only = recording->selection ? recording->selection->by : NULL;
	bool include_warmup = recording->grouping.include_warmup;
	const struct model *model = &recording->model;

	if (model->studies.n > 1 && !model->is_pooled && !names_study(only) &&
	    !names_study(question->by)) {
		struct model *pooled = keep_alloc(sizeof *pooled);

		*pooled = *model;
		pooled->is_pooled = true;
		if (has_varying_factor(group_by(pooled, only, question->by, include_warmup, err))) {
			if (answer->conditions.labels.n == model->studies.n)
				add_settings_as_factors(&answer->conditions, pooled);
			model = pooled;
		}
	}
	answer->model = model;
	if (model == &recording->model && !question->by && !question->is_of_two)
		answer->grouping = &recording->grouping;
	else
		answer->grouping = group_by(model, only, question->by, include_warmup, err);
}

/* ---- the comparisons ------------------------------------------------------------------------ */

static bool is_asked(const struct answer *answer, const struct answer_question *question,
		     enum metric metric)
{
	return question->metrics ? question->metrics[metric] : answer->model->has[metric];
}

static bool is_time_of_rows(const struct answer *answer, enum metric metric)
{
	return metric == answer->metrics[ANSWER_SUBJECT] ||
	       metric == answer->metrics[ANSWER_REJOIN];
}

static void add_comparisons(struct answer *answer, const struct answer_question *question,
			    const char *by)
{
	struct comparisons of;

	compare_init(&of, answer->model, answer->grouping, by);
	if (question->shown)
		for (enum metric m = 0; m < N_METRICS; m++)
			of.is_hidden[m] = !question->shown[m] && !is_time_of_rows(answer, m);
	for (enum metric m = 0; m < N_TRIAL_METRICS; m++)
		if (is_asked(answer, question, m))
			compare_add(&of, m);
	keep_push(&answer->of, of);
}

static bool is_compared(const struct answer *answer, size_t factor)
{
	vec_for (of, &answer->of)
		if (of->is_compared[factor])
			return true;
	return false;
}

static void add_other_factors(struct answer *answer, const struct answer_question *question)
{
	for (size_t i = 0; i < answer->grouping->names.n; i++) {
		const char *name = answer->grouping->names.v[i];

		if (answer->of.v[0].varies[i] && !is_compared(answer, i) && !names_study(name))
			add_comparisons(answer, question, name);
	}
}

/* A factor may vary and still have nothing to compare, such as a fault beside "noop". */
static void drop_empty_comparisons(struct answer *answer, const struct answer_question *question)
{
	/* What was asked for stays, even if it is empty. */
	size_t n = question->by ? 1 : 0;

	for (size_t i = n; i < answer->of.n; i++)
		if (answer->of.v[i].all.n)
			answer->of.v[n++] = answer->of.v[i];
	answer->of.n = n;
}

/* Returns how much of the 5 % a metric gets, compared with the others. */
static double weight_of_metric(const struct answer *answer, const struct answer_question *question,
			       enum metric metric)
{
	size_t n_others = 0;

	/* Whoever names metrics cares for each of them. */
	if (question->metrics)
		return 1;
	if (metric == answer->metrics[ANSWER_SUBJECT])
		return WEIGHT_OF_SUBJECT;
	if (metric == answer->metrics[ANSWER_REJOIN])
		return WEIGHT_OF_REJOIN;
	for (enum metric m = 0; m < N_TRIAL_METRICS; m++)
		if (is_asked(answer, question, m) && !is_time_of_rows(answer, m))
			n_others++;
	if (!n_others)
		return 0;
	return (1 - WEIGHT_OF_SUBJECT - WEIGHT_OF_REJOIN) / (double)n_others;
}

static void correct_together(struct answer *answer, const struct answer_question *question)
{
	double weights[N_METRICS] = {0};

	for (enum metric m = 0; m < N_TRIAL_METRICS; m++)
		weights[m] = weight_of_metric(answer, question, m);
	compare_together(answer->of.v, answer->of.n, weights);
}

/* ---- the rows ------------------------------------------------------------------------------- */

static void judge_difference(const struct compare_pair *pair, struct answer_difference *to)
{
	if (pair->verdict == COMPARE_SHOWN) {
		int longer = compare_longer(pair);

		to->verdict = ANSWER_SHOWN;
		to->text = longer > 0 ? "longer" : longer < 0 ? "shorter" : "differs";
	} else if (pair->apart) {
		to->verdict = ANSWER_APART;
		to->text = pair->apart > 0 ? "longer in every trial" : "shorter in every trial";
	} else if (pair->verdict == COMPARE_TOO_FEW) {
		to->verdict = ANSWER_TOO_FEW;
		to->text = textf("too few %ss", compare_unit_names[pair->unit]);
	} else {
		to->verdict = ANSWER_NOT_SHOWN;
		to->text = "not significant";
	}
}

struct answer_difference answer_difference_of(const struct compare_pair *pair)
{
	struct answer_difference ret = {.shift_s = pair->shift_s,
					.lo_s = NAN,
					.hi_s = NAN,
					.unit = pair->unit,
					.n = pair->n_a < pair->n_b ? pair->n_a : pair->n_b,
					.pair = pair};

	if (compare_has_interval(pair)) {
		ret.lo_s = pair->shift_lo_s;
		ret.hi_s = pair->shift_hi_s;
	}
	judge_difference(pair, &ret);
	return ret;
}

static struct answer_difference find_difference(const struct comparisons *of, enum metric metric,
						size_t baseline, size_t group)
{
	vec_for (comparison, &of->all)
		vec_for (pair, &comparison->pairs)
			if (comparison->metric == metric && pair->a == baseline && pair->b == group)
				return answer_difference_of(pair);
	return (struct answer_difference){.shift_s = NAN, .lo_s = NAN, .hi_s = NAN, .text = ""};
}

static size_t place_of(const struct answer *answer, const struct answer_row *row)
{
	return (size_t)(row->group - answer->grouping->groups.v);
}

static void add_row(struct answer *answer, size_t place)
{
	const struct comparisons *of = &answer->of.v[0];
	const struct group *group = &answer->grouping->groups.v[place];
	struct answer_row row = {.group = group,
				 .label = group_label(answer->grouping, group, of->varies),
				 .master_eligible = json_integer_value(
					 json_object_get(group->factors, "master_eligible"))};
	size_t baseline = place;

	row.survives = row.master_eligible > 0 ? (row.master_eligible - 1) / 2 : -1;
	for (; row.baseline < answer->rows.n; row.baseline++) {
		size_t earlier = place_of(answer, &answer->rows.v[row.baseline]);

		if (of->strata[earlier] == of->strata[place]) {
			baseline = earlier;
			break;
		}
	}
	for (enum answer_time t = 0; t < N_ANSWER_TIMES; t++)
		row.differences[t] = find_difference(of, answer->metrics[t], baseline, place);
	keep_push(&answer->rows, row);
}

bool answer_has_set_ups(const struct answer *answer)
{
	return answer->rows.n && !model_has_fault(answer->model, FAULT_LOGGED);
}

bool answer_is_of_drills(const struct answer *answer)
{
	return answer->of.n && str_same(compare_factors(&answer->of.v[0]), "study");
}

static void add_rows(struct answer *answer)
{
	if (!answer->of.n || answer_is_of_drills(answer))
		return;
	for (size_t g = 0; g < answer->grouping->groups.n; g++)
		if (!compare_is_noop(answer->model, &answer->grouping->groups.v[g]))
			add_row(answer, g);
}

int answer_ask(const struct recording *recording, const struct answer_question *question,
	       struct answer *ret, struct err *err)
{
	*ret = (struct answer){.metrics = {model_subject(&recording->model), METRIC_REJOIN}};
	if (recording->store && !question->is_of_two)
		conditions_of_model(recording->store, &recording->model, &ret->conditions, err);
	choose_set_ups(recording, question, ret, err);
	if (err->code)
		return err->code;
	/* There is nothing to compare. */
	if (!question->by && !has_varying_factor(ret->grouping))
		return 0;
	add_comparisons(ret, question, question->by);
	if (!question->is_of_two)
		add_other_factors(ret, question);
	drop_empty_comparisons(ret, question);
	correct_together(ret, question);
	add_rows(ret);
	return 0;
}

struct answer answer_make(const struct recording *recording)
{
	/* Only a damaged file can fail here, and then nothing is compared. */
	struct err ignored = ERR_INIT;
	struct answer answer;

	answer_ask(recording, &(struct answer_question){.shown = recording->metrics}, &answer,
		   &ignored);
	return answer;
}

size_t answer_trials_for_test(const struct answer *answer)
{
	const struct model_study *study = answer->model->studies.v;
	size_t most = 0;

	if (answer->model->studies.n != 1 || study->order != MODEL_IN_ROUNDS)
		return 0;
	vec_for (row, &answer->rows) {
		const struct answer_difference *d = &row->differences[ANSWER_SUBJECT];
		size_t each = d->unit == COMPARE_TURN ? (size_t)study->turn_length : 1, trials;

		if (!d->pair || d->n >= COMPARE_UNITS_NEEDED)
			continue;
		trials = (size_t)study->trials_each + (COMPARE_UNITS_NEEDED - d->n) * each;
		most = trials > most ? trials : most;
	}
	return most;
}

bool answer_lacks_turns(const struct answer *answer)
{
	if (answer->model->studies.n != 1 || answer->model->studies.v->order != MODEL_IN_SEQUENCE)
		return false;
	vec_for (row, &answer->rows)
		if (row->differences[ANSWER_SUBJECT].pair)
			return true;
	return false;
}
