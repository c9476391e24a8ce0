/* When an old process that still answers proves that something else was stopped. */
#include "collector/trial/checks/proof.h"
#include "tests/unit/unit.h"

static bool is_wrong(int64_t after_ms, struct proof_facts facts)
{
	facts.after_us = after_ms * US_PER_MS;
	return proof_is_wrong(&facts);
}

/* As long as a node that ends may still answer, nothing is certain. */
static void soon_after_the_end_nothing_is_certain(void **state)
{
	const struct proof_facts all = {
		.is_end_seen = true, .lost_another = true, .is_watch_over = true};

	(void)state;
	assert_false(is_wrong(-5, all));
	assert_false(is_wrong(1999, all));
	assert_true(is_wrong(2000, all));
}

static void a_node_that_the_others_have_lost_is_ending(void **state)
{
	(void)state;
	assert_true(is_wrong(3000, (struct proof_facts){.is_end_seen = true}));
	assert_false(is_wrong(3000, (struct proof_facts){.is_end_seen = true, .is_lost = true}));
	assert_false(is_wrong(
		3000,
		(struct proof_facts){.is_end_seen = true, .is_lost = true, .lost_another = true}));
}

/* A stop command that has returned may be followed by a long farewell. */
static void an_end_that_nobody_saw_needs_another_loss(void **state)
{
	(void)state;
	assert_false(is_wrong(60000, (struct proof_facts){0}));
	assert_true(is_wrong(3000, (struct proof_facts){.lost_another = true}));
}

static void when_the_watch_is_over_nothing_excuses_it(void **state)
{
	(void)state;
	assert_true(is_wrong(3000, (struct proof_facts){.is_watch_over = true, .is_lost = true}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(soon_after_the_end_nothing_is_certain),
		cmocka_unit_test(a_node_that_the_others_have_lost_is_ending),
		cmocka_unit_test(an_end_that_nobody_saw_needs_another_loss),
		cmocka_unit_test(when_the_watch_is_over_nothing_excuses_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
