#include "collector/probe/alert_list.h"
#include "lib/format/json.h"
#include "lib/format/secret.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

#define PROMETHEUS ALERTS_OF_PROMETHEUS
#define ALERTMANAGER ALERTS_OF_ALERTMANAGER
#define FFFD "\xef\xbf\xbd"

struct reading {
	struct str names, labels; /* of those that fire, each followed by a line end */
	size_t n_firing, n_suppressed;
	const char *why; /* NULL: the list was whole */
};

static void reading_done(struct reading *reading)
{
	str_done(&reading->names);
	str_done(&reading->labels);
}
#define reading_auto __attribute__((cleanup(reading_done))) struct reading

static struct reading read_bytes(enum alert_source source, const char *item, const char *text,
				 size_t n)
{
	struct reading reading = {0};
	struct alert_list list = {0};
	struct alert_match *match;
	enum alert_list_step step;

	assert_int_equal(
		alert_match_new((char **)&item, item ? 1 : 0, &match, &(struct err)ERR_INIT), 0);
	str_add(&reading.names, "");
	alert_list_begin(&list, source, match, text, n);
	while ((step = alert_list_next(&list)) != ALERT_LIST_END && step != ALERT_LIST_BROKEN) {
		reading.n_suppressed += step == ALERT_LIST_SUPPRESSED;
		if (step != ALERT_LIST_FIRING)
			continue;
		reading.n_firing++;
		str_addf(&reading.names, "%s\n", list.name.s);
		str_addf(&reading.labels, "%s\n", list.labels.s);
	}
	assert_int_equal(step == ALERT_LIST_BROKEN, list.why != NULL);
	reading.why = list.why;
	alert_list_done(&list);
	alert_match_free(match);
	return reading;
}

/* The texts here have ' in place of ". */
static struct reading read_text(enum alert_source source, const char *text)
{
	mem_auto char *copy = mem_strdup(text);

	for (char *c = strchr(copy, '\''); c; c = strchr(c, '\''))
		*c = '"';
	return read_bytes(source, NULL, copy, strlen(copy));
}

static struct reading read_labels(const char *labels)
{
	mem_auto char *text =
		mem_printf("[{'labels': {%s}, 'status': {'state': 'active'}}]", labels);

	return read_text(ALERTMANAGER, text);
}

static void load_case(const char *name, struct str *ret_text)
{
	mem_auto char *path = mem_printf("tests/cases/alerts/%s", name);
	FILE *file = fopen(path, "r");
	char line[8192];

	assert_non_null(file);
	assert_non_null(fgets(line, sizeof line, file));
	str_add_n(ret_text, line, strcspn(line, "\n"));
	fclose(file);
}

static struct reading read_case(enum alert_source source, const char *item, const char *name)
{
	str_auto struct str text = STR_INIT;

	load_case(name, &text);
	return read_bytes(source, item, text.s, text.n);
}

static void expect_broken(enum alert_source source, const char *text, const char *why)
{
	reading_auto reading = read_text(source, text);

	if (!reading.why || !strstr(reading.why, why))
		fail_msg("%s: %s", text, reading.why ? reading.why : "was taken as whole");
}

static void expect_no_alert(enum alert_source source, const char *text)
{
	reading_auto reading = read_text(source, text);

	assert_null(reading.why);
	assert_int_equal(reading.n_firing, 0);
}

/* ---- real answers ---- */

static void pending_alerts_of_prometheus_do_not_fire(void **state)
{
	reading_auto all = read_case(PROMETHEUS, NULL, "prometheus-2.42.json");
	reading_auto some = read_case(PROMETHEUS, "severity=critical", "prometheus-2.42.json");

	assert_null(all.why);
	assert_string_equal(all.names.s, "NodeDown\nSilenced\nInhibited\n");
	assert_string_equal(some.labels.s, "{\"alertname\":\"NodeDown\",\"node\":\"<b>é\\\" =1+1\","
					   "\"severity\":\"critical\"}\n");
}

