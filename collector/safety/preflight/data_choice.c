#include "collector/safety/preflight/data_choice.h"
#include "collector/capacity/settings.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/node_api.h"
#include "collector/cluster/api/response.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include <math.h>
#include <string.h>

/* For the indices' settings, a node unpacks every mapping, which takes seconds per 1,000 indices.
 */
#define LIMIT_US (60 * US_PER_S)
#define MOVES_PATH "/_cluster/health?local=true&filter_path=relocating_shards"
#define SETTINGS_PATH                                                                              \
	ALLOCATION_SETTINGS_PATH ",*.cluster.routing.rebalance.enable,"                            \
				 "*.cluster.routing.allocation.cluster_concurrent_rebalance,"      \
				 "*.cluster.max_shards_per_node"

/* ---- asking ---------------------------------------------------------------------------------- */

/* Does nothing after an error. */
static json_t *ask_needed(const struct session *s, const char *url, const char *path,
			  struct err *err)
{
	json_t *json = NULL;

	if (err->code)
		return NULL;
	if (ask(s->loop, s->http, url, path, NULL, LIMIT_US, &json, err) == ERR_ENV)
		err_wrap(err, "GET %.*s", (int)strcspn(path, "?"), path);
	return json;
}

static json_t *ask_optional(const struct session *s, const char *url, const char *path,
			    struct err *err)
{
	json_t *json = err->code ? NULL : ask_json(s->loop, s->http, url, path, LIMIT_US);

	if (loop_interrupted(s->loop))
		err_set(err, ERR_INTERRUPTED, "interrupted");
	return json;
}

static void ask_for_rules(struct data_choice *choice, const struct driver_node *asked,
			  struct err *err)
{
	mem_auto char *rules_path = node_api_rebuild_rules_path(asked->product, asked->version);
	mem_auto char *path = mem_printf("%s,metadata.indices.*.state", rules_path);
	json_auto_t *health = NULL;

	allocation_check_members(choice->state, choice->nodes, err);
	/* The slow request comes first, so that the other responses are fresh. */
	choice->metadata = ask_needed(choice->session, asked->http_url, path, err);
	choice->settings = ask_needed(choice->session, asked->http_url, SETTINGS_PATH, err);
	settings_use_master(choice->settings, choice->nodes, response_master_id(choice->state));
	health = ask_optional(choice->session, asked->http_url, MOVES_PATH, err);
	choice->n_moving = json_integer_value(json_at(health, "relocating_shards"));
	choice->disks = ask_optional(choice->session, asked->http_url, STORAGE_DISKS_PATH, err);
}

struct allocation_responses data_choice_responses(const struct data_choice *choice)
{
	return (struct allocation_responses){.nodes = choice->nodes,
					     .settings = choice->settings,
					     .metadata = choice->metadata,
					     .routing = choice->routing};
}

/* The statistics leave out a node that is overloaded. A cluster that never reports them is drilled
 * with a warning, but one incomplete response must not lift the checks of space and time. */
static void require_earlier_statistics(const struct data_choice *choice, struct err *err)
{
	struct plan_cluster *cluster = &choice->session->plan->clusters.v[choice->session->cluster];
	enum plan_statistics reported = STATISTICS_NONE;

	if (choice->storage.is_complete)
		reported = data_choice_knows_space(choice) ? STATISTICS_DISKS : STATISTICS_SIZES;
	if (reported < cluster->statistics)
		err_set(err, ERR_ENV,
			"not every node reported its %s this time; wait until GET /_nodes/stats "
			"lists "
			"all nodes again",
			reported == STATISTICS_NONE ? "shard sizes" : "disks");
	else
		cluster->statistics = reported;
}

int data_choice_ask(const struct session *s, int node, struct data_choice **ret_choice,
		    struct err *err)
{
	const struct driver_node *asked = &s->driver->nodes.v[node];
	mem_auto char *state_path = node_api_state_path(asked->product, asked->version);
	struct data_choice *choice = mem_alloc(sizeof *choice);
	json_auto_t *shards = NULL;

	choice->session = s;
	choice->state = ask_needed(s, asked->http_url, state_path, err);
	if (!response_master_id(choice->state))
		err_set(err, ERR_ENV, "%s reports that the cluster has no master", asked->name);
	choice->nodes = ask_needed(s, asked->http_url, ALLOCATION_NODES_PATH, err);
	if (s->plan->awaits_rebuild)
		ask_for_rules(choice, asked, err);
	shards = ask_optional(s, asked->http_url, STORAGE_SHARDS_PATH, err);
	choice->routing = ask_needed(s, asked->http_url, ROUTING_PATH, err);
	allocation_read_storage(data_choice_responses(choice), shards, choice->disks,
				&choice->storage);
	allocation_init(&choice->allocation, &choice->storage, data_choice_responses(choice));
	if (s->plan->awaits_rebuild)
		require_earlier_statistics(choice, err);

