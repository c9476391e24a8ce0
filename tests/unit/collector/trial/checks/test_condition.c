#include "collector/trial/checks/condition.h"
#include "tests/unit/unit.h"

/* The cluster had 10 copies in use and 2 unassigned, and stays yellow. */
static void expect_loss(int n_started, int n_recovering, int n_unassigned, const char *expected)
{
	const struct condition before = {
		.health = HEALTH_YELLOW, .n_started = 10, .n_unassigned = 2};
	const struct condition after = {.health = HEALTH_YELLOW,
					.n_started = n_started,
					.n_recovering = n_recovering,
					.n_unassigned = n_unassigned};
	str_auto struct str text = STR_INIT;

	condition_add_lost_shards(&before, &after, &text);
	assert_string_equal(text.n ? text.s : "", expected);
}

static void a_copy_that_is_no_longer_in_use_is_lost(void **unused)
{
	expect_loss(10, 0, 2, "");
	expect_loss(9, 0, 3, "1 of 10 shard copies did not come back");
	expect_loss(8, 2, 2, "2 of 10 shard copies did not come back");
}

static void an_index_that_is_deleted_or_created_is_no_loss(void **unused)
{
	expect_loss(6, 0, 2, "");
	expect_loss(10, 1, 3, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_copy_that_is_no_longer_in_use_is_lost),
		cmocka_unit_test(an_index_that_is_deleted_or_created_is_no_loss),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
