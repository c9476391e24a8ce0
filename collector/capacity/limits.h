/* limits: what same_shard.host and the two settings total_shards_per_node mean for one loss. Pure.
 *
 * Whether such a limit stops a copy can depend on where the master puts the other copies. So first
 * call limits_add_shard for each lost shard, and then limits_judge. Only a limit that leaves a copy
 * without a node in every placement restricts the estimate. */
#ifndef REJOIN_COLLECTOR_CAPACITY_LIMITS_H
#define REJOIN_COLLECTOR_CAPACITY_LIMITS_H

#include "collector/capacity/allocation.h"

enum limit { LIMIT_SAME_HOST, LIMIT_OF_INDEX, LIMIT_OF_CLUSTER, N_LIMITS };
extern const char *const limits_names[N_LIMITS];

enum limit_effect {
	LIMIT_IS_IDLE,	/* It rules out no node for any copy. */
	LIMIT_MAY_BIND, /* It may rule out a node. */
	LIMIT_BINDS,	/* It leaves no node for some copy. */
};

struct limits {
	enum limit_effect effects[N_LIMITS]; /* after limits_judge */

	/* The rest is private. */
	const struct allocation *allocation;
	struct quota *quotas; /* one for each index, and then one for the cluster */
};

void limits_init(struct limits *limits, const struct allocation *allocation);
void limits_done(struct limits *limits);

/* False if none of the limits is set for this copy. */
bool limits_apply_to(const struct limits *limits, const struct storage_copy *copy);
/* Notes that n_copies copies of this copy's shard are to be rebuilt. The other rules allow `nodes`
 * beside these holders. */
void limits_add_shard(struct limits *limits, const struct storage_copy *copy, size_t n_copies,
		      const allocation_nodes *holders, const allocation_nodes *nodes);
void limits_judge(struct limits *limits);

/* Replaces *ret_nodes with those of the allowed nodes that no binding limit rules out. */
enum obstacle limits_list_nodes(const struct limits *limits, const struct storage_copy *copy,
				const allocation_nodes *holders, const allocation_nodes *allowed,
				allocation_nodes *ret_nodes);
/* Notes that the node has got this copy. */
void limits_count_copy(struct limits *limits, const struct storage_copy *copy, size_t node);

#endif
