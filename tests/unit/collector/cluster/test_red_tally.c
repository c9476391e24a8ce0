#include "collector/cluster/red_tally.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "tests/unit/unit.h"
#include <ctype.h>

/* Adds one response a second. They are separated by spaces, and each letter is a red index. A
 * capital letter means that the index is initializing. */
static void add_responses(struct red_tally *tally, const char *responses)
{
	int64_t now_us = 100 * US_PER_S;

	for (const char *at = responses; *at; at += *at == ' ', now_us += US_PER_S) {
		json_auto_t *indices = json_object();

		for (; *at && *at != ' '; at++)
			json_set_new(indices, (char[]){(char)tolower(*at), '\0'},
				     json_build("{s:s, s:i}", "status", "red",
						"initializing_shards", isupper(*at) != 0));
		red_tally_add(tally, &(struct plan){}, false, indices, now_us, now_us);
	}
}

/* lost is an index whose only copy proves afterwards to have been on a stopped node, or NULL. */
static void assert_stuck(const char *responses, const char *lost, const char *expected)
{
	struct red_tally tally = {};
	vec_auto red_indices_names names = {};
	str_auto struct str stuck = STR_INIT;

	add_responses(&tally, responses);
	if (lost)
		red_tally_add_lost(&tally, lost);
	red_tally_list(&tally, RED_STUCK, &names);
	str_add(&stuck, "");
	vec_for (name, &names)
		str_add(&stuck, *name);
	assert_string_equal(stuck.s, expected);
	red_tally_done(&tally);
}

static void an_index_is_stuck_after_two_seconds(void **state)
{
	assert_stuck("a a", NULL, "");
	assert_stuck("a a a", NULL, "a");
	assert_stuck("a a A A A A", NULL, "");
}

static void an_index_may_wait_for_its_turn(void **state)
{
	assert_stuck("Abcd Bcd Cd D", NULL, "");
	assert_stuck("Abc Abc Abc Abc Bc Bc Bc Bc C", NULL, "");
	/* b has had its whole turn between two responses. */
	assert_stuck("Abc Abc Abc Abc C", NULL, "");
	/* Each response falls between two batches, as happens on a real server. */
	assert_stuck("abcdefghijklmnopqrst ijklmnopqrst qrst qrst", NULL, "");
	/* a has several shards, and no shard is initializing between two of them. */
	assert_stuck("Ab Ab ab Ab Ab B", NULL, "");
}

static void an_initializing_index_hides_no_other(void **state)
{
	assert_stuck("Ab Ab Ab Ab A A", NULL, "b");
	assert_stuck("Abc Bc c c c", NULL, "c");
	assert_stuck("abc bc bc bc", NULL, "bc");
	/* The indices that finish are replaced, so the number does not fall. */
	assert_stuck("Az Bz Cz Dz Ez Fz Gz Hz Iz Jz Kz Lz Mz Nz Oz Pz", NULL, "z");
}

static void an_index_that_has_lost_its_only_copy_has_no_turn(void **state)
{
	assert_stuck("Abcz Bcz Cz", NULL, "");
	assert_stuck("Abcz Bcz Cz", "z", "z");
	assert_stuck("Abz Bz", "z", "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_index_is_stuck_after_two_seconds),
		cmocka_unit_test(an_index_may_wait_for_its_turn),
		cmocka_unit_test(an_initializing_index_hides_no_other),
		cmocka_unit_test(an_index_that_has_lost_its_only_copy_has_no_turn),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
