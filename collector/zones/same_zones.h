/* same_zones: a drill of each zone can only be resumed while the cluster has the recorded zones,
 * because its schedule has a place for each of them. */
#ifndef REJOIN_COLLECTOR_ZONES_SAME_ZONES_H
#define REJOIN_COLLECTOR_ZONES_SAME_ZONES_H

#include "collector/cluster/session.h"

/* Compares the zones that preflight has found with those of session->study_id. ERR_ENV if they
 * differ. */
int same_zones_check(const struct session *session, struct err *err);

#endif
