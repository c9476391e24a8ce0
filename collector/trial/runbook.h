/* runbook: runs hooks.before_stop and hooks.after_rejoin for each victim, one command at a time.
 *
 * after_rejoin is an undo. Its step is on disk before before_stop begins, and stays open until the
 * hook has succeeded, so that 'rejoin heal' finds it. The steps of both hooks belong to no trial in
 * the recording, because the times of a trial count from its first step.
 *
 * All of this does nothing if the plan has neither hook. */
#ifndef REJOIN_COLLECTOR_TRIAL_RUNBOOK_H
#define REJOIN_COLLECTOR_TRIAL_RUNBOOK_H

#include "collector/trial/state.h"

bool runbook_applies(const struct trial *trial);

/* Runs before_stop for this node, and waits for it. If it fails, so does the trial. A signal or an
 * anomaly ends the wait but not the command, so that nodes that are down can be started at once. */
void runbook_prepare_node(struct trial *trial, int node);
/* Begins after_rejoin for the prepared nodes, and does not wait. It is harmless to repeat this. */
void runbook_begin_undo(struct trial *trial);
/* The same, but it waits until no hook runs any more. No signal ends that wait. */
void runbook_finish(struct trial *trial);

/* True if before_stop may have changed something that after_rejoin is going to undo. */
bool runbook_is_in_effect(const struct trial *trial);
/* Returns when a hook was last running, which may be now; 0: never. */
int64_t runbook_last_active_us(const struct trial *trial);

#endif
