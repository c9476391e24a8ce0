/* turn: what a drill does between the turns of a study, whose plan varies an existing cluster. It
 * keeps the lock from the first turn until the cluster is restored. collector/variant/ makes the
 * changes. */
#ifndef REJOIN_COLLECTOR_DRILL_TURN_H
#define REJOIN_COLLECTOR_DRILL_TURN_H

#include "collector/drill/state.h"

/* Sets d->hook_folder, if the plan has hooks.apply. Call it before the session begins. */
int turn_choose_folder(struct drill *d, struct err *err);
/* Notes the warnings that the user has seen, so that no turn repeats them. */
void turn_note_warnings(struct drill *d, const ready_lines *lines);

/* Closes the cluster, applies this variant, repeats the checks, and opens the cluster again. If the
 * cluster has failed, this sets d->stop_reason instead, and returns 0. */
int turn_begin(struct drill *d, int cluster, struct err *err);
/* If the last trial has begun to start the spares, waits for them. The next trial then begins a
 * turn.
 */
int turn_await_spares(struct drill *d, struct err *err);
/* Restores and unlocks the cluster, if a turn has begun. code and err are the result of the trials.
 * Returns that of the whole run. */
int turn_restore_cluster(struct drill *d, int code, struct err *err);

#endif
