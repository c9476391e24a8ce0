/* late_lock: removes a lock that is in the cluster although the recording says that it was removed.
 * A request that rejoin has abandoned may be applied after the drill
 * (collector/cluster/api/mark.h).
 *
 * The cluster may be long gone, so this is one short attempt. It asks no question, writes nothing
 * to the recording, and only warns if it fails. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_LATE_LOCK_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_LATE_LOCK_H

#include "collector/safety/heal/consent.h"

/* Looks for the locks of the recording's drills, the newest first. It leaves those of the sessions
 * in `healed` to their healing. Returns the number of drills of which it has found something. */
int late_lock_remove_all(struct loop *loop, struct store *store, const open_sessions *healed,
			 const struct heal_consent *consent);

#endif
