/* copies: both engines write each line into CLUSTER.log and CLUSTER_server.json, and people name
 * both. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_COPIES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_COPIES_H

#include "collector/inspect/logs/past.h"

/* Leaves one of each event that several files have, and notes these files in past->copies. The
 * events are then sorted by node and time. */
void copies_drop(struct past *past);

#endif
