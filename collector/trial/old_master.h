/* old_master: finds out whether the master still works after rejoin has issued its fault.
 *
 * Usually the polls show that. They do not if the master has closed its HTTP port but stays in
 * office, if a stop takes seconds to arrive, or if the fault leaves the port open. In these cases,
 * this module sends updates through a survivor, until the survivors lose the master. An update that
 * is in flight can change the election, so a quick stop, a kill, a pause and a vanish get none.
 *
 * schema/derive/onset.h turns the stored updates into the beginning of the outage. Without
 * probe.usable, nothing is sent. */
#ifndef REJOIN_COLLECTOR_TRIAL_OLD_MASTER_H
#define REJOIN_COLLECTOR_TRIAL_OLD_MASTER_H

#include "collector/trial/state.h"

/* Call this before the track learns of a round's victims. */
void old_master_begin_round(struct trial *trial);
/* Gives up a request that is under way. trial->old.changes is then complete. */
void old_master_end(struct trial *trial);

/* True if the last update has failed, or has been waiting for long. */
bool old_master_has_stalled(const struct trial *trial);

#endif
