/* What is read of a container from the engine's JSON. */
#include "collector/driver/docker/find.h"
#include "lib/clock.h"
#include "tests/unit/unit.h"
#include <string.h>

static struct docker_container container;

static int tear_down(void **state)
{
	(void)state;
	docker_container_done(&container);
	return 0;
}

static void reads(const char *text)
{
	json_t *json = json_loads(text, 0, NULL);

	assert_non_null(json);
	docker_container_done(&container);
	docker_container_read(json, &container);
	json_decref(json);
}

static void same(const char *text, const char *expected)
{
	assert_string_equal(text ? text : "NULL", expected ? expected : "NULL");
}

/* ---- settings -------------------------------------------------------------------------------- */

static void names(const char *json, const char *node, const char *cluster)
{
	reads(json);
	same(container.node_name, node);
	same(container.cluster_name, cluster);
}

static void settings_in_the_environment(void **state)
{
	(void)state;
	names("{\"Config\":{\"Env\":[\"A=node.name=x\",\"node.name=es node 1\",\"cluster.name=my "
	      "logs\"]}}",
	      "es node 1", "my logs");
	names("{\"Config\":{\"Env\":[\"node.name='es 1'\",\"cluster.name=\\\"\\\"\"]}}", "es 1",
	      NULL);
	names("{\"Config\":{\"Env\":[\"ELASTICSEARCH_NODE_NAME=es1\","
	      "\"ELASTICSEARCH_CLUSTER_NAME=logs\"]}}",
	      "es1", "logs");
	names("{\"Config\":{\"Env\":[\"OPENSEARCH_NODE_NAME=os1\",\"OPENSEARCH_CLUSTER_NAME=logs\"]"
	      "}}",
	      "os1", "logs");
	names("{\"Config\":{\"Env\":[\"ES_SETTING_NODE_NAME=es1\",\"ES_SETTING_CLUSTER_NAME=logs\"]"
	      "}}",
	      "es1", "logs");
	names("{\"Config\":{\"Env\":[\"node.name\",\"node.names=x\",\"=\",7]}}", NULL, NULL);
}

static void settings_in_the_command(void **state)
{
	(void)state;
	names("{\"Args\":[\"-Ecluster.name=my logs\",\"-E\",\"node.name=es node 1\"]}", "es node 1",
	      "my logs");
	names("{\"Args\":[\"-c\",\"exec elasticsearch -Enode.name=n1 -E cluster.name='my logs' -E "
	      "x=y\"]}",
	      "n1", "my logs");
	names("{\"Args\":[\"-c\",\"elasticsearch -E 'node.name=es 1' -E \\\"cluster.name=b c\\\"; "
	      "true\"]}",
	      "es 1", "b c");
}

/* The server itself prefers its command, and fills in what stands in braces. */
static void the_last_setting_counts(void **state)
{
	(void)state;
	names("{\"Config\":{\"Env\":[\"node.name=a\",\"cluster.name=a\"]},\"Args\":[\"-Enode.name="
	      "b\","
	      "\"-Ecluster.name=${NAME}\"]}",
	      "b", NULL);
}

/* ---- network --------------------------------------------------------------------------------- */

static void networks_of_its_own(void **state)
{
	(void)state;
	reads("{\"Config\":{\"Hostname\":\"411c\"},\"HostConfig\":{\"NetworkMode\":\"t1\","
	      "\"PortBindings\":{\"9200/tcp\":[{\"HostIp\":\"127.0.0.1\",\"HostPort\":\"9201\"}]}},"
	      "\"NetworkSettings\":{\"Ports\":{\"9300/"
	      "udp\":[{\"HostPort\":\"9300\"}]},\"Networks\":{"
	      "\"t1\":{\"IPAddress\":\"172.30.0.2\",\"GlobalIPv6Address\":\"fd00::2\"},\"t2\":{"
	      "\"IPAddress\":\"\"}}}}");
	same(container.hostname, "411c");
	assert_null(container.network_of);
	assert_int_equal(container.addresses.n, 2);
	same(container.addresses.v[0], "172.30.0.2");
	same(container.addresses.v[1], "fd00::2");
	assert_int_equal(container.ports.n, 1);
	assert_int_equal(container.ports.v[0].number, 9201);
	same(container.ports.v[0].address, "127.0.0.1");
}

