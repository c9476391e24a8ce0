/* heal: cleans up after a collector that was killed. The collector records every step before it
 * takes it, so heal knows what to undo.
 *
 * The nodes of a local cluster do not outlive their session, so heal only removes their processes,
 * firewall rules and directory. For other clusters, it undoes all open steps at once to bring the
 * nodes back. It then removes the write probe's index and the drill's marker.
 *
 * heal never leaves the user stuck. If an undo fails, it checks whether the fault is gone anyway.
 * If it can neither undo a fault nor verify that, an operator can declare it resolved (by_hand.h).
 *
 * Read heal.c first, which iterates over the sessions, and then undo.c, which iterates over the
 * steps of one session. The other files never call back into these two:
 *
 *   open_session.c  lists the sessions that need healing
 *   consent.c       asks the user for confirmation, unless trust.c knows the recording
 *   open_steps.c    reads the steps that a session has not undone in a cluster
 *   healer.c        implements struct healer, and sends the undo actions to the driver
 *   stay.c          retries them until the nodes are back and stay up
 *   presence.c      asks the cluster about one node
 *   owed_hooks.c    runs hooks.after_rejoin where that has not succeeded
 *   owed_restore.c  restores a cluster that a study has left in one of its variants
 *   by_hand.c       records faults that somebody else has resolved
 *   late_lock.c     looks for a lock that has come back after a drill */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_HEAL_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_HEAL_H

#include "collector/safety/heal/consent.h"
#include "collector/safety/heal/open_session.h"
#include "lib/err.h"
#include "lib/net/loop.h"
#include "schema/store/store.h"

/* Whether the recording has a session to heal, with HEAL_NODES. Leaves the file as it is. Also true
 * if it cannot be read: opening it for healing then says why. */
bool heal_may_be_needed(const char *path);

/* Heals the sessions of open_session.h, and says on stdout what it
 * did. *ret_n_sessions gets their number. Trials without an outcome become aborted. Safe to repeat.
 * ERR_UNHEALED if something is left, with how to do it by hand, or if a signal came before the end.
 *
 * With HEAL_ALL, it also looks for the locks of the other drills, and counts those that it finds.
 *
 * Asks before it heals a session that this account did not record on this host: see consent.h. */
int heal_sessions(struct loop *loop, struct store *store, enum heal_scope scope,
		  const struct heal_consent *consent, int *ret_n_sessions, struct err *err);

/* Prints the audit hash of each drill that was sealed through this handle, unless it is known_head,
 * which the caller prints. Call it last, because a failure may seal a drill too. */
void heal_print_new_hashes(struct store *store, const char *known_head);

#endif
