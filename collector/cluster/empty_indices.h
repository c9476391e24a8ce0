/* empty_indices: makes the cluster state as large as the plan wants it (factors.indices,
 * factors.fields and factors.replicas). */
#ifndef REJOIN_COLLECTOR_CLUSTER_EMPTY_INDICES_H
#define REJOIN_COLLECTOR_CLUSTER_EMPTY_INDICES_H

#include "collector/cluster/session.h"

/* Creates rejoin-size-00001 and so on, each with one shard. Those that exist already count, as
 * after a resize. Returns when all copies are assigned. The session needs plan, loop, http and
 * driver. */
int empty_indices_create(const struct session *s, const struct plan_cluster *spec, struct err *err);

#endif
