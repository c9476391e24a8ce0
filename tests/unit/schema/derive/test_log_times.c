/* Elections that were read out of logs. test_derive.c has the usual ones. */
#include "schema/derive/derive.h"
#include "tests/unit/unit.h"

enum { MS = 1000 };

static void add_applied(struct trial_rows *rows, int node, int from, int to, int64_t at_ms)
{
	vec_push(&rows->applied,
		 (struct trial_applied){node, from, to, 2, {at_ms * MS, (at_ms + 1) * MS}});
}

/* One node has logged only the loss of n0, and did so first. */
static int64_t longest_gap_us(int node_with_only_loss)
{
	struct trial_rows rows = {.version = VERSION_LATEST,
				  .n_nodes = 3,
				  .names = {"n0", "n1", "n2"},
				  .fault = "logged",
				  .outcome = "",
				  .compares_clocks = true};
	struct derived derived = {0};
	int64_t length_us = -1;

	for (int node = 1; node <= 2; node++) {
		add_applied(&rows, node, 0, -1, node == node_with_only_loss ? 100 : 150);
		if (node != node_with_only_loss)
			add_applied(&rows, node, -1, node, 200);
	}
	derive(&rows, &derived);
	vec_for (value, &derived.metrics)
		if (value->metric == METRIC_LASTING)
			length_us = value->hi_us;
	derived_done(&derived);
	vec_done(&rows.applied);
	return length_us;
}

static void a_lone_loss_counts_whatever_the_order_of_the_nodes(void **state)
{
	(void)state;
	assert_int_equal(longest_gap_us(1), 101 * MS);
	assert_int_equal(longest_gap_us(2), 101 * MS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lone_loss_counts_whatever_the_order_of_the_nodes)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
