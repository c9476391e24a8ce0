#include "collector/probe/search_answer.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

#define ALL_SHARDS "'_shards':{'total':3,'successful':3,'failed':0}"

/* The texts here have ' in place of ". */
static struct search_verdict judge(struct http_answer answer, int64_t n_documents)
{
	mem_auto char *body = mem_strdup(answer.body);

	for (char *c = strchr(body, '\''); c; c = strchr(c, '\''))
		*c = '"';
	answer.body = body;
	answer.n = strlen(body);
	return search_answer_judge(&answer, n_documents);
}

static struct search_verdict expect(long status, const char *body, enum probe_state state,
				    const char *detail)
{
	struct search_verdict verdict =
		judge((struct http_answer){.status = status, .body = body}, 0);

	assert_string_equal(verdict.detail, detail);
	assert_int_equal(verdict.state, state);
	return verdict;
}

static struct search_verdict expect_case(long status, const char *name, enum probe_state state,
					 const char *detail)
{
	mem_auto char *path = mem_printf("tests/cases/searches/%s.json", name);
	FILE *file = fopen(path, "r");
	char body[2048];

	assert_non_null(file);
	assert_non_null(fgets(body, sizeof body, file));
	fclose(file);
	return expect(status, body, state, detail);
}

static void answers_of_real_nodes_are_told_apart(void **state)
{
	expect_case(200, "opensearch-2.19-complete", PROBE_OK, "");
	expect_case(200, "opensearch-2.19-missing", PROBE_PARTIAL, "1 of 3 shards responded");
	expect_case(503, "opensearch-2.19-no-shard", PROBE_FAILED,
		    "HTTP status 503: search_phase_execution_exception");
	expect_case(200, "elasticsearch-7.17-partial", PROBE_PARTIAL,
		    "2 of 3 shards responded: no_shard_available_action_exception");
	expect_case(503, "elasticsearch-7.17-no-shard", PROBE_FAILED,
		    "HTTP status 503: no_shard_available_action_exception");
}

static void a_missing_index_is_noticed_also_behind_a_pattern(void **state)
{
	struct search_verdict named = expect_case(404, "elasticsearch-7.17-no-index", PROBE_FAILED,
						  "HTTP status 404: index_not_found_exception");
	struct search_verdict pattern = expect_case(200, "elasticsearch-7.17-no-match",
						    PROBE_FAILED, "no index was searched");

	assert_true(named.found_no_index);
	assert_true(pattern.found_no_index);
}

static void skipped_shards_are_fine(void **state)
{
	expect(200,
	       "{'timed_out':false,'_shards':{'total':9,'successful':9,'skipped':8,'failed':0}}",
	       PROBE_OK, "");
}

static void whatever_is_missing_makes_a_result_partial(void **state)
{
	const struct http_answer few = {.status = 200,
					.body = "{'timed_out':false," ALL_SHARDS
						",'hits':{'total':{'value':67}}}"};

	expect(200, "{'timed_out':true," ALL_SHARDS "}", PROBE_PARTIAL,
	       "the search timed out on some shards");
	expect(200, "{'timed_out':false,'_shards':{'total':3,'successful':2,'failed':0}}",
	       PROBE_PARTIAL, "2 of 3 shards responded");
	expect(200, "{'timed_out':false,'_shards':{'total':3,'successful':3,'failed':1}}",
	       PROBE_PARTIAL, "2 of 3 shards responded");
	expect(200, "{'timed_out':false," ALL_SHARDS ",'_clusters':{'total':2,'successful':1}}",
	       PROBE_PARTIAL, "1 of 2 clusters responded in full");
	assert_string_equal(judge(few, 100).detail, "67 of 100 documents were found");
	assert_int_equal(judge(few, 67).state, PROBE_OK);
}

static void a_result_without_any_shard_has_failed(void **state)
{
	expect(200, "{'timed_out':false,'_shards':{'total':3,'successful':0,'failed':0}}",
	       PROBE_FAILED, "0 of 3 shards responded");
}

static void no_text_of_a_node_but_a_type_is_kept(void **state)
{
	expect(400, "{'error':{'type':'parse_exception','reason':'Alice'}}", PROBE_FAILED,
	       "HTTP status 400: parse_exception");
	expect(500, "{'error':{'type':'Alice Smith'}}", PROBE_FAILED, "HTTP status 500");
	expect(200, "<html>Alice", PROBE_FAILED, "the response is not the result of a search");
	expect(200, "{'_shards':{}}", PROBE_FAILED, "the response is not the result of a search");
}

static void a_client_retries_what_another_node_may_do_better(void **state)
{
	const struct http_answer refused = {.result = HTTP_NET_ERROR, .body = "", .why = "refused"};
	const struct http_answer silent = {.result = HTTP_TIMEOUT, .body = "", .why = "timed out"};

	assert_true(judge(refused, 0).is_worth_retry);
	assert_false(judge(silent, 0).is_worth_retry);
	assert_int_equal(judge(silent, 0).state, PROBE_FAILED);
	assert_true(expect(502, "Bad gateway", PROBE_FAILED, "HTTP status 502").is_worth_retry);
	assert_false(expect(429, "", PROBE_FAILED, "HTTP status 429").is_worth_retry);
}

static enum probe_state state_of_beginning(const char *body)
{
	return judge((struct http_answer){.result = HTTP_NET_ERROR, .too_long = true, .body = body},
		     0)
		.state;
}

static void a_long_answer_is_judged_by_its_beginning(void **state)
{
	assert_int_equal(state_of_beginning("{'error':{'root_cause':[{"), PROBE_FAILED);
	assert_int_equal(state_of_beginning("{'timed_out':false,'_shards':{'failures':[{"),
			 PROBE_PARTIAL);
	assert_int_equal(state_of_beginning("{'took':1,'timed_out':false"), PROBE_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(answers_of_real_nodes_are_told_apart),
		cmocka_unit_test(a_missing_index_is_noticed_also_behind_a_pattern),
		cmocka_unit_test(skipped_shards_are_fine),
		cmocka_unit_test(whatever_is_missing_makes_a_result_partial),
		cmocka_unit_test(a_result_without_any_shard_has_failed),
		cmocka_unit_test(no_text_of_a_node_but_a_type_is_kept),
		cmocka_unit_test(a_client_retries_what_another_node_may_do_better),
		cmocka_unit_test(a_long_answer_is_judged_by_its_beginning),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