static void networks_of_others(void **state)
{
	struct docker_container owner;

	(void)state;
	reads("{\"Id\":\"a\",\"NetworkSettings\":{\"Networks\":{\"t\":{\"IPAddress\":\"172.30.0."
	      "2\"}},"
	      "\"Ports\":{\"9200/tcp\":[{\"HostIp\":\"\",\"HostPort\":\"9201\"}]}}}");
	owner = container;
	container = (struct docker_container){0};
	reads("{\"Config\":{\"Hostname\":\"411c\"},\"HostConfig\":{\"NetworkMode\":\"container:a\"}"
	      "}");
	assert_null(container.hostname);
	same(container.network_of, "a");
	docker_container_share_network(&container, &owner);
	same(container.addresses.v[0], "172.30.0.2");
	assert_int_equal(container.ports.v[0].number, 9201);
	docker_container_done(&owner);
	reads("{\"Config\":{\"Hostname\":\"vm\"},\"HostConfig\":{\"NetworkMode\":\"host\"}}");
	assert_null(container.hostname);
}

/* ---- state ----------------------------------------------------------------------------------- */

#define NOON_US (1767268800 * US_PER_S)

static void times_of_start_and_end(void **state)
{
	(void)state;
	reads("{\"State\":{\"StartedAt\":\"2026-01-01T12:00:00.356594404Z\","
	      "\"FinishedAt\":\"0001-01-01T00:00:00Z\"}}");
	assert_int_equal(container.started_utc_us, NOON_US);
	assert_int_equal(container.ended_utc_us, 0);
	reads("{\"State\":{\"StartedAt\":\"2026-01-01T13:30:00.3+01:30\","
	      "\"FinishedAt\":\"2026-01-01T07:00:00-05:00\"}}");
	assert_int_equal(container.started_utc_us, NOON_US);
	assert_int_equal(container.ended_utc_us, NOON_US);
	reads("{\"State\":{\"StartedAt\":\"\",\"FinishedAt\":\"today\"}}");
	assert_int_equal(container.started_utc_us, 0);
	assert_int_equal(container.ended_utc_us, 0);
}

/* ---- supervisors ----------------------------------------------------------------------------- */

static void who_replaces_it(void **state)
{
	static const char *const rows[][2] = {
		{"com.docker.swarm.task.id", "a Docker swarm"},
		{"com.hashicorp.nomad.alloc_id", "Nomad"},
		{"com.amazonaws.ecs.task-arn", "the ECS agent"},
		{"io.kubernetes.pod.name", "Kubernetes"},
		{"com.docker.compose.service", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		char *text = mem_printf("{\"Name\":\"/x\",\"Config\":{\"Labels\":{\"a\":\"b\","
					"\"%s\":\"es\"}}}",
					rows[i][0]);

		reads(text);
		same(container.supervisor ? container.supervisor->name : NULL, rows[i][1]);
		free(text);
	}
	same(container.service, "es");
	reads("{\"Name\":\"/k8s_es_es-0_default_1_0\"}");
	same(container.supervisor->name, "Kubernetes");
}

static void only_a_tmpfs_loses_data(void **state)
{
	(void)state;
	reads("{\"HostConfig\":{\"Tmpfs\":{\"/es\":\"\"}},\"Mounts\":["
	      "{\"Type\":\"volume\",\"Destination\":\"/es/data\"},"
	      "{\"Type\":\"tmpfs\",\"Destination\":\"/fast\"}]}");
	assert_true(docker_container_loses_folder(&container, "/fast/nodes/0"));
	assert_true(docker_container_loses_folder(&container, "/es/data2"));
	assert_false(docker_container_loses_folder(&container, "/es/data"));
	assert_false(docker_container_loses_folder(&container, "/faster"));
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(settings_in_the_environment),
		TEST(settings_in_the_command),
		TEST(the_last_setting_counts),
		TEST(networks_of_its_own),
		TEST(networks_of_others),
		TEST(times_of_start_and_end),
		TEST(who_replaces_it),
		TEST(only_a_tmpfs_loses_data),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
