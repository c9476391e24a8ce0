/* voters: the one rule for when the cluster had no master. Each voter is down, seeking, following
 * or unknown, and there is no master while half or more are down or seeking.
 *
 * No log says all the time who the voters are. So the rule is applied to each set of nodes that is
 * known to hold half of the votes or more; see enum basis in voters.c. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_VOTERS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_VOTERS_H

#include "collector/inspect/logs/past.h"

/* Adds the outages that the rule proves, and sets past->quorum.state. Call it after absent_find. */
void voters_find(struct past *past);

#endif
