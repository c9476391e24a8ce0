#include "collector/cluster/condition.h"
#include "tests/unit/unit.h"

/* Makes a routing table of a text such as "a:SU,SS b:SI". Commas part the shards of an index, and
 * each letter is the first of a copy's state. */
static json_t *routing_of(const char *text)
{
	static const char *const states[] = {['S'] = "STARTED",
					     ['R'] = "RELOCATING",
					     ['I'] = "INITIALIZING",
					     ['U'] = "UNASSIGNED"};
	json_t *indices = json_object(), *shards = NULL, *copies = NULL;

	for (const char *at = text; *at; at++) {
		if (at[1] == ':') {
			shards = json_object();
			json_object_set_new(indices, (char[]){*at, '\0'},
					    json_pack("{so}", "shards", shards));
		} else if (*at == ':' || *at == ',') {
			copies = json_array();
			json_object_set_new(shards,
					    (char[]){(char)('0' + json_object_size(shards)), '\0'},
					    copies);
		} else if (*at != ' ') {
			json_array_append_new(copies, json_pack("{ss}", "state", states[(int)*at]));
		}
	}
	return json_pack("{s{so}}", "routing_table", "indices", indices);
}

static void expect_loss(enum health old_health, const char *was, enum health health, const char *is,
			const char *expected)
{
	struct condition before = {.health = old_health, .routing = routing_of(was)};
	struct condition after = {.health = health, .routing = is ? routing_of(is) : NULL};
	str_auto struct str text = STR_INIT;

	condition_add_lost_shards(&before, &after, &text);
	condition_done(&before);
	condition_done(&after);
	assert_string_equal(text.n ? text.s : "", expected);
}

static void expect_yellow_loss(const char *is, const char *expected)
{
	expect_loss(HEALTH_YELLOW, "a:SU b:SS,SS", HEALTH_YELLOW, is, expected);
}

static void a_copy_that_is_no_longer_in_use_is_lost(void **unused)
{
	expect_yellow_loss("a:SU b:SS,SS", "");
	expect_yellow_loss("a:SU b:SR,SS", "");
	expect_yellow_loss("a:SU b:SS,SU", "1 of 5 shard copies did not come back (index b)");
	expect_yellow_loss("a:SU b:SI,SI",
			   "2 of 5 shard copies did not come back (for example in index b)");
}

static void no_other_copy_makes_up_for_it(void **unused)
{
	expect_yellow_loss("a:SS b:SS,SU", "1 of 5 shard copies did not come back (index b)");
	expect_yellow_loss("a:SU b:SS,SU c:SS", "1 of 5 shard copies did not come back (index b)");
	expect_yellow_loss("b:SS,SU", "1 of 5 shard copies did not come back (index b)");
	expect_yellow_loss("a:SU b:SSS,SUU", "1 of 5 shard copies did not come back (index b)");
}

static void what_the_application_does_is_no_loss(void **unused)
{
	expect_yellow_loss("a:SU", "");
	expect_yellow_loss("a:SU b:S,S", "");
	expect_yellow_loss("a:SU b:SSU,SSI", "");
	expect_yellow_loss("a:SU c:SU", "");
}

static void worse_health_is_harm_unless_added_copies_explain_it(void **unused)
{
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_YELLOW, "a:SS b:SU", "");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_YELLOW, "a:SSU", "");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_RED, "a:SS b:SU c:UU", "");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_RED, "a:SS b:SU", "health went from green to red");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_YELLOW, "a:SS b:SS",
		    "health went from green to yellow");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_YELLOW, "a:SU b:SU",
		    "1 of 2 shard copies did not come back (index a)");
}

static void only_green_needs_no_routing_table(void **unused)
{
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_GREEN, NULL, "");
	expect_loss(HEALTH_GREEN, "a:SS", HEALTH_YELLOW, NULL, "health went from green to yellow");
	expect_yellow_loss(NULL, "no node has confirmed that the shard copies are back");
}

static bool is_recovering(const char *was, const char *is)
{
	json_auto_t *before = routing_of(was), *after = routing_of(is);

	return copies_compare(before, after).is_recovering;
}

static void only_a_lost_copy_counts_as_recovering(void **unused)
{
	assert_true(is_recovering("a:SS", "a:SI"));
	assert_true(is_recovering("a:SS,SS", "a:SI,SU"));
	assert_false(is_recovering("a:SS", "a:SU b:SI"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_copy_that_is_no_longer_in_use_is_lost),
		cmocka_unit_test(no_other_copy_makes_up_for_it),
		cmocka_unit_test(what_the_application_does_is_no_loss),
		cmocka_unit_test(worse_health_is_harm_unless_added_copies_explain_it),
		cmocka_unit_test(only_green_needs_no_routing_table),
		cmocka_unit_test(only_a_lost_copy_counts_as_recovering),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
