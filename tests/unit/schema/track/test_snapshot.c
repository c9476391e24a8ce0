#include "lib/mem.h"
#include "lib/vec.h"
#include "schema/track/snapshot.h"
#include "schema/types/limits.h"
#include "tests/unit/snapshot_rig.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

static const char real[] =
	"{\"cluster_uuid\":\"_20GygPeQyKrtdTCB0NGcg\",\"version\":6,\"state_uuid\":"
	"\"Y7JI9EixRTygt9IpwI7SzA\",\"master_node\":\"4vE38TeSRBW7aAvB0pMTew\",\"nodes\":{"
	"\"4vE38TeSRBW7aAvB0pMTew\":{\"name\":\"n1\",\"ephemeral_id\":\"yTmnJPVFRhOXhiWWq8LR5g\","
	"\"version\":\"8.19.0\",\"roles\":[\"master\",\"data\"]},"
	"\"0ther\":{\"name\":\"n2\",\"ephemeral_id\":\"e2\",\"roles\":[\"data\"]}},"
	"\"metadata\":{\"cluster_coordination\":{\"term\":1,\"last_committed_config\":["
	"\"4vE38TeSRBW7aAvB0pMTew\",\"0ther\",\"gone\"],\"last_accepted_config\":[\"b\",\"a\"],"
	"\"voting_config_exclusions\":[{\"node_id\":\"0ther\",\"node_name\":\"n2\"}]}}}";

static struct snapshot *parse(const char *body)
{
	struct err err = ERR_INIT;
	struct snapshot *s = snapshot_parse(body, strlen(body), &err);

	assert_string_equal(err.text, "");
	assert_non_null(s);
	return s;
}

static struct snapshot *stored(const char *body)
{
	struct snapshot *s = snapshot_parse_stored(body, strlen(body));

	assert_non_null(s);
	return s;
}

static void reads_what_a_node_answers(void **state)
{
	struct snapshot *s = parse(real);

	(void)state;
	assert_string_equal(s->cluster_uuid, "_20GygPeQyKrtdTCB0NGcg");
	assert_string_equal(s->state_uuid, "Y7JI9EixRTygt9IpwI7SzA");
	assert_string_equal(s->master_id, "4vE38TeSRBW7aAvB0pMTew");
	assert_string_equal(snapshot_master_name(s), "n1");
	assert_int_equal(s->term, 1);
	assert_int_equal(s->version, 6);
	assert_int_equal(s->n_members, 2);
	assert_string_equal(s->members[0].id, "0ther");
	assert_false(s->members[0].master_eligible);
	assert_null(s->members[0].version);
	assert_true(s->members[1].master_eligible);
	assert_string_equal(s->members[1].version, "8.19.0");
	assert_int_equal(s->n_voters, 3);
	assert_int_equal(snapshot_live_voters(s), 2);
	assert_string_equal(snapshot_member_by_name(s, "n2")->ephemeral_id, "e2");
	assert_null(snapshot_member_by_name(s, "n3"));
	assert_null(snapshot_member_by_id(s, NULL));
	snapshot_free(s);
}

static void canonical_body_is_exact_and_is_read_again(void **state)
{
	struct snapshot *s = parse(real), *again = stored(s->body);

	(void)state;
	assert_string_equal(
		s->body,
		"{\"cluster_uuid\":\"_20GygPeQyKrtdTCB0NGcg\",\"exclusions\":[{\"id\":\"0ther\","
		"\"name\":\"n2\"}],\"master\":\"4vE38TeSRBW7aAvB0pMTew\",\"members\":["
		"{\"ephemeral_id\":\"e2\",\"id\":\"0ther\",\"name\":\"n2\",\"roles\":[\"data\"],"
		"\"version\":null},"
		"{\"ephemeral_id\":\"yTmnJPVFRhOXhiWWq8LR5g\",\"id\":\"4vE38TeSRBW7aAvB0pMTew\","
		"\"name\":\"n1\",\"roles\":[\"data\",\"master\"],\"version\":\"8.19.0\"}],"
		"\"state_uuid\":\"Y7JI9EixRTygt9IpwI7SzA\",\"term\":1,\"version\":6,"
		"\"voters\":[\"0ther\",\"4vE38TeSRBW7aAvB0pMTew\",\"gone\"],"
		"\"voters_accepted\":[\"a\",\"b\"]}");
	assert_string_equal(again->body, s->body);
	assert_int_equal(again->n_members, s->n_members);
	assert_int_equal(again->term, 1);
	assert_true(snapshot_same_master(s, again));
	assert_true(snapshot_same_members(s, again));
	assert_true(snapshot_same_voters(s, again));
	snapshot_free(s);
	snapshot_free(again);
}

