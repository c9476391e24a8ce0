/* outages: follows each node through its log, and finds when it had no master.
 *
 * The node's own clock times an outage: from the state without a master that it applies to the next
 * one with a master. No node is compared with another here; elections.h does that. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_OUTAGES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_OUTAGES_H

#include "collector/inspect/logs/past.h"

/* Adds outages, lost contacts, slow joins, deposed winners, troubles and reigns to past. Its events
 * must be sorted by node and time. */
void outages_find(struct past *past);

#endif
