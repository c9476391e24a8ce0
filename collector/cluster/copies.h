/* copies: compares the shard copies of two routing tables (ROUTING_PATH), shard by shard. Pure.
 *
 * Totals would not do, because the application creates and deletes indices, and changes their
 * replicas, during a trial. */
#ifndef REJOIN_COLLECTOR_CLUSTER_COPIES_H
#define REJOIN_COLLECTOR_CLUSTER_COPIES_H

#include "schema/track/track.h"
#include <jansson.h>

struct shard_counts {
	int64_t n, n_active, n_initializing, n_relocating;
};
/* Counts the copies of one shard. copies is NULL if the table lacks the shard. */
struct shard_counts copies_count(const json_t *copies);
/* Counts the copies that a table assigns to the node with this id. routing may be NULL. */
int64_t copies_count_on_node(const json_t *routing, const char *id);

/* True if a shard of this index of a table has its copies in use only on the nodes with these ids.
 */
bool copies_has_shard_only_on(const json_t *index, const json_t *ids);

/* The names belong to the later table. */
struct copies_change {
	int64_t n_before;	/* copies that were in use */
	int64_t n_lost;		/* those of them that are not, although their shard wants them */
	const char *lost_index; /* the first one that has such a copy; NULL: none has */
	bool is_recovering;	/* one of these copies is on its way back */
	bool is_any_copying;	/* Any copy at all is initializing or relocating. */

	/* Copies that the application has added may not be in use yet. This is the health that they
	 * alone would give the cluster, and the first index that is so bad. */
	enum health added_health;
	const char *added_index;
};

/* If either table is NULL, nothing has changed. */
struct copies_change copies_compare(const json_t *before, const json_t *after);

/* Returns index -> shard -> its copies that are in use, which is small enough to be recorded. */
json_t *copies_pack(const json_t *routing);
/* Returns a table with only those copies. It shows the same losses as the original one. */
json_t *copies_unpack(json_t *packed);

#endif
