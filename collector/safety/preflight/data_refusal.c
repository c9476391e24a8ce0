/* The reasons not to keep a node down for a rebuild. Each function returns the cause and the way
 * out, or NULL. The plan refuses pods, and the gate refuses a yellow cluster. */
#include "collector/cluster/api/response.h"
#include "collector/safety/preflight/data_choice.h"
#include "collector/safety/preflight/ready_lines.h"
#include "lib/format/json.h"
#include <strings.h>

#define INDEX_ALLOCATION "index.routing.allocation.enable"
#define INDEX_REBALANCING "index.routing.rebalance.enable"
#define NO_PROBES "remove probe.write and probe.search"
#define OTHER_NODE "choose another node with factors.node"

static const char *setting_of(const struct data_choice *choice, const char *name)
{
	return response_setting(choice->inputs.settings, name).text;
}

/* ---- settings -------------------------------------------------------------------------------- */

static char *refuse_disabled_allocation(const struct data_choice *choice)
{
	const char *value = response_disabled_allocation(choice->inputs.settings);

	if (!value)
		return NULL;
	return mem_printf("%s is '%s', so no replica would be rebuilt; set it to 'all'%s",
			  RESPONSE_ALLOCATION_ENABLE, value,
			  choice->session->plan->hooks.before_stop
				  ? ", and do not change it in hooks.before_stop"
				  : "");
}

static char *refuse_disabled_rebalancing(const struct data_choice *choice)
{
	static const struct {
		const char *name, *off;
	} switches[] = {{"cluster.routing.rebalance.enable", "none"},
			{"cluster.routing.allocation.cluster_concurrent_rebalance", "0"}};

	for (size_t i = 0; i < sizeof switches / sizeof *switches; i++) {
		const char *value = setting_of(choice, switches[i].name);

		if (value && strcasecmp(value, switches[i].off) == 0)
			return mem_printf("%s is '%s', so %s would stay empty after its return; "
					  "reset that setting, or " DATA_REFUSAL_ESTIMATE,
					  switches[i].name, value, choice->node->name);
	}
	return NULL;
}

static const char *metadata_of(const struct data_choice *choice, const struct storage_copy *copy,
			       const char *path)
{
	const json_t *indices = json_at(choice->inputs.metadata, "metadata.indices");

	return json_text_at(json_object_get(indices, copy->index), path);
}

/* An index can have each of these two switches for itself. */
static char *refuse_switches_of_indices(const struct data_choice *choice)
{
	bool may_any_return = false;

	vec_for (copy, &choice->node->copies) {
		const char *allocation = metadata_of(choice, *copy, "settings." INDEX_ALLOCATION);
		const char *rebalancing = metadata_of(choice, *copy, "settings." INDEX_REBALANCING);

		if (allocation && strcasecmp(allocation, "all") != 0)
			return mem_printf(INDEX_ALLOCATION
					  " is '%s' for index %s, so its replicas "
					  "would not be rebuilt; set it to 'all', or " OTHER_NODE,
					  allocation, (*copy)->index);
		if (!rebalancing || strcasecmp(rebalancing, "none") != 0)
			may_any_return = true;
	}
	if (may_any_return)
		return NULL;
	return mem_printf(INDEX_REBALANCING
			  " is 'none' for every index on %s, so it would stay "
			  "empty after its return; reset that setting, or " DATA_REFUSAL_ESTIMATE,
			  choice->node->name);
}

static char *refuse_too_many_shards(const struct data_choice *choice)
{
	mem_auto char *cause = NULL;

	if (!choice->rebuild.open_shards.is_reached)
		return NULL;
	cause = rebuild_describe_open_shards(&choice->inputs.allocation, &choice->rebuild);
	return mem_printf("%s meanwhile; raise that setting, or " DATA_REFUSAL_ESTIMATE, cause);
}

/* ---- the node's copies ----------------------------------------------------------------------- */

struct only_copies {
	size_t n_indices;  /* with such a copy on the chosen node */
	const char *index; /* the first of them */
	json_t *holders;   /* Its keys are the ids of all nodes with such a copy. */
};

/* Unlike the storage, the routing table has rejoin's own indices, and the replicas of a new index
 * that are not active yet. */
static void find_only_copies(const struct data_choice *choice, struct only_copies *found)
{
	const char *name, *number;
	json_t *index, *copies;

	json_object_foreach (response_routed_indices(choice->inputs.routing), name, index) {
		bool is_on_node = false;

		json_object_foreach (json_object_get(index, "shards"), number, copies) {
			json_auto_t *counted = response_counted_copies(copies);
			const char *holder = json_text_at(json_array_get(counted, 0), "node");

			if (json_array_size(counted) != 1 || !holder)
				continue;
			json_set_new(found->holders, holder, json_true());
			is_on_node |= str_same(holder, choice->node->id);
		}
		if (is_on_node && !found->index)
			found->index = name;
		found->n_indices += is_on_node;
	}
}

