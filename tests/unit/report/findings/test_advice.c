/* advice: which size to use, which level is faster, and how the rows of several drills are named.
 */
#include "report/findings/advice.h"
#include "tests/unit/model_rig.h"
#include "tests/unit/unit.h"
#include <math.h>

enum { N_ROUNDS = 8 };

/* What a set-up is, and how its trials go. */
struct set_up {
	int64_t size;
	double failover_s, green_s;
	const char *factors; /* NULL: none */
	enum { RECOVERS, TIMES_OUT, LOSES_QUORUM, LOSES_WRITES } first_trial;
	int64_t documents, copied_bytes;
};

static void set_value(struct model *model, struct model_trial *trial, enum metric metric, double s)
{
	trial->values[metric] = (struct model_value){.lo_us = llround(s * 1e6) - 1000,
						     .hi_us = llround(s * 1e6) + 1000,
						     .present = true};
	model->has[metric] = true;
}

static void add_trial(struct model *model, size_t arm, const struct set_up *set_up, int round)
{
	double noise_s = (double)(model->trials.n * 7 % 11) / 1000;
	bool times_out = round == 1 && set_up->first_trial == TIMES_OUT;
	size_t place = made_trial(model, arm, METRIC_USABLE,
				  times_out ? INFINITY : set_up->failover_s + noise_s, 0.002, 120);
	struct model_trial *trial = &model->trials.v[place];

	trial->block = round;
	trial->has_shards = set_up->green_s > 0;
	if (trial->has_shards)
		set_value(model, trial, METRIC_REDUNDANCY, set_up->green_s + noise_s);
	if (round == 1 && set_up->first_trial == LOSES_QUORUM)
		set_value(model, trial, METRIC_RECOVERY, 5);
	if (times_out)
		trial->failed = 1U << FAILED_OUTCOME;
	if (round == 1 && set_up->first_trial == LOSES_WRITES)
		trial->failed = 1U << FAILED_LOST_WRITES;
	if (set_up->documents) {
		trial->amounts[AMOUNT_DOCUMENTS] = set_up->documents;
		trial->amounts[AMOUNT_COPIED_BYTES] = set_up->copied_bytes;
	}
}

/* Each set-up has a cluster of its own, and one trial in each round. */
static void add_drill(struct model *model, const char *name, const struct set_up *set_ups, size_t n,
		      int n_rounds)
{
	size_t study = made_study(model, name), first_arm = model->arms.n;

	model->from = ORIGIN_FAULT_ISSUED;
	model->studies.v[study].label = textf("%s (%zu)", name, study);
	model->studies.v[study].order = MODEL_IN_ROUNDS;
	model->studies.v[study].counts_usable = true;
	for (size_t i = 0; i < n; i++)
		made_arm(model, study, made_cluster(model, study, set_ups[i].size), "stop",
			 set_ups[i].factors ? set_ups[i].factors : "{}");
	for (int round = 1; round <= n_rounds; round++)
		for (size_t i = 0; i < n; i++)
			add_trial(model, first_arm + i, &set_ups[i], round);
}

#define SET_UPS(...)                                                                               \
	(const struct set_up[]){__VA_ARGS__},                                                      \
		sizeof((const struct set_up[]){__VA_ARGS__}) / sizeof(struct set_up)

static struct answer answer_of(struct recording *recording)
{
	struct err err = ERR_INIT;

	assert_int_equal(grouping_make(&recording->model, NULL, false, &recording->grouping, &err),
			 0);
	return answer_make(recording);
}

static struct advice advice_of(struct recording *recording)
{
	struct answer answer = answer_of(recording);
	struct verdicts verdicts = verdicts_make(recording);

	return advice_make(recording, &answer, &verdicts);
}

static struct recording *study_of(const struct set_up *set_ups, size_t n, int n_rounds)
{
	struct recording *recording = keep_alloc(sizeof *recording);

	recording->path = "study.sqlite";
	add_drill(&recording->model, "study", set_ups, n, n_rounds);
	return recording;
}

static const char *advice_text(const struct set_up *set_ups, size_t n)
{
	return advice_of(study_of(set_ups, n, N_ROUNDS)).text;
}

#define NO_GAIN                                                                                    \
	"With 4 master-eligible nodes, a cluster tolerates no more simultaneous failures than "    \
	"with 3"

static void the_smallest_size_of_each_tolerance(void **state)
{
	(void)state;
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1}, {.size = 4, .failover_s = 1.2},
				    {.size = 5, .failover_s = 1.5})),
		"Use 3 master-eligible nodes. Use 5 to tolerate two failures at once; a failover "
		"then takes 0.50 s longer.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 5, .failover_s = 1}, {.size = 7, .failover_s = 1})),
		"Use 5 master-eligible nodes. Use 7 to tolerate three failures at once; there is "
		"no significant difference in the failover time, but it could be up to 5.0 ms "
		"longer.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 2, .failover_s = 1}, {.size = 3, .failover_s = 1},
				    {.size = 4, .failover_s = 0.5})),
		"Use 3 master-eligible nodes. " NO_GAIN
		"; the failover time is then 0.50 s shorter.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 4, .failover_s = 1}, {.size = 5, .failover_s = 1.5})),
		"Use 5 master-eligible nodes rather than 4 to tolerate two failures at once; a "
		"failover then takes 0.50 s longer. " NO_GAIN ".");
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1, .first_trial = TIMES_OUT},
				    {.size = 4, .failover_s = 1})),
		"\"3 master-eligible\" failed, because the cluster did not recover. No cluster "
		"size "
		"can be recommended based on this drill. " NO_GAIN ".");
}

