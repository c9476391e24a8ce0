/* elections: joins the outages of all nodes into elections.
 *
 * Terms tell what belongs together. Times of different nodes only make a length if the error of
 * their clocks is allowed for. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_ELECTIONS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_ELECTIONS_H

#include "collector/inspect/logs/past.h"

/* Fills in past->elections, and warns of those that had not ended. The outages must be sorted by
 * time. */
void elections_find(struct past *past);

#endif