static void silenced_and_inhibited_alerts_told_nobody(void **state)
{
	reading_auto all = read_case(ALERTMANAGER, NULL, "alertmanager-0.25.json");
	reading_auto one = read_case(ALERTMANAGER, "Silenced", "alertmanager-0.25.json");

	assert_null(all.why);
	assert_string_equal(all.names.s, "NodeDown\n");
	assert_int_equal(all.n_suppressed, 2);
	assert_int_equal(one.n_firing, 0);
	assert_int_equal(one.n_suppressed, 1);
}

static void expect_every_beginning_broken(enum alert_source source, const char *name)
{
	str_auto struct str text = STR_INIT;

	load_case(name, &text);
	for (size_t n = 0; n < text.n; n++) {
		reading_auto reading = read_bytes(source, NULL, text.s, n);

		assert_non_null(reading.why);
	}
}

static void an_answer_that_is_cut_anywhere_is_broken(void **state)
{
	expect_every_beginning_broken(PROMETHEUS, "prometheus-2.42.json");
	expect_every_beginning_broken(ALERTMANAGER, "alertmanager-0.25.json");
}

static void the_list_of_the_other_server_is_broken(void **state)
{
	reading_auto one = read_case(ALERTMANAGER, NULL, "prometheus-2.42.json");
	reading_auto other = read_case(PROMETHEUS, NULL, "alertmanager-0.25.json");

	assert_string_equal(one.why, "the response is not Alertmanager's list of alerts");
	assert_string_equal(other.why, "the response is not Prometheus's list of alerts");
}

/* ---- other answers ---- */

static void only_a_whole_list_says_that_nothing_fires(void **state)
{
	expect_no_alert(PROMETHEUS, "{'status':'success','data':{'alerts':[]}}");
	expect_no_alert(PROMETHEUS,
			"{'data':{'a':1,'alerts':null,'b':[]},'warnings':[],'status':'success'}\n");
	expect_no_alert(ALERTMANAGER, "[]\n");
	expect_no_alert(ALERTMANAGER, "[{'labels':{},'status':{'state':'unprocessed'}}]");
	expect_no_alert(ALERTMANAGER,
			"[{'labels':{},'status':{'mutedBy':['night'],'state':'active'}}]");

	expect_broken(PROMETHEUS, "", "empty");
	expect_broken(PROMETHEUS, "\xff\xfe{", "not UTF-8");
	expect_broken(ALERTMANAGER, "[{'labels':{'alertname':'caf\xe9'}}]", "not UTF-8");
	expect_broken(PROMETHEUS, "\n<html>", "web page");
	expect_broken(ALERTMANAGER, "<!DOCTYPE html>", "web page");
	expect_broken(PROMETHEUS, "{'status':'success','data':{'alerts':[", "cut off");
	expect_broken(PROMETHEUS, "{}", "not Prometheus's");
	expect_broken(PROMETHEUS, "{'status':'success','data':{'groups':[]}}", "not Prometheus's");
	expect_broken(PROMETHEUS, "{'status':'success','data':{'alerts':{}}}", "not Prometheus's");
	expect_broken(PROMETHEUS, "{'status':'error','data':{'alerts':[]}}", "not Prometheus's");
	expect_broken(PROMETHEUS, "{'data':{'alerts':[]}}", "not Prometheus's");
	expect_broken(PROMETHEUS, "{'status':'success','data':{'alerts':[]},'warnings':['x']}",
		      "warnings");
	expect_broken(PROMETHEUS,
		      "{'status':'success','data':{'alerts':[{'labels':{},'state':'on'}]}}",
		      "state");
	expect_broken(ALERTMANAGER, "null", "not Alertmanager's");
	expect_broken(ALERTMANAGER, "[1]", "not Alertmanager's");
	expect_broken(ALERTMANAGER, "[] []", "not Alertmanager's");
	expect_broken(ALERTMANAGER, "[{}]", "no labels");
	expect_broken(ALERTMANAGER, "[{'labels':{},'alerts':[]}]", "no state");
	expect_broken(ALERTMANAGER, "[{'labels':{'a':1},'status':{'state':'active'}}]", "not text");
}

