/* watched: chooses the nodes that are polled in a large cluster.
 *
 * A recording has room for 128 nodes of a cluster. Up to that size, a drill watches every node. Of
 * a larger cluster it watches the master-eligible nodes, the zones that it may take and a few
 * others, and only these can be targets. They become the hosts of the plan's cluster, so drivers,
 * trials and heal know no others. The rest is known from their answers: see roster_tracker.h. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_WATCHED_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_WATCHED_H

#include "collector/plan/plan.h"
#include "lib/net/http.h"
#include "schema/store/store.h"
#include "schema/types/interval.h"

static inline bool watched_is_large(size_t n_nodes)
{
	return n_nodes > TRACK_MAX_NODES;
}

/* For a survey, which has found the *n hosts: if the cluster is large, frees those that need not be
 * watched, and moves the others up. Those of given stay, if there is room for all of them. ERR_ENV
 * if rejoin cannot work with a cluster of this size. */
int watched_narrow(struct plan_host *hosts, size_t *n, const struct plan_cluster *given,
		   struct err *err);

/* ERR_USAGE if the plan lists more than 128 hosts, and needs all to be watched. Asks nobody. */
int watched_check_plan(const struct plan *plan, int cluster, struct err *err);

/* Asks the hosts, whose names are known, how many nodes their cluster has. If it is large, or if
 * the plan only watches, that becomes its n_nodes. Of more than 128 hosts, only the watched ones
 * stay; if the plan takes a zone, that is left to zone_check_choose_hosts. ERR_ENV or ERR_USAGE if
 * the plan cannot be run on a cluster that is watched in part. */
int watched_fit_plan(struct plan *plan, int cluster, struct loop *loop, struct http *http,
		     struct err *err);

/* Keeps the hosts for which is_needed is true, and a few others. The needed ones must include the
 * master-eligible ones, and be at most 128. */
void watched_keep(struct plan *plan, int cluster, const bool *is_needed);

/* For heal: of more than 128 hosts, keeps those that the recording has as nodes of cluster_id.
 * ERR_ENV if it has a node that is not in the plan. */
int watched_recall(struct plan_cluster *cluster, struct store *store, int64_t cluster_id,
		   struct err *err);

#endif