static void no_master_however_it_is_said(void **state)
{
	static const char *const bodies[] = {
		"{\"master_node\":null}",
		"{\"version\":3}",
		"{\"cluster_manager_node\":null,\"version\":3}",
		"{\"nodes\":{}}",
		"{\"metadata\":{}}",
	};

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct snapshot *s = parse(bodies[i]), *again = stored(s->body);

		assert_null(s->master_id);
		assert_null(snapshot_master_name(s));
		assert_int_equal(s->term, -1);
		assert_int_equal(s->n_members, 0);
		assert_string_equal(s->body, again->body);
		assert_true(snapshot_same_master(s, again));
		snapshot_free(s);
		snapshot_free(again);
	}
}

static void opensearch_names_and_missing_roles(void **state)
{
	struct snapshot *s = parse(
		"{\"cluster_manager_node\":\"a\",\"nodes\":{"
		"\"a\":{\"name\":\"m1\",\"roles\":[\"cluster_manager\"]},"
		"\"b\":{\"name\":\"m2\"},\"c\":{\"name\":\"m3\"}},"
		"\"metadata\":{\"cluster_coordination\":{\"last_committed_config\":[\"b\"]}}}");

	(void)state;
	assert_string_equal(snapshot_master_name(s), "m1");
	assert_true(s->members[0].master_eligible);
	assert_true(s->members[1].master_eligible);
	assert_false(s->members[2].master_eligible);
	snapshot_free(s);
}

static void a_master_that_is_no_member_goes_by_its_id(void **state)
{
	struct snapshot *s = parse("{\"master_node\":\"xyz\"}");

	(void)state;
	assert_string_equal(snapshot_master_name(s), "xyz");
	snapshot_free(s);
}

static void what_is_no_cluster_state_is_refused(void **state)
{
	static const char *const bodies[] = {
		"",
		"null",
		"[]",
		"7",
		"{}",
		"{\"error\":{\"type\":\"master_not_discovered_exception\"},\"status\":503}",
		"{\"name\":\"n1\",\"cluster_uuid\":\"x\",\"version\":{\"number\":\"8.19.0\"}}",
		"{\"version\":1,\"version\":2}",
		"{\"version\":-1}",
		"{\"version\":99999999999999999999}",
		"{\"version\":1152921504606846976}",
		"{\"master_node\":7}",
		"{\"master_node\":\"a",
		"{\"nodes\":[7]}",
		"{\"nodes\":7}",
		"{\"nodes\":{\"a\":{}}}",
		"{\"nodes\":{\"a\":{\"name\":\"n\",\"roles\":[1]}}}",
		"{\"members\":[{\"name\":\"n\"}]}",
		"{\"version\":1,\"metadata\":{\"cluster_coordination\":{\"last_committed_config\":{"
		"}}}}",
		"{\"version\":1,\"metadata\":{\"cluster_coordination\":{\"voting_config_"
		"exclusions\":[1]}}}",
	};

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct err err = ERR_INIT;

		assert_null(snapshot_parse(bodies[i], strlen(bodies[i]), &err));
		assert_int_equal(err.code, ERR_ENV);
		assert_ptr_equal(strstr(err.text, "not a cluster state: "), err.text);
		assert_null(strchr(err.text, '\n'));
	}
}

/* A recording with such a name could not be read. */
static void names_and_ids_of_more_than_1000_bytes_are_refused(void **state)
{
	static const char *const around[][2] = {
		{"{\"master_node\":\"", "\"}"},
		{"{\"cluster_uuid\":\"", "\",\"version\":1}"},
		{"{\"nodes\":{\"a\":{\"name\":\"", "\"}}}"},
		{"{\"nodes\":{\"", "\":{\"name\":\"n\"}}}"},
		{"{\"nodes\":{\"a\":{\"name\":\"n\",\"roles\":[\"", "\"]}}}"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof around / sizeof *around; i++) {
		struct err err = ERR_INIT;
		char *fits = mem_printf("%s%01000d%s", around[i][0], 0, around[i][1]);
		char *too_long = mem_printf("%s%01001d%s", around[i][0], 0, around[i][1]);

		snapshot_free(parse(fits));
		assert_null(snapshot_parse(too_long, strlen(too_long), &err));
		assert_int_equal(err.code, ERR_ENV);
		free(fits);
		free(too_long);
	}
}

static void numbers_are_read_up_to_their_limits(void **state)
{
	static const struct {
		long long version;
		bool is_read;
	} rows[] = {{-1, false}, {0, true}, {LIMIT_INT - 1, true}, {LIMIT_INT, false}};

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		mem_auto char *body = mem_printf("{\"version\":%lld}", rows[i].version);
		struct snapshot *s = snapshot_parse(body, strlen(body), &(struct err)ERR_INIT);

		assert_int_equal(s != NULL, rows[i].is_read);
		if (s) {
			assert_int_equal(s->version, rows[i].version);
			assert_int_equal(s->term, -1);
		}
		snapshot_free(s);
	}
}

#define STORED(members, rest) "{\"members\":" members ",\"voters\":[\"a\"]" rest "}"
#define UNWATCHED(fields) STORED("[]", ",\"unwatched\":{" fields "}")

