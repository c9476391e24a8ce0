/* zone_check: says which zone of a cluster may fail, and whether the plan may take zones. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_ZONE_CHECK_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_ZONE_CHECK_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* If session->cluster still has more than 128 hosts, keeps those that are to be watched: also those
 * of the zones that the plan may take, if there is room. If there is not, zone_check says so. Call
 * it before a driver opens the cluster. */
void zone_check_choose_hosts(const struct session *session);

/* Adds the lines for session->cluster, which must have a master. Also gives the plan's cluster the
 * names of its zones, which the schedule of the target each_zone needs. */
void zone_check(const struct session *session, ready_lines *lines);

#endif
