#include "collector/probe/prober.h"
#include "lib/clock.h"
#include "lib/format/secret.h"
#include "tests/unit/unit.h"

/* A kind with three lanes, whose questions the test answers. */
static int n_cancelled;

static int open_kind(struct probe *probe, struct err *err)
{
	probe->n_lanes = 3;
	probe->is_dated_when_asked = true;
	return 0;
}

static void ask_nobody(struct probe *probe, int lane)
{
}

static void count_cancel(struct probe *probe, int lane)
{
	n_cancelled++;
}

static void close_kind(struct probe *probe)
{
}

static bool has_skipped(void *arg)
{
	const struct prober *p = arg;

	return p->n_sent == 3 && p->n_due > 3;
}

/* Leaves the prober with all lanes busy. */
static int set_up(void **state)
{
	static const struct probe_ops ops = {open_kind, ask_nobody, count_cancel, close_kind};
	static const struct plan_probe spec = {.every_us = US_PER_MS};
	static struct prober prober;
	struct probe probe = {.spec = &spec};
	struct err err = ERR_INIT;

	if (loop_open(&probe.loop, &err) || prober_open(&prober, &ops, &probe, &err))
		return -1;
	n_cancelled = 0;
	prober_begin(&prober);
	if (loop_wait(probe.loop, has_skipped, &prober, clock_us() + 30 * US_PER_S, false) !=
	    LOOP_DONE)
		return -1;
	*state = &prober;
	return 0;
}

static int tear_down(void **state)
{
	struct prober *p = *state;
	struct loop *loop = p->probe.loop;

	prober_close(p);
	loop_close(loop);
	return 0;
}

static void answers_count_in_the_order_of_their_questions(void **state)
{
	struct prober *p = *state;
	int64_t first_us = p->questions.v[0].sent_us, second_us = p->questions.v[1].sent_us;

	probe_answer(&p->probe, 2, PROBE_OK, NULL);
	probe_answer(&p->probe, 1, PROBE_OK, NULL);
	assert_false(prober_knows_since(p, first_us));
	probe_answer(&p->probe, 0, PROBE_FAILED, NULL);
	assert_true(prober_is_idle(p));
	assert_int_equal(p->intervals.rows.n, 2);
	assert_int_equal(p->intervals.rows.v[0].times.state, PROBE_FAILED);
	assert_int_equal(p->intervals.rows.v[0].times.begin.hi_us, first_us);
	assert_int_equal(p->intervals.rows.v[0].times.end.hi_us, second_us);
	assert_int_equal(p->intervals.rows.v[1].n_answers, 2);
}

static void a_question_that_is_given_up_is_unknown(void **state)
{
	struct prober *p = *state;

	probe_answer(&p->probe, 1, PROBE_OK, NULL);
	prober_end(p);
	assert_int_equal(n_cancelled, 2);
	assert_int_equal(p->intervals.n_in_state[PROBE_UNKNOWN], 2);
	assert_int_equal(p->intervals.n_answers, p->n_sent);
}

static void an_extra_question_needs_a_free_lane_and_is_sent_once(void **state)
{
	struct prober *p = *state;
	int64_t since_us = p->last_sent_us + 1;

	while (clock_us() < since_us)
		;
	prober_ask_since(p, since_us);
	assert_int_equal(p->n_sent, 3);
	probe_answer(&p->probe, 0, PROBE_OK, NULL);
	probe_answer(&p->probe, 1, PROBE_OK, NULL);
	prober_ask_since(p, since_us);
	prober_ask_since(p, since_us);
	assert_int_equal(p->n_sent, 4);
}

static void a_detail_has_no_secret(void **state)
{
	struct prober *p = *state;

	secret_note("hunter2");
	probe_answer(&p->probe, 0, PROBE_FAILED, "hunter2 at http://me:sesame@shop/");
	assert_string_equal(intervals_last(&p->intervals)->detail, "*** at http://me:***@shop/");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(answers_count_in_the_order_of_their_questions),
		TEST(a_question_that_is_given_up_is_unknown),
		TEST(an_extra_question_needs_a_free_lane_and_is_sent_once),
		TEST(a_detail_has_no_secret),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
