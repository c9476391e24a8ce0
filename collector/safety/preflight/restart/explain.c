/* explain: asks the master whether the shard copies of a node could come back. A copy that may not
 * remain on its node stays there while no other node can take it, and health stays green. Once the
 * node has left, that copy is never allocated again.
 *
 * The API explains one copy per request, so this asks about one copy of each kind. It knows no
 * allocation rule. A request that fails never refuses a fault. */
#include "collector/cluster/api/node_api.h"
#include "collector/cluster/api/response.h"
#include "collector/safety/preflight/restart/checker.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include <stdlib.h>
#include <string.h>

#define COPIES_PATH ROUTING_PATH ",routing_table.indices.*.shards.*.primary"
#define EXPLAIN_PATH                                                                               \
	"/_cluster/allocation/explain?filter_path=current_state,can_remain_on_current_node,"       \
	"can_remain_decisions,can_move_to_other_node,node_allocation_decisions.node_decision,"     \
	"node_allocation_decisions.deciders,node_allocation_decisions.node_name"

enum { MAX_FAILURES = 5, FEW_INDICES = 16 };
enum { BAD_REQUEST = 400, NOT_FOUND = 404 };

/* A family is the copies on one node whose indices have the same routing settings and as many
 * replicas. Its kinds differ in the number of shards, and in the nodes with the other copies. */
struct sample {
	const struct checker_node *node;
	const char *index;
	int shard;
	bool is_primary;
	size_t family, kind; /* numbered as they are found; the kind within its family */
};

struct sampler {
	VEC(struct sample) samples;
	json_t *targets;  /* the index in checker.nodes, by node id */
	json_t *families; /* {"number": N, "kinds": {...}}, by a text that describes the family */
};

/* ---- which copies to ask about --------------------------------------------------------------- */

static void add_if_new(struct sampler *sampler, struct sample sample, const char *family_key,
		       const char *kind_key)
{
	json_t *family = json_object_get(sampler->families, family_key), *kinds;

	if (!family) {
		family = json_build("{s:i, s:{}}", "number",
				    (int)json_object_size(sampler->families), "kinds");
		json_set_new(sampler->families, family_key, family);
	}
	kinds = json_object_get(family, "kinds");
	if (json_object_get(kinds, kind_key))
		return;
	sample.family = (size_t)json_integer_value(json_object_get(family, "number"));
	sample.kind = json_object_size(kinds);
	json_set_new(kinds, kind_key, json_true());
	vec_push(&sampler->samples, sample);
}

/* Returns NULL for a shard with only one active copy. That comes back as the primary, which no
 * rule keeps from its node. The caller frees the text. */
static char *describe_kind(const json_t *copies, size_t n_shards)
{
	str_auto struct str text = STR_INIT;
	const json_t *copy;
	size_t i, n_active = 0;

	str_addf(&text, "%zu", n_shards);
	json_array_foreach (copies, i, copy) {
		n_active += response_is_copy_active(copy);
		str_addf(&text, " %s", json_text_or_empty(copy, "node"));
	}
	return n_active > 1 ? str_take(&text) : NULL;
}

static void sample_index(const struct checker *checker, struct sampler *sampler, const char *name,
			 json_t *shards, const char *rules)
{
	const json_t *copies, *copy;
	const char *number;
	size_t i;

	json_object_foreach (shards, number, copies) {
		mem_auto char *kind = describe_kind(copies, json_object_size(shards));

		if (!kind)
			continue;
		json_array_foreach (copies, i, copy) {
			const char *id = json_text_or_empty(copy, "node");
			const json_t *target = json_object_get(sampler->targets, id);
			struct sample sample = {.index = name,
						.shard = (int)strtol(number, NULL, 10)};
			mem_auto char *family = NULL;

			/* A copy that is relocating has found another node. */
			if (!target || !str_same(json_text_at(copy, "state"), "STARTED"))
				continue;
			sample.node = &checker->nodes.v[json_integer_value(target)];
			sample.is_primary = json_is_true(json_object_get(copy, "primary"));
			family = mem_printf("%s %zu %s", id, json_array_size(copies), rules);
			add_if_new(sampler, sample, family, kind);
		}
	}
}

/* Without the settings, every index counts as different. The caller frees the text. */
static char *describe_rules(const json_t *metadata, const char *name)
{
	const json_t *index = json_object_get(json_at(metadata, "metadata.indices"), name);
	json_t *routing = json_at(index, "settings.index.routing");

	if (!metadata)
		return mem_strdup(name);
	return json_is_object(routing) ? json_compact(json_incref(routing)) : mem_strdup("");
}

