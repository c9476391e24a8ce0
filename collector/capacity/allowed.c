/* The servers' rules for tiers, filters, copies of the same shard, and awareness. */
#include "collector/capacity/allocation.h"
#include <sys/param.h>

/* ---- the remaining nodes --------------------------------------------------------------------- */

/* A zone counts if it is forced, or as long as it has a data node of any tier. */
static size_t count_zones(const struct allowed *allowed,
			  const struct allocation_awareness *awareness)
{
	mem_auto bool *is_counted = mem_alloc((awareness->n_zones + 1) * sizeof *is_counted);
	size_t n = awareness->n_forced;

	for (size_t i = 0; i < allowed->allocation->storage->nodes.n; i++) {
		size_t zone = awareness->zone_of_node[i];

		if (allowed->is_down[i] || zone <= awareness->n_forced || is_counted[zone])
			continue;
		is_counted[zone] = true;
		n++;
	}
	return n;
}

void allowed_init(struct allowed *allowed, const struct allocation *allocation,
		  const allocation_nodes *down)
{
	size_t n_nodes = allocation->storage->nodes.n;

	*allowed = (struct allowed){
		.allocation = allocation,
		.is_down = mem_alloc(n_nodes * sizeof(bool)),
		.n_zones = mem_alloc(allocation->awareness.n * sizeof(size_t)),
		.suitable = mem_alloc(allocation->policies.n * sizeof(allocation_nodes)),
		.is_holder = mem_alloc(n_nodes * sizeof(bool))};
	vec_for (node, down)
		allowed->is_down[*node] = true;
	for (size_t i = 0; i < n_nodes; i++)
		if (!allowed->is_down[i])
			allowed->tiers |= allocation->nodes[i].tiers;
	for (size_t i = 0; i < allocation->awareness.n; i++)
		allowed->n_zones[i] = count_zones(allowed, &allocation->awareness.v[i]);
}

void allowed_done(struct allowed *allowed)
{
	for (size_t i = 0; i < allowed->allocation->policies.n; i++)
		vec_done(&allowed->suitable[i]);
	free(allowed->suitable);
	free(allowed->is_down);
	free(allowed->n_zones);
	free(allowed->is_holder);
}

/* ---- the rules for an index ------------------------------------------------------------------ */

/* Returns the bits of the tiers to use, or 0 if the index has no node in them. */
static unsigned choose_tiers(const struct allowed *allowed, size_t policy)
{
	const struct allocation_policy *rules = &allowed->allocation->policies.v[policy];

	vec_for (tier, &rules->preference)
		if ((allowed->tiers | allowed->allocation->desired_tiers) & 1U << *tier)
			return allowed->tiers & 1U << *tier;
	return rules->preference.n ? 0 : allowed->tiers;
}

const allocation_nodes *allowed_list_suitable(struct allowed *allowed, size_t policy)
{
	const struct allocation *allocation = allowed->allocation;
	const bool *admits = allocation->policies.v[policy].admits;
	allocation_nodes *nodes = &allowed->suitable[policy];
	unsigned tiers = choose_tiers(allowed, policy);

	if (nodes->n)
		return nodes;
	for (size_t i = 0; i < allocation->storage->nodes.n; i++)
		if (!allowed->is_down[i] && (allocation->nodes[i].tiers & tiers) && admits[i])
			vec_push(nodes, i);
	return nodes;
}

size_t allowed_count_wanted(struct allowed *allowed, const struct storage_copy *copy)
{
	const struct allocation *allocation = allowed->allocation;
	const struct allocation_index *index = allocation_index_of(allocation, copy);
	size_t n_wanted = allocation->n_wanted[copy - allocation->storage->copies.v];
	size_t n_suitable = allowed_list_suitable(allowed, index->policy)->n;

	if (!index->least_copies)
		return n_wanted;
	return MIN(n_wanted, MAX(n_suitable, index->least_copies));
}

/* ---- the rules for a shard ------------------------------------------------------------------- */

void allowed_list_holders(const struct allowed *allowed, const struct storage_copy *copy,
			  allocation_nodes *ret_holders)
{
	ret_holders->n = 0;
	vec_for (other, &copy->of_shard)
		if (!allowed->is_down[other->node] &&
		    allocation_counts_copy(allowed->allocation, other))
			vec_push(ret_holders, other->node);
}

static void list_all_but_holders(struct allowed *allowed, const allocation_nodes *nodes,
				 const allocation_nodes *holders, allocation_nodes *ret_nodes)
{
	size_t n = 0;

	vec_reserve(ret_nodes, nodes->n);
	vec_for (holder, holders)
		allowed->is_holder[*holder] = true;
	vec_for (node, nodes)
		if (!allowed->is_holder[*node])
			ret_nodes->v[n++] = *node;
	vec_for (holder, holders)
		allowed->is_holder[*holder] = false;
	ret_nodes->n = n;
}

/* No zone gets more than its share of the copies, rounded up. A node without a zone gets none. */
static void remove_full_zones(const struct allowed *allowed, size_t attribute, size_t n_copies,
			      const allocation_nodes *holders, allocation_nodes *nodes)
{
	const size_t *zone_of = allowed->allocation->awareness.v[attribute].zone_of_node;
	size_t n_kept = 0;

	vec_for (node, nodes) {
		size_t n_in_zone = 0;

		vec_for (holder, holders)
			n_in_zone += zone_of[*holder] == zone_of[*node];
		if (zone_of[*node] && n_in_zone * allowed->n_zones[attribute] < n_copies)
			nodes->v[n_kept++] = *node;
	}
	nodes->n = n_kept;
}

enum obstacle allowed_list_nodes(struct allowed *allowed, const struct storage_copy *copy,
				 const allocation_nodes *holders, allocation_nodes *ret_nodes)
{
	const struct allocation_index *index = allocation_index_of(allowed->allocation, copy);
	const allocation_nodes *suitable = allowed_list_suitable(allowed, index->policy);

	list_all_but_holders(allowed, suitable, holders, ret_nodes);
	if (!suitable->n)
		return choose_tiers(allowed, index->policy) ? OBSTACLE_FILTER : OBSTACLE_TIER;
	if (!ret_nodes->n)
		return OBSTACLE_SAME_SHARD;
	if (index->expands_to_all)
		return OBSTACLE_NONE;
	for (size_t i = 0; i < allowed->allocation->awareness.n; i++)
		remove_full_zones(allowed, i, allowed_count_wanted(allowed, copy), holders,
				  ret_nodes);
	return ret_nodes->n ? OBSTACLE_NONE : OBSTACLE_AWARENESS;
}
