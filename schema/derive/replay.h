/* replay: plays a trial of a drill again. It feeds the answers to a track in their order and, at
 * the right moments, everything else: faults, ends of processes, the start, health. */
#ifndef REJOIN_SCHEMA_DERIVE_REPLAY_H
#define REJOIN_SCHEMA_DERIVE_REPLAY_H

#include "schema/derive/derive.h"

/* Feeds the rows to to->track. Also sets has_fault, the victim, the master before the fault, and
 * each round's re-election. */
void replay_trial(const struct trial_rows *rows, struct derived *to);

#endif
