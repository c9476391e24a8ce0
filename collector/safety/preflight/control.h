/* control: can the plan's driver stop and start each node from here, and would it act on the
 * process that answers at the node's URL? */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CONTROL_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CONTROL_H

#include "collector/driver/driver.h"
#include "collector/safety/preflight/ready_lines.h"

/* Adds a line for each node of the cluster that the driver has open, and one for all nodes of which
 * only the first stop will show it. */
void control_check(struct driver *driver, int cluster, ready_lines *lines);

#endif
