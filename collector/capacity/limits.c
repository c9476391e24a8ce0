#include "collector/capacity/limits.h"
#include "lib/str.h"
#include <sys/param.h>

const char *const limits_names[N_LIMITS] = {
	[LIMIT_SAME_HOST] = ALLOCATION_SAME_HOST,
	[LIMIT_OF_INDEX] = ALLOCATION_INDEX_LIMIT,
	[LIMIT_OF_CLUSTER] = ALLOCATION_CLUSTER_LIMIT,
};

/* The copies that count against a limit on one node. */
struct tally {
	size_t n_staying; /* including those that the estimate has placed */
	size_t n_moving;  /* These may be on their way to the node, or away from it. */
	size_t n_offered; /* lost copies that the other rules allow there */
};

/* The limit total_shards_per_node of one index, or of the cluster. */
struct quota {
	size_t max_copies;
	struct tally *nodes; /* NULL unless the limit is set, and applies to a lost copy */
	size_t n_lost;
	bool binds;
};

static size_t index_number(const struct limits *limits, const struct storage_copy *copy)
{
	return limits->allocation->index_of_copy[copy - limits->allocation->storage->copies.v];
}

static struct quota *cluster_quota(const struct limits *limits)
{
	return &limits->quotas[limits->allocation->indices.n];
}

static size_t max_copies_of_index(const struct limits *limits, const struct storage_copy *copy)
{
	const struct allocation *allocation = limits->allocation;

	return allocation->policies.v[allocation_index_of(allocation, copy)->policy].max_copies;
}

static void note_effect(struct limits *limits, enum limit limit, enum limit_effect effect)
{
	limits->effects[limit] = MAX(limits->effects[limit], effect);
}

void limits_init(struct limits *limits, const struct allocation *allocation)
{
	*limits = (struct limits){
		.allocation = allocation,
		.quotas = mem_alloc((allocation->indices.n + 1) * sizeof *limits->quotas)};
}

void limits_done(struct limits *limits)
{
	for (size_t i = 0; i <= limits->allocation->indices.n; i++)
		free(limits->quotas[i].nodes);
	free(limits->quotas);
}

bool limits_apply_to(const struct limits *limits, const struct storage_copy *copy)
{
	return limits->allocation->separates_hosts || limits->allocation->max_copies ||
	       max_copies_of_index(limits, copy);
}

/* ---- same_shard.host ------------------------------------------------------------------------- */

static enum same_host compare_with_holders(const struct limits *limits, size_t node,
					   const allocation_nodes *holders)
{
	enum same_host closest = HOSTS_DIFFER;

	if (!limits->allocation->nodes[node].may_share_host)
		return HOSTS_DIFFER;
	vec_for (holder, holders) {
		enum same_host same = allocation_compare_hosts(limits->allocation, node, *holder);

		closest = MAX(closest, same);
	}
	return closest;
}

/* False if a copy may leave its host, or if this index may be exempt from the rule. */
static bool are_hosts_certain(const struct limits *limits, const struct storage_copy *copy)
{
	return !copy->incoming && !allocation_index_of(limits->allocation, copy)->expands_to_all;
}

static enum limit_effect judge_hosts(const struct limits *limits, const struct storage_copy *copy,
				     size_t n_copies, const allocation_nodes *holders,
				     const allocation_nodes *nodes)
{
	bool gets_other_holders = n_copies > 1 || copy->incoming;
	enum limit_effect effect = LIMIT_IS_IDLE;
	size_t n_excluded = 0;

	vec_for (node, nodes) {
		enum same_host same = compare_with_holders(limits, *node, holders);

		n_excluded += same == HOST_IS_SAME;
		if (same != HOSTS_DIFFER)
			effect = LIMIT_MAY_BIND;
		if (gets_other_holders && limits->allocation->nodes[*node].may_share_host)
			effect = LIMIT_MAY_BIND;
	}
	if (are_hosts_certain(limits, copy) && nodes->n - n_excluded < n_copies)
		return LIMIT_BINDS;
	return effect;
}

static void remove_same_hosts(const struct limits *limits, const allocation_nodes *holders,
			      allocation_nodes *nodes)
{
	size_t n_kept = 0;

	vec_for (node, nodes)
		if (compare_with_holders(limits, *node, holders) != HOST_IS_SAME)
			nodes->v[n_kept++] = *node;
	nodes->n = n_kept;
}

/* ---- total_shards_per_node ------------------------------------------------------------------- */

static void count_held_copy(struct quota *quota, const struct storage_copy *copy)
{
	if (copy->incoming)
		quota->nodes[copy->node].n_moving++;
	else
		quota->nodes[copy->node].n_staying++;
}

static void init_cluster_quota(struct limits *limits)
{
	const struct storage *storage = limits->allocation->storage;
	struct quota *quota = cluster_quota(limits);

	if (quota->nodes || !limits->allocation->max_copies)
		return;
	quota->max_copies = limits->allocation->max_copies;
	quota->nodes = mem_alloc(storage->nodes.n * sizeof *quota->nodes);
	vec_for (copy, &storage->copies)
		count_held_copy(quota, copy);
	vec_for (incoming, &storage->incoming)
		quota->nodes[incoming->node].n_moving++;
}

