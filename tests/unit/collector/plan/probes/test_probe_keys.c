#include "collector/plan/impl.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/plan_rig.h"
#include <string.h>

static const char all_kinds[] =
	"probe:\n"
	"  checks:\n"
	"    shop: {url: 'https://shop/up?page=1', auth: {bearer_env: T}, required: true}\n"
	"    pipeline: {command: ./fresh, when: after}\n"
	"  alerts: {prometheus: 'http://localhost:9090', match: NodeDown}\n"
	"  search: {index: logs, query: {range: {n: {gte: 5, format: '5'}}}}\n";

static struct plan *read_with(const char *more, const char *set)
{
	mem_auto char *text = mem_printf("%s%s", small, more);

	return read_ok(text, &set, set ? 1 : 0);
}

static void a_plan_without_probes_has_no_such_keys(void **state)
{
	struct plan *plan = read_with("", NULL);

	assert_int_equal(plan->probes.n, 0);
	assert_non_null(strstr(plan->json, "\"probe\":{\"usable\":true}"));
	plan_free(plan);
}

static void probes_are_sorted_and_get_their_defaults(void **state)
{
	struct plan *plan = read_with(all_kinds, NULL);
	const struct plan_probe *p = plan->probes.v;

	assert_int_equal(plan->probes.n, 4);
	assert_int_equal(p[0].every_us, 200 * US_PER_MS);
	assert_string_equal(p[0].query, "{\"range\":{\"n\":{\"format\":\"5\",\"gte\":5}}}");
	assert_int_equal(p[1].wait_us, 180 * US_PER_S);
	assert_int_equal(p[1].keep_down_us, 0);
	assert_string_equal(p[2].name, "pipeline");
	assert_int_equal(p[2].every_us, 0);
	assert_int_equal(p[2].timeout_us, 60 * US_PER_S);
	assert_int_equal(p[3].every_us, US_PER_S);
	assert_string_equal(p[3].access.bearer_env, "T");
	assert_null(plan->access.bearer_env);
	plan_free(plan);
}

static void the_recorded_plan_reads_back_the_same(void **state)
{
	struct plan *plan = read_with(all_kinds, "probe.alerts.wait=0s"), *again;
	struct err err = ERR_INIT;

	assert_int_equal(plan_from_json(plan->json, &again, &err), 0);
	assert_string_equal(again->json, plan->json);
	assert_int_equal(again->probes.v[1].wait_us, 0);
	plan_free(plan);
	plan_free(again);
}

static void expect_same(const char *more, const char *set, const char *spelled_out)
{
	struct plan *plan = read_with(more, set), *other = read_with(spelled_out, NULL);

	assert_int_equal(plan->probes.n, 1);
	assert_string_equal(plan->json, other->json);
	plan_free(plan);
	plan_free(other);
}

static void short_forms_dots_and_sets_mean_the_same(void **state)
{
	expect_same("", "probe.search={}", "probe: {search: 200ms}\n");
	expect_same("probe.search.every: 1s\n", NULL, "probe: {search: 1s}\n");
	expect_same("probe.search.every: 1s\n", "probe.search=2s", "probe: {search: 2s}\n");
	expect_same("probe: {search: 1s}\n", "probe.search.every=2s", "probe: {search: 2s}\n");
	expect_same("probe: {search: 1s}\n", "probe.search.slow=2s",
		    "probe: {search: {every: 1s, slow: 2s}}\n");
	expect_same("probe: {checks: {a: {url: 'https://a'}}}\n",
		    "probe.checks.a.tls.insecure=true",
		    "probe: {checks: {a: {url: 'https://a', tls: {insecure: true}}}}\n");
}

static void mistakes_get_one_line_that_shows_no_secret(void **state)
{
	static const char *const cases[][2] = {
		{"probe.search=true", "probe.search.every: expected a duration"},
		{"probe.search={evry: 1s}", "unknown key; did you mean 'every'?"},
		{"probe.search={auth: {}}",
		 "valid keys are every, index, query, slow, timeout, req"},
		{"probe.search={query: a}", "query: requires probe.search.index"},
		{"probe.search={index: a, query: {a: 1, a: 2}}", "duplicate key"},
		{"probe.search={index: a, query: '{'}", "probe.search.query: "},
		{"probe.search={index: a/_delete_by_query}", "probe.search.index: "},
		{"probe.search={slow: 5s}", "slow: must be shorter than probe.search.timeout"},
		{"probe.search={timeout: 1s}", "timeout: must be longer than probe.search.slow"},
		{"probe.alerts={}", "probe.alerts: needs prometheus or alertmanager"},
		{"probe.alerts=http://me:sesame@p", "probe.alerts: expected a map (prometheus, "},
		{"probe.alerts={prometheus: 'http://p', alertmanager: 'http://a'}", "not both"},
		{"probe.alerts.prometheus=http://me:sesame@p", "use probe.alerts.auth"},
		{"probe.alerts.prometheus=http://me:sesame/1@p", "cannot contain credentials"},
		{"probe.alerts.prometheus=p:9090", "expected a URL that begins with http://"},
		{"probe.alerts={prometheus: 'http://p', match: 'a=~\"(\"'}",
		 "probe.alerts.match: "},
		{"probe.alerts={prometheus: 'http://p', auth: sesame}",
		 "auth: expected a map (user"},
		{"probe.alerts={prometheus: 'http://p', auth: {password: sesame}}", "unknown key"},
		{"probe.alerts={prometheus: 'http://p', auth: {bearer_env: sesame-1}}",
		 "probe.alerts.auth.bearer_env: expected the name of an environment variable"},
		{"probe.alerts={prometheus: 'http://p', auth: {password_env: P}}",
		 "probe.alerts.auth.user: missing"},
		{"probe.checks=[a]", "expected a map of checks keyed by name"},
		{"probe.checks.a={}", "probe.checks.a: needs a url or a command"},
		{"probe.checks={'a b': {command: x}}",
		 "a check name must be at most 40 characters"},
		{"probe.checks.alerts.command=x", "this name is reserved for probe.alerts"},
		{"probe.checks.a={url: 'http://s', command: x}", "either url or command"},
		{"probe.checks.a.url=http://s/?a=1&api_key=sesame", "looks like a secret"},
		{"probe.checks.a.url=file:///tmp/page", "expected a URL"},
		{"probe.checks.a={command: x, when: after, every: 1s}", "runs the check only once"},
		{"probe.checks.a={command: x, when: before}", "expected during or after"},
		{"probe.checks.a={command: x, tls: {insecure: true}}", "only applies to url"},
		{"study.require=first_alert.max<60s", "needs probe.alerts"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct err err = ERR_INIT;
		struct plan *plan;

		plan_from_text("t.yml", small, strlen(small), &cases[i][0], 1, &plan, &err);
		if (err.code != ERR_USAGE || !strstr(err.text, cases[i][1]) ||
		    strchr(err.text, '\n') || strstr(err.text, "sesame"))
			fail_msg("%s: %s", cases[i][0], err.text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_plan_without_probes_has_no_such_keys),
		cmocka_unit_test(probes_are_sorted_and_get_their_defaults),
		cmocka_unit_test(the_recorded_plan_reads_back_the_same),
		cmocka_unit_test(short_forms_dots_and_sets_mean_the_same),
		cmocka_unit_test(mistakes_get_one_line_that_shows_no_secret),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
