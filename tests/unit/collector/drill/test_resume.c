#include "collector/drill/resume.h"
#include "tests/unit/unit.h"

/* Two made clusters in two rounds: each turn has a warm-up and three trials. */
static void warm_ups_of_an_interrupted_turn_are_run_again(void **state)
{
	struct plan_cluster clusters[2] = {{0}};
	struct plan_arm arms[] = {{.cluster = 0}, {.cluster = 1}};
	struct plan plan = {.trials = 6, .warmup = 1, .interleave = true, .block = 3, .seed = 1};
	struct drill d = {.session.plan = &plan};

	(void)state;
	plan.clusters.v = clusters;
	plan.clusters.n = 2;
	plan.arms.v = arms;
	plan.arms.n = 2;
	schedule_make(&plan, &d.schedule);
	for (size_t n_run = 0; n_run < d.schedule.n; n_run++) {
		size_t first = 0, n_done = 0;

		for (size_t i = 0; i < d.schedule.n; i++)
			d.schedule.v[i].done = i < n_run;
		resume_warm_again(&d);
		while (d.schedule.v[first].done)
			first++;
		assert_true(first <= n_run);
		assert_true(d.schedule.v[first].warmup);
		assert_int_equal(arms[d.schedule.v[first].arm].cluster,
				 arms[d.schedule.v[n_run].arm].cluster);
		for (size_t i = 0; i < d.schedule.n; i++)
			n_done += d.schedule.v[i].done;
		assert_int_equal(n_done, first == n_run ? n_run : n_run - 1);
	}
	vec_done(&d.schedule);
}

static void a_rolling_round_is_run_again_unless_it_was_finished(void **state)
{
	struct plan_cluster cluster = {.n_nodes = 3};
	struct plan_arm arm = {.target = TARGET_ROLLING};
	struct plan plan = {.trials = 2, .block = 2, .seed = 1};
	struct drill d = {.session.plan = &plan};

	plan.clusters.v = &cluster;
	plan.arms.v = &arm;
	plan.clusters.n = plan.arms.n = 1;
	schedule_make(&plan, &d.schedule);
	assert_int_equal(d.schedule.n, 6);
	for (size_t n_run = 0; n_run <= d.schedule.n; n_run++) {
		for (size_t i = 0; i < d.schedule.n; i++)
			d.schedule.v[i].done = i < n_run;
		resume_rounds_again(&d);
		for (size_t i = 0; i < d.schedule.n; i++)
			assert_int_equal(d.schedule.v[i].done, i < n_run - n_run % 3);
	}
	vec_done(&d.schedule);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(warm_ups_of_an_interrupted_turn_are_run_again),
		cmocka_unit_test(a_rolling_round_is_run_again_unless_it_was_finished),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
