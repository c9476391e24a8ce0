#include "schema/track/gaps.h"
#include "tests/unit/unit.h"

#define SECOND_US INT64_C(1000000)

static void names(naming_changes *changes, int64_t at_us, int master, int64_t term)
{
	vec_push(changes,
		 (struct naming_change){.at = {at_us, at_us}, .master = master, .term = term});
}

/* After an election of 10 s, the master stays for this long. */
static size_t count_gaps(int64_t stays_us)
{
	vec_auto naming_changes changes = {0};
	vec_auto master_gaps gaps = {0};

	names(&changes, 0, 0, 1);
	names(&changes, 10 * SECOND_US, -1, 1);
	names(&changes, 20 * SECOND_US, 0, 2);
	names(&changes, 20 * SECOND_US + stays_us, -1, 2);
	names(&changes, 30 * SECOND_US, 0, 3);
	gaps_find(&changes, 40 * SECOND_US, &gaps);
	return gaps.n;
}

static void only_a_master_that_lasts_ends_a_gap(void **unused)
{
	assert_int_equal(count_gaps(MASTER_LASTS_US - 1), 1);
	assert_int_equal(count_gaps(MASTER_LASTS_US), 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_master_that_lasts_ends_a_gap)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
