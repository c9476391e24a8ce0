/* votes: notices that a trial has moved a vote, and says what follows for the zones.
 *
 * With an even number of master-eligible nodes, one of them has no vote. It gets that of the first
 * voter that leaves, and keeps it when that node is back. The cluster is then as healthy as before,
 * but one zone may hold its quorum. */
#ifndef REJOIN_COLLECTOR_TRIAL_VOTES_H
#define REJOIN_COLLECTOR_TRIAL_VOTES_H

#include "collector/trial/state.h"

/* Call this at the end of a trial. If other nodes vote than before its fault, sets trial->votes.
 * That compares them with those before the drill's first fault, so the last notice of a drill says
 * how it left the cluster. Only then does it ask for the zones, which runs the loop. */
void votes_compare(struct trial *trial);

#endif