	*ret_choice = err->code ? NULL : choice;
	if (err->code)
		data_choice_free(choice);
	if (err->code == ERR_ENV)
		err_wrap(err, "cannot choose a data node");
	return err->code;
}

void data_choice_free(struct data_choice *choice)
{
	if (!choice)
		return;
	rebuild_done(&choice->rebuild);
	allocation_done(&choice->allocation);
	storage_done(&choice->storage);
	json_decref(choice->state);
	json_decref(choice->nodes);
	json_decref(choice->routing);
	json_decref(choice->settings);
	json_decref(choice->metadata);
	json_decref(choice->disks);
	free(choice);
}

/* ---- choosing -------------------------------------------------------------------------------- */

bool data_choice_is_candidate(const struct data_choice *choice, const struct storage_node *node)
{
	if (!node->copies.n || !choice->allocation.nodes[node - choice->storage.nodes.v].tiers)
		return false;
	return driver_find_node(choice->session->driver, node->name) >= 0;
}

static bool is_larger(const struct storage_node *a, const struct storage_node *b)
{
	return a->bytes != b->bytes ? a->bytes > b->bytes : a->copies.n > b->copies.n;
}

static char *pick_largest(struct data_choice *choice)
{
	const struct storage_node *master = NULL;

	vec_for (node, &choice->storage.nodes) {
		if (!data_choice_is_candidate(choice, node))
			continue;
		if (str_same(node->id, response_master_id(choice->state)))
			master = node;
		else if (!choice->node || is_larger(node, choice->node))
			choice->node = node;
	}
	if (choice->node)
		return NULL;
	if (master)
		return mem_printf("the target data spares the elected master %s, and no other "
				  "watched node holds a shard; to stop it, set factors.node",
				  master->name);
	return mem_strdup("the target data finds no watched node with shards outside the frozen "
			  "tier; create an index first, or choose another target");
}

static char *pick_named(struct data_choice *choice, const char *name)
{
	const struct storage_node *named = storage_node_named(&choice->storage, name);
	vec_auto VEC(const char *) others = {0};
	struct str text = STR_INIT;

	if (named && driver_find_node(choice->session->driver, name) >= 0) {
		choice->node = named;
		return NULL;
	}
	if (named)
		return mem_printf("factors.node: %s is not in the plan; add it to cluster.sizes",
				  name);
	vec_for (node, &choice->storage.nodes)
		if (data_choice_is_candidate(choice, node))
			vec_push(&others, node->name);
	str_addf(&text, "factors.node: the cluster has no node named '%.100s'%s", name,
		 others.n ? "; its shards are on " : "");
	ready_add_list(&text, others.v, others.n);
	return str_take(&text);
}

static bool is_vote_needed(const struct data_choice *choice)
{
	const json_t *voters = response_voter_ids(choice->state);
	int n_voters = (int)json_array_size(voters);

	return json_has_text(voters, choice->node->id) && n_voters - 1 < plan_quorum(n_voters);
}

struct rebuild data_choice_estimate(const struct data_choice *choice,
				    const struct storage_node *node)
{
	return rebuild_estimate_node(&choice->allocation, (size_t)(node - choice->storage.nodes.v));
}

char *data_choice_pick(struct data_choice *choice, const char *name)
{
	char *refusal;

	choice->node = NULL;
	refusal = name ? pick_named(choice, name) : pick_largest(choice);
	if (!choice->node)
		return refusal;
	if (is_vote_needed(choice))
		return mem_printf("the cluster would lose its quorum without %s; choose another "
				  "node with factors.node",
				  choice->node->name);
	if (!choice->session->plan->awaits_rebuild)
		return NULL;
	rebuild_done(&choice->rebuild);
	choice->rebuild = data_choice_estimate(choice, choice->node);
	return data_refusal_find(choice);
}

/* ---- questions ------------------------------------------------------------------------------- */

bool data_choice_knows_space(const struct data_choice *choice)
{
	for (size_t i = 0; i < choice->storage.nodes.n; i++)
		if (choice->allocation.nodes[i].tiers && !choice->storage.nodes.v[i].disks.n)
			return false;
	return choice->storage.is_complete;
}

bool data_choice_knows_time(const struct data_choice *choice)
{
	return choice->storage.is_complete && isfinite(choice->rebuild.most_rate);
}

bool data_choice_holds_index(const struct data_choice *choice, const char *index)
{
	const json_t *copies, *copy;
	const char *number;
	size_t i;

	json_object_foreach (response_routed_shards(choice->routing, index), number, copies) {
		json_array_foreach (copies, i, copy)
			if (str_same(json_text_at(copy, "node"), choice->node->id))
				return true;
	}
	return false;
}