static char *refuse_only_copy(const struct data_choice *choice)
{
	json_auto_t *holders = json_object();
	struct only_copies found = {.holders = holders};
	const char *alternative = DATA_REFUSAL_ESTIMATE;

	find_only_copies(choice, &found);
	if (!found.index)
		return NULL;
	vec_for (node, &choice->inputs.storage.nodes)
		if (data_choice_is_candidate(choice, node) && !json_object_get(holders, node->id))
			alternative = OTHER_NODE;
	if (found.n_indices > 1)
		return mem_printf("%s holds the only copy of shards of %zu indices (for example "
				  "%s), so health would be red; %s, or %s",
				  choice->node->name, found.n_indices, found.index,
				  response_is_probe_index(found.index) ? NO_PROBES : "add replicas",
				  alternative);
	return mem_printf(
		"%s holds the only copy of a shard of index %s, so health would be red; %s, or %s",
		choice->node->name, found.index,
		response_is_probe_index(found.index) ? NO_PROBES : "add a replica", alternative);
}

static bool has_node_with_receivers(const struct data_choice *choice)
{
	bool is_found = false;

	vec_for (node, &choice->inputs.storage.nodes) {
		struct rebuild rebuild;

		if (is_found || !data_choice_is_candidate(choice, node))
			continue;
		rebuild = data_choice_estimate(choice, node);
		is_found = rebuild.rebuilt.n && !rebuild.without_node.n &&
			   !quorum_is_lost(rebuild.quorum);
		rebuild_done(&rebuild);
	}
	return is_found;
}

static char *refuse_lack_of_nodes(const struct data_choice *choice)
{
	if (!choice->rebuild.without_node.n)
		return NULL;
	return mem_printf(
		"without %s, a shard copy of index %s cannot be rebuilt, because %s; health would "
		"stay yellow, so add a node that can take it%s",
		choice->node->name, choice->rebuild.without_node.index,
		rebuild_describe_obstacle(choice->rebuild.obstacle),
		has_node_with_receivers(choice) ? ", or " OTHER_NODE : "");
}

static char *refuse_nothing_to_rebuild(const struct data_choice *choice)
{
	if (choice->rebuild.rebuilt.n)
		return NULL;
	return mem_printf("%s holds no shard copy that the cluster would rebuild; " OTHER_NODE,
			  choice->node->name);
}

/* ---- space ----------------------------------------------------------------------------------- */

static char *refuse_lack_of_space(const struct data_choice *choice)
{
	mem_auto char *cause = NULL;

	if (!data_choice_knows_space(choice) || choice->rebuild.receivers.lacking_bytes <= 0)
		return NULL;
	if (choice->session->plan->allow[ALLOW_UNASSIGNED_SHARDS])
		return NULL;
	cause = rebuild_describe_space(&choice->inputs.allocation, &choice->rebuild);
	return mem_printf("%s, so " DATA_REFUSAL_SPACE_RISK
			  "; free some space, or accept the risk with allow: [unassigned_shards]%s",
			  cause, ready_note_on_accepting(choice->session));
}

/* Neither the watermarks nor rejoin would notice that such a disk fills up. */
static char *refuse_virtual_disks(const struct data_choice *choice)
{
	mem_auto char *cause = NULL;

	if (!choice->rebuild.receivers.virtual_disk_nodes.n)
		return NULL;
	if (choice->session->plan->allow[ALLOW_UNASSIGNED_SHARDS])
		return NULL;
	cause = rebuild_describe_virtual_disks(&choice->inputs.allocation, &choice->rebuild);
	return mem_printf("%s, so " DATA_REFUSAL_VIRTUAL_RISK "; check that space yourself, and "
			  "accept the risk with allow: [unassigned_shards]%s",
			  cause, ready_note_on_accepting(choice->session));
}

char *data_refusal_find(const struct data_choice *choice)
{
	/* Those that a plan can lift come last, so that their advice works. */
	static char *(*const rules[])(const struct data_choice *choice) = {
		refuse_disabled_allocation,  refuse_only_copy,
		refuse_lack_of_nodes,	     refuse_nothing_to_rebuild,
		refuse_disabled_rebalancing, refuse_switches_of_indices,
		refuse_too_many_shards,	     data_time_refuse,
		refuse_lack_of_space,	     refuse_virtual_disks,
	};
	char *refusal = NULL;

	for (size_t i = 0; i < sizeof rules / sizeof *rules && !refusal; i++)
		refusal = rules[i](choice);
	return refusal;
}
