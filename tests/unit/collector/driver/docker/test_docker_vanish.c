/* The fault vanish: whatever fails, the container gets its networks back. */
#include "collector/driver/docker/docker.h"
#include "tests/unit/docker_rig.h"

#define V "/v1.41/"
#define NOTE "POST " V "volumes/create"
#define FORGET "DELETE " V "volumes/rejoin-vanish-c1"
#define LEAVE(network) "POST " V "networks/" network "/disconnect"
#define JOIN(network) "POST " V "networks/" network "/connect"
/* What connects the container again: the address that was asked for, and no other. */
#define FRONT "{\"EndpointConfig\":{},\"Name\":\"front\"}"
#define BACK_CONFIG "{\"Aliases\":[\"db\"],\"IPAMConfig\":{\"IPv4Address\":\"10.9.0.7\"}}"
#define BACK "{\"EndpointConfig\":" BACK_CONFIG ",\"Name\":\"back\"}"

#define HAS_FRONT                                                                                  \
	"\"front\":{\"IPAMConfig\":null,\"IPAddress\":\"172.18.0.2\",\"MacAddress\":\"02:42:0\"}"
#define HAS_BACK                                                                                   \
	"\"back\":{\"IPAMConfig\":{\"IPv4Address\":\"10.9.0.7\"},\"Aliases\":[\"db\"],"            \
	"\"IPAddress\":\"10.9.0.7\"}"

static void has_networks(const char *networks)
{
	char *body = mem_printf("{\"Id\":\"c1\",\"Name\":\"/n1\",\"State\":{\"Running\":true},"
				"\"HostConfig\":{\"NetworkMode\":\"front\"},"
				"\"NetworkSettings\":{\"Networks\":{%s}}}",
				networks);

	fake_engine_says(engine, "GET " V "containers/c1/json", 200, body);
	free(body);
}

/* The engine answers with the note that it was asked to make, or with the one given. */
static void notes(const char *networks)
{
	json_t *labels = json_pack("{s:{s:s}}", "Labels", "rejoin.networks", networks);
	char *body = json_dumps(labels, 0);

	fake_engine_says(engine, NOTE, 201, body);
	free(body);
	json_decref(labels);
}

static int set_up_networks(void **state)
{
	if (set_up(state))
		return -1;
	has_networks(HAS_FRONT "," HAS_BACK);
	notes("[" FRONT "," BACK "]");
	fake_engine_says(engine, FORGET, 204, NULL);
	fake_engine_says(engine, "POST " V "networks/", 200, "");
	fake_engine_says(engine, C1 "kill", 204, NULL);
	fake_engine_says(engine, C1 "start", 204, NULL);
	return 0;
}

static void begin_vanish(const char *last)
{
	begin_action(1, ACTION_VANISH);
	await_asked(last, 1);
}

static void the_networks_come_back_as_they_were(void **state)
{
	(void)state;
	open_nodes("");
	fake_engine_holds(engine, C1 "kill");
	begin_vanish(C1 "kill");
	assert_string_equal(fake_engine_last(engine, LEAVE("front")),
			    LEAVE("front") " {\"Container\":\"c1\"}");
	assert_int_equal(fake_engine_asked(engine, LEAVE("back")), 1);
	has_networks("");
	fake_engine_says(engine, C1 "kill", 204, NULL);
	await_acted(1, ACTION_VANISH, "");
	assert_string_equal(fake_engine_last(engine, JOIN("front")),
			    JOIN("front") " {\"Container\":\"c1\",\"EndpointConfig\":{}}");
	assert_string_equal(fake_engine_last(engine, JOIN("back")),
			    JOIN("back") " {\"Container\":\"c1\",\"EndpointConfig\":" BACK_CONFIG
					 "}");
	assert_int_equal(fake_engine_asked(engine, FORGET), 1);
	act(ACTION_START, "");
	assert_int_equal(fake_engine_asked(engine, JOIN("")), 0);
	assert_int_equal(fake_engine_asked(engine, JOIN("front")), 1);
}

static void a_network_that_cannot_be_cut(void **state)
{
	(void)state;
	open_nodes("");
	fake_engine_holds(engine, LEAVE("back"));
	begin_vanish(LEAVE("back"));
	has_networks(HAS_BACK);
	fake_engine_says(engine, LEAVE("back"), 500, "{\"message\":\"busy\"}");
	await_acted(1, ACTION_VANISH, "docker: vanish n1: network back: busy");
	assert_int_equal(fake_engine_asked(engine, C1 "kill"), 0);
	assert_int_equal(fake_engine_asked(engine, JOIN("front")), 1);
	assert_int_equal(fake_engine_asked(engine, JOIN("back")), 0);
	assert_int_equal(fake_engine_asked(engine, FORGET), 1);
}

static void an_engine_that_goes_away_between_two_networks(void **state)
{
	struct told *at;

	(void)state;
	open_nodes("");
	fake_engine_holds(engine, LEAVE("back"));
	begin_vanish(LEAVE("back"));
	fake_engine_vanish(engine);
	at = await_told();
	assert_int_equal(at->event.action, ACTION_VANISH);
	assert_non_null(strstr(at->error, "docker: vanish n1: network back: the engine at"));
	assert_true(at->event.may_come);
	begin_action(1, ACTION_START);
	at = await_told();
	assert_non_null(strstr(at->error, "; volume rejoin-vanish-c1 lists its networks"));
	fake_engine_return(engine);
	has_networks(HAS_BACK);
	act(ACTION_START, "");
	assert_int_equal(fake_engine_asked(engine, JOIN("front")), 1);
	assert_int_equal(fake_engine_asked(engine, FORGET), 1);
	assert_int_equal(fake_engine_asked(engine, C1 "start"), 1);
}

