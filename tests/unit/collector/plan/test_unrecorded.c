#include "collector/plan/unrecorded.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"

#define HIDDEN "\"" UNRECORDED_HOOK "\""

static void expect_plan(const char *text, const char *expected)
{
	mem_auto char *hidden = unrecorded_hide_in_plan(text);

	assert_string_equal(hidden, expected);
}

static void expect_argument(const char *argument, const char *expected)
{
	mem_auto char *hidden = unrecorded_hide_in_argument(argument);

	assert_string_equal(hidden, expected);
}

static void only_the_commands_change_in_any_style(void **state)
{
	(void)state;
	expect_plan("hooks:\n  at_end: a\n    b # why\n  guard: c\n",
		    "hooks:\n  at_end: " HIDDEN " # why\n  guard: c\n");
	expect_plan(
		"hooks:\n  before_trial: |\n    a\n    # b\n\n  after_trial: >-\n    c\ntrials: 1",
		"hooks:\n  before_trial: " HIDDEN "\n\n  after_trial: " HIDDEN "\ntrials: 1");
	expect_plan("hooks: {at_end: 'a''}', guard: b, after_trial: c}",
		    "hooks: {at_end: " HIDDEN ", guard: b, after_trial: " HIDDEN "}");
	expect_plan("{\"hooks\":{\"at_\\u0065nd\":\"a\\\"\"}}",
		    "{\"hooks\":{\"at_\\u0065nd\":" HIDDEN "}}");
	expect_plan("hooks.at_end: [a, b]\nstudy: {at_end: c}",
		    "hooks.at_end: " HIDDEN "\nstudy: {at_end: c}");
	expect_plan("\xef\xbb\xbf# größer 😀\r\nhooks:\r\n  at_end: €é\r\n  guard: b\r\n",
		    "\xef\xbb\xbf# größer 😀\r\nhooks:\r\n  at_end: " HIDDEN "\r\n  guard: b\r\n");
}

static void each_form_of_set_is_hidden(void **state)
{
	(void)state;
	expect_argument("hooks.at_end=a: 'b=", "hooks.at_end=" UNRECORDED_HOOK);
	expect_argument("--set=hooks.before_trial=a", "--set=hooks.before_trial=" UNRECORDED_HOOK);
	expect_argument("hooks={after_trial: a, guard: b}",
			"hooks={after_trial: " HIDDEN ", guard: b}");
	expect_argument("hooks.guard=a: 'b=", "hooks.guard=a: 'b=");
	expect_argument("--db=at_end", "--db=at_end");
	expect_argument("--yes", "--yes");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_commands_change_in_any_style),
		cmocka_unit_test(each_form_of_set_is_hidden),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
