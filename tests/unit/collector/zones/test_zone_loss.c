/* What tests/cli/before/zones.bats does not reach with its layouts: other servers, other
 * attributes, and rare losses. */
#include "collector/zones/zone_loss.h"
#include "tests/unit/unit.h"
#include <string.h>

/* The texts here have ' in place of ". */
static json_t *parse(const char *text)
{
	mem_auto char *copy = mem_strdup(text);
	json_t *json;

	if (!text)
		return NULL;
	for (char *c = strchr(copy, '\''); c; c = strchr(c, '\''))
		*c = '"';
	json = json_loads(copy, 0, NULL);
	assert_non_null(json);
	return json;
}

static void expect_zone(const char *attributes, const char *awareness, const char *expected)
{
	mem_auto char *state = mem_printf("{'nodes': {'1': {'attributes': {%s}}}}", attributes);
	mem_auto char *settings = mem_printf(
		"{'defaults': {'cluster': {'routing': {'allocation': {'awareness': {'attributes': "
		"['other']}}}}}, 'persistent': {'cluster': {'routing': {'allocation': "
		"{'awareness': {'attributes': %s}}}}}}",
		awareness);
	const struct plan plan = {0};
	struct layout layout;

	layout_init(&layout, &plan,
		    (struct layout_responses){.state = parse(state), .settings = parse(settings)});
	if (layout.zones.n)
		assert_string_equal(layout.zones.v[0], expected);
	else
		assert_non_null(strstr(layout.why_no_zones, expected));
	layout_done(&layout);
}

static void the_attribute_comes_from_awareness_or_from_its_name(void **state)
{
	expect_zone("'rack': 'r1', 'zone': 'z1', 'other': 'o1'", "'rack'", "r1");
	expect_zone("'region': 'eu', 'zone': 'z1'", "'region, zone'", "z1");
	expect_zone("'k8s_node_name': 'm1', 'rack_id': 'r1'", "['k8s_node_name', 'rack_id']", "r1");
	expect_zone("'k8s_node_name': 'm1'", "'k8s_node_name'", "have no zone attribute");
	expect_zone("'aws_availability_zone': 'z1'", "[]", "z1");
	expect_zone("'rack': 'r1'", "'rack_id'", "have no zone attribute");
	expect_zone("'fault_domain': 'f1', 'update_domain': 'u1'", "'fault_domain,update_domain'",
		    "awareness attributes are fault_domain and update_domain; choose one");
}

/* Like OpenSearch, it has no roles in its state. n4 has no zone, and n5 has left. */
static const char cluster[] =
	"{'cluster_manager_node': '1', 'nodes': {"
	"'1': {'name': 'n1', 'attributes': {'zone': 'a'}},"
	"'2': {'name': 'n2', 'attributes': {'zone': 'b'}},"
	"'3': {'name': 'n3', 'attributes': {'zone': 'c'}},"
	"'4': {'name': 'n4'}},"
	"'metadata': {'cluster_coordination': {'last_committed_config': [%s]}}}";

/* The whole sentences are in tests/cases/drills. */
static void expect_loss(const char *voters, const char *roles, const char *shards, const char *part)
{
	mem_auto char *state = mem_printf(cluster, voters);
	mem_auto char *routing = mem_printf("{'routing_table': {'indices': {%s}}}", shards);
	str_auto struct str text = STR_INIT;
	const struct plan plan = {0};
	struct layout layout;
	struct zone_loss loss;

	layout_init(&layout, &plan,
		    (struct layout_responses){.state = parse(state),
					      .roles = parse(roles),
					      .routing = parse(routing)});
	assert_string_equal(layout_master(&layout)->name, "n1");
	loss = zone_loss_of(&layout, "a");
	zone_loss_describe(&loss, &text);
	if (!strstr(text.s, part))
		fail_msg("'%s' lacks '%s'", text.s, part);
	zone_loss_done(&loss);
	layout_done(&layout);
}