static struct reading read_state(const char *key, const char *state)
{
	mem_auto char *text = mem_printf(
		"{'status':'success','data':{'%s':[{'labels':{'alertname':'A'},'state':'%s'}]}}",
		key, state);

	return read_text(PROMETHEUS, text);
}

static void expect_firing(const char *key, const char *state, size_t n)
{
	reading_auto reading = read_state(key, state);

	if (reading.why || reading.n_firing != n)
		fail_msg("%s: %zu fire; %s", state, reading.n_firing,
			 reading.why ? reading.why : "whole");
}

static void grafana_has_states_of_its_own(void **state)
{
	reading_auto no_data = read_state("alerts", "NoData");
	reading_auto error = read_state("alerts", "Error");
	reading_auto longer = read_state("alerts", "Alerting soon");

	expect_firing("alerts", "Alerting", 1);
	expect_firing("alerts", "Alerting (NoData)", 1);
	expect_firing("alerts", "Alerting (Error, KeepLast)", 1);
	expect_firing("alerts", "Recovering", 1);
	expect_firing("alerts", "Pending", 0);
	expect_firing("alerts", "Pending (Error)", 0);
	expect_firing("alerts", "Normal", 0);
	expect_firing("alerts", "Normal (NoData)", 0);
	assert_non_null(strstr(no_data.why, "/api/alertmanager/grafana"));
	assert_string_equal(error.why, no_data.why);
	assert_non_null(strstr(longer.why, "does not know"));
}

static void thanos_writes_capitals(void **state)
{
	expect_firing("Alerts", "firing", 1);
	expect_firing("Alerts", "FIRING", 1);
	expect_firing("Alerts", "PENDING", 0);
	expect_no_alert(PROMETHEUS, "{'status':'success','data':{'Alerts':null}}");
}

/* ---- foreign text ---- */

static void labels_are_canonical_and_clean(void **state)
{
	reading_auto sorted = read_labels("'z':'1','alertname':'A','b':'\\u00e9'");
	reading_auto odd =
		read_labels("'alertname':'a\\u0000b\\ufffd\\n\\u001b[2J','\\ufffd':'\\ufffd'");
	reading_auto nameless = read_labels("");
	json_auto_t *parsed = json_loads(odd.labels.s, 0, NULL);

	assert_string_equal(sorted.labels.s, "{\"alertname\":\"A\",\"b\":\"é\",\"z\":\"1\"}\n");
	assert_string_equal(odd.names.s, "a b" FFFD "  [2J\n");
	assert_string_equal(json_text_or_empty(parsed, FFFD), FFFD);
	assert_string_equal(nameless.names.s, "(no name)\n");
}

static void alerts_that_differ_beyond_the_cut_stay_different(void **state)
{
	mem_auto char *first = mem_printf("'alertname':'A','v':'%01000d'", 1);
	mem_auto char *second = mem_printf("'alertname':'A','v':'%01000d'", 2);
	mem_auto char *first_reordered = mem_printf("'v':'%01000d','alertname':'A'", 1);
	reading_auto a = read_labels(first);
	reading_auto b = read_labels(second);
	reading_auto c = read_labels(first_reordered);

	assert_in_range(a.labels.n, 250, 350);
	assert_string_not_equal(a.labels.s, b.labels.s);
	assert_string_equal(a.labels.s, c.labels.s);
}

static struct reading read_many_labels(int n, int width)
{
	str_auto struct str labels = STR_INIT;

	for (int i = 0; i < n; i++)
		str_addf(&labels, "'a%d':'%0*d',", i, width, i);
	str_add(&labels, "'alertname':'Many'");
	return read_labels(labels.s);
}

