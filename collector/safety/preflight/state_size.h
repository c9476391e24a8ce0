/* state_size: how many indices, fields and shard copies a cluster has, and how much longer its
 * trials take for them. collector/inspect/forecast/state_cost.h knows what they cost. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_STATE_SIZE_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_STATE_SIZE_H

#include "collector/cluster/session.h"
#include "collector/inspect/forecast/state_cost.h"

/* Asks session->cluster, and sets the recovery of that cluster in the plan. What the cluster does
 * not tell stays unknown. */
struct state_size state_size_ask(const struct session *session);

/* Sets the recovery of the clusters that the driver makes, from factors.indices. */
void state_size_apply_factors(struct plan *plan);

#endif
