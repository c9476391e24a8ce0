/* Answers without members, and the nodes of a large cluster that are not watched. */
#include "collector/cluster/observe/roster_tracker.h"
#include "collector/cluster/observe/state_cache.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <string.h>

#define NODE(name, process) "\"" name "\":{\"name\":\"" name "\",\"ephemeral_id\":\"" process "\"}"
#define WATCHED NODE("a", "1") "," NODE("b", "1")
#define MASTER "\"a\""

static const char *const names[] = {"a", "b"};

/* Returns NULL if the members are missing. nodes NULL: they were not asked for. */
static const struct snapshot *feed(struct state_cache *views, int node, int version,
				   const char *master, const char *nodes)
{
	mem_auto char *members = nodes ? mem_printf(",\"nodes\":{%s}", nodes) : mem_strdup("");
	mem_auto char *body =
		mem_printf("{\"version\":%d,\"state_uuid\":\"s%d\",\"master_node\":%s%s}", version,
			   version, master, members);
	struct snapshot *view;

	assert_int_not_equal(
		state_cache_read(views, node, body, strlen(body), nodes != NULL, &view),
		STATE_CACHE_NO_STATE);
	return view;
}

static void members_are_asked_for_once_for_each_state(void **state)
{
	struct state_cache *views = state_cache_new(2, names);
	const struct snapshot *view;
	struct snapshot *again;

	(void)state;
	assert_null(feed(views, 0, 1, MASTER, NULL));
	assert_null(feed(views, 1, 1, MASTER, NULL));
	view = feed(views, 0, 1, MASTER, WATCHED);
	assert_int_equal(view->n_members, 2);
	assert_int_equal(state_cache_read_again(views, 1, &again), STATE_CACHE_READ);
	assert_ptr_equal(again, view);
	assert_ptr_equal(feed(views, 0, 1, MASTER, NULL), view);
	assert_null(feed(views, 0, 2, MASTER, NULL));
	state_cache_free(views);
}

static void without_a_master_only_its_own_members_count(void **state)
{
	struct state_cache *views = state_cache_new(2, names);

	(void)state;
	feed(views, 0, 1, MASTER, WATCHED);
	feed(views, 1, 1, MASTER, NULL);
	assert_int_equal(feed(views, 1, 1, "null", NULL)->n_members, 2);
	state_cache_forget_node(views, 1);
	assert_null(feed(views, 1, 1, "null", NULL));
	assert_int_equal(feed(views, 1, 1, "null", NODE("b", "2"))->n_members, 1);
	assert_int_equal(feed(views, 0, 1, MASTER, NULL)->n_members, 2);
	state_cache_free(views);
}

static void a_snapshot_shows_that_unwatched_nodes_have_changed(void **state)
{
	struct state_cache *views = state_cache_new(2, names);
	const struct snapshot *first, *same, *other;
	struct snapshot *stored;

	(void)state;
	state_cache_leave_out_unwatched(views);
	first = feed(views, 0, 1, MASTER, WATCHED "," NODE("c", "1") "," NODE("d", "1"));
	same = feed(views, 0, 2, MASTER, NODE("d", "1") "," NODE("c", "1") "," WATCHED);
	other = feed(views, 0, 3, MASTER, WATCHED "," NODE("c", "2") "," NODE("d", "1"));
	assert_int_equal(first->n_members, 2);
	assert_true(snapshot_same_members(first, same));
	assert_false(snapshot_same_members(first, other));
	stored = snapshot_parse_stored(first->body, strlen(first->body));
	assert_int_equal(snapshot_n_listed(stored), 4);
	snapshot_free(stored);
	state_cache_free(views);
}

static void members_are_found_whatever_their_names_contain(void **state)
{
	struct state_cache *views = state_cache_new(2, names);
	const char *nodes = WATCHED "," NODE("c\\\"}}\\\\", "1") "," NODE("nodes", "1");

	(void)state;
	state_cache_leave_out_unwatched(views);
	assert_int_equal(feed(views, 0, 1, MASTER, nodes)->n_unwatched, 2);
	assert_int_equal(feed(views, 1, 2, MASTER, nodes)->n_unwatched, 2);
	/* A master stays in the snapshot, also if the members are the same as before. */
	assert_int_equal(feed(views, 1, 3, "\"nodes\"", nodes)->n_unwatched, 1);
	state_cache_free(views);
}

static void call_roll(struct roster_tracker *call, struct state_cache *views, int version,
		      const char *nodes, int64_t at_s)
{
	const struct snapshot *view = feed(views, 0, version, MASTER, nodes);

	roster_tracker_add(call, view, state_cache_roster(views, 0), version > 1, at_s * US_PER_S);
}

static void assert_lost(const struct roster_tracker *call, int64_t at_s, const char *expected)
{
	str_auto struct str text = STR_INIT;

	roster_tracker_add_lost(call, at_s * US_PER_S, true, &text);
	assert_string_equal(text.n ? text.s : "", expected);
}

static void a_node_has_gone_away_after_three_seconds_or_a_restart(void **state)
{
	struct state_cache *views = state_cache_new(2, names);
	struct roster_tracker call = {0};

	(void)state;
	state_cache_leave_out_unwatched(views);
	roster_tracker_begin_trial(&call);
	call_roll(&call, views, 1, WATCHED "," NODE("c", "1") "," NODE("d", "1"), 1);
	roster_tracker_expect_present(&call);

	call_roll(&call, views, 2, WATCHED, 2);
	assert_string_equal(call.missing.s, "c and d are missing");
	assert_lost(&call, 4, "");
	call_roll(&call, views, 4, WATCHED "," NODE("c", "1"), 4);
	call_roll(&call, views, 3, WATCHED, 4); /* from a node that lags */
	assert_string_equal(call.missing.s, "d is missing");
	assert_lost(&call, 5, "d also went down");
	call_roll(&call, views, 5, WATCHED "," NODE("c", "2") "," NODE("d", "1"), 6);
	assert_int_equal(call.missing.n, 0);
	assert_lost(&call, 6, "c and d also went down");

	roster_tracker_begin_trial(&call);
	assert_lost(&call, 9, "");
	roster_tracker_done(&call);
	state_cache_free(views);
}

static void a_node_does_not_stay_out_while_there_is_no_master(void **state)
{
	struct state_cache *views = state_cache_new(2, names);
	struct roster_tracker call = {0};

	(void)state;
	state_cache_leave_out_unwatched(views);
	roster_tracker_begin_trial(&call);
	call_roll(&call, views, 1, WATCHED "," NODE("c", "1"), 1);
	call_roll(&call, views, 2, WATCHED, 2);
	roster_tracker_note_no_master(&call, 3 * US_PER_S);
	assert_lost(&call, 9, "");

	/* It has the full time to join the next one. */
	call_roll(&call, views, 3, WATCHED, 10);
	assert_lost(&call, 12, "");
	assert_lost(&call, 13, "c also went down");
	roster_tracker_note_no_master(&call, 13 * US_PER_S);
	assert_lost(&call, 14, "c also went down");
	roster_tracker_done(&call);
	state_cache_free(views);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(members_are_asked_for_once_for_each_state),
		cmocka_unit_test(without_a_master_only_its_own_members_count),
		cmocka_unit_test(a_snapshot_shows_that_unwatched_nodes_have_changed),
		cmocka_unit_test(members_are_found_whatever_their_names_contain),
		cmocka_unit_test(a_node_has_gone_away_after_three_seconds_or_a_restart),
		cmocka_unit_test(a_node_does_not_stay_out_while_there_is_no_master),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
