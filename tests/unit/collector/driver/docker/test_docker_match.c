/* Which container is a node's, and what proves it. */
#include "collector/driver/docker/find.h"
#include "lib/clock.h"
#include "tests/unit/unit.h"
#include <string.h>

#define TEXT(s) ((char[]){s})
#define MINUTE_US (60 * US_PER_S)
#define NOON_US (1767268800 * US_PER_S)

static char url[] = "http://localhost:9201", name[] = "n1", staging[] = "staging";
static char address[] = "172.18.0.3";

/* A node that has answered. It began ten seconds after its container. */
static struct plan_host node(void)
{
	return (struct plan_host){.url = url,
				  .name = name,
				  .process = {.cluster_name = staging,
					      .address = address,
					      .pid = 7,
					      .started_utc_us = NOON_US + 10 * US_PER_S}};
}

static struct docker_container container(const char *called)
{
	return (struct docker_container){.id = (char *)called,
					 .name = (char *)called,
					 .running = true,
					 .started_utc_us = NOON_US};
}

static void add_address(struct docker_container *to, const char *own)
{
	vec_push(&to->addresses, (char *)own);
}

static void add_port(struct docker_container *to, int port, const char *open_at)
{
	vec_push(&to->ports, (struct docker_port){port, (char *)open_at});
}

static void forget(struct docker_container *all, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		vec_done(&all[i].addresses);
		vec_done(&all[i].ports);
	}
}

/* expected: the name of the container, "a or b" for two, "" for none */
static void chooses(const struct plan_host *host, const struct docker_container *all, size_t n,
		    const char *expected)
{
	const struct docker_sought sought = {host, "http://localhost"};
	const struct docker_container *rival, *found = docker_match(&sought, all, n, &rival);
	struct str text = STR_INIT;

	str_addf(&text, "%s%s%s", found ? found->name : "", rival ? " or " : "",
		 rival ? rival->name : "");
	assert_string_equal(text.s, expected);
	str_done(&text);
}

static void proves(const struct plan_host *host, const struct docker_container *all, size_t n,
		   const char *expected)
{
	const struct docker_sought sought = {host, "http://localhost"};
	struct str proof = STR_INIT;

	str_add(&proof, "");
	docker_match_prove(&sought, &all[0], all, n, &proof);
	assert_string_equal(proof.s, expected);
	str_done(&proof);
}

/* ---- a node that runs ------------------------------------------------------------------------ */

static void equal_names_are_told_apart_by_the_address(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {container("staging-n1-1"), container("n1")};

	(void)state;
	all[0].node_name = all[1].node_name = TEXT("n1");
	chooses(&host, all, 2, "staging-n1-1 or n1");
	proves(&host, all, 2, "");
	add_address(&all[0], "172.18.0.3");
	add_address(&all[1], "172.19.0.3");
	chooses(&host, all, 2, "staging-n1-1");
	proves(&host, all, 2, "container staging-n1-1 has the node's address");
	forget(all, 2);
}

static void a_port_and_a_name_beat_a_name(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {container("a"), container("n1")};

	(void)state;
	add_port(&all[0], 9201, "");
	add_port(&all[1], 9200, "");
	/* the first may be a proxy */
	chooses(&host, all, 2, "a or n1");
	all[0].service = TEXT("n1");
	chooses(&host, all, 2, "a");
	proves(&host, all, 2, "container a publishes the node's port");
	forget(all, 2);
}

static void a_port_that_is_open_elsewhere(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {container("a"), container("b")};

	(void)state;
	host.url = TEXT("http://127.0.0.1:9201");
	add_port(&all[0], 9201, "127.0.0.1");
	add_port(&all[1], 9201, "10.0.0.5");
	chooses(&host, all, 2, "a");
	forget(all, 2);
}

/* Each row contradicts a container that is called like the node. */
static void what_contradicts(void **state)
{
	struct docker_container all[7];

	(void)state;
	for (size_t i = 0; i < 7; i++)
		all[i] = container("n1");
	all[0].node_name = TEXT("n2");
	all[1].cluster_name = TEXT("production");
	all[2].running = false;
	all[3].started_utc_us = NOON_US + MINUTE_US;
	all[4].started_utc_us = NOON_US - 24 * 60 * MINUTE_US;
	/* these two are as it should be; the clock is read a little late */
	all[5].started_utc_us = NOON_US + 12 * US_PER_S;
	all[6].cluster_name = TEXT("staging");

	static const char *const reasons[] = {"has node.name=n2", "has cluster.name=production",
					      "is not running", "was started after the node",
					      "was started long before the node"};
	struct plan_host host = node();
	const struct docker_sought sought = {&host, "http://localhost"};
	for (size_t i = 0; i < 7; i++) {
		struct str why = STR_INIT;

		assert_int_equal(docker_match_contradicts(&sought, &all[i], false, &why), i < 5);
		if (i < 5)
			assert_string_equal(why.s, reasons[i]);
		str_done(&why);
		chooses(&host, &all[i], 1, i < 5 ? "" : "n1");
	}
}

