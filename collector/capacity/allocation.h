/* allocation: the roles, attributes and settings that decide where a lost shard copy is rebuilt,
 * and how fast. allocation.c reads them from responses, and allowed.c applies them to a shard.
 * Pure. */
#ifndef REJOIN_COLLECTOR_CAPACITY_ALLOCATION_H
#define REJOIN_COLLECTOR_CAPACITY_ALLOCATION_H

#include "collector/capacity/quorum.h"
#include "collector/capacity/storage.h"
#include "lib/err.h"
#include <stdint.h>

/* The frozen tier is left out, because its nodes only cache what a repository has. */
enum tier { TIER_HOT, TIER_WARM, TIER_COLD, TIER_CONTENT, N_TIERS };
enum { ALL_TIERS = (1 << N_TIERS) - 1 };
extern const char *const allocation_tier_names[N_TIERS];
/* Returns the bits 1 << tier for a node's list of roles. */
unsigned allocation_tiers_of(const json_t *roles);

typedef VEC(size_t) allocation_nodes; /* indexes into storage.nodes */

struct allocation_node {
	const json_t *info;
	unsigned tiers; /* 0: it is no data node, or a frozen one */
	bool is_frozen;
	bool may_share_host;	 /* with another data node; set only with same_shard.host */
	json_t *filters;	 /* of its indices, on custom attributes; private */
	double rate_bytes_per_s; /* of recoveries; INFINITY: unlimited; NAN: not known */
	/* An index with an unassigned or initializing copy that this node may get, or NULL. */
	const char *pending_index;
};

/* A rule that rebuild.h does not model. It matters only if one of these nodes suits a lost copy. */
struct allocation_rule {
	char *name;
	bool *may_exclude; /* by node */
};
typedef VEC(struct allocation_rule) allocation_rules;

/* The allocation settings of an index. Indices with the same settings share one policy. */
struct allocation_policy {
	VEC(enum tier) preference; /* empty: any tier will do */
	bool *admits;		   /* by node: it passes the filters on custom attributes */
	json_t *filters;	   /* private */
	size_t max_copies;	   /* on one node; 0: there is no limit */
	allocation_rules other_rules;
};

/* An awareness attribute. Its values are called zones, and are numbered from 1, beginning with the
 * forced ones. */
struct allocation_awareness {
	size_t *zone_of_node; /* 0: it lacks the attribute, or holds no data */
	size_t n_zones, n_forced;
};

struct allocation_index {
	size_t policy; /* index into allocation.policies */
	struct {
		const struct storage_copy *v;
		size_t n;
	} copies;
	int64_t delay_us;
	/* With auto_expand_replicas, the cluster drops copies down to this number. 0: it does not.
	 */
	size_t least_copies;
	bool expands_to_all; /* Awareness does not apply then. */
	bool is_snapshot;    /* A searchable snapshot needs no other copy. */
	bool is_closed;
	bool is_frozen;		 /* Its copies are not stored on the nodes. */
	bool may_use_repository; /* Other nodes may not have to send its files. */
};

#define ALLOCATION_SAME_HOST "cluster.routing.allocation.same_shard.host"
#define ALLOCATION_CLUSTER_LIMIT "cluster.routing.allocation.total_shards_per_node"
#define ALLOCATION_INDEX_LIMIT "index.routing.allocation.total_shards_per_node"
#define ALLOCATION_MAX_SHARDS "cluster.max_shards_per_node"
#define ALLOCATION_NODE_FIELDS                                                                     \
	"nodes.*.name,nodes.*.roles,nodes.*.host,nodes.*.ip,nodes.*.attributes,"                   \
	"nodes.*.settings.cluster,nodes.*.settings.indices.recovery,"                              \
	"nodes.*.settings.node.bandwidth"
#define ALLOCATION_NODES_PATH "/_nodes/settings?filter_path=" ALLOCATION_NODE_FIELDS
#define ALLOCATION_SETTINGS_PATH                                                                   \
	"/_cluster/settings?include_defaults=true&filter_path="                                    \
	"*.cluster.routing.allocation.enable,"                                                     \
	"*.cluster.routing.allocation.disk,"                                                       \
	"*.cluster.routing.allocation.awareness,"                                                  \
	"*.cluster.routing.allocation.require,"                                                    \
	"*.cluster.routing.allocation.include,"                                                    \
	"*.cluster.routing.allocation.exclude,"                                                    \
	"*.cluster.routing.allocation.same_shard,"                                                 \
	"*.cluster.routing.allocation.unassigned,"                                                 \
	"*." ALLOCATION_CLUSTER_LIMIT ","                                                          \
	"*.cluster.routing.allocation.cluster_concurrent_rebalance,"                               \
	"*.cluster.routing.rebalance.enable,"                                                      \
	"*." ALLOCATION_MAX_SHARDS ","                                                             \
	"*.indices.recovery"

/* Each response may be NULL. The first two must outlive the allocation. */
struct allocation_responses {
	const json_t *state;	       /* node_api_state_path */
	const json_t *nodes;	       /* /_nodes/settings */
	const json_t *settings;	       /* /_cluster/settings, after settings_use_master */
	const json_t *metadata;	       /* node_api_rebuild_rules_path */
	const json_t *routing;	       /* ROUTING_PATH, for inactive copies and search replicas */
	const char *product, *version; /* of the node that has responded */
};

