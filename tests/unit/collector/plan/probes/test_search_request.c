#include "collector/plan/probes/search_request.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <string.h>

static void expect_path(const char *index, const char *expected)
{
	mem_auto char *path = search_request_path(index);

	assert_int_equal(search_request_check_index(index, &(struct err)ERR_INIT), 0);
	assert_string_equal(path, expected);
}

static void expect_body(const char *query, const char *expected)
{
	mem_auto char *body = NULL;

	assert_int_equal(search_request_body(query, &body, &(struct err)ERR_INIT), 0);
	assert_string_equal(body, expected);
}

static void expect_refusal(const char *query, const char *expected)
{
	struct err err = ERR_INIT;
	char *body;

	assert_int_equal(search_request_body(query, &body, &err), ERR_USAGE);
	assert_null(body);
	if (!strstr(err.text, expected))
		fail_msg("%s", err.text);
}

static void names_patterns_and_date_math_are_escaped(void **state)
{
	expect_path("shop", "/shop/_search");
	expect_path("_all", "/_all/_search");
	expect_path("logs-*,-logs-old,.kibana", "/logs-*,-logs-old,.kibana/_search");
	expect_path("eu:shop", "/eu%3Ashop/_search");
	expect_path("<logs-{now/d}>", "/%3Clogs-%7Bnow%2Fd%7D%3E/_search");
	expect_path("shop%2F_doc", "/shop%252F_doc/_search");
}

static void an_index_cannot_lead_to_another_api(void **state)
{
	static const char *const indices[] = {"",
					      "a,",
					      "_scripts",
					      "a,_template",
					      "..",
					      "shop/_doc",
					      "shop/_delete_by_query?",
					      "shop?scroll=1m",
					      "shop#",
					      "a b",
					      "a\r\nb",
					      "a\\b",
					      "<a/_doc/b>",
					      "<a/>"};

	for (size_t i = 0; i < sizeof indices / sizeof *indices; i++)
		assert_int_equal(search_request_check_index(indices[i], &(struct err)ERR_INIT),
				 ERR_USAGE);
}

static void a_query_is_a_body_a_clause_or_lucenes(void **state)
{
	expect_body(NULL, "{\"query\":{\"match_all\":{}}}");
	expect_body(" {}", "{}");
	expect_body("{\"term\": {\"a\": 1}}", "{\"query\":{\"term\":{\"a\":1}}}");
	expect_body("{\"sort\": {\"b\": \"asc\", \"a\": \"asc\"}}",
		    "{\"sort\":{\"b\":\"asc\",\"a\":\"asc\"}}");
	expect_body("title:\"a b\"",
		    "{\"query\":{\"query_string\":{\"query\":\"title:\\\"a b\\\"\"}}}");
}

static void a_body_that_may_leave_something_behind_is_refused(void **state)
{
	expect_refusal("{\"pit\": {\"id\": \"x\", \"keep_alive\": \"1d\"}}",
		       "'pit' is not allowed");
	expect_refusal("{\"query\": {}, \"scroll\": \"1m\"}", "'scroll' is not allowed");
	expect_refusal("{\"search_pipeline\": {}}", "'search_pipeline' is not allowed");
	expect_refusal("{\"query\": {}, \"script\": {}}", "unknown search key 'script'");
	expect_refusal("{\"sise\": 1}", "did you mean 'size'");
	expect_refusal("{\"query\": ", "not valid JSON");
	expect_refusal("{}\n{}", "not valid JSON");
	expect_refusal("[{}]", "expected a JSON object");
	expect_refusal(" ", "expected a JSON object");
	expect_refusal("\xff", "expected a JSON object");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_patterns_and_date_math_are_escaped),
		cmocka_unit_test(an_index_cannot_lead_to_another_api),
		cmocka_unit_test(a_query_is_a_body_a_clause_or_lucenes),
		cmocka_unit_test(a_body_that_may_leave_something_behind_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