static void a_quorum_is_not_always_enough(void **state)
{
	expect_loss(
		"'1', '2', '3'",
		"{'nodes': {'1': {'roles': ['master']}, '2': {'roles': ['master', 'voting_only']},"
		"'3': {'roles': ['master', 'voting_only']}}}",
		"", "no master, because all remaining voters are voting-only");
}

static void a_voter_that_has_left_does_not_stay(void **state)
{
	expect_loss("'1', '2', '5'", NULL, "", "because only 1 of 3 ");
}

#define INDEX(name, state, node)                                                                   \
	"'" name "': {'shards': {'0': [{'state': 'STARTED', 'node': '1'}, {'state': '" state       \
	"', 'node': '" node "'}]}}"

static void only_usable_copies_count(void **state)
{
	expect_loss("'1', '2', '3'", NULL,
		    INDEX(".security", "UNASSIGNED", "") "," INDEX(
			    "new", "INITIALIZING", "2") "," INDEX("moving", "RELOCATING",
								  "2") "," INDEX("rejoin-drill-1",
										 "UNASSIGNED", ""),
		    "2 of 3 voters remain, but indices new and .security would");
	expect_loss("'1', '2', '3'", NULL, INDEX("shop", "STARTED", "4"),
		    "if n4 is in another zone: 2 of 3 ");
}

#define SHARD(copies) "'shop': {'shards': {'0': [" copies "]}}"
#define COPY(node) "{'state': 'STARTED', 'node': '" node "', 'searchOnly': false}"
#define SEARCH_REPLICA(node) "{'state': 'STARTED', 'node': '" node "', 'searchOnly': true}"

static void a_search_replica_counts_only_without_a_primary(void **state)
{
	static const char voters[] = "'1', '2', '3'";

	expect_loss(voters, NULL, SHARD(COPY("1") "," SEARCH_REPLICA("2")), "index shop would");
	expect_loss(voters, NULL, SHARD(COPY("1") "," COPY("3") "," SEARCH_REPLICA("2")),
		    "is safe");
	expect_loss(voters, NULL, SHARD(COPY("2") "," SEARCH_REPLICA("1")), "is safe");
	expect_loss(voters, NULL, SHARD(SEARCH_REPLICA("1")), "index shop would");
	expect_loss(voters, NULL, SHARD(SEARCH_REPLICA("1") "," SEARCH_REPLICA("2")), "is safe");
}

static void expect_move(struct layout *layout, const char *third_voter, const char *expected)
{
	const char *first[] = {"n1", "n2", "n3"}, *later[] = {"n1", "n2", third_voter};
	const layout_names before = {first, 3, 3}, now = {later, 3, 3};
	str_auto struct str text = STR_INIT;

	assert_false(zone_loss_describe_move(layout, &before, &now, &text));
	assert_string_equal(text.s, expected);
}

static void a_moved_vote_is_not_called_safe_without_its_zone(void **state)
{
	static const char unknown[] = "the voting configuration now contains n4 instead of n3; not "
				      "all zones are known, so check "
				      "that none has a majority of the voters";
	mem_auto char *text = mem_printf(cluster, "'1', '2', '4'");
	const struct plan plan = {0};
	struct layout layout = {0};

	expect_move(&layout, "n4",
		    "the voting configuration now contains n4 instead of n3"); /* it has no zones */
	layout_init(&layout, &plan, (struct layout_responses){.state = parse(text)});
	expect_move(&layout, "n4", unknown);
	expect_move(&layout, "n3",
		    "the voting configuration changed, and again consists of n1, n2 and n3");
	layout_done(&layout);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_attribute_comes_from_awareness_or_from_its_name),
		cmocka_unit_test(a_quorum_is_not_always_enough),
		cmocka_unit_test(a_voter_that_has_left_does_not_stay),
		cmocka_unit_test(only_usable_copies_count),
		cmocka_unit_test(a_search_replica_counts_only_without_a_primary),
		cmocka_unit_test(a_moved_vote_is_not_called_safe_without_its_zone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