static void huge_alerts_are_shortened_or_unknown(void **state)
{
	reading_auto many = read_many_labels(400, 100);
	reading_auto long_one = read_many_labels(1, 2 << 20);
	reading_auto too_many = read_many_labels(1000, 1);
	reading_auto too_long = read_many_labels(1, 5 << 20);

	assert_string_equal(many.names.s, "Many\n");
	assert_in_range(many.labels.n, 3000, 5000);
	assert_string_equal(long_one.names.s, "Many\n");
	assert_string_equal(too_many.why, "an alert has too many labels");
	assert_string_equal(too_long.why, "an alert is larger than 4 MiB");
}

static void a_list_may_be_longer_than_one_step(void **state)
{
	str_auto struct str text = STR_INIT;

	for (int i = 0; i < 5000; i++)
		str_addf(&text,
			 "%c{'annotations':{'a':'%01000d'},'labels':{'n':'%d'},'status':{'state':'"
			 "active'}}",
			 i ? ',' : '[', 0, i);
	str_add(&text, "]");
	reading_auto reading = read_text(ALERTMANAGER, text.s);

	assert_null(reading.why);
	assert_int_equal(reading.n_firing, 5000);
}

static void secrets_in_labels_are_masked(void **state)
{
	secret_note("hunter2-hunter2-hunter2");
	mem_auto char *labels =
		mem_printf("'url':'https://me:s3cret@es1','v':'%0240dhunter2-hunter2-hunter2'", 0);
	reading_auto reading = read_labels(labels);

	assert_non_null(strstr(reading.labels.s, "https://me:***@es1"));
	assert_null(strstr(reading.labels.s, "hunt"));
}

/* ---- URLs ---- */

static void expect_url(enum alert_source source, const char *given, const char *expected)
{
	mem_auto char *url = alert_list_url(source, given);

	assert_string_equal(url, expected);
}

static void a_url_may_have_a_prefix_or_the_whole_path(void **state)
{
	expect_url(PROMETHEUS, "http://p:9090", "http://p:9090/api/v1/alerts");
	expect_url(PROMETHEUS, "http://p/prom//", "http://p/prom/api/v1/alerts");
	expect_url(PROMETHEUS, "http://p/prom/api/v1", "http://p/prom/api/v1/alerts");
	expect_url(PROMETHEUS, "http://p/api/v1/alerts/", "http://p/api/v1/alerts");
	expect_url(PROMETHEUS, "http://api/v1", "http://api/v1/api/v1/alerts");
	expect_url(ALERTMANAGER, "https://a/#/alerts?silenced=true", "https://a/api/v2/alerts");
	expect_url(ALERTMANAGER, "http://a?receiver=x", "http://a/api/v2/alerts?receiver=x");
	expect_url(ALERTMANAGER, "http://a/api/v2/alerts?receiver=x#y",
		   "http://a/api/v2/alerts?receiver=x");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pending_alerts_of_prometheus_do_not_fire),
		cmocka_unit_test(silenced_and_inhibited_alerts_told_nobody),
		cmocka_unit_test(an_answer_that_is_cut_anywhere_is_broken),
		cmocka_unit_test(the_list_of_the_other_server_is_broken),
		cmocka_unit_test(only_a_whole_list_says_that_nothing_fires),
		cmocka_unit_test(grafana_has_states_of_its_own),
		cmocka_unit_test(thanos_writes_capitals),
		cmocka_unit_test(labels_are_canonical_and_clean),
		cmocka_unit_test(alerts_that_differ_beyond_the_cut_stay_different),
		cmocka_unit_test(huge_alerts_are_shortened_or_unknown),
		cmocka_unit_test(a_list_may_be_longer_than_one_step),
		cmocka_unit_test(secrets_in_labels_are_masked),
		cmocka_unit_test(a_url_may_have_a_prefix_or_the_whole_path),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
