/* proof: tells what the outage of a node proves of the cluster.
 *
 * A node that starts, is cut off or is dropped has no master, while the others may have one. Its
 * log reads the same as if there were none. Only two things in it tell these cases apart:
 *
 *   - The node wins an election. A node that has missed a committed state cannot, unless a deposed
 *     winner has just sent it that state. winners.h withdraws the proof in that case.
 *   - The next state that it applies follows its last. A master would have made more, if only to
 *     remove this node.
 *
 * voters.h looks at the logs of all nodes together, and at the time in which they were down. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_PROOF_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_PROOF_H

#include "collector/inspect/logs/past.h"

/* Returns true if the cluster had no master for as long as this node, which has now found one. */
bool proof_covers_outage(const struct past_outage *outage, const struct past_event *found);
/* Returns for how long the cluster had no master, at least, as far as this node's log proves. */
int64_t proof_least_us(const struct past_outage *outage);

#endif
