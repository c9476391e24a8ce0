/* winners: finds the nodes that won an election although they had missed a master.
 *
 * A winner sends its state to the others before it is in office. If it is then deposed, any of them
 * can win with that state, however long it was away. Its time without a master is no outage of the
 * cluster. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_WINNERS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_WINNERS_H

#include "collector/inspect/logs/past.h"

/* Withdraws the proof from the outages of such nodes. Call it after outages_find. */
void winners_check(struct past *past);

#endif
