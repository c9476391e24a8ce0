/* The model's steps, and its ranges beside times that no recording of the project holds.
 * tests/cli/before/forecast_recorded.bats compares it with those that one does. */
#include "collector/inspect/forecast/setting.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <string.h>

#define LEADER "cluster.fault_detection.leader_check."
#define FOLLOWER "cluster.fault_detection.follower_check."
#define SHORT(check) check "timeout=3s " check "retry_count=2 "
#define SHORT_CHECKS SHORT(LEADER) SHORT(FOLLOWER)
#define SHORT_PUBLICATIONS " cluster.publish.timeout=5s"
#define KEEP_ALIVES                                                                                \
	"transport.tcp.keep_idle=2 transport.tcp.keep_interval=2 transport.tcp.keep_count=5"

/* changes are words such as NAME=VALUE. */
static struct model_group group_of(int64_t n_nodes, const char *changes)
{
	struct model_group group = {.n_nodes = n_nodes};
	mem_auto char *copy = mem_strdup(changes);
	char *rest = NULL;

	setting_fill_defaults(&group.settings);
	for (char *word = strtok_r(copy, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
		char *value = strchr(word, '=');
		const struct setting *setting;

		assert_non_null(value);
		*value = '\0';
		setting = setting_at_end_of(word);
		assert_non_null(setting);
		assert_true(setting_parse(setting, value + 1,
					  setting_member(setting, &group.settings)));
	}
	return group;
}

static struct model_range downtime(enum model_loss loss, const char *changes)
{
	struct model_group group = group_of(3, changes);

	return model_downtime(&(struct forecast_cluster){.groups = {&group, 1, 1}}, loss);
}

static void assert_range(struct model_range range, int64_t least_s, int64_t most_s)
{
	assert_int_equal(range.least_us / US_PER_S, least_s);
	assert_int_equal(range.most_us / US_PER_S, most_s);
}

/* Each is the loss of the master of three nodes. */
static const struct {
	const char *what;
	enum model_loss loss;
	const char *changes;
	int64_t measured_ms;
} single_tries[] = {
	{"stopped or killed", MODEL_STOP, "", 500},
	{"machine dies", MODEL_SILENCE, "", 94700},
	{"machine of its pod dies", MODEL_SILENCE, "", 93500},
	{"network cut", MODEL_SILENCE, "", 94000},
	{"cannot receive", MODEL_SILENCE, "", 94400},
	{"cannot send", MODEL_SILENCE, "", 93400},
	{"machine dies, OpenSearch", MODEL_SILENCE, "", 86000},
	{"machine dies, 5 retries", MODEL_SILENCE, SETTING_RETRIES "=5", 17900},
	{"network cut, 3 retries", MODEL_SILENCE, SETTING_RETRIES "=3", 4300},
	{"machine dies, short checks", MODEL_SILENCE, SHORT_CHECKS SHORT_PUBLICATIONS, 19900},
	{"machine dies, short publications", MODEL_SILENCE, SHORT_PUBLICATIONS, 55100},
	{"machine dies, only short checks", MODEL_SILENCE, SHORT_CHECKS, 41500},
	{"machine dies, three publications", MODEL_SILENCE, FOLLOWER "timeout=60s", 123000},
	{"machine dies, four publications", MODEL_SILENCE, FOLLOWER "timeout=60s", 154000},
	{"machine dies, keep-alives", MODEL_SILENCE, KEEP_ALIVES, 12400},
	{"machine dies, pings", MODEL_SILENCE, KEEP_ALIVES " transport.ping_schedule=5s", 95400},
	{"process hangs, 5 retries", MODEL_HANG, SETTING_RETRIES "=5", 93000},
	{"process hangs, keep-alives", MODEL_HANG, KEEP_ALIVES, 93000},
	{"process hangs, short checks", MODEL_HANG, SHORT_CHECKS SHORT_PUBLICATIONS, 17800},
	{"disk hangs, OpenSearch", MODEL_DISK, "", 134000},
};

static void single_tries_are_within_a_tenth_of_the_range(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof single_tries / sizeof *single_tries; i++) {
		struct model_range range = downtime(single_tries[i].loss, single_tries[i].changes);

		print_message("# %s\n", single_tries[i].what);
		assert_in_range(single_tries[i].measured_ms * US_PER_MS, range.least_us * 9 / 10,
				range.most_us * 11 / 10);
	}
}

static void a_lost_node_is_waited_for_until_it_is_known_to_be_lost(void **state)
{
	(void)state;
	assert_range(downtime(MODEL_SILENCE, ""), 92, 99);
	/* It has failed its checks before the second publication begins. */
	assert_range(downtime(MODEL_SILENCE, FOLLOWER "timeout=3s " FOLLOWER "retry_count=2"), 62,
		     69);
	/* The connection is closed 51 s after the loss, during the first publication. */
	assert_range(downtime(MODEL_SILENCE, SETTING_RETRIES "=7"), 51, 60);
	/* Nothing ends the waits, so their number decides. */
	assert_range(downtime(MODEL_SILENCE, FOLLOWER "timeout=60s"), 92, 159);
	assert_range(
		downtime(MODEL_SILENCE, FOLLOWER "timeout=60s cluster.follower_lag.timeout=5s"), 92,
		99);
}

