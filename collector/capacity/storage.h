/* storage: which node holds which shard copies, how large these are, and on which file systems they
 * lie. Pure. Only active copies count, and not those of rejoin's test indices. */
#ifndef REJOIN_COLLECTOR_CAPACITY_STORAGE_H
#define REJOIN_COLLECTOR_CAPACITY_STORAGE_H

#include "collector/capacity/watermark.h"
#include "lib/vec.h"

/* Unlike /_cat/shards, this needs no privileges on indices. */
#define STORAGE_SHARD_STATS_WITH(parameters)                                                       \
	"/stats/indices/store?level=shards" parameters "&filter_path=_nodes.failed,nodes.*.name,"  \
	"nodes.*.indices.shards.*.*.routing.state,nodes.*.indices.shards.*.*.routing.primary,"     \
	"nodes.*.indices.shards.*.*.store.size_in_bytes"
#define STORAGE_SHARD_STATS STORAGE_SHARD_STATS_WITH("&timeout=8s")
#define STORAGE_SHARDS_PATH "/_nodes" STORAGE_SHARD_STATS
#define STORAGE_DISKS_PATH "/_nodes/stats/fs?filter_path=nodes.*.name,nodes.*.fs.data"

struct storage_copy {
	char *index;
	int shard;
	bool is_primary;
	size_t node; /* index into storage.nodes */
	double bytes;
	/* All copies of this shard, including this one. They are adjacent in storage.copies. */
	struct {
		const struct storage_copy *v;
		size_t n;
	} of_shard;
	const struct storage_copy *incoming; /* an initializing copy of this shard, or NULL */
};

struct storage_node {
	char *name, *id; /* The name comes first, for str_order. */
	VEC(const struct storage_copy *) copies;
	double bytes; /* of these copies */
	/* One index into storage.disks for each data directory, the emptiest first. If the node has
	 * not reported all of them, this is empty. */
	VEC(size_t) disks;
	bool has_virtual_disk; /* It has no disks then; see struct disk. */
};

struct storage {
	VEC(struct storage_node) nodes; /* sorted by name */
	VEC(struct storage_copy) copies;
	VEC(struct storage_copy) incoming; /* These are initializing, and have no of_shard. */
	VEC(struct disk) disks; /* A file system is listed once, even if nodes share it. */
	bool is_complete;	/* Every node has reported the size of each of its copies. */
};

/* Reads the responses to STORAGE_SHARDS_PATH, /_nodes/stats/fs and /_cluster/settings. Each may be
 * NULL. The last two must outlive the storage. */
void storage_init(struct storage *storage, const json_t *shards, const json_t *disks,
		  const json_t *settings);
/* Reads the responses to /_nodes and ROUTING_PATH instead. The result knows no primaries, is not
 * complete, and knows of the disks only which are virtual. */
void storage_init_without_sizes(struct storage *storage, const json_t *nodes, const json_t *routing,
				const json_t *disks);
void storage_done(struct storage *storage);

/* A virtual disk counts too, because asking again would not bring another answer. */
static inline bool storage_has_reported_disks(const struct storage_node *node)
{
	return node->disks.n || node->has_virtual_disk;
}

/* Returns NULL if there is no such node, or if the name is NULL. */
const struct storage_node *storage_node_named(const struct storage *storage, const char *name);
/* Returns any copy of this shard, or NULL. */
const struct storage_copy *storage_find_copy(const struct storage *storage, const char *index,
					     int shard);

#endif
