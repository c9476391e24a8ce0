/* Which nodes take turns, and how many polls they get. All polls go to one fake node. */
#include "collector/cluster/observe/pacer.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/fake.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

#define PERIOD_US (20 * US_PER_MS)
#define QUICK_TURN_US US_PER_MS
enum { MAX_NODES = 40 };

struct rig {
	struct loop *loop;
	struct http *http;
	struct fake fake;
	const char *names[MAX_NODES];
	struct track *track;
	struct pacer *pacer;
	int n;
	struct poll *polls[MAX_NODES];
	struct store_poll_count counts[MAX_NODES];
	int awaited_node;
	int64_t awaited_due;
};

static int set_up(void **state)
{
	struct rig *rig = mem_alloc(sizeof *rig);
	struct err err = ERR_INIT;

	*state = rig;
	if (loop_open(&rig->loop, &err) || http_open(rig->loop, &rig->http, &err))
		return -1;
	fake_start(&rig->fake, rig->loop, "", "n1");
	return 0;
}

static int tear_down(void **state)
{
	struct rig *rig = *state;

	pacer_free(rig->pacer);
	for (int i = 0; i < rig->n; i++)
		poll_free(rig->polls[i]);
	track_free(rig->track);
	fake_stop(&rig->fake);
	http_close(rig->http);
	loop_close(rig->loop);
	free(rig);
	return 0;
}

static bool always_agree(const struct track *track)
{
	return true;
}

static void ignore_answer(void *arg, int64_t due_us, const struct http_answer *answer)
{
}

/* roles has an m for each master-eligible node, and a d for each other. */
static void add_nodes(struct rig *rig, const char *roles)
{
	mem_auto char *url = fake_url(&rig->fake, "n1");

	rig->n = (int)strlen(roles);
	rig->pacer = pacer_new(rig->loop, QUICK_TURN_US, always_agree);
	for (int i = 0; i < rig->n; i++) {
		rig->names[i] = "n1";
		rig->polls[i] = poll_new(rig->loop, rig->http, url, 60 * US_PER_S, &rig->counts[i],
					 ignore_answer, NULL);
		pacer_add(rig->pacer, rig->polls[i], roles[i] == 'm');
	}
	rig->track = track_new((size_t)rig->n, rig->names, VERSION_LATEST);
}

static void start(struct rig *rig)
{
	pacer_start(rig->pacer, rig->track, clock_us(), PERIOD_US);
}

static bool has_had_slots(void *arg)
{
	const struct rig *rig = arg;

	return rig->counts[rig->awaited_node].due >= rig->awaited_due;
}

static void await_more_slots(struct rig *rig, int node, int64_t n)
{
	rig->awaited_node = node;
	rig->awaited_due = rig->counts[node].due + n;
	assert_int_equal(
		loop_wait(rig->loop, has_had_slots, rig, clock_us() + 30 * US_PER_S, false),
		LOOP_DONE);
}

/* expected has a k for each key node, and a dot for each other. */
static void assert_key_nodes(const struct rig *rig, const char *expected)
{
	char found[MAX_NODES + 1] = "";

	for (int i = 0; i < rig->n; i++)
		found[i] = pacer_is_key_node(rig->pacer, i) ? 'k' : '.';
	assert_string_equal(found, expected);
}

static void nine_nodes_take_no_turns(void **state)
{
	add_nodes(*state, "dddmmmddd");
	start(*state);
	assert_key_nodes(*state, "kkkkkkkkk");
}

static void of_ten_nodes_the_data_nodes_take_turns(void **state)
{
	add_nodes(*state, "dddmmmdddd");
	start(*state);
	assert_key_nodes(*state, "...kkk....");
}

static void turns_can_be_disabled(void **state)
{
	struct rig *rig = *state;

	add_nodes(rig, "dddmmmdddd");
	pacer_disable_turns(rig->pacer);
	start(rig);
	assert_key_nodes(rig, "kkkkkkkkkk");
}

static void victims_become_key_nodes_the_eligible_ones_first(void **state)
{
	const bool is_victim[MAX_NODES] = {true, true, true, true};
	struct rig *rig = *state;

	add_nodes(rig, "dddmmmmmmmmd");
	start(rig);
	assert_key_nodes(rig, "...kkkk.....");
	track_begin_fault(rig->track, is_victim);
	await_more_slots(rig, 11, 1);
	assert_key_nodes(rig, "kk.kkkkk....");
	await_more_slots(rig, 0, 2);
	await_more_slots(rig, 2, 2);
}

/* The slots of a key node count the periods, however busy the machine is. */
static void the_others_share_a_fixed_number_of_polls(void **state)
{
	struct rig *rig = *state;
	int64_t n_periods, n_turns = 0;

	add_nodes(rig, "mmmddddddddddddddddddddddddddddddddddddd");
	start(rig);
	await_more_slots(rig, 39, 3);
	await_more_slots(rig, 0, 1);
	n_periods = rig->counts[0].due;
	for (int i = 3; i < rig->n; i++) {
		assert_in_range(rig->counts[i].due, rig->counts[39].due, rig->counts[39].due + 1);
		n_turns += rig->counts[i].due;
	}
	assert_true(n_turns <= 1 + n_periods * PERIOD_US / (4 * QUICK_TURN_US));
}

static void no_node_is_polled_more_than_once_a_period(void **state)
{
	struct rig *rig = *state;

	add_nodes(rig, "mmmddddddd");
	pacer_start(rig->pacer, rig->track, clock_us(), 3 * PERIOD_US);
	await_more_slots(rig, 9, 4);
	await_more_slots(rig, 0, 1);
	assert_true(rig->counts[9].due <= rig->counts[0].due);
}

int main(void)
{
#define PACER_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		PACER_TEST(nine_nodes_take_no_turns),
		PACER_TEST(of_ten_nodes_the_data_nodes_take_turns),
		PACER_TEST(turns_can_be_disabled),
		PACER_TEST(victims_become_key_nodes_the_eligible_ones_first),
		PACER_TEST(the_others_share_a_fixed_number_of_polls),
		PACER_TEST(no_node_is_polled_more_than_once_a_period),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
