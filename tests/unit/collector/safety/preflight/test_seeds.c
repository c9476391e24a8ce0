/* Which seed hosts lead to another master-eligible node. No name is resolved. */
#include "collector/safety/preflight/restart/checker.h"
#include "tests/unit/unit.h"
#include <string.h>

enum { N_NODES = 4 };

/* The transport addresses of n1, n2 and n3, which are master-eligible, and of d4, which is not. */
static const char *const apart[] = {"10.0.0.1:9300", "10.0.0.2:9300", "[fd00::3]:9300",
				    "10.0.0.4:9300"};
static const char *const on_loopback[] = {"127.0.0.1:9301", "127.0.0.1:9300", "127.0.0.1:9306",
					  "127.0.0.1:9303"};
static const char *const on_one_host[] = {"10.0.0.1:9300", "10.0.0.1:9301", "10.0.0.9:9312",
					  "10.0.0.1:9303"};
static const char *const n3_hidden[] = {"10.0.0.1:9300", "10.0.0.2:9300", "", "10.0.0.4:9300"};

/* settings has those of n1, with ' for ". Without words, the check must find nothing about it. */
static void expect(const char *const *addresses, const char *settings,
		   enum checker_finding_kind kind, const char *words)
{
	static const char *const names[] = {"n1", "n2", "n3", "d4"};
	char url[] = "http://10.0.0.2:9200";
	struct plan_host n2 = {.url = url, .master_eligible = true};
	mem_auto char *text = mem_printf("{'cluster.name':'c',%s}", settings);
	json_auto_t *infos = json_array();
	struct checker checker = {0};
	const struct checker_finding *found = NULL;

	for (char *quote = strchr(text, '\''); quote; quote = strchr(quote, '\''))
		*quote = '"';
	for (int i = 0; i < N_NODES; i++) {
		json_t *info =
			json_pack("{s:s,s:s+,s:[s]}", "transport_address", addresses[i], "host",
				  names[i], ".test", "roles", i < 3 ? "master" : "data");

		json_array_append_new(infos, info);
		vec_push(&checker.nodes, (struct checker_node){.name = names[i], .info = info});
	}
	checker.nodes.v[1].host = &n2;
	assert_int_equal(json_object_set_new(json_array_get(infos, 0), "settings",
					     json_loads(text, 0, NULL)),
			 0);
	seeds_check(&checker);
	if (checker.findings.v[0].node == &checker.nodes.v[0])
		found = &checker.findings.v[0];
	if (!words && found)
		fail_msg("%s: %s", settings, found->text);
	if (words && (!found || found->kind != kind || !strstr(found->text, words)))
		fail_msg("%s: %s", settings, found ? found->text : "no finding");
	checker_drop_findings(&checker);
	vec_done(&checker.nodes);
}

#define SEEDS(list) "'discovery.seed_hosts':[" list "]"
#define passes(addresses, settings) expect(addresses, settings, FINDING_FINE, NULL)

static void one_other_master_eligible_node_is_enough(void **state)
{
	(void)state;
	passes(apart, SEEDS("'10.0.0.2'"));
	passes(apart, SEEDS("'127.0.0.1','10.0.0.51','es.test','10.0.0.2:9300'"));
	passes(apart, SEEDS("'[FD00:0:0:0:0:0:0:3]'"));
	passes(apart, SEEDS("'[::ffff:10.0.0.2]:9300'"));
	passes(apart, SEEDS("'N2.test'"));
	passes(apart, "'discovery.seed_hosts':'10.0.0.1 , 10.0.0.2 '");
	passes(apart, "'discovery.zen.ping.unicast.hosts':['10.0.0.2']");
	passes(apart, SEEDS("'10.0.0.2'") ",'discovery.seed_providers':'file'");
}

