/* allocation: the roles, attributes and settings that decide where a lost shard copy is rebuilt,
 * and how fast. It only reads responses; rebuild.h does the arithmetic. Pure. */
#ifndef REJOIN_COLLECTOR_CAPACITY_ALLOCATION_H
#define REJOIN_COLLECTOR_CAPACITY_ALLOCATION_H

#include "collector/capacity/storage.h"
#include <stdint.h>

/* The frozen tier is left out, because its nodes only cache what a repository has. */
enum tier { TIER_HOT, TIER_WARM, TIER_COLD, TIER_CONTENT, N_TIERS };
enum { ALL_TIERS = (1 << N_TIERS) - 1 };
extern const char *const allocation_tier_names[N_TIERS];
/* Returns the bits 1 << tier for a node's list of roles. */
unsigned allocation_tiers_of(const json_t *roles);

struct allocation_node {
	unsigned tiers; /* 0: it is no data node */
	const json_t *attributes;
	json_t *filters;	 /* of its indices, on custom attributes; private */
	double rate_bytes_per_s; /* of recoveries; INFINITY: unlimited; NAN: not known */
};

struct allocation_index {
	int64_t delay_us;
	/* With auto_expand_replicas, the cluster drops copies down to this number. 0: it does not.
	 */
	size_t least_copies;
	bool is_snapshot;	 /* A searchable snapshot needs no other copy. */
	bool is_frozen;		 /* Its copies are not stored on the nodes. */
	bool may_use_repository; /* Other nodes may not have to send its files. */
	VEC(char *) other_rules; /* its settings that rebuild.h does not model */
};

#define ALLOCATION_NODE_FIELDS                                                                     \
	"nodes.*.attributes,nodes.*.settings.indices.recovery,nodes.*.settings.node.bandwidth"
#define ALLOCATION_SETTINGS_PATH                                                                   \
	"/_cluster/settings?include_defaults=true&filter_path="                                    \
	"*.cluster.routing.allocation.enable,"                                                     \
	"*.cluster.routing.allocation.disk,"                                                       \
	"*.cluster.routing.allocation.awareness,"                                                  \
	"*.cluster.routing.allocation.require,"                                                    \
	"*.cluster.routing.allocation.include,"                                                    \
	"*.cluster.routing.allocation.exclude,"                                                    \
	"*.cluster.routing.allocation.same_shard,"                                                 \
	"*.cluster.routing.allocation.total_shards_per_node,"                                      \
	"*.indices.recovery"

/* The responses must outlive the allocation. */
struct allocation_responses {
	const json_t *nodes;	/* /_nodes/settings */
	const json_t *settings; /* /_cluster/settings, with the defaults */
	const json_t *metadata; /* node_api_rebuild_rules_path */
};

struct allocation {
	const struct storage *storage;
	struct allocation_node *nodes; /* in the order of storage->nodes */
	VEC(struct allocation_index) indices;
	size_t *index_of_copy; /* in the order of storage->copies */
	VEC(char *) awareness; /* the names of these attributes */
	enum watermark_mode watermarks;
	VEC(char *) other_rules; /* the cluster's settings that rebuild.h does not model */
};

void allocation_init(struct allocation *allocation, const struct storage *storage,
		     struct allocation_responses responses);
void allocation_done(struct allocation *allocation);

const struct allocation_index *allocation_index_of(const struct allocation *allocation,
						   const struct storage_copy *copy);
/* Below, a node is an index into storage->nodes. This returns NULL if it lacks the attribute. */
const char *allocation_attribute(const struct allocation *allocation, size_t node,
				 const char *name);
/* True if `other` shares a tier with the node, and no filter of the node's indices on a custom
 * attribute excludes it. */
bool allocation_is_peer(const struct allocation *allocation, size_t node, size_t other);

#endif