/* Every family gets a request before any gets its second. */
static int compare_samples(const void *one, const void *other)
{
	const struct sample *a = one, *b = other;

	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	return (a->family > b->family) - (a->family < b->family);
}

static void choose_samples(const struct checker *checker, struct sampler *sampler, json_t *indices)
{
	const struct plan_process *asked = &checker_node_to_ask(checker)->host->process;
	mem_auto char *path = node_api_routing_rules_path(asked->product, asked->version);
	struct response metadata = {0};
	const json_t *index;
	const char *name;

	/* The node has to serialize all mappings for this, which is not worth it for a few indices.
	 */
	if (json_object_size(indices) > FEW_INDICES)
		metadata = checker_ask_once(checker, path, NULL);
	json_object_foreach (indices, name, index) {
		mem_auto char *rules = describe_rules(metadata.json, name);

		if (!response_is_probe_index(name))
			sample_index(checker, sampler, name, json_object_get(index, "shards"),
				     rules);
	}
	if (sampler->samples.n)
		qsort(sampler->samples.v, sampler->samples.n, sizeof(struct sample),
		      compare_samples);
	response_done(&metadata);
}

/* ---- what the master says -------------------------------------------------------------------- */

static bool is_refusal(const json_t *decision)
{
	return str_same(json_text_at(decision, "decision"), "NO");
}

/* shards_check_allocation judges the cluster's setting, which a runbook changes on purpose. Only
 * the master's explanation tells it from the setting of an index, or from one in the master's own
 * file. */
static bool is_by_known_setting(struct checker *checker, const json_t *decision)
{
	static const char name[] = RESPONSE_ALLOCATION_ENABLE;
	const char *value =
		response_setting(checker_ask(checker, REQUEST_SETTINGS)->json, name).text;
	mem_auto char *setting = value ? mem_printf("%s=%s", name, value) : NULL;

	return setting && strcasestr(json_text_or_empty(decision, "explanation"), setting);
}

/* Would this other node take the copy once the cluster's setting is reset? */
static bool waits_only_for_setting(struct checker *checker, const json_t *node)
{
	const json_t *decision;
	size_t i, n_refusals = 0;

	json_array_foreach (json_object_get(node, "deciders"), i, decision) {
		if (!is_refusal(decision))
			continue;
		if (!is_by_known_setting(checker, decision))
			return false;
		n_refusals++;
	}
	return n_refusals > 0;
}

static bool would_take_copy(struct checker *checker, const json_t *node)
{
	return !str_same(json_text_at(node, "node_decision"), "no") ||
	       waits_only_for_setting(checker, node);
}

/* can_move_to_other_node also says "no" if a move is only throttled, so each node counts too. */
static bool is_copy_stuck(struct checker *checker, const json_t *explanation)
{
	const char *can_move = json_text_at(explanation, "can_move_to_other_node");
	const json_t *node;
	size_t i;

	if (can_move && !str_same(can_move, "no"))
		return false;
	json_array_foreach (json_object_get(explanation, "node_allocation_decisions"), i, node)
		if (would_take_copy(checker, node))
			return false;
	return str_same(json_text_at(explanation, "can_remain_on_current_node"), "no");
}

static void report_stuck_copy(struct checker *checker, const struct sample *sample,
			      const json_t *explanation)
{
	const char *reason = "the master gives no reason";
	const json_t *decision;
	size_t i;

	json_array_foreach (json_object_get(explanation, "can_remain_decisions"), i, decision)
		if (is_refusal(decision))
			reason = json_text_or_empty(decision, "explanation");
	checker_report(checker, FINDING_RISK, sample->node,
		       "a copy of shard %d of index %s is not allowed on its node (%s), and no "
		       "other node can take it",
		       sample->shard, sample->index, reason);
}

/* A copy may remain where it is while allocation is disabled for its index, so only the decisions
 * for the other nodes show that. Returns the master's reason; NULL: allocation is enabled. */
static const char *find_disabled_allocation(struct checker *checker, const json_t *explanation)
{
	const json_t *nodes = json_object_get(explanation, "node_allocation_decisions"), *decision;
	size_t i;

	json_array_foreach (json_object_get(json_array_get(nodes, 0), "deciders"), i, decision)
		if (str_same(json_text_at(decision, "decider"), "enable") && is_refusal(decision) &&
		    !is_by_known_setting(checker, decision))
			return json_text_or_empty(decision, "explanation");
	return NULL;
}

