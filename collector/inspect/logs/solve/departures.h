/* departures: finds in the master's log which other nodes left the cluster, and whether they had
 * restarted when they came back. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_DEPARTURES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_DEPARTURES_H

#include "collector/inspect/logs/past.h"

/* Fills in past->left. The events must be sorted by node and time. */
void departures_find(struct past *past);
/* A master that was replaced leaves, too. Drops it, because its election tells that. */
void departures_drop_old_masters(struct past *past);

#endif
