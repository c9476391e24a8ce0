/* stalls: finds how long the cluster did not work, which is when it accepted no change.
 *
 * That can be much longer than it had no master. Before an election, the nodes wait for checks that
 * time out. After it, each publication of the new master waits for the silent node, until that is
 * removed. No log has the fault itself, or says when a change would have been accepted, so each
 * result is a lower bound. Each is timed by one node's clock. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_STALLS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_STALLS_H

#include "collector/inspect/logs/past.h"

/* Sets the stall of each election, and adds to past->stalls those without an election. */
void stalls_find(struct past *past);

#endif