static void a_stored_body_must_be_canonical(void **state)
{
	static const struct {
		const char *body;
		long long n_listed; /* -1: it is refused */
	} rows[] = {
		{STORED("[{\"id\":\"a\",\"name\":\"n\",\"roles\":null}]", ""), 1},
		{STORED("[{\"id\":\"a\",\"name\":\"n\",\"roles\":[\"data\"]}]", ""), 1},
		{STORED("[{\"id\":\"a\",\"name\":\"n\",\"roles\":[1]}]", ""), -1},
		{STORED("[{\"id\":\"a\",\"name\":\"n\",\"roles\":\"data\"}]", ""), -1},
		{STORED("[{\"id\":\"a\",\"roles\":null}]", ""), -1},
		{STORED("[{\"name\":\"n\",\"roles\":null}]", ""), -1},
		{STORED("{}", ""), -1},
		{"{\"members\":[],\"voters\":[1]}", -1},
		{"{\"members\":[]}", -1},
		{UNWATCHED("\"n\":0,\"digest\":\"d\""), -1},
		{UNWATCHED("\"n\":1,\"digest\":\"d\""), 1},
		{UNWATCHED("\"n\":2147483647,\"digest\":\"d\""), INT32_MAX},
		{UNWATCHED("\"n\":2147483648,\"digest\":\"d\""), -1},
		{UNWATCHED("\"n\":1"), -1},
	};

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct snapshot *s = snapshot_parse_stored(rows[i].body, strlen(rows[i].body));

		assert_int_equal(s ? (long long)snapshot_n_listed(s) : -1, rows[i].n_listed);
		snapshot_free(s);
	}
}

static void exclusions_of_one_id_are_sorted_by_name(void **state)
{
	struct snapshot *s = parse("{\"metadata\":{\"cluster_coordination\":{"
				   "\"voting_config_exclusions\":["
				   "{\"node_id\":\"_absent_\",\"node_name\":\"b\"},"
				   "{\"node_id\":\"_absent_\",\"node_name\":\"a\"},"
				   "{\"node_id\":\"Z\",\"node_name\":\"c\"}]}}}");

	assert_non_null(strstr(s->body, "[{\"id\":\"Z\",\"name\":\"c\"},"
					"{\"id\":\"_absent_\",\"name\":\"a\"},"
					"{\"id\":\"_absent_\",\"name\":\"b\"}]"));
	snapshot_free(s);
}

static void set_keeps_one_of_each(void **state)
{
	struct snapshot_set *set = snapshot_set_new();
	VEC(struct snapshot *) first = {0};
	char body[64];

	(void)state;
	for (int i = 0; i < 1000; i++) {
		snprintf(body, sizeof body, "{\"version\":%d}", i);
		vec_push(&first, snapshot_set_take(set, parse(body)));
		assert_int_equal(first.v[i]->version, i);
	}
	for (int i = 0; i < 1000; i++) {
		snprintf(body, sizeof body, "{\"version\":%d,\"other\":1}", i);
		assert_ptr_equal(snapshot_set_take(set, parse(body)), first.v[i]);
	}
	assert_ptr_equal(snapshot_set_take(set, first.v[5]), first.v[5]);
	vec_done(&first);
	snapshot_set_free(set);
	snapshot_set_free(NULL);
	snapshot_free(NULL);
}

static void borrowed_members_give_the_same_body(void **state)
{
	json_auto_t *answer = json_loads(real, 0, NULL);
	struct err err = ERR_INIT;
	struct snapshot *like = snapshot_of_answer(answer, 7, "digest", &err), *whole, *borrowed;

	(void)state;
	json_object_set_new(answer, "master_node", json_string(",\"members\":[],\"state_uuid\":"));
	json_object_set_new(answer, "version", json_integer(7));
	whole = snapshot_of_answer(answer, 7, "digest", &err);
	json_object_del(answer, "nodes");
	borrowed = snapshot_with_members_of(answer, like, &err);
	snapshot_free(like);
	assert_string_equal(borrowed->body, whole->body);
	assert_true(snapshot_same_members(borrowed, whole));
	snapshot_free(whole);
	snapshot_free(borrowed);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_what_a_node_answers),
		cmocka_unit_test(borrowed_members_give_the_same_body),
		cmocka_unit_test(canonical_body_is_exact_and_is_read_again),
		cmocka_unit_test(no_master_however_it_is_said),
		cmocka_unit_test(opensearch_names_and_missing_roles),
		cmocka_unit_test(a_master_that_is_no_member_goes_by_its_id),
		cmocka_unit_test(what_is_no_cluster_state_is_refused),
		cmocka_unit_test(names_and_ids_of_more_than_1000_bytes_are_refused),
		cmocka_unit_test(numbers_are_read_up_to_their_limits),
		cmocka_unit_test(a_stored_body_must_be_canonical),
		cmocka_unit_test(exclusions_of_one_id_are_sorted_by_name),
		cmocka_unit_test(set_keeps_one_of_each),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
