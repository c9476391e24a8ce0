/* Which indices may_turn_red covers, and how messages name and propose them. */
#include "collector/plan/impl.h"
#include "collector/plan/red_indices.h"
#include "lib/mem.h"
#include "tests/unit/plan_rig.h"

static const char existing[] = "schema: 4\n"
			       "cluster:\n"
			       "  driver: docker\n"
			       "  sizes: {3: {hosts: ['http://a:1', 'http://b:1', 'http://c:1']}}\n"
			       "factors: {fault: stop}\n";

static struct plan *plan_with(const char *value)
{
	mem_auto char *set = mem_printf("may_turn_red=%s", value);

	return read_ok(existing, (const char *[]){set}, 1);
}

static bool covers(const char *pattern, const char *index)
{
	mem_auto char *value = mem_printf("'%s'", pattern);
	struct plan *plan = plan_with(value);
	bool is_allowed = red_indices_allows(plan, index);

	plan_free(plan);
	return is_allowed;
}

static void only_a_star_is_special(void **state)
{
	assert_true(covers("shop", "shop"));
	assert_false(covers("shop", "shop-1"));
	assert_false(covers("shop-1", "shop"));
	assert_true(covers("shop*", "shop"));
	assert_true(covers("*-old", "a-old-old"));
	assert_false(covers("*-old", "a-older"));
	assert_true(covers("a*b**c", "abxbxc"));
	assert_true(covers("a[1]-*", "a[1]-x"));
	assert_false(covers("a[1]-*", "a1-x"));
}

static void a_data_stream_covers_its_backing_indices(void **state)
{
	assert_true(covers("web", ".ds-web-2026.12.21-000001"));
	assert_true(covers("web", "partial-.ds-web-2026.12.21-000001"));
	assert_true(covers("logs-nginx-eu-1", ".ds-logs-nginx-eu-1-000001"));
	assert_false(covers("web", ".ds-web-app-2026.12.21-000001"));
	assert_false(covers("partial-*", ".ds-web-2026.12.21-000001"));
	assert_true(covers(".ds-web-2026.*", ".ds-web-2026.12.21-000001"));
	assert_true(covers("*-2026.12.*", ".ds-web-2026.12.21-000001"));
	assert_true(covers(".*", ".ds-.monitoring-es-2026.12.21-000001"));
	assert_false(covers(".*", ".ds-web-2026.12.21-000001"));
}

static bool covers_all(const char *value)
{
	struct plan *plan = plan_with(value);
	bool is_allowed = plan_accepts_red(plan);

	plan_free(plan);
	return is_allowed;
}

static void only_stars_cover_all_indices(void **state)
{
	assert_true(covers_all("[a, '*']"));
	assert_true(covers_all("'**'"));
	assert_false(covers_all("['*-old', '.*', '*a*']"));
}

static void expect_refusal(const char *first, const char *second, const char *part)
{
	struct err err = ERR_INIT;
	struct plan *plan;

	assert_int_equal(plan_from_text("t.yml", existing, strlen(existing),
					(const char *[]){first, second}, 2, &plan, &err),
			 ERR_USAGE);
	if (!strstr(err.text, part))
		fail_msg("'%s' lacks '%s'", err.text, part);
}

static void what_only_a_server_would_understand_is_refused(void **state)
{
	expect_refusal("may_turn_red=a", "may_turn_red=b,c", "such as [old, logs-*], got 'b,c'");
	expect_refusal("may_turn_red='*'", "may_turn_red=-shop", "got '-shop'");
	expect_refusal("may_turn_red=a", "may_turn_red=logs-?", "got 'logs-?'");
	expect_refusal("may_turn_red=a", "may_turn_red=''", "expected an index name");
}

/* Returns a list of n indices that form no series. */
static char *make_list(int n)
{
	struct str list = STR_INIT;

	for (int i = 0; i < n; i++)
		str_addf(&list, "%si%dx", i ? ", " : "[", i);
	str_add(&list, "]");
	return str_take(&list);
}

