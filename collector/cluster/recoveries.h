/* recoveries: works out the amounts of a trial from the cluster's responses. Pure.
 *
 * A server only shows the last recovery of each copy that still exists. So this module is given
 * the list before the fault and several times after it, and remembers each recovery. It knows one
 * by its shard, its node and the start time that this node reports, so no clocks are compared.
 *
 * Only indices that existed before the fault count, and not those of the probes. A function that
 * takes a response returns false if that is not what a server sends. */
#ifndef REJOIN_COLLECTOR_CLUSTER_RECOVERIES_H
#define REJOIN_COLLECTOR_CLUSTER_RECOVERIES_H

#include "schema/types/amount.h"
#include <jansson.h>
#include <stdint.h>

/* Unlike /_stats, this needs no privileges on indices. Each node adds its total of documents, which
 * tells a cluster without shards from a server that does not know the request. */
#define RECOVERIES_COPIES_PATH                                                                     \
	"/_nodes/stats/indices/docs,store?level=shards&timeout=4s&filter_path=_nodes.failed,"      \
	"nodes.*.name,nodes.*.indices.docs.count,nodes.*.indices.shards.*.*.routing.state,"        \
	"nodes.*.indices.shards.*.*.routing.primary,nodes.*.indices.shards.*.*.docs.count,"        \
	"nodes.*.indices.shards.*.*.store.size_in_bytes"
/* The columns are index, shard, target node, start, type, stage, and the bytes that were received,
 * that must be received, and that the copy has in all. */
#define RECOVERIES_LIST_PATH                                                                       \
	"/_cat/recovery?format=json&bytes=b&expand_wildcards=all"                                  \
	"&h=i,s,tnode,start_millis,ty,st,br,b,tb"

/* Begin with {0}. */
struct recoveries {
	json_t *copies; /* before the fault: index -> "SHARD/NODE" -> bytes; NULL: not known */
	int64_t n_documents, n_copies, held_bytes;

	json_t *old;	  /* key -> whether it had finished, of each one before the fault; NULL: not
			     known */
	bool was_moving;  /* one of these was still running */
	json_t *seen;	  /* key -> the last row of each later recovery; NULL: no list was added */
	json_t *n_listed; /* index -> its rows in the last list */
	bool is_running;  /* one of the later recoveries was, in the last list */

	/* A cluster may always be moving something, so a trial awaits only the later recoveries
	 * that were first listed before it set this. */
	bool awaits_no_more;
	bool is_awaited_running; /* in the last list */
	int64_t awaited_bytes;	 /* that these have received */
};

void recoveries_done(struct recoveries *recoveries); /* leaves it {0} */

/* Before the fault, call these two in this order. */
bool recoveries_set_copies(struct recoveries *recoveries, json_t *response);
bool recoveries_set_old(struct recoveries *recoveries, const json_t *list);
/* The old recoveries that were still running count as later ones from now on. */
void recoveries_adopt_running(struct recoveries *recoveries);
/* After the fault. */
bool recoveries_add(struct recoveries *recoveries, const json_t *list);
/* Forgets the recoveries, so that only what the cluster held is known. */
void recoveries_forget(struct recoveries *recoveries);

/* Elasticsearch leaves out the indices that a role may not monitor, and does not say so. Returns
 * one that the last list lacks, or NULL. Some system indices are never listed, so these only count
 * if the list has nothing. */
const char *recoveries_unlisted_index(const struct recoveries *recoveries);
/* True if the last list has fewer copies of an index than there were before the fault. An index
 * that is missing from routed_indices was deleted. That may be NULL. */
bool recoveries_lack_copies(const struct recoveries *recoveries, const json_t *routed_indices);
bool recoveries_had_copies_on(const struct recoveries *recoveries, const char *node_name);
/* True if a node has got a copy of a shard that it did not have before the fault. */
bool recoveries_have_moved(const struct recoveries *recoveries);
/* True if a recovery had not finished when it was last listed. */
bool recoveries_have_unfinished(const struct recoveries *recoveries);
/* True if files were copied to a node that had the shard before, and this was over by the first
 * list. The copy may then have come back from another node, where its recovery was never listed. */
bool recoveries_may_hide_detour(const struct recoveries *recoveries);

/* Fills in all amounts; -1: not known. */
void recoveries_sum(const struct recoveries *recoveries, int64_t ret_amounts[N_AMOUNTS]);

#endif
