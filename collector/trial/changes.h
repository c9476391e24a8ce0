/* changes: asks the cluster to change a setting, which only one with a working master can do. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHANGES_H
#define REJOIN_COLLECTOR_TRIAL_CHANGES_H

#include "collector/trial/state.h"

/* With a change probe: asks a survivor that names a new master for a change, until one is
 * acknowledged. Call it after every answer from the fault on. This and the next function fail the
 * trial if the server refuses. */
void changes_send_probe(struct trial *trial);
/* Asks this node for a change that is not timed, and waits as trial_wait does. Returns true if it
 * was accepted. */
bool changes_ask(struct trial *trial, int node, int64_t timeout_us);

/* ---- questions: they change nothing ---- */

/* True if the trial times an update, and the cluster has not accepted one yet. */
bool changes_lack_acceptance(const struct trial *trial);
/* True from the loss of the master until its successor is agreed on and has accepted an update, or
 * the fault is undone. */
bool changes_is_failover_being_timed(const struct trial *trial);

#endif
