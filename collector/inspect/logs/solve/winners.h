/* winners: finds the nodes that won an election although they had missed a master.
 *
 * A winner sends its state to the others before it is in office. If it is then deposed, any of them
 * can win with that state, however long it was away. Its time without a master is no outage of the
 * cluster. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_WINNERS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_WINNERS_H

#include "collector/inspect/logs/past.h"

/* Withdraws the proof from the outages of such nodes. If another log shows the missed master, only
 * the end of the outage counts toward an election, and the whole moves to past->missed_master. Call
 * it after outages_find. */
void winners_check(struct past *past);
/* Lists those of past->missed_master among the exact outages again, for the nodes' own rows. They
 * belong to no election, so call it last. */
void winners_restore_outages(struct past *past);

#endif
