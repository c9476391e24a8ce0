/* The time not green, from health polls that are written as one character each. */
#include "schema/derive/health_times.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

enum { MS = 1000, N_NODES = 3, BASE_US = 5000000 };

/* Polls are 100 ms apart and take 2 ms. "-" is one that fails, and " " one that is not sent. The
 * fault comes 50 ms after the second poll. wanted is in milliseconds. */
static void expect(const char *wanted, const char *victim, const char *first, const char *second)
{
	static const char letters[] = "-RYG";
	const char *lanes[N_NODES] = {victim, first, second};
	struct trial_rows rows = {.base_us = BASE_US};
	struct metric_value value;
	char got[64];

	vec_push(&rows.steps, (struct trial_step_row){.issued_us = BASE_US + 150 * MS});
	for (size_t i = 0; i < strlen(first); i++)
		for (int node = 0; node < N_NODES; node++) {
			struct health_row poll = {.done_us = ((int64_t)i * 100 + 2) * MS,
						  .took_us = 2 * MS,
						  .node = (uint8_t)node};

			if (i >= strlen(lanes[node]) || lanes[node][i] == ' ')
				continue;
			poll.status = (uint8_t)(strchr(letters, lanes[node][i]) - letters);
			vec_push(&rows.healths, poll);
		}
	if (!health_times_not_green(&rows, &value))
		snprintf(got, sizeof got, "not known");
	else if (value.censored == CENSORED_RIGHT)
		snprintf(got, sizeof got, "at least %d", (int)(value.lo_us / MS));
	else
		snprintf(got, sizeof got, "%d to %d", (int)(value.lo_us / MS),
			 (int)(value.hi_us / MS));
	trial_rows_done(&rows);
	assert_string_equal(got, wanted);
}

static void the_periods_of_all_survivors_add_up(void **state)
{
	expect("296 to 704", "", "GGGRRGGYYYGG", "GGGRRGGYYYGG");
	expect("398 to 602", "", "GGGRRRRRGG", "GGGRRGGGGG");
	expect("0 to 152", "", "GGRGG", "GGGGG");
}

static void health_may_be_green_between_red_and_yellow(void **state)
{
	expect("196 to 502", "", "GGGRRYYGG", "");
}

static void the_victim_does_not_count(void **state)
{
	expect("0 to 0", "GG--RRYG", "GGGGGGGG", "GGGGGGGG");
	expect("0 to 302", "GGGGGGGG", "GGGG--GG", "GGGG--GG");
}

static void a_yellow_cluster_counts_only_red(void **state)
{
	expect("0 to 0", "", "YYYYYY", "YYYYYY");
	expect("98 to 302", "", "YYYRRYY", "YYYRRYY");
}

static void failed_and_missing_polls_widen_the_interval(void **state)
{
	expect("0 to 0", "", "GGG--GGG", "GGGGGGGG");
	expect("196 to 702", "", "GGGYY--YYGG", "");
	expect("0 to 1002", "", "GGGGGG         GGGGGG", "");
	expect("0 to 1950", "", "GG         G         G", "");
	expect("0 to 850", "", "G         G", "");
	expect("0 to 852", "", "G         GG", "");
	expect("98 to 600", "", "GGGYY----", "GGGYYGGGG");
}

static void an_end_that_was_not_seen_gives_a_lower_bound(void **state)
{
	expect("at least 198", "", "GGGYYY", "GGGYYG");
	expect("at least 0", "", "GGGG--", "GGGG--");
}

static void it_needs_responses_before_and_after_the_fault(void **state)
{
	expect("not known", "GGGG", "--GG", "--GG");
	expect("not known", "GGGG", "GG--", "GG--");
	expect("not known", "RRRR", "RRRR", "RRRR");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_periods_of_all_survivors_add_up),
		cmocka_unit_test(health_may_be_green_between_red_and_yellow),
		cmocka_unit_test(the_victim_does_not_count),
		cmocka_unit_test(a_yellow_cluster_counts_only_red),
		cmocka_unit_test(failed_and_missing_polls_widen_the_interval),
		cmocka_unit_test(an_end_that_was_not_seen_gives_a_lower_bound),
		cmocka_unit_test(it_needs_responses_before_and_after_the_fault),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