static void no_size_that_failed(void **state)
{
	(void)state;
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1, .first_trial = TIMES_OUT},
				    {.size = 5, .failover_s = 1})),
		"\"3 master-eligible\" failed, because the cluster did not recover. Use 5 "
		"master-eligible nodes.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1},
				    {.size = 5, .failover_s = 1, .first_trial = LOSES_WRITES})),
		"\"5 master-eligible\" failed, because acknowledged writes were lost. Use 3 "
		"master-eligible nodes.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1, .first_trial = LOSES_QUORUM},
				    {.size = 4, .failover_s = 1, .first_trial = LOSES_QUORUM},
				    {.size = 5, .failover_s = 1})),
		"Use 5 master-eligible nodes. " NO_GAIN
		". With 3 or 4 master-eligible, the cluster lost "
		"quorum.");
	assert_string_equal(
		advice_text(SET_UPS({.size = 3, .failover_s = 1, .first_trial = TIMES_OUT},
				    {.size = 5, .failover_s = 1, .first_trial = TIMES_OUT})),
		"The drill failed, because the cluster did not recover. No cluster size can be "
		"recommended based on this drill.");
}

static void no_size_that_missed_what_the_plan_asks(void **state)
{
	struct recording *recording = study_of(
		SET_UPS({.size = 3, .failover_s = 1}, {.size = 5, .failover_s = 3}), N_ROUNDS);
	struct study_record *record = &recording->model.studies.v[0].record;

	(void)state;
	record->rto_of = METRIC_USABLE;
	record->rto_us = 2000000;
	assert_string_equal(advice_of(recording).text,
			    "Use 3 master-eligible nodes. \"5 master-eligible\" missed the RTO.");
	record->rto_us = 4000000;
	assert_null(advice_of(recording).failures.text);
	assert_non_null(strstr(advice_of(recording).text, "Use 5 "));
	keep_push(&record->require, "failover.max<2s");
	assert_string_equal(
		advice_of(recording).text,
		"Use 3 master-eligible nodes. \"5 master-eligible\" did not meet a requirement.");
}

static void few_trials_give_no_cost(void **state)
{
	struct advice advice = advice_of(
		study_of(SET_UPS({.size = 3, .failover_s = 1}, {.size = 5, .failover_s = 1.5}), 2));

	(void)state;
	assert_string_equal(advice.text,
			    "Use 3 master-eligible nodes. Use 5 to tolerate two failures at once.");
	assert_string_equal(advice.doubt,
			    "More trials are needed to tell which cluster size is faster.");
}

#define SLOW "{\"throttle\": \"40mb\"}"
#define FAST "{\"throttle\": \"200mb\"}"

static void a_setting_is_judged_by_the_time_that_was_asked_for(void **state)
{
	struct recording *recording =
		study_of(SET_UPS({.size = 3, .failover_s = 1, .green_s = 30, .factors = SLOW},
				 {.size = 3, .failover_s = 1, .green_s = 10, .factors = FAST}),
			 N_ROUNDS);

	assert_string_equal(advice_of(recording).text,
			    "Median failover: 1.00 s with throttle 40mb, 1.01 s with 200mb (8 "
			    "trials each). These times show no significant difference, but could "
			    "differ by up to 5.0 ms.");
	recording->metrics_asked = recording->metrics[METRIC_REDUNDANCY] = true;
	keep_push(&recording->metric_order, METRIC_REDUNDANCY);
	assert_string_equal(
		advice_of(recording).text,
		"The time to full recovery is 20.0 s shorter with throttle 200mb than with 40mb.");
	/* The sizes are then only the cases in which it was tried. */
	assert_string_equal(advice_text(SET_UPS({.size = 3, .failover_s = 1, .factors = SLOW},
						{.size = 3, .failover_s = 2, .factors = FAST},
						{.size = 5, .failover_s = 1, .factors = SLOW},
						{.size = 5, .failover_s = 4, .factors = FAST})),
			    "The failover time is 3.00 s longer with throttle 200mb than with 40mb "
			    "(5 master-eligible).");
}

static void add_own_drill(struct recording *recording, const char *name, int64_t documents,
			  double green_s)
{
	add_drill(&recording->model, name,
		  SET_UPS({.size = 3,
			   .failover_s = 1,
			   .green_s = green_s,
			   .documents = documents,
			   .copied_bytes = documents * 100}),
		  3);
}

static void rows_are_named_after_the_drills(void **state)
{
	static const char *const names[] = {"idle-1", "idle-2", "busy 2026-01-30",
					    "busy 2026-01-31"};
	struct recording recording = {0};
	struct answer answer;

	(void)state;
	for (size_t i = 0; i < 4; i++)
		add_own_drill(&recording, names[i], 30000, 10);
	answer = answer_of(&recording);
	assert_int_equal(answer.rows.n, 2);
	assert_string_equal(answer.rows.v[0].label, "idle");
	assert_string_equal(answer.rows.v[1].label, "busy");
	assert_int_equal(answer.rows.v[1].group->n_trials, 6);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_smallest_size_of_each_tolerance),
		cmocka_unit_test(no_size_that_failed),
		cmocka_unit_test(no_size_that_missed_what_the_plan_asks),
		cmocka_unit_test(few_trials_give_no_cost),
		cmocka_unit_test(a_setting_is_judged_by_the_time_that_was_asked_for),
		cmocka_unit_test(rows_are_named_after_the_drills),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
