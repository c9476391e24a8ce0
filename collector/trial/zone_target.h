/* zone_target: chooses the zone that a trial takes, and refuses one that the cluster needs.
 *
 * Preflight has judged the zones before the drill. But votes and shards move, also because of the
 * drill, so each trial asks again just before its fault. */
#ifndef REJOIN_COLLECTOR_TRIAL_ZONE_TARGET_H
#define REJOIN_COLLECTOR_TRIAL_ZONE_TARGET_H

#include "collector/trial/state.h"

/* Sets trial->zone and trial->is_chosen, and adds each node's zone to trial->before. Runs the
 * loop. Returns false, after failing the trial, if no zone may be taken. That ends the run. */
bool zone_target_choose(struct trial *trial, int master);

#endif