struct allocation {
	const struct storage *storage;
	const json_t *state, *infos;   /* the responses `state` and `nodes` */
	struct allocation_node *nodes; /* in the order of storage->nodes */
	VEC(struct allocation_index) indices;
	VEC(struct allocation_policy) policies;
	/* These three are in the order of storage->copies. */
	size_t *index_of_copy;
	bool *is_counted; /* Otherwise see response_is_extra_search_replica. */
	size_t *n_wanted; /* the counted copies of its shard, including those that are not active */
	VEC(struct allocation_awareness) awareness;
	enum watermark_mode watermarks;
	bool balances_bytes; /* Otherwise the master balances only the number of shards. */
	bool has_unassigned_copies;
	size_t n_open_copies;	    /* that count against cluster.max_shards_per_node */
	double max_shards_per_node; /* NAN: not known */
	size_t max_copies;	    /* of all indices on one node; 0: there is no limit */
	bool separates_hosts;	    /* same_shard.host */
	bool hides_attributes;
	unsigned desired_tiers;	      /* These keep their indices even without a node. */
	allocation_rules other_rules; /* of the cluster */
};

/* ERR_ENV if a member of the cluster state is missing from `nodes`. Without its roles and settings,
 * not even the list of data nodes is known. */
int allocation_check_members(const json_t *state, const json_t *nodes, struct err *err);
/* Returns the name of a data node that is missing from these statistics, or NULL. */
const char *allocation_find_silent_node(const json_t *nodes, const json_t *statistics);
/* Calls storage_init, or storage_init_without_sizes if a data node has not reported its sizes. */
void allocation_read_storage(struct allocation_responses responses, json_t *shards,
			     const json_t *disks, struct storage *ret_storage);

void allocation_init(struct allocation *allocation, const struct storage *storage,
		     struct allocation_responses responses);
void allocation_done(struct allocation *allocation);

static inline const struct allocation_index *
allocation_index_of(const struct allocation *allocation, const struct storage_copy *copy)
{
	size_t index = allocation->index_of_copy[copy - allocation->storage->copies.v];

	return &allocation->indices.v[index];
}

static inline bool allocation_counts_copy(const struct allocation *allocation,
					  const struct storage_copy *copy)
{
	return allocation->is_counted[copy - allocation->storage->copies.v];
}

/* Returns how many counted copies of this copy's shard are active. */
size_t allocation_count_active(const struct allocation *allocation,
			       const struct storage_copy *copy);

enum same_host { HOSTS_DIFFER, HOST_MAY_BE_SAME, HOST_IS_SAME };
enum same_host allocation_compare_hosts(const struct allocation *allocation, size_t node,
					size_t other);
/* Says whether the others could elect a master without this node. */
enum quorum allocation_quorum_without(const struct allocation *allocation, size_t node);
/* True if `other` shares a tier with the node, and no filter of the node's indices on a custom
 * attribute excludes it. This groups nodes; it does not say where a copy may go. */
bool allocation_is_peer(const struct allocation *allocation, size_t node, size_t other);

/* ---- allowed.c ------------------------------------------------------------------------------- */

/* Finds the nodes that may take a shard copy while some nodes are down. It ignores the disks. */
struct allowed {
	const struct allocation *allocation;
	bool *is_down; /* by node */

	/* The rest is private. */
	unsigned tiers;		    /* that still have a node */
	size_t *n_zones;	    /* by awareness attribute */
	allocation_nodes *suitable; /* by policy; filled on demand */
	bool *is_holder;	    /* by node */
};

/* The rule that leaves no node for a copy. */
enum obstacle {
	OBSTACLE_NONE,
	OBSTACLE_TIER,
	OBSTACLE_FILTER,
	OBSTACLE_SAME_SHARD,
	OBSTACLE_AWARENESS,
	/* limits.h finds these. */
	OBSTACLE_SAME_HOST,
	OBSTACLE_INDEX_LIMIT,
	OBSTACLE_CLUSTER_LIMIT,
};

void allowed_init(struct allowed *allowed, const struct allocation *allocation,
		  const allocation_nodes *down);
void allowed_done(struct allowed *allowed);

/* Returns the nodes of the first preferred tier that still has one or is desired, if they pass the
 * filters. */
const allocation_nodes *allowed_list_suitable(struct allowed *allowed, size_t policy);
/* Returns how many copies of this copy's shard the cluster would keep. */
size_t allowed_count_wanted(struct allowed *allowed, const struct storage_copy *copy);
/* Replaces *ret_holders with the remaining nodes that have an active, counted copy of that
 * shard. */
void allowed_list_holders(const struct allowed *allowed, const struct storage_copy *copy,
			  allocation_nodes *ret_holders);
/* Replaces *ret_nodes with the nodes that may take one more copy beside these holders. */
enum obstacle allowed_list_nodes(struct allowed *allowed, const struct storage_copy *copy,
				 const allocation_nodes *holders, allocation_nodes *ret_nodes);

#endif
