/* zones: the keys cluster.zones.* and cluster.voting_only. What a zone's loss means is decided in
 * collector/zones, once the nodes can be asked. */
#ifndef REJOIN_COLLECTOR_PLAN_ZONES_H
#define REJOIN_COLLECTOR_PLAN_ZONES_H

#include "collector/plan/impl.h"

/* plan_settings: the plan maps each zone to its nodes, and this holds pairs of node and zone. */
extern const struct plan_type plan_type_zones;

/* The part of plan_check for these keys. Call it once the sizes are known. */
int zones_check_keys(struct plan_draft *draft, struct err *err);
/* Lists the zones of each cluster that the driver makes. */
void zones_fill_clusters(struct plan *plan);

#endif
