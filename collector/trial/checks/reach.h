/* reach: makes sure that a mend or a thaw has worked.
 *
 * A node that is cut off, or whose disk hangs, goes on answering polls. It looks like a member
 * until the cluster notices, which a short fault does not wait for. But it applies no cluster
 * state. So it only counts as back once it shows one that is newer than the undo. If it was
 * removed, its return makes such a state. Otherwise rejoin makes one, by changing its mark.
 *
 * A node that cannot vote applies states without its disk, so nothing shows that its thaw has
 * failed. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_REACH_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_REACH_H

#include "collector/trial/state.h"

/* Call this when the driver has undone the fault. */
void reach_note_undo(struct trial *trial);
/* True if the fault of this node may still be in place, whatever its polls show. */
bool reach_is_in_doubt(const struct trial *trial, int node);
int reach_victim_in_doubt(const struct trial *trial); /* -1: none */
/* Call this while the victims are waited for. If only a new state is missing, it asks for one now
 * and then, which runs the loop. Returns true if they are back, and none is in doubt. */
bool reach_victims_back_tick(struct trial *trial);

#endif
