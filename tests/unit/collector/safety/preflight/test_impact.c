/* Which indices a drill can touch: that depends on the target, and on who has the copies. */
#include "collector/safety/preflight/impact.h"
#include "tests/unit/unit.h"
#include <string.h>

/* Of these nodes, a to c may be master, and d and e have data only. */
static struct plan_host hosts[] = {
	{.master_eligible = true, .process.persistent_id = (char *)"a"},
	{.master_eligible = true, .process.persistent_id = (char *)"b"},
	{.master_eligible = true, .process.persistent_id = (char *)"c"},
	{.process.persistent_id = (char *)"d"},
	{.process.persistent_id = (char *)"e"},
};

/* copies: a letter for each node that has one. */
static void expect(enum plan_target target, const char *copies, size_t n_lost, size_t n_last)
{
	struct plan_cluster cluster = {.master_eligible = 3, .n_nodes = 5};
	struct plan_arm arm = {.fault = FAULT_STOP, .target = target};
	struct plan plan = {0};
	json_t *shard = json_array();
	json_auto_t *routing = NULL;
	impact_indices found = {0};

	for (const char *c = copies; *c; c++)
		json_array_append_new(
			shard, json_pack("{ssso}", "state", "STARTED", "node", json_stringn(c, 1)));
	/* a copy that is still being made helps nobody */
	json_array_append_new(shard, json_pack("{ssss}", "state", "INITIALIZING", "node", "e"));
	routing = json_pack("{s{s{s{s{so}}}}}", "routing_table", "indices", "shop", "shards", "0",
			    shard);
	for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++)
		vec_push(&cluster.hosts, hosts[i]);
	vec_push(&plan.clusters, cluster);
	vec_push(&plan.arms, arm);
	impact_read(&plan, 0, NULL, routing, &found);
	assert_int_equal(found.n, n_lost || n_last);
	if (found.n) {
		assert_int_equal(found.v[0].n_lost, n_lost);
		assert_int_equal(found.v[0].n_last, n_last);
	}
	impact_done(&found);
	vec_done(&plan.clusters.v[0].hosts);
	vec_done(&plan.clusters);
	vec_done(&plan.arms);
}

static void a_master_that_has_no_data_takes_none_away(void **state)
{
	(void)state;
	expect(TARGET_MASTER, "d", 0, 0);
	expect(TARGET_MASTER, "de", 0, 0);
	expect(TARGET_MASTER, "a", 1, 0);
	expect(TARGET_MASTER, "ad", 0, 1);
	expect(TARGET_MASTER, "ade", 0, 0);
}

static void any_node_may_be_hit(void **state)
{
	(void)state;
	expect(TARGET_RANDOM, "d", 1, 0);
	expect(TARGET_ROLLING, "de", 0, 1);
	expect(TARGET_NON_MASTER, "abc", 0, 0);
}

static void several_nodes_at_once(void **state)
{
	(void)state;
	expect(TARGET_MAJORITY, "ab", 1, 0);
	expect(TARGET_MAJORITY, "ad", 0, 1);
	expect(TARGET_CASCADE, "abc", 0, 1);
	expect(TARGET_1 + 3, "abcd", 1, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_master_that_has_no_data_takes_none_away),
		cmocka_unit_test(any_node_may_be_hit),
		cmocka_unit_test(several_nodes_at_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
