#include "collector/probe/intervals.h"
#include "collector/probe/kind.h"
#include "collector/probe/leftovers.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <inttypes.h>

/* Each answer takes from at_us to at_us + 1. It lists an alert for each letter of names. */
static void answer(struct intervals *intervals, int64_t at_us, enum probe_state state,
		   const char *names)
{
	for (const char *c = names; *c; c++)
		intervals_add_alert(intervals, (char[]){*c, '\0'}, "{}");
	intervals_add_answer(intervals, state, (struct interval){at_us, at_us + 1}, NULL);
}

static void add_bound(struct str *text, int64_t us, const char *after)
{
	if (us != TRACK_NEVER)
		str_addf(text, "%" PRId64, us);
	str_add(text, after);
}

/* A row reads "STATE ANSWERS BEGIN_LO-BEGIN_HI END_LO-END_HI; ". Frees the intervals. */
static void expect_rows(struct intervals *intervals, const char *expected)
{
	str_auto struct str text = STR_INIT;

	vec_for (row, &intervals->rows) {
		bool is_alert = row->times.state == PROBE_FIRING;

		str_addf(&text, "%s %" PRId64 " ",
			 is_alert ? intervals->alerts.v[row->alert].name
				  : probe_state_names[row->times.state],
			 row->n_answers);
		add_bound(&text, row->times.begin.lo_us, "-");
		add_bound(&text, row->times.begin.hi_us, " ");
		add_bound(&text, row->times.end.lo_us, "-");
		add_bound(&text, row->times.end.hi_us, "; ");
	}
	assert_string_equal(text.s, expected);
	intervals_done(intervals);
}

static void neighbours_share_the_bounds_of_a_change(void **state)
{
	struct intervals in = {0};

	answer(&in, 10, PROBE_OK, "");
	answer(&in, 20, PROBE_OK, "");
	answer(&in, 30, PROBE_FAILED, "");
	answer(&in, 40, PROBE_FAILED, "");
	answer(&in, 50, PROBE_SLOW, "");
	answer(&in, 60, PROBE_OK, "");
	expect_rows(&in, "ok 2 -11 20-31; failed 2 20-31 40-51; slow 1 40-51 50-61; "
			 "ok 1 50-61 60-; ");
}

static void a_row_keeps_the_detail_of_its_first_answer(void **state)
{
	struct intervals in = {0};

	assert_null(intervals_last(&in));
	intervals_add_answer(&in, PROBE_FAILED, interval_point(1), "refused");
	intervals_add_answer(&in, PROBE_FAILED, interval_point(2), "reset");
	assert_string_equal(intervals_last(&in)->detail, "refused");
	intervals_done(&in);
}

static void each_alert_has_a_row_for_each_time_that_it_fires(void **state)
{
	struct intervals in = {0};

	answer(&in, 10, PROBE_OK, "W");
	answer(&in, 20, PROBE_OK, "WAA");
	answer(&in, 30, PROBE_OK, "W");
	answer(&in, 40, PROBE_OK, "AW");
	expect_rows(&in, "ok 4 -11 40-; W 4 -11 40-; A 1 10-21 20-31; A 1 30-41 40-; ");
}

static void labels_tell_alerts_of_one_name_apart(void **state)
{
	struct intervals in = {0};

	intervals_add_alert(&in, "A", "{\"node\":\"n1\"}");
	answer(&in, 10, PROBE_OK, "");
	intervals_add_alert(&in, "A", "{\"node\":\"n2\"}");
	answer(&in, 20, PROBE_OK, "");
	expect_rows(&in, "ok 2 -11 20-; A 1 -11 10-21; A 1 10-21 20-; ");
}

static void unknown_time_neither_begins_nor_ends_an_alert(void **state)
{
	struct intervals in = {0};

	answer(&in, 10, PROBE_OK, "AB");
	answer(&in, 20, PROBE_UNKNOWN, "X"); /* half an answer */
	answer(&in, 30, PROBE_OK, "AC");
	expect_rows(&in, "ok 1 -11 10-21; A 2 -11 30-; B 1 -11 10-31; unknown 1 10-21 20-31; "
			 "ok 1 20-31 30-; C 1 10-31 30-; ");
}

static void an_alert_in_the_first_sensible_answer_has_no_begin(void **state)
{
	struct intervals in = {0};

	answer(&in, 10, PROBE_UNKNOWN, "");
	answer(&in, 20, PROBE_OK, "A");
	expect_rows(&in, "unknown 1 -11 10-21; ok 1 10-21 20-; A 1 -21 20-; ");
}

static void too_many_alerts_make_an_answer_unknown(void **state)
{
	struct intervals in = {0};

	for (int i = 0; i <= PROBE_MAX_ALERTS; i++) {
		mem_auto char *name = mem_printf("%d", i);

		intervals_add_alert(&in, name, "{}");
	}
	answer(&in, 10, PROBE_OK, "");
	assert_non_null(intervals_last(&in)->detail);
	answer(&in, 20, PROBE_OK, "7");
	expect_rows(&in, "unknown 1 -11 10-21; ok 1 10-21 20-; 7 1 -21 20-; ");
}

static bool is_leftover(const struct leftovers *leftovers, const char *name)
{
	return leftovers_has(
		leftovers, &(struct intervals_alert){.name = (char *)name, .labels = (char *)"{}"});
}

static void only_alerts_that_a_trial_may_have_raised_are_leftovers(void **state)
{
	struct leftovers leftovers = {0};
	struct intervals in = {0};

	assert_false(is_leftover(&leftovers, "W"));
	answer(&in, 10, PROBE_OK, "W");
	answer(&in, 20, PROBE_OK, "WA");
	leftovers_learn(&leftovers, &in, 15);
	intervals_done(&in);
	assert_false(is_leftover(&leftovers, "W"));
	assert_true(is_leftover(&leftovers, "A"));
	assert_true(is_leftover(&leftovers, "L")); /* it may have come late */

	/* Both outlast the wait before the next fault. */
	answer(&in, 30, PROBE_OK, "WAL");
	leftovers_learn(&leftovers, &in, 35);
	intervals_done(&in);
	assert_true(is_leftover(&leftovers, "A"));
	assert_false(is_leftover(&leftovers, "L"));
	leftovers_done(&leftovers);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(neighbours_share_the_bounds_of_a_change),
		cmocka_unit_test(a_row_keeps_the_detail_of_its_first_answer),
		cmocka_unit_test(each_alert_has_a_row_for_each_time_that_it_fires),
		cmocka_unit_test(labels_tell_alerts_of_one_name_apart),
		cmocka_unit_test(unknown_time_neither_begins_nor_ends_an_alert),
		cmocka_unit_test(an_alert_in_the_first_sensible_answer_has_no_begin),
		cmocka_unit_test(too_many_alerts_make_an_answer_unknown),
		cmocka_unit_test(only_alerts_that_a_trial_may_have_raised_are_leftovers),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