static void judge_copy(struct checker *checker, const struct sample *sample,
		       const json_t *explanation)
{
	const char *disabled = find_disabled_allocation(checker, explanation);

	if (is_copy_stuck(checker, explanation))
		report_stuck_copy(checker, sample, explanation);
	else if (disabled)
		checker_report(checker, FINDING_RISK, sample->node,
			       "a copy of index %s cannot be allocated anywhere (%s)",
			       sample->index, disabled)
			->remedy = mem_strdup("set it to 'all'");
}

static struct response ask_about(const struct checker *checker, const struct sample *sample)
{
	mem_auto char *body = json_compact(
		json_build("{s:s, s:i, s:b, s:s}", "index", sample->index, "shard", sample->shard,
			   "primary", sample->is_primary, "current_node", sample->node->id));

	return checker_ask_once(checker, EXPLAIN_PATH, body);
}

void explain_list_other_nodes(struct checker *checker, const struct checker_node *node,
			      const struct storage_copy *copy, plan_texts *ret_names)
{
	struct sample sample = {.node = node,
				.index = copy->index,
				.shard = copy->shard,
				.is_primary = copy->is_primary};
	struct response response = ask_about(checker, &sample);
	const json_t *other;
	size_t i;

	json_array_foreach (json_object_get(response.json, "node_allocation_decisions"), i, other)
		if (would_take_copy(checker, other))
			vec_push(ret_names, mem_strdup(json_text_or_empty(other, "node_name")));
	response_done(&response);
}

static bool has_finding(const struct checker *checker, const struct checker_node *node)
{
	vec_for (finding, &checker->findings)
		if (finding->node == node)
			return true;
	return false;
}

static void ask_about_samples(struct checker *checker, const struct sampler *sampler)
{
	int64_t deadline_us = clock_us() + EXPLAIN_LIMIT_US;
	mem_auto char *failure = NULL;
	int n_requests = 0, n_failures = 0;

	vec_for (sample, &sampler->samples) {
		struct response response;
		bool may_go_on = true;

		if (has_finding(checker, sample->node))
			continue;
		if (n_requests == EXPLAIN_MAX_REQUESTS || clock_us() > deadline_us) {
			checker_report(
				checker, FINDING_UNCHECKED, NULL,
				"rejoin has asked about only %d of %zu kinds of shard copies",
				n_requests, sampler->samples.n);
			break;
		}
		n_requests++;
		response = ask_about(checker, sample);
		judge_copy(checker, sample, response.json);
		if (!response.json) {
			free(failure);
			failure = mem_strdup(response.why_not);
			n_failures++;
			/* The copy may have just moved, or its index may have been deleted. */
			may_go_on = response.status == BAD_REQUEST || response.status == NOT_FOUND;
		}
		response_done(&response);
		if (!may_go_on || n_failures == MAX_FAILURES)
			break;
	}
	if (failure)
		checker_report(checker, FINDING_UNCHECKED, NULL, "%s", failure);
	if (n_requests && !checker->findings.n)
		checker_report(checker, FINDING_FINE, NULL,
			       "the master reports no shard copy that is stuck on its node");
}

/* ---- the check ------------------------------------------------------------------------------- */

static void check_targets(struct checker *checker, struct sampler *sampler)
{
	struct response routing = checker_ask_once(checker, COPIES_PATH, NULL);

	if (routing.json) {
		choose_samples(checker, sampler, response_routed_indices(routing.json));
		ask_about_samples(checker, sampler);
	} else {
		checker_report(checker, FINDING_UNCHECKED, NULL, "%s", routing.why_not);
	}
	response_done(&routing);
}

void explain_check(struct checker *checker)
{
	json_auto_t *targets = json_object(), *families = json_object();
	struct sampler sampler = {.targets = targets, .families = families};

	vec_for (node, &checker->nodes)
		if (node->may_be_hit && node->id && shards_may_hold_replicas(node))
			json_set_new(targets, node->id, json_integer(node - checker->nodes.v));
	if (!json_object_size(targets))
		return;
	if (!checker->moment.has_master) {
		checker_report(checker, FINDING_UNCHECKED, NULL, CHECKER_NO_MASTER);
		return;
	}
	check_targets(checker, &sampler);
	vec_done(&sampler.samples);
}