static void init_index_quota(struct limits *limits, const struct storage_copy *lost)
{
	const struct storage *storage = limits->allocation->storage;
	const struct allocation_index *index = allocation_index_of(limits->allocation, lost);
	struct quota *quota = &limits->quotas[index_number(limits, lost)];

	if (quota->nodes || !max_copies_of_index(limits, lost))
		return;
	quota->max_copies = max_copies_of_index(limits, lost);
	quota->nodes = mem_alloc(storage->nodes.n * sizeof *quota->nodes);
	vec_for (copy, &index->copies)
		count_held_copy(quota, copy);
	vec_for (incoming, &storage->incoming)
		if (str_same(incoming->index, lost->index))
			quota->nodes[incoming->node].n_moving++;
}

static size_t count_free_places(const struct quota *quota, size_t node)
{
	return quota->max_copies - MIN(quota->max_copies, quota->nodes[node].n_staying);
}

static void offer_copies(struct quota *quota, size_t n_copies, const allocation_nodes *nodes)
{
	size_t n_open = 0;

	if (!quota->nodes)
		return;
	quota->n_lost += n_copies;
	vec_for (node, nodes) {
		quota->nodes[*node].n_offered++;
		n_open += count_free_places(quota, *node) > 0;
	}
	quota->binds |= n_open < n_copies;
}

/* The limit binds if one shard has no open node, or if all nodes together lack places. */
static void judge_quota(struct limits *limits, enum limit limit, struct quota *quota)
{
	size_t n_places = 0;

	if (!quota->nodes)
		return;
	for (size_t i = 0; i < limits->allocation->storage->nodes.n; i++) {
		const struct tally *tally = &quota->nodes[i];
		size_t n_free = count_free_places(quota, i);

		n_places += MIN(n_free, tally->n_offered);
		if (tally->n_offered && tally->n_offered + tally->n_moving > n_free)
			note_effect(limits, limit, LIMIT_MAY_BIND);
	}
	quota->binds |= n_places < quota->n_lost;
	if (quota->binds)
		note_effect(limits, limit, LIMIT_BINDS);
}

static void remove_full_nodes(const struct quota *quota, allocation_nodes *nodes)
{
	size_t n_kept = 0;

	if (!quota->binds)
		return;
	vec_for (node, nodes)
		if (count_free_places(quota, *node))
			nodes->v[n_kept++] = *node;
	nodes->n = n_kept;
}

/* ---- all limits ------------------------------------------------------------------------------ */

void limits_add_shard(struct limits *limits, const struct storage_copy *copy, size_t n_copies,
		      const allocation_nodes *holders, const allocation_nodes *nodes)
{
	if (limits->allocation->separates_hosts)
		note_effect(limits, LIMIT_SAME_HOST,
			    judge_hosts(limits, copy, n_copies, holders, nodes));
	init_index_quota(limits, copy);
	offer_copies(&limits->quotas[index_number(limits, copy)], n_copies, nodes);
	init_cluster_quota(limits);
	offer_copies(cluster_quota(limits), n_copies, nodes);
}

void limits_judge(struct limits *limits)
{
	for (size_t i = 0; i < limits->allocation->indices.n; i++)
		judge_quota(limits, LIMIT_OF_INDEX, &limits->quotas[i]);
	judge_quota(limits, LIMIT_OF_CLUSTER, cluster_quota(limits));
}

enum obstacle limits_list_nodes(const struct limits *limits, const struct storage_copy *copy,
				const allocation_nodes *holders, const allocation_nodes *allowed,
				allocation_nodes *ret_nodes)
{
	ret_nodes->n = 0;
	vec_for (node, allowed)
		vec_push(ret_nodes, *node);
	if (limits->effects[LIMIT_SAME_HOST] == LIMIT_BINDS && are_hosts_certain(limits, copy))
		remove_same_hosts(limits, holders, ret_nodes);
	if (!ret_nodes->n)
		return OBSTACLE_SAME_HOST;
	remove_full_nodes(&limits->quotas[index_number(limits, copy)], ret_nodes);
	if (!ret_nodes->n)
		return OBSTACLE_INDEX_LIMIT;
	remove_full_nodes(cluster_quota(limits), ret_nodes);
	return ret_nodes->n ? OBSTACLE_NONE : OBSTACLE_CLUSTER_LIMIT;
}

void limits_count_copy(struct limits *limits, const struct storage_copy *copy, size_t node)
{
	struct quota *of_index = &limits->quotas[index_number(limits, copy)];

	if (of_index->nodes)
		of_index->nodes[node].n_staying++;
	if (cluster_quota(limits)->nodes)
		cluster_quota(limits)->nodes[node].n_staying++;
}
