#include "lib/mem.h"
#include "schema/derive/red_health.h"
#include "schema/track/track.h"
#include "tests/unit/unit.h"

/* Node 0 is asked for its state and for its health in turn, with 100 us between two answers.
 * States: 1 or 2 a master in that term, - none, x no answer. Health: r, y, or ? for no answer. Node
 * 1 always reports the health of_other. */
static int64_t red_us_beside(const char *polls, bool is_victim, char of_other)
{
	static const struct snapshot views[] = {
		{.term = 1}, {.term = 1, .master_id = "a"}, {.term = 2, .master_id = "a"}};
	static const uint8_t healths_by_letter[] = {
		['r'] = HEALTH_RED, ['y'] = HEALTH_YELLOW, ['?'] = HEALTH_NONE};
	const bool victims[] = {is_victim, false};
	vec_auto sample_rows samples = {0};
	vec_auto health_rows healths = {0};

	for (int i = 0; polls[i]; i++) {
		struct sample_row sample = {.done_us = 100 * (i + 1), .took_us = 10};

		if (i % 2) {
			vec_push(&healths,
				 (struct health_row){sample.done_us - 1, sample.took_us, 1,
						     healths_by_letter[(int)of_other]});
			vec_push(&healths, (struct health_row){sample.done_us, sample.took_us, 0,
							       healths_by_letter[(int)polls[i]]});
			continue;
		}
		if (polls[i] != 'x')
			sample.view = &views[polls[i] == '-' ? 0 : polls[i] - '0'];
		vec_push(&samples, sample);
		/* What another node shows must not count for this one. */
		vec_push(&samples, (struct sample_row){.done_us = sample.done_us + 1,
						       .view = &views[1],
						       .node = 1});
	}
	return red_health_find(&samples, &healths, victims, 0).longest_us;
}

static int64_t red_us_of(const char *polls, bool is_victim)
{
	return red_us_beside(polls, is_victim, '?');
}

/* It may have lost its master, and found it again, between two polls of its state. */
static void a_node_that_is_red_alone_is_not_believed(void **unused)
{
	assert_int_equal(red_us_beside("1r1r1", false, 'y'), 0);
	assert_int_equal(red_us_beside("1r1r1", false, 'r'), 190);
}

static void red_lasts_from_the_first_answer_to_the_last_request(void **unused)
{
	assert_int_equal(red_us_of("1y1r1y1", false), 0);
	assert_int_equal(red_us_of("1y1r1r1y1", false), 190);
	assert_int_equal(red_us_of("1r1?1r1", false), 390);
	assert_int_equal(red_us_of("1r1r1r1y1r1r1", false), 390);
}

static void red_without_a_master_does_not_count(void **unused)
{
	assert_int_equal(red_us_of("-r-r-", false), 0);
	assert_int_equal(red_us_of("-r1r1", false), 0);
	assert_int_equal(red_us_of("1r1r-", false), 0);
	assert_int_equal(red_us_of("1r1r2", false), 0);
	assert_int_equal(red_us_of("1r1rx", false), 0);
	assert_int_equal(red_us_of("1r1r", false), 0);
}

static void a_view_during_a_slow_poll_counts_too(void **unused)
{
	static const struct snapshot with = {.master_id = "a"}, without = {0};
	const bool victims[] = {false};

	for (int has_master = 0; has_master <= 1; has_master++) {
		struct sample_row views[] = {
			{.done_us = 100, .view = &with},
			{.done_us = 250, .view = has_master ? &with : &without},
			{.done_us = 400, .view = &with},
			{.done_us = 600, .view = &with}};
		struct health_row reds[] = {{300, 100, 0, HEALTH_RED}, {500, 10, 0, HEALTH_RED}};

		assert_int_equal(red_health_find(&(sample_rows){.v = views, .n = 4},
						 &(health_rows){.v = reds, .n = 2}, victims, 0)
					 .longest_us,
				 has_master ? 190 : 0);
	}
}

static void a_victim_is_not_believed(void **unused)
{
	assert_int_equal(red_us_of("1r1r1", false), 190);
	assert_int_equal(red_us_of("1r1r1", true), 0);
}

static void the_text_never_claims_more_than_was_seen(void **unused)
{
	mem_auto char *brief = red_health_text(99999), *longer = red_health_text(1299999);

	assert_string_equal(brief, "health was red for a moment");
	assert_string_equal(longer, "health was red for at least 1.2 s");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(red_lasts_from_the_first_answer_to_the_last_request),
		cmocka_unit_test(red_without_a_master_does_not_count),
		cmocka_unit_test(a_view_during_a_slow_poll_counts_too),
		cmocka_unit_test(a_victim_is_not_believed),
		cmocka_unit_test(a_node_that_is_red_alone_is_not_believed),
		cmocka_unit_test(the_text_never_claims_more_than_was_seen),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