/* The node is a service of this machine; the container is somebody's try. */
static void a_container_beside_the_node(void **state)
{
	struct plan_host host = node();
	struct docker_container beside[] = {container("n1")};

	(void)state;
	host.process.address = TEXT("127.0.0.1");
	add_address(&beside[0], "172.17.0.2");
	add_port(&beside[0], 9200, "");
	chooses(&host, beside, 1, "");
	/* a proxy elsewhere may lead to it */
	host.url = TEXT("http://es.example.com");
	chooses(&host, beside, 1, "n1");
	forget(beside, 1);
}

/* The user knows of servers that restart inside their container. */
static void an_old_container_that_the_user_has_named(void **state)
{
	struct plan_host host = node();
	const struct docker_sought sought = {&host, "http://localhost"};
	struct docker_container old = container("n1");
	struct str why = STR_INIT;

	(void)state;
	old.started_utc_us = NOON_US - 24 * 60 * MINUTE_US;
	assert_false(docker_match_contradicts(&sought, &old, true, &why));
	proves(&host, &old, 1, "");
	str_done(&why);
}

static void on_the_machines_network_the_start_may_settle_it(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {container("n1"), container("kibana")};

	(void)state;
	proves(&host, all, 2, "");
	all[1].started_utc_us -= 24 * 60 * MINUTE_US;
	proves(&host, all, 2, "only container n1 matches the node's start time");
}

/* Both have the address, so only the name tells who the server is. */
static void a_shared_network_proves_nothing(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {container("n1"), container("vpn")};

	(void)state;
	add_address(&all[0], "172.18.0.3");
	add_address(&all[1], "172.18.0.3");
	chooses(&host, all, 2, "n1");
	proves(&host, all, 2, "");
	forget(all, 2);
}

/* ---- a node that the drill left down --------------------------------------------------------- */

static struct plan_host left(void)
{
	struct plan_host host = node();

	host.process = (struct plan_process){.cluster_name = staging};
	host.acted_utc_us = NOON_US;
	return host;
}

static struct docker_container ended(const char *called, int64_t ended_utc_us)
{
	struct docker_container c = container(called);

	c.running = false;
	c.ended_utc_us = ended_utc_us;
	return c;
}

static void the_one_that_is_down_is_started(void **state)
{
	struct plan_host host = left();
	struct docker_container all[] = {container("n1"), ended("staging-n1-1", NOON_US + 1)};

	(void)state;
	all[1].node_name = TEXT("n1");
	chooses(&host, all, 2, "staging-n1-1");
	all[1].running = all[1].paused = true;
	chooses(&host, all, 2, "staging-n1-1");
	/* it runs already, or still does */
	all[1].paused = false;
	chooses(&host, all, 2, "n1 or staging-n1-1");
}

static void what_was_down_before_stays_down(void **state)
{
	struct plan_host host = left();
	struct docker_container all[] = {ended("n1", NOON_US - 24 * 60 * MINUTE_US), ended("n1", 0),
					 ended("staging-n1-1", NOON_US + 1)};

	(void)state;
	chooses(&host, all, 3, "");
	all[2].service = TEXT("n1");
	chooses(&host, all, 3, "staging-n1-1");
	/* another cluster's, which went down meanwhile */
	all[0].ended_utc_us = NOON_US + MINUTE_US;
	chooses(&host, all, 3, "n1 or staging-n1-1");
	all[0].cluster_name = TEXT("production");
	chooses(&host, all, 3, "staging-n1-1");
}

/* The stop was under way when the collector died: the node answered, and then its container ended.
 */
static void one_that_ends_while_it_is_looked_for(void **state)
{
	struct plan_host host = node();
	struct docker_container all[] = {ended("n1", NOON_US + 2 * MINUTE_US), container("x")};

	(void)state;
	host.acted_utc_us = NOON_US + MINUTE_US;
	chooses(&host, all, 1, "n1");
	all[1].node_name = TEXT("n1");
	/* unless it was started again, of course */
	chooses(&host, all, 2, "x");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(equal_names_are_told_apart_by_the_address),
		cmocka_unit_test(a_port_and_a_name_beat_a_name),
		cmocka_unit_test(a_port_that_is_open_elsewhere),
		cmocka_unit_test(what_contradicts),
		cmocka_unit_test(a_container_beside_the_node),
		cmocka_unit_test(an_old_container_that_the_user_has_named),
		cmocka_unit_test(on_the_machines_network_the_start_may_settle_it),
		cmocka_unit_test(a_shared_network_proves_nothing),
		cmocka_unit_test(the_one_that_is_down_is_started),
		cmocka_unit_test(what_was_down_before_stays_down),
		cmocka_unit_test(one_that_ends_while_it_is_looked_for),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
