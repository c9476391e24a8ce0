#include "collector/plan/probes/alert_match.h"
#include "tests/unit/unit.h"
#include <string.h>

static const struct alert_label labels[] = {{"alertname", "NodeDown"},
					    {"instance", "es-1.example:9114"},
					    {"severity", "critical"},
					    {"summary", "a \"b\", c^"},
					    {"k8s.pod", "es_1"}};

static size_t count_items(const char *const *items)
{
	size_t n = 0;

	while (items[n])
		n++;
	return n;
}

static bool holds(const char *const *items)
{
	struct err err = ERR_INIT;
	struct alert_match *match;
	bool result;

	if (alert_match_new((char *const *)items, count_items(items), &match, &err))
		fail_msg("%s", err.text);
	result = alert_match_holds(match, labels, sizeof labels / sizeof *labels);
	alert_match_free(match);
	return result;
}
#define HOLDS(...) holds((const char *const[]){__VA_ARGS__, NULL})

static void expect_refusal(const char *expected, const char *const *items)
{
	struct err err = ERR_INIT;
	struct alert_match *match;

	assert_int_equal(alert_match_new((char *const *)items, count_items(items), &match, &err),
			 ERR_USAGE);
	assert_null(match);
	if (!strstr(err.text, expected))
		fail_msg("%s", err.text);
}
#define REFUSED(expected, ...) expect_refusal(expected, (const char *const[]){__VA_ARGS__, NULL})

static void one_name_and_all_matchers_must_hold(void **state)
{
	assert_true(HOLDS(NULL));
	assert_true(HOLDS("{}"));
	assert_true(HOLDS("Disk is full", " NodeDown "));
	assert_false(HOLDS("Node"));
	assert_true(HOLDS("NodeDown", "severity=critical"));
	assert_false(HOLDS("NodeDown", "severity=warning"));
	assert_false(HOLDS("Other", "severity=critical"));
	assert_false(HOLDS("severity=critical", "team=search"));
}

static void matchers_are_written_as_for_amtool(void **state)
{
	assert_true(HOLDS("severity = \"critical\""));
	assert_true(HOLDS("severity='critical'"));
	assert_true(HOLDS("{ severity=critical, alertname != Watchdog, }"));
	assert_true(HOLDS("summary=\"a \\\"b\\\", c^\",severity!~\"info|warning\""));
	assert_true(HOLDS("\"k8s.pod\"=es_1"));
	assert_false(HOLDS("severity!=critical"));
}

static void a_missing_label_is_empty(void **state)
{
	assert_true(HOLDS("team="));
	assert_true(HOLDS("team!=search"));
	assert_true(HOLDS("team=~\".*\""));
	assert_true(HOLDS("team=~\"|search\""));
	assert_false(HOLDS("team=~\".+\""));
}

static void expressions_mean_what_they_do_in_prometheus(void **state)
{
	assert_false(HOLDS("alertname=~Node"));
	assert_false(HOLDS("alertname=~Node|Down"));
	assert_true(HOLDS("alertname=~^Node.*$"));
	assert_true(HOLDS("alertname=~(?i)nodedown"));
	assert_true(HOLDS("alertname=~\"(?:Node|Disk).+?\""));
	assert_false(HOLDS("alertname=~\"NodeDownx+?\""));
	assert_true(HOLDS("instance=~\"es-\\d\\.\\w+:\\d{4}\""));
	assert_true(HOLDS("instance=~\"es-\\\\d\\\\.example\\\\S*\""));
	assert_true(HOLDS("instance=~\"[\\w\\-.]+:[[:digit:]]+\""));
	assert_false(HOLDS("instance=~\"es\\.1.*\""));
	assert_true(HOLDS("summary=~\"[^])]*\\^\""));
}

static void mistakes_are_refused(void **state)
{
	REFUSED("expected the name", "");
	REFUSED("'Elastic*': list each name", "Elastic*");
	REFUSED("list each name", "A,B");
	REFUSED("separate items", "NodeDown{job=\"es\"}");
	REFUSED("expected a label", "=a");
	REFUSED("expected a label", "job==a");
	REFUSED("expected a label", "job~a");
	REFUSED("expected a label", "job=a,b");
	REFUSED("closing brace", "{job=a");
	REFUSED("closing quote is missing", "job=\"a\\");
	REFUSED("expected a comma", "job=\"a\" env=b");
	REFUSED("not a valid regular expression", "job=~\"(a\"");
	REFUSED("not a valid regular expression", "job=~\"[a\"");
	REFUSED("unmatched )", "job=~\"a)|(b\"");
	REFUSED("\\p is not supported", "job=~\"\\pL\"");
	REFUSED("\\1 is not supported", "job=~\"(a)\\1\"");
	REFUSED("ends with a backslash", "job=~a\\");
	REFUSED("only (?:", "job=~\"(?!a)\"");
	REFUSED("too many repetitions", "job=~\"(a{999}){999}\"");
}

static void a_match_that_no_alert_can_meet_is_refused(void **state)
{
	REFUSED("job=\"a\" contradicts", "job=a", "job=b");
	REFUSED("alertname=\"A\" contradicts", "A", "alertname=~B.*");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_name_and_all_matchers_must_hold),
		cmocka_unit_test(matchers_are_written_as_for_amtool),
		cmocka_unit_test(a_missing_label_is_empty),
		cmocka_unit_test(expressions_mean_what_they_do_in_prometheus),
		cmocka_unit_test(mistakes_are_refused),
		cmocka_unit_test(a_match_that_no_alert_can_meet_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
