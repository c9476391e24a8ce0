/* own_disk: may the disk of each node hang? */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_OWN_DISK_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_OWN_DISK_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* For ready_check, if the plan has the fault disk. A freeze stops a whole file system, so this adds
 * a READY_WRONG line for each node whose data is on one that holds anything else: the server's
 * program or logs, the system, or another node's data. It does the same where that is likely, as
 * for a container's volume, unless the plan allows it. Otherwise it says what is left unproven. */
void own_disk_check(const struct session *session, ready_lines *lines);

#endif
