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

#endif
