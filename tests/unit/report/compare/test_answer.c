#include "report/compare/answer.h"
#include "report/compare/compare_words.h"
#include "tests/unit/model_rig.h"
#include "tests/unit/unit.h"
#include <math.h>
#include <string.h>

/* Two set-ups in a drill; the second takes longer by late_s. */
struct drill {
	int64_t sizes[2];
	const char *faults[2], *factors[2];
	int n_rounds, n_each;
	double late_s, base_s;
	enum model_order order;
};

static const struct drill sizes = {{3, 5}, {"stop", "stop"}, {"{}", "{}"}, 10, 2, 0,
				   1,	   MODEL_IN_ROUNDS};
static const struct drill faults = {{3, 3}, {"stop", "kill"}, {"{}", "{}"}, 2, 5, 0,
				    1,	    MODEL_IN_ROUNDS};

static void add_drill(struct recording *r, const struct drill *drill)
{
	struct model *model = &r->model;
	size_t study = made_study(model, textf("s%zu", model->studies.n));
	size_t cluster = made_cluster(model, study, drill->sizes[0]), arms[2];

	model->studies.v[study].order = drill->order;
	arms[0] = made_arm(model, study, cluster, drill->faults[0], drill->factors[0]);
	if (drill->sizes[1] != drill->sizes[0])
		cluster = made_cluster(model, study, drill->sizes[1]);
	arms[1] = made_arm(model, study, cluster, drill->faults[1], drill->factors[1]);
	for (int i = 0; i < 2 * drill->n_rounds * drill->n_each; i++) {
		int turn = i / drill->n_each;
		double noise_s = (double)(model->trials.n * 7 % 13) / 100;
		size_t trial =
			made_trial(model, arms[turn % 2], METRIC_LASTING,
				   drill->base_s + noise_s + turn % 2 * drill->late_s, 0.002, 0);

		model->trials.v[trial].block = turn / 2 + 1;
	}
}

static struct answer ask(struct recording *r)
{
	struct err err = ERR_INIT;

	assert_int_equal(grouping_make(&r->model, NULL, false, &r->grouping, &err), 0);
	return answer_make(r);
}

static const struct compare_pair *difference_of(struct answer answer)
{
	assert_int_equal(answer.rows.n, 2);
	assert_int_equal(answer.rows.v[1].baseline, 0);
	assert_null(answer.rows.v[0].pairs[answer.subject]);
	return answer.rows.v[1].pairs[answer.subject];
}

static struct answer ask_one(const struct drill *drill)
{
	struct recording *r = keep_alloc(sizeof *r);

	add_drill(r, drill);
	return ask(r);
}

static void no_difference_has_a_limit(void **state)
{
	struct answer answer = ask_one(&sizes);
	const struct compare_pair *d = difference_of(answer);

	(void)state;
	assert_int_equal(d->verdict, COMPARE_NOT_SHOWN);
	assert_int_equal(d->unit, COMPARE_TURN);
	assert_int_equal(d->n_a, 10);
	assert_true(d->shift_lo_s <= 0 && d->shift_hi_s >= 0 && d->shift_hi_s < 0.06);
}

static void a_difference_is_shown(void **state)
{
	struct drill drill = sizes;
	struct answer answer;

	(void)state;
	drill.late_s = -0.5;
	answer = ask_one(&drill);
	assert_int_equal(difference_of(answer)->verdict, COMPARE_SHOWN);
	assert_string_equal(compare_verdict_word(difference_of(answer)), "shorter");
}

/* However many trials two turns have, they are two. */
static void few_turns(void **state)
{
	struct drill drill = sizes;
	const struct compare_pair *d;

	(void)state;
	drill.n_rounds = 2;
	drill.n_each = 30;
	drill.late_s = 0.05;
	d = difference_of(ask_one(&drill));
	assert_int_equal(d->verdict, COMPARE_TOO_FEW);
	assert_true(isnan(compare_shift_s(d)) && isnan(d->shift_lo_s) && isnan(d->shift_hi_s));
	drill.late_s = 0.5;
	assert_true(compare_is_only_apart(difference_of(ask_one(&drill))));
	/* Few trials must be far apart. */
	drill.n_each = 2;
	assert_false(compare_is_only_apart(difference_of(ask_one(&drill))));
	drill.late_s = 5;
	assert_true(compare_is_only_apart(difference_of(ask_one(&drill))));
}

static size_t trials_needed_after(int n_rounds, int n_each, int64_t turn_length)
{
	struct recording r = {0};
	struct drill drill = sizes;
	struct answer answer;

	drill.n_rounds = n_rounds;
	drill.n_each = n_each;
	add_drill(&r, &drill);
	r.model.studies.v[0].trials_each = (int64_t)n_rounds * n_each;
	r.model.studies.v[0].turn_length = turn_length;
	answer = ask(&r);
	assert_false(answer_lacks_turns(&answer));
	return answer_trials_for_test(&answer);
}

/* A test needs six turns. A resumed drill begins a new one, even if the last was short. */
static void trials_for_a_test(void **state)
{
	struct drill drill = sizes;
	struct answer answer;

	(void)state;
	assert_int_equal(trials_needed_after(2, 5, 5), 30);
	assert_int_equal(trials_needed_after(2, 2, 2), 12);
	assert_int_equal(trials_needed_after(1, 3, 5), 28);
	assert_int_equal(trials_needed_after(10, 2, 2), 0);

	drill.order = MODEL_IN_SEQUENCE;
	answer = ask_one(&drill);
	assert_int_equal(answer_trials_for_test(&answer), 0);
	assert_true(answer_lacks_turns(&answer));
}

static void what_counts(void **state)
{
	struct drill drill = faults;

	(void)state;
	assert_int_equal(difference_of(ask_one(&drill))->unit, COMPARE_TRIAL);
	drill.order = MODEL_IN_SEQUENCE;
	assert_int_equal(difference_of(ask_one(&drill))->unit, COMPARE_TURN);
	assert_int_equal(difference_of(ask_one(&drill))->n_a, 1);

	drill = faults;
	drill.faults[1] = "stop";
	drill.factors[0] = "{\"cluster.publish.timeout\": \"30s\"}";
	drill.factors[1] = "{\"cluster.publish.timeout\": \"5s\"}";
	assert_int_equal(difference_of(ask_one(&drill))->unit, COMPARE_TURN);
	assert_int_equal(difference_of(ask_one(&drill))->n_a, 2);
}

/* The days differ by much more than the set-ups. Further drills must add to the answer. */
static void several_drills(void **state)
{
	const struct drill *const kinds[] = {&sizes, &faults};

	(void)state;
	for (size_t k = 0; k < 2; k++) {
		struct recording r = {0};
		struct drill drill = *kinds[k];

		drill.late_s = 0.2;
		for (size_t n = 1; n <= 7; n++) {
			const struct compare_pair *d;

			/* A few drills of the same faults have their own rows, unless they are
			 * pooled. */
			r.model.is_pooled = kinds[k] == &faults && n > 1 && n <= ANSWER_MAX_NAMED;
			drill.base_s = (double)(n * n);
			add_drill(&r, &drill);
			d = difference_of(ask(&r));
			assert_int_equal(d->verdict, COMPARE_SHOWN);
			assert_int_equal(d->n_a, 10 * n);
			assert_true(d->shift_lo_s > 0.1 && d->shift_hi_s < 0.3);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_difference_has_a_limit),
		cmocka_unit_test(a_difference_is_shown),
		cmocka_unit_test(few_turns),
		cmocka_unit_test(trials_for_a_test),
		cmocka_unit_test(what_counts),
		cmocka_unit_test(several_drills),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
