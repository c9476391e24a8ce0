/* zone_check: says which zone of a cluster may fail, and whether the plan may take zones. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_ZONE_CHECK_H
#define REJOIN_COLLECTOR_PREFLIGHT_ZONE_CHECK_H

#include "collector/cluster/session.h"
#include "collector/preflight/ready_lines.h"

/* Adds the lines for session->cluster, which must have a master. Also gives the plan's cluster the
 * names of its zones, which the schedule of the target each_zone needs. */
void zone_check(const struct session *session, ready_lines *lines);

#endif
