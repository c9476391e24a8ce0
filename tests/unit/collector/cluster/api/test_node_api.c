#include "collector/cluster/api/node_api.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

/* Every answer must come from the node itself, without a warning that it asked for something
 * deprecated. */
static void state_urls(void **state)
{
	static const struct {
		const char *product, *version, *master;
		bool local;
	} cases[] = {
		{NULL, NULL, "master_node", true},
		{"elasticsearch", "7.17.28", "master_node", true},
		{"elasticsearch", "8.19.0", "master_node", true},
		{"elasticsearch", "9.1.10", "master_node", true},
		{"elasticsearch", "9.2.0", "master_node", false},
		{"elasticsearch", "10.0.0-SNAPSHOT", "master_node", false},
		{"elasticsearch", "nonsense", "master_node", true},
		{"elasticsearch", "4294967305.2.0", "master_node", true}, /* 9.2 after 32 bits */
		{"opensearch", "2.19.1", "cluster_manager_node", true},
		{"opensearch", "10.2.0", "cluster_manager_node", true},
		{NULL, "9.2.0", "master_node", true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *url = node_api_state_path(cases[i].product, cases[i].version);
		mem_auto char *master = node_api_master_path(cases[i].product, cases[i].version);
		mem_auto char *rules =
			node_api_routing_rules_path(cases[i].product, cases[i].version);
		char *start = mem_printf("/_cluster/state/%s,version,nodes,blocks,metadata/",
					 cases[i].master);

		assert_ptr_equal(strstr(url, start), url);
		assert_non_null(strstr(url, "allow_no_indices=true&filter_path="));
		assert_int_equal(strstr(url, "?local=true&") != NULL, cases[i].local);
		assert_non_null(strstr(master, cases[i].master));
		assert_int_equal(strstr(rules, "local=") != NULL, cases[i].local);
		free(start);
		free(url);
	}
}

static void other_urls(void **state)
{
	(void)state;
	assert_string_equal(NODE_API_HEALTH, "/_cluster/health?local=true&filter_path=status");
	assert_non_null(strstr(NODE_API_DESCRIPTION, "/_nodes/_local/jvm?filter_path="));
}

static void health_of_bodies(void **state)
{
	static const struct {
		const char *body;
		enum health health;
	} cases[] = {
		{"{\"status\":\"green\"}", HEALTH_GREEN},
		{"{\"status\":\"yellow\"}", HEALTH_YELLOW},
		{"{\"status\":\"red\"}", HEALTH_RED},
		{"{\"status\":\"none\"}", HEALTH_NONE},
		{"{\"status\":\"purple\"}", HEALTH_NONE},
		{"{\"status\":503}", HEALTH_NONE},
		{"{\"status\":\"green\"", HEALTH_NONE},
		{"[\"green\"]", HEALTH_NONE},
		{"", HEALTH_NONE},
		{"<html>", HEALTH_NONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(node_api_health(cases[i].body, strlen(cases[i].body)),
				 cases[i].health);
}

static struct node_description read_node(const char *body)
{
	struct node_description node;
	struct err err = ERR_INIT;

	assert_int_equal(node_description_read(body, strlen(body), &node, &err), 0);
	return node;
}

static void describes_elasticsearch(void **state)
{
	struct node_description node = read_node(
		"{\"cluster_name\":\"logs\",\"nodes\":{\"Bq4Q\":{\"name\":\"n1\",\"ip\":\"172.18.0."
		"3\","
		"\"version\":\"8.19.0\",\"build_flavor\":\"default\",\"build_type\":\"docker\","
		"\"roles\":[\"data\",\"master\"],\"jvm\":{\"pid\":7,\"version\":\"17.0.16\","
		"\"start_time_in_millis\":1766366765000,"
		"\"vm_name\":\"OpenJDK 64-Bit Server VM\"}}}}");

	(void)state;
	assert_string_equal(node.process.persistent_id, "Bq4Q");
	assert_string_equal(node.name, "n1");
	assert_string_equal(node.process.version, "8.19.0");
	assert_string_equal(node.process.product, "elasticsearch");
	assert_string_equal(node.process.jvm, "OpenJDK 64-Bit Server VM 17.0.16");
	assert_string_equal(node.process.roles, "[\"data\",\"master\"]");
	assert_string_equal(node.process.cluster_name, "logs");
	assert_string_equal(node.process.address, "172.18.0.3");
	assert_string_equal(node.process.build_type, "docker");
	assert_int_equal(node.process.pid, 7);
	assert_int_equal(node.process.started_utc_us, 1766366765000000);
	node_description_done(&node);
}

static void describes_opensearch(void **state)
{
	struct node_description node = read_node(
		"{\"nodes\":{\"x\":{\"name\":\"os1\",\"version\":\"2.19.1\",\"build_type\":\"tar\","
		"\"roles\":[\"cluster_manager\",\"data\"],\"jvm\":{\"version\":\"21\"}}}}");

	(void)state;
	assert_string_equal(node.process.product, "opensearch");
	assert_string_equal(node.process.jvm, "JVM 21");
	assert_string_equal(node.process.roles, "[\"cluster_manager\",\"data\"]");
	node_description_done(&node);
}

static void what_is_not_said_is_null(void **state)
{
	static const char *const bodies[] = {
		"{\"nodes\":{\"x\":{}}}",
		"{\"nodes\":{\"x\":{\"name\":3,\"version\":null,\"jvm\":{}}}}",
		"{\"nodes\":{\"x\":{\"jvm\":{\"pid\":-1,\"start_time_in_millis\":1e9}}}}",
		"{\"nodes\":{\"x\":{\"jvm\":{\"start_time_in_millis\":9223372036854775807}}}}",
		"{\"nodes\":{\"x\":[]}}",
	};

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct node_description node = read_node(bodies[i]);

		assert_string_equal(node.process.persistent_id, "x");
		assert_null(node.name);
		assert_null(node.process.version);
		assert_null(node.process.jvm);
		assert_null(node.process.roles);
		assert_null(node.process.address);
		assert_int_equal(node.process.pid, 0);
		assert_int_equal(node.process.started_utc_us, 0);
		node_description_done(&node);
	}
}

static void no_description(void **state)
{
	static const char *const bodies[] = {"",   "{}", "[]", "{\"nodes\":{}}", "{\"nodes\":3}",
					     "<h", "nul"};

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct node_description node;
		struct err err = ERR_INIT;

		assert_int_equal(node_description_read(bodies[i], strlen(bodies[i]), &node, &err),
				 ERR_ENV);
		assert_string_equal(err.text, "the response does not describe a node");
		node_description_done(&node);
	}
}

static void too_long_a_name_is_none(void **state)
{
	char *body =
		mem_printf("{\"nodes\":{\"x\":{\"name\":\"%01001d\",\"version\":\"8.19.0\"}}}", 0);
	struct node_description node = read_node(body);

	(void)state;
	assert_null(node.name);
	assert_string_equal(node.process.version, "8.19.0");
	node_description_done(&node);
	free(body);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(state_urls),		cmocka_unit_test(other_urls),
		cmocka_unit_test(health_of_bodies),	cmocka_unit_test(describes_elasticsearch),
		cmocka_unit_test(describes_opensearch), cmocka_unit_test(what_is_not_said_is_null),
		cmocka_unit_test(no_description),	cmocka_unit_test(too_long_a_name_is_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
