/* unreachable: notices a node that is in the cluster, but does not respond at its URL. A port that
 * kubectl has forwarded to a terminating pod can hang like that for good. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_UNREACHABLE_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_UNREACHABLE_H

#include "collector/trial/state.h"

/* Call this regularly once the fault is undone. It names such a node, so that the user can repair
 * the way to it while the trial still waits. */
void unreachable_tick(struct trial *trial);
/* True if it has named a node, and the other nodes show that all victims are back for good. */
bool unreachable_hides_return(const struct trial *trial);
/* Returns "; if that is a forwarded port, ..." if the node's URL may be one; otherwise "". */
const char *unreachable_advice(const struct trial *trial, int node);

#endif
