/* missing: warns of elections that cannot be in the logs, because terms, days or levels are
 * missing. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_MISSING_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_MISSING_H

#include "collector/inspect/logs/past.h"

/* Notes that a node's term rose, and that its log has no election for it. */
void missing_add_jump(struct past *past, struct past_jump jump);
/* Adds the warnings. Call it once the outages of all nodes are known. */
void missing_warn(struct past *past);

#endif