static void a_full_list_takes_no_more(void **state)
{
	mem_auto char *list = make_list(1000), *set = mem_printf("may_turn_red=%s", list);
	const char *name = "shop";
	struct plan *plan = plan_with(list);
	str_auto struct str text = STR_INIT;

	expect_refusal(set, "may_turn_red=shop", "more than 1000 entries");
	red_indices_add_setting(&text, plan, &(red_indices_names){&name, 1, 1}, RED_INDICES_AS_KEY);
	assert_string_equal(text.s,
			    "patterns of your own, or for all indices with may_turn_red: [\"*\"]");
	plan_free(plan);
}

/* indices is separated by spaces. The proposed value must cover each of them. */
static void expect_names(const char *indices, const char *expected)
{
	mem_auto char *copy = mem_strdup(indices);
	vec_auto red_indices_names names = {0};
	str_auto struct str text = STR_INIT, setting = STR_INIT;

	for (char *rest = copy; rest;)
		vec_push(&names, strsep(&rest, " "));
	red_indices_add_names(&text, &names, RED_INDICES_ALL_NAMES);
	assert_string_equal(text.s, expected);
	red_indices_add_setting(&setting, &(struct plan){0}, &names, RED_INDICES_AS_KEY);

	struct plan *plan = plan_with(strchr(setting.s, '['));

	vec_for (name, &names)
		assert_true(red_indices_allows(plan, *name));
	assert_false(red_indices_allows(plan, "logs-audit"));
	assert_false(red_indices_allows(plan, "logs-2fa"));
	plan_free(plan);
}

static void a_series_is_named_once(void **state)
{
	expect_names("logs-2026.11.03", "index logs-2026.11.03");
	expect_names("logs-2025.12.31 shop logs-2026.01.01", "indices logs-20* and shop");
	expect_names("logs-000009 logs-000010", "indices logs-00*");
	expect_names("app-1-2026.01 app-12-2026.01 app-1-2026.02",
		     "indices app-1-20* and app-12-2026.01");
	expect_names(".ds-web-2026.12.21-000001 .ds-web-2026.12.22-000002", "index web");
	expect_names("partial-.ds-web-2026.12.21-000001 partial-.ds-web-2026.12.22-000002",
		     "indices partial-.ds-web-20*");
	expect_names("t-10 t-11 t-1000", "indices t-10, t-11 and t-1000");
	expect_names("t-10 t-11 t-12 t-13 t-14 t-15 t-16 t-17 t-18 t-19 t-2",
		     "indices t-1* and t-2");
	expect_names("a[1] null 7 .ds-x {b}", "indices a[1], null, 7, .ds-x and {b}");
}

static void expect_setting(const char *value, enum red_indices_form form, const char *expected)
{
	const char *name = "shop";
	struct plan *plan = plan_with(value);
	str_auto struct str text = STR_INIT;

	red_indices_add_setting(&text, plan, &(red_indices_names){&name, 1, 1}, form);
	assert_string_equal(text.s, expected);
	plan_free(plan);
}

static void a_proposal_keeps_the_entries_of_the_plan(void **state)
{
	mem_auto char *list = make_list(30);

	expect_setting("a-*", RED_INDICES_AS_OPTION, "--set 'may_turn_red=[\"a-*\", shop]'");
	expect_setting("a-*", RED_INDICES_IN_BRIEF, "may_turn_red: [\"a-*\", shop]");
	expect_setting(list, RED_INDICES_IN_BRIEF,
		       "the may_turn_red that 'rejoin check --connect' prints");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_star_is_special),
		cmocka_unit_test(a_data_stream_covers_its_backing_indices),
		cmocka_unit_test(only_stars_cover_all_indices),
		cmocka_unit_test(what_only_a_server_would_understand_is_refused),
		cmocka_unit_test(a_full_list_takes_no_more),
		cmocka_unit_test(a_series_is_named_once),
		cmocka_unit_test(a_proposal_keeps_the_entries_of_the_plan),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
