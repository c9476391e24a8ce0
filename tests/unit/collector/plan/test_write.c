/* Plans that rejoin writes itself. */
#include "collector/plan/impl.h"
#include "tests/unit/plan_rig.h"
#include <stdlib.h>

static const struct plan_line lines[] = {
	{.set = "study.name=\"# a: \\\"b\\\"\""},
	{.set = "study.rto=30s", .comment = "the objective"},
	{.set = "cluster.driver=none"},
	{.set = "cluster.sizes.2={hosts: ['http://es1:1', 'http://es2:1']}"},
	{.set = "cluster.sizes.2.hosts.0", .comment = "n1\n  driver: local"},
	{.set = "trials=3", .comment = "more later"},
};

static char *write_ok(const char *const *sets, size_t n_sets)
{
	struct err err = ERR_INIT;
	char *text;

	if (plan_write(lines, sizeof lines / sizeof *lines, "here", sets, n_sets, &text, &err))
		fail_msg("%s", err.text);
	return text;
}

static void the_text_is_for_people(void **state)
{
	char *text = write_ok(NULL, 0);

	(void)state;
	assert_string_equal(text, "study:\n"
				  "  name: \"# a: \\\"b\\\"\"\n"
				  "  rto: 30s # the objective\n"
				  "cluster:\n"
				  "  driver: none\n"
				  "  sizes:\n"
				  "    2:\n"
				  "      hosts:\n"
				  "        - \"http://es1:1\" # n1?  driver: local\n"
				  "        - \"http://es2:1\"\n"
				  "trials: 3 # more later\n");
	free(text);
}

/* What is set is in the text once, and a comment goes with what it was about. */
static void sets_go_over_the_lines(void **state)
{
	static const char *const sets[] = {"trials=7", "poll={fast: 20ms, idle: 1s}",
					   "study.objective=Who? [a, b] {c} - d",
					   "cluster.tls.insecure=true", "study.remarks='no'"};
	char *text = write_ok(sets, 5);
	struct plan *plan = read_ok(text, NULL, 0);

	(void)state;
	assert_non_null(strstr(text, "\ntrials: 7\n"));
	assert_non_null(strstr(text, "\npoll: {fast: 20ms, idle: 1s}\n"));
	assert_string_equal(plan->record.texts[STUDY_OBJECTIVE], "Who? [a, b] {c} - d");
	assert_string_equal(plan->record.texts[STUDY_REMARKS], "no");
	assert_true(plan->access.insecure);
	assert_string_equal(plan->study_name, "# a: \"b\"");
	plan_free(plan);
	free(text);
}

/* A map that is set replaces the keys that it has, and no others. */
static void maps_are_joined(void **state)
{
	static const char *const sets[] = {"study={rto: 10s, objective: Why}"};
	static const char *const wrong[] = {"study=5"};
	struct err err = ERR_INIT;
	char *text = write_ok(sets, 1);
	struct plan *plan = read_ok(text, NULL, 0);

	(void)state;
	assert_non_null(strstr(text, "rto: 10s"));
	assert_string_equal(plan->record.texts[STUDY_OBJECTIVE], "Why");
	assert_string_equal(plan->study_name, "# a: \"b\"");
	plan_free(plan);
	free(text);
	assert_int_equal(plan_write(lines, 6, "here", wrong, 1, &text, &err), ERR_USAGE);
	assert_true(str_starts(err.text, "--set study: "));
}

static void errors_name_who_is_wrong(void **state)
{
	static const char *const sets[] = {"trials=0", "cluster.home=x"};
	struct err err = ERR_INIT;
	char *text;

	(void)state;
	assert_int_equal(plan_write(lines, 6, "here", sets, 1, &text, &err), ERR_USAGE);
	assert_null(text);
	assert_string_equal(err.text, "--set trials: trials: expected 1 to 100000, got '0'");
	err = (struct err)ERR_INIT;
	assert_int_equal(plan_write(lines, 3, "here", NULL, 0, &text, &err), ERR_USAGE);
	assert_true(str_starts(err.text, "here: cluster.sizes: missing"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_text_is_for_people),
		cmocka_unit_test(sets_go_over_the_lines),
		cmocka_unit_test(maps_are_joined),
		cmocka_unit_test(errors_name_who_is_wrong),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
