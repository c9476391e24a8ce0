/* Plans made from --hosts alone. */
#include "collector/plan/plan.h"
#include "tests/unit/unit.h"

static int read_hosts(const char *hosts, struct plan **ret_plan, struct err *err)
{
	const struct adhoc adhoc = {.driver = "none",
				    .hosts = hosts,
				    .faults = "watched",
				    .targets = "none",
				    .name = "s",
				    .trials = 1};

	return adhoc_plan(&adhoc, ret_plan, err);
}

static void expect_url(const char *hosts, const char *url)
{
	struct err err = ERR_INIT;
	struct plan *plan;

	if (read_hosts(hosts, &plan, &err))
		fail_msg("%s: %s", hosts, err.text);
	assert_string_equal(plan->clusters.v[0].hosts.v[0].url, url);
	plan_free(plan);
}

static void nodes_have_many_names(void **state)
{
	(void)state;
	expect_url("9252", "http://localhost:9252");
	expect_url("localhost", "http://localhost:9200");
	expect_url("es1:9201", "http://es1:9201");
	expect_url("[::1]", "http://[::1]:9200");
	expect_url("[::1]:9201", "http://[::1]:9201");
	expect_url("es1/", "http://es1:9200");
	expect_url("https://es1", "https://es1");
	expect_url("HTTPS://es1:9200/", "https://es1:9200");
}

static void blanks_part_nothing(void **state)
{
	struct err err = ERR_INIT;
	struct plan *plan;

	(void)state;
	assert_int_equal(read_hosts(" es1:1, es2:1 ,, es3:1,", &plan, &err), 0);
	assert_int_equal(plan->clusters.v[0].hosts.n, 3);
	assert_string_equal(plan->clusters.v[0].hosts.v[1].url, "http://es2:1");
	plan_free(plan);
}

static void expect_error(const char *hosts, const char *text)
{
	struct err err = ERR_INIT;
	struct plan *plan;

	assert_int_equal(read_hosts(hosts, &plan, &err), ERR_USAGE);
	assert_null(plan);
	assert_string_equal(err.text, text);
}

static void the_reason_is_named(void **state)
{
	(void)state;
	expect_error("es1:9200/search", "--hosts: 'http://es1:9200/...' contains a path, but "
					"rejoin connects to each node directly; "
					"use only the scheme, host and port");
	expect_error("99999", "--hosts: 'http://localhost:99999' is not a node address; expected a "
			      "scheme, host and port, e.g. http://es1:9200");
	expect_error("http://me:secret@es1:9200",
		     "--hosts: a URL cannot contain credentials; use cluster.auth");
	expect_error(" , ", "--hosts: list the URLs of all nodes, e.g. "
			    "http://es1:9200,http://es2:9200,http://es3:9200");
	expect_error("es1,es1", "command line: cluster.sizes.2.hosts: http://es1:9200 is listed "
				"twice");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nodes_have_many_names),
		cmocka_unit_test(blanks_part_nothing),
		cmocka_unit_test(the_reason_is_named),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
