#include "collector/cluster/recoveries.h"
#include "lib/str.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

#define COPY(shard, state, primary, bytes)                                                         \
	"{\"" shard "\":{\"routing\":{\"state\":\"" state "\",\"primary\":" primary                \
	"},\"docs\":{\"count\":7},\"store\":{\"size_in_bytes\":" bytes "}}}"
#define PRIMARY COPY("0", "STARTED", "true", "100")
#define REPLICA COPY("0", "STARTED", "false", "90")
#define NODE(name, shards)                                                                         \
	"\"id-" name "\":{\"name\":\"" name "\",\"indices\":{\"shards\":{" shards "}}}"
#define STATS(nodes) "{\"_nodes\":{\"failed\":0},\"nodes\":{" nodes "}}"

/* clang-format off */
static const char stats[] = STATS(
	NODE("a", "\"shop\":[" PRIMARY "],\"rejoin-drill-1\":[" PRIMARY "],\".tasks\":[" PRIMARY "]") ","
	NODE("b", "\"shop\":[" REPLICA "]") ","
	NODE("c", "\"shop\":[" COPY("0", "INITIALIZING", "false", "5") "]"));
/* clang-format on */

#define ON_A "shop a 500 empty_store done 0 0 0;"
#define OLD ON_A "shop b 600 peer done 80 80 80;"

/* Each row has index, node, start, type, stage and the three sizes, and ends with a semicolon. */
static json_t *list_of(const char *rows)
{
	static const char *const columns[] = {"i", "tnode", "start_millis", "ty", "st", "br",
					      "b", "tb"};
	json_t *list = json_array();

	while (*rows) {
		json_t *row = json_pack("{s:s}", "s", "0");

		for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
			size_t n = strcspn(rows, " ;");

			json_object_set_new(row, columns[i], json_stringn(rows, n));
			rows += n + 1;
		}
		json_array_append_new(list, row);
	}
	return list;
}

static struct recoveries tally;

static bool set_copies(const char *text)
{
	json_auto_t *response = json_loads(text, 0, NULL);

	assert_non_null(response);
	return recoveries_set_copies(&tally, response);
}

static void begin(const char *rows)
{
	json_auto_t *list = list_of(rows);

	assert_true(set_copies(stats));
	assert_true(recoveries_set_old(&tally, list));
}

static bool add(const char *rows)
{
	json_auto_t *list = list_of(rows);

	return recoveries_add(&tally, list);
}

static const char *sums(void)
{
	static char text[200];
	int64_t n[N_AMOUNTS];

	recoveries_sum(&tally, n);
	snprintf(text, sizeof text, "%d in %d of %d, reused %d of %d, copied %d of %d", (int)n[0],
		 (int)n[1], (int)n[2], (int)n[3], (int)n[4], (int)n[5], (int)n[6]);
	return text;
}
#define HELD "14 in 3 of 290, "

static void nothing_is_a_number_before_it_is_known(void **state)
{
	assert_false(set_copies("{\"_nodes\":{\"failed\":0},\"nodes\":{\"a\":{\"name\":\"a\"}}}"));
	assert_false(set_copies("{\"_nodes\":{\"failed\":1},\"nodes\":{" NODE("a", "") "}}"));
	assert_false(
		set_copies(STATS(NODE("a", "\"x\":[" COPY("0", "STARTED", "true", "-1") "]"))));
	assert_string_equal(sums(), "-1 in -1 of -1, reused -1 of -1, copied -1 of -1");
	begin(OLD);
	assert_false(add("shop b 700 peer done 1kb 1kb 1kb;"));
	assert_string_equal(sums(), HELD "reused -1 of -1, copied -1 of -1");
}

static void old_recoveries_and_new_indices_do_not_count(void **state)
{
	begin(OLD);
	assert_true(add(OLD "new a 700 empty_store done 0 0 0;new b 701 peer done 9 9 9;"
			    "rejoin-drill-1 b 702 peer done 9 9 9;"));
	assert_string_equal(sums(), HELD "reused 0 of 0, copied 0 of 0");
}

static void a_copy_without_files_is_reused_whatever_the_clock_says(void **state)
{
	begin(OLD);
	assert_true(add("shop a 3 existing_store done 0 0 100;shop b 4 peer done 0 0 0;"));
	assert_string_equal(sums(), HELD "reused 2 of 190, copied 0 of 0");
	assert_false(recoveries_have_moved(&tally));
	assert_false(recoveries_may_hide_detour(&tally));
}

static void a_copy_may_reuse_some_of_its_files(void **state)
{
	begin(OLD);
	assert_true(add(ON_A "shop b 700 peer done 30 30 100;"));
	assert_string_equal(sums(), HELD "reused 0 of 70, copied 1 of 30");
	assert_true(recoveries_may_hide_detour(&tally));
}

static void a_recovery_still_counts_once_its_copy_has_moved_on(void **state)
{
	begin(OLD);
	assert_true(add(ON_A "shop c 700 peer done 100 100 100;shop b 800 peer init 0 0 0;"));
	assert_true(tally.is_running);
	assert_string_equal(sums(), HELD "reused 0 of 0, copied 1 of 100");
	assert_true(add(ON_A "shop b 800 peer done 100 100 100;"));
	assert_string_equal(sums(), HELD "reused 0 of 0, copied 2 of 200");
	assert_true(recoveries_have_moved(&tally));
	assert_false(recoveries_have_unfinished(&tally));
	assert_false(recoveries_may_hide_detour(&tally));
}

static void a_cancelled_recovery_stays_unfinished(void **state)
{
	begin(OLD);
	assert_true(add(ON_A "shop c 700 peer index 40 100 100;"));
	assert_true(add(ON_A "shop b 800 peer done 0 0 0;"));
	assert_false(tally.is_running);
	assert_true(recoveries_have_unfinished(&tally));
}

static void a_missing_copy_is_noticed_unless_its_index_was_deleted(void **state)
{
	json_auto_t *routed = json_pack("{s:{}}", "other");

	begin(OLD);
	assert_false(recoveries_lack_copies(&tally, NULL));
	assert_true(add(ON_A));
	assert_true(recoveries_lack_copies(&tally, NULL));
	assert_false(recoveries_lack_copies(&tally, routed));
}

static void only_system_indices_may_be_unlisted(void **state)
{
	begin(OLD);
	assert_null(recoveries_unlisted_index(&tally));
	begin(".tasks a 1 empty_store done 0 0 0;");
	assert_string_equal(recoveries_unlisted_index(&tally), "shop");
	begin("rejoin-drill-1 a 1 empty_store done 0 0 0;");
	assert_non_null(recoveries_unlisted_index(&tally));
}

static int free_tally(void **state)
{
	recoveries_done(&tally);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_a_number_before_it_is_known),
		cmocka_unit_test(old_recoveries_and_new_indices_do_not_count),
		cmocka_unit_test(a_copy_without_files_is_reused_whatever_the_clock_says),
		cmocka_unit_test(a_copy_may_reuse_some_of_its_files),
		cmocka_unit_test(a_recovery_still_counts_once_its_copy_has_moved_on),
		cmocka_unit_test(a_cancelled_recovery_stays_unfinished),
		cmocka_unit_test(a_missing_copy_is_noticed_unless_its_index_was_deleted),
		cmocka_unit_test(only_system_indices_may_be_unlisted),
	};

	return cmocka_run_group_tests(tests, NULL, free_tally);
}