static void no_start_without_all_networks(void **state)
{
	(void)state;
	open_nodes("");
	fake_engine_says(engine, JOIN("front"), 404, "{\"message\":\"network front not found\"}");
	fake_engine_holds(engine, C1 "kill");
	begin_vanish(C1 "kill");
	has_networks("");
	fake_engine_says(engine, C1 "kill", 204, NULL);
	await_acted(1, ACTION_VANISH, "");
	has_networks(HAS_BACK);
	act(ACTION_START, "docker: start n1: network front: network front not found; volume "
			  "rejoin-vanish-c1 lists its networks");
	assert_int_equal(fake_engine_asked(engine, JOIN("back")), 1);
	assert_int_equal(fake_engine_asked(engine, FORGET), 0);
	assert_int_equal(fake_engine_asked(engine, C1 "start"), 0);
	fake_engine_says(engine, JOIN("front"), 200, "");
	act(ACTION_START, "");
	assert_int_equal(fake_engine_asked(engine, C1 "start"), 1);
}

static void an_address_that_the_network_chose_is_left_to_it(void **state)
{
	(void)state;
	open_nodes("");
	fake_engine_says(engine, JOIN("back"), 400, "{\"message\":\"no such subnet\"}");
	fake_engine_holds(engine, C1 "kill");
	begin_vanish(C1 "kill");
	has_networks("");
	fake_engine_says(engine, C1 "kill", 204, NULL);
	await_acted(1, ACTION_VANISH, "");
	assert_int_equal(fake_engine_asked(engine, JOIN("back")), 2);
	assert_string_equal(
		fake_engine_last(engine, JOIN("back")),
		JOIN("back") " {\"Container\":\"c1\",\"EndpointConfig\":{\"Aliases\":[\"db\"]}}");
}

static void without_a_note_nothing_is_cut(void **state)
{
	(void)state;
	open_nodes("");
	notes("[" FRONT "]");
	act(ACTION_VANISH, "docker: vanish n1: container n1 may have been left disconnected by an "
			   "earlier drill; reconnect it to the networks listed in the label of "
			   "volume rejoin-vanish-c1, then remove the volume");
	assert_int_equal(fake_engine_asked(engine, FORGET), 0);
	fake_engine_says(engine, NOTE, 403, "{\"message\":\"forbidden\"}");
	act(ACTION_VANISH, "docker: vanish n1: forbidden");
	has_networks("");
	act(ACTION_VANISH, "docker: vanish n1: container n1 has no network");
	assert_int_equal(fake_engine_asked(engine, "POST " V "networks/"), 0);
	assert_int_equal(fake_engine_asked(engine, C1 "kill"), 0);
}

/* The volume may list what an earlier drill has left disconnected. */
static void a_note_that_fails_removes_no_volume(void **state)
{
	(void)state;
	open_nodes("");
	fake_engine_says(engine, NOTE, 500, "{\"message\":\"busy\"}");
	act(ACTION_VANISH, "docker: vanish n1: busy");
	act(ACTION_START, "");
	assert_int_equal(fake_engine_asked(engine, FORGET), 0);
}

static void containers_that_cannot_vanish(void **state)
{
	static const struct {
		const char *container, *why;
	} all[] = {
		{"{\"HostConfig\":{\"NetworkMode\":\"container:x\"}}",
		 "uses the network of another container"},
		{"{\"HostConfig\":{\"NetworkMode\":\"host\"},\"NetworkSettings\":{\"Networks\":{"
		 "\"host\":{}}}}",
		 "uses host networking"},
		{"{\"HostConfig\":{\"NetworkMode\":\"none\"},\"NetworkSettings\":{\"Networks\":{"
		 "\"none\":{}}}}",
		 "has no network"},
		{"{}", "has no network"},
		{"{\"Config\":{\"MacAddress\":\"02:42:ac:11:00:02\"},\"NetworkSettings\":{"
		 "\"Networks\":{\"front\":{}}}}",
		 "has a fixed MAC address, which it would lose"},
		{"{\"NetworkSettings\":{\"Networks\":{\"front\":{}}}}", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
		struct docker_container container = {0};
		json_t *json = json_loads(all[i].container, 0, NULL);

		assert_non_null(json);
		docker_container_read(json, &container);
		assert_true(str_same(container.cannot_vanish, all[i].why));
		docker_container_done(&container);
		json_decref(json);
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up_networks, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_networks_come_back_as_they_were),
		TEST(a_network_that_cannot_be_cut),
		TEST(an_engine_that_goes_away_between_two_networks),
		TEST(no_start_without_all_networks),
		TEST(an_address_that_the_network_chose_is_left_to_it),
		TEST(without_a_note_nothing_is_cut),
		TEST(a_note_that_fails_removes_no_volume),
		cmocka_unit_test(containers_that_cannot_vanish),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
