/* absent: finds the nodes that are not back when the logs end.
 *
 * A node is absent if something shows that it went down or left, and nothing later shows it in the
 * cluster. Its own log and those of the others both count. A log that merely ends shows nothing. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_ABSENT_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_ABSENT_H

#include "collector/inspect/logs/past.h"

/* Fills in past->absent, past->eligible and the numbers of past->quorum, as of past->until_us. The
 * events must be sorted by node and time, and past->left must still have the old masters. */
void absent_find(struct past *past);
/* Returns NULL if the node is not absent. */
const struct past_absence *absent_node(const struct past *past, const char *node);
/* Returns true if a log shows that the node is master-eligible. */
bool absent_is_eligible(const struct past *past, const char *node);

/* Drops the console's reports of an exit if the node was being stopped, or went on without a start.
 * Call it first; the events must be sorted by node and time. */
void absent_drop_false_exits(struct past *past);

#endif