static void keep_alives_need_all_their_parts(void **state)
{
	(void)state;
	assert_range(downtime(MODEL_SILENCE, KEEP_ALIVES), 10, 16);
	assert_range(downtime(MODEL_SILENCE, "transport.tcp.keep_idle=2"), 92, 99);
	assert_range(downtime(MODEL_SILENCE, KEEP_ALIVES " transport.tcp.keep_alive=false"), 92,
		     99);
	/* The kernel's values fill in. */
	assert_range(downtime(MODEL_SILENCE, KEEP_ALIVES " transport.tcp.keep_count=-1"), 18, 25);
	assert_range(downtime(MODEL_SILENCE, "net.ipv4.tcp_keepalive_time=2 "
					     "net.ipv4.tcp_keepalive_intvl=2 "
					     "net.ipv4.tcp_keepalive_probes=5"),
		     10, 16);
	/* Frequent pings always spoil them, rare ones sometimes. */
	assert_range(downtime(MODEL_SILENCE, KEEP_ALIVES " transport.ping_schedule=5s"), 92, 99);
	assert_range(downtime(MODEL_SILENCE, KEEP_ALIVES " transport.ping_schedule=60s"), 10, 99);
}

static void a_quorum_must_miss_the_master(void **state)
{
	struct model_group groups[] = {group_of(2, KEEP_ALIVES), group_of(1, "")};
	struct forecast_cluster cluster = {.groups = {groups, 2, 2}};

	(void)state;
	/* It is only quick if the node without keep-alives was the master. */
	assert_range(model_downtime(&cluster, MODEL_SILENCE), 10, 99);
	groups[1].only_votes = true;
	assert_range(model_downtime(&cluster, MODEL_SILENCE), 32, 35);
	/* Three of five are enough. */
	groups[0].n_nodes = 4;
	assert_range(model_downtime(&cluster, MODEL_SILENCE), 10, 16);
}

static void it_takes_three_nodes_and_two_candidates(void **state)
{
	struct model_group groups[] = {{.n_nodes = 2}, {.n_nodes = 0, .only_votes = true}};
	struct forecast_cluster cluster = {.groups = {groups, 2, 2}};

	(void)state;
	assert_false(model_has_successor(&cluster));
	groups[1].n_nodes = 1;
	assert_true(model_has_successor(&cluster));
	groups[0].n_nodes = 1;
	groups[1].n_nodes = 2;
	assert_false(model_has_successor(&cluster));
}

static void times_are_read_as_the_servers_do(void **state)
{
	static const char *const taken[] = {
		"30s", "30S", "30 s", " 30s ", "30000MS", "30000000micros", "30000000000nanos",
		"+30s"};
	static const char *const refused[] = {"",
					      "soon",
					      "30",
					      "1.5s",
					      "0s",
					      "0",
					      "-1",
					      "-1s",
					      "1M",
					      "30us",
					      "30s 1",
					      "9000000h",
					      "9000000000000000000d"};
	const struct setting *timeout = setting_at_end_of("cluster.publish.timeout");
	int64_t us;

	(void)state;
	for (size_t i = 0; i < sizeof taken / sizeof *taken; i++) {
		assert_true(setting_parse(timeout, taken[i], &us));
		assert_int_equal(us, 30 * US_PER_S);
	}
	for (size_t i = 0; i < sizeof refused / sizeof *refused; i++)
		assert_false(setting_parse(timeout, refused[i], &us));
	assert_true(setting_parse(timeout, "1d", &us));
	assert_false(setting_parse(setting_at_end_of(LEADER "interval"), "50ms", &us));
	assert_false(setting_parse(setting_at_end_of(LEADER "retry_count"), "0", &us));
	assert_false(
		setting_parse(setting_at_end_of(LEADER "retry_count"), "9000000000000000000", &us));
	assert_false(setting_parse(setting_at_end_of("transport.tcp.keep_idle"), "2s", &us));
	assert_true(setting_parse(setting_at_end_of("transport.ping_schedule"), "-1", &us));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(single_tries_are_within_a_tenth_of_the_range),
		cmocka_unit_test(a_lost_node_is_waited_for_until_it_is_known_to_be_lost),
		cmocka_unit_test(keep_alives_need_all_their_parts),
		cmocka_unit_test(a_quorum_must_miss_the_master),
		cmocka_unit_test(it_takes_three_nodes_and_two_candidates),
		cmocka_unit_test(times_are_read_as_the_servers_do),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