static void loopback_is_refused_in_every_spelling(void **state)
{
	static const char *const spellings[] = {"127.0.0.1",
						"127.0.1.1:9300",
						"127.1",
						"[::1]",
						"::1",
						"[0:0:0:0:0:0:0:1]:9300",
						"[::ffff:127.0.0.1]",
						"LocalHost",
						"localhost.localdomain",
						"ip6-localhost",
						"0.0.0.0",
						"[::]"};

	(void)state;
	for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++) {
		mem_auto char *settings = mem_printf(SEEDS("'%s'"), spellings[i]);

		expect(apart, settings, FINDING_RISK, "only the node itself");
	}
	expect(apart, SEEDS("'localhost:9301'"), FINDING_RISK, "only loopback addresses");
	expect(apart, SEEDS("'127.test'"), FINDING_UNCHECKED, "names");
}

static void other_dead_ends_are_refused(void **state)
{
	(void)state;
	expect(apart, SEEDS("'10.0.0.1','n1','n1.test:9300'"), FINDING_RISK,
	       "only the node itself");
	expect(apart, SEEDS("'10.0.0.2:9200'"), FINDING_RISK, "only HTTP ports");
	expect(apart, SEEDS("'10.0.0.4','d4.test','10.0.0.1'"), FINDING_RISK,
	       "only the node itself and nodes that are not master-eligible");
	expect(apart, SEEDS(""), FINDING_RISK, "is not set");
}

static void an_address_of_no_member_is_a_warning(void **state)
{
	(void)state;
	expect(apart, SEEDS("'10.0.0.51','10.0.0.1'"), FINDING_WARNING, "might not find");
	expect(apart, SEEDS("'10.0.0.2:9301'"), FINDING_WARNING, "might not find");
	expect(apart, SEEDS("'10.0.0.2'") ",'transport.port':'9400'", FINDING_WARNING,
	       "might not find");
	expect(apart, SEEDS("'es.test:9200'"), FINDING_WARNING, "might not find");
	expect(n3_hidden, SEEDS("'10.0.0.3'"), FINDING_UNCHECKED, "does not report");
}

static void what_only_the_node_can_resolve_is_not_checked(void **state)
{
	(void)state;
	expect(apart, SEEDS("'es-master-headless'"), FINDING_UNCHECKED, "names");
	expect(apart, SEEDS("'n1','n2','10.0.0.51'"), FINDING_UNCHECKED, "names");
	expect(apart, SEEDS("'127.0.0.1'") ",'discovery.seed_providers':['ec2']", FINDING_UNCHECKED,
	       "seed_providers");
	expect(on_loopback, SEEDS("'127.0.0.1:9301-9309'"), FINDING_UNCHECKED, "ranges");
}

static void nodes_of_one_machine_find_each_other_on_loopback(void **state)
{
	(void)state;
	passes(on_loopback, SEEDS("'localhost'"));
	passes(on_loopback, SEEDS("'127.0.0.1:9306'"));
	passes(on_loopback, SEEDS(""));
	passes(on_loopback, "'transport.port':'9301-9400','discovery.seed_hosts':'localhost:9300'");
	passes(on_loopback, "'transport.port':'9301-9306'");
	expect(on_loopback, "'transport.port':'9301-9305'", FINDING_RISK, "is not set");
	expect(on_loopback, SEEDS("'localhost'") ",'transport.port':'9301'", FINDING_RISK,
	       "itself");
	expect(on_loopback, SEEDS("'localhost:9303'"), FINDING_RISK, "not master-eligible");
	expect(on_loopback, SEEDS("'[::1]:9300'"), FINDING_UNCHECKED, "listen on loopback");
	expect(on_one_host, SEEDS("'localhost:9301'"), FINDING_UNCHECKED, "listen on loopback");
	expect(on_one_host, SEEDS(""), FINDING_UNCHECKED, "listen on loopback");
	expect(on_one_host, SEEDS("'localhost:9312'"), FINDING_WARNING, "might not find");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_other_master_eligible_node_is_enough),
		cmocka_unit_test(loopback_is_refused_in_every_spelling),
		cmocka_unit_test(other_dead_ends_are_refused),
		cmocka_unit_test(an_address_of_no_member_is_a_warning),
		cmocka_unit_test(what_only_the_node_can_resolve_is_not_checked),
		cmocka_unit_test(nodes_of_one_machine_find_each_other_on_loopback)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
