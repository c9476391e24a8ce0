#include "report/findings/answer.h"
#include "lib/str.h"
#include <math.h>
#include <string.h>

static bool has_varying_factor(const struct grouping *grouping)
{
	for (size_t i = 0; grouping->groups.n && i < grouping->names.n; i++)
		if (grouping_varies(grouping, grouping->names.v[i]))
			return true;
	return false;
}

/* Several drills are repetitions of their set-ups, so their trials are grouped without regard to
 * the drill. */
static void choose_set_ups(const struct recording *recording, struct answer *answer)
{
	struct model *pooled;
	struct grouping *grouping;
	struct err ignored = ERR_INIT; /* recording_open has accepted the same factors */

	answer->model = &recording->model;
	answer->grouping = &recording->grouping;
	if (recording->model.studies.n < 2 || recording->model.is_pooled)
		return;
	pooled = keep_alloc(sizeof *pooled);
	grouping = keep_alloc(sizeof *grouping);
	*pooled = recording->model;
	pooled->is_pooled = true;
	grouping_make(pooled, recording->selection ? recording->selection->by : NULL,
		      recording->grouping.include_warmup, grouping, &ignored);
	answer->model = pooled;
	answer->grouping = grouping;
}

static void compare_factor(struct answer *answer, size_t factor)
{
	struct comparisons of;

	vec_for (before, &answer->of)
		if (before->is_compared[factor])
			return;
	compare_init(&of, answer->model, answer->grouping, answer->grouping->names.v[factor]);
	if (!of.varies[factor])
		return;
	for (enum answer_time t = 0; t < N_ANSWER_TIMES; t++)
		compare_add(&of, answer->metrics[t]);
	if (of.all.n)
		keep_push(&answer->of, of);
}

static struct answer_difference difference_of(const struct comparison *comparison,
					      const struct compare_pair *pair)
{
	struct answer_difference ret = {.shift_s = NAN,
					.lo_s = NAN,
					.hi_s = NAN,
					.unit = comparison->unit,
					.n = pair->n_a < pair->n_b ? pair->n_a : pair->n_b,
					.pair = pair};

	if (pair->verdict == COMPARE_TOO_FEW) {
		ret.verdict = ANSWER_TOO_FEW;
		ret.text = textf("too few %ss", compare_unit_names[ret.unit]);
		return ret;
	}
	ret.shift_s = pair->shift_s;
	ret.lo_s = pair->shift_lo_s;
	ret.hi_s = pair->shift_hi_s;
	ret.verdict = pair->verdict == COMPARE_SHOWN ? ANSWER_SHOWN : ANSWER_NOT_SHOWN;
	ret.text = ret.verdict != ANSWER_SHOWN ? "not shown"
		   : compare_longer(pair) > 0  ? "longer"
					       : "shorter";
	return ret;
}

static struct answer_difference find_difference(const struct comparisons *of, enum metric metric,
						size_t baseline, size_t group)
{
	vec_for (comparison, &of->all)
		vec_for (pair, &comparison->pairs)
			if (comparison->metric == metric && pair->a == baseline && pair->b == group)
				return difference_of(comparison, pair);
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

struct answer answer_make(const struct recording *recording)
{
	struct answer answer = {.metrics = {model_subject(&recording->model), METRIC_REJOIN}};

	choose_set_ups(recording, &answer);
	if (!has_varying_factor(answer.grouping))
		return answer;
	for (size_t i = 0; i < answer.grouping->names.n; i++)
		compare_factor(&answer, i);
	for (size_t g = 0; answer.of.n && g < answer.grouping->groups.n; g++)
		if (!compare_is_noop(answer.model, &answer.grouping->groups.v[g]))
			add_row(&answer, g);
	return answer;
}

const char *answer_advice(const struct answer *answer)
{
	vec_for (of, &answer->of)
		vec_for (comparison, &of->all)
			vec_for (pair, &comparison->pairs)
				return compare_sentence(of, comparison, pair);
	return NULL;
}

const char *answer_method(const struct answer *answer)
{
	vec_for (row, &answer->rows)
		if (row->differences[ANSWER_SUBJECT].pair)
			return textf("Differences count %ss.",
				     compare_unit_names[row->differences[ANSWER_SUBJECT].unit]);
	return NULL;
}
