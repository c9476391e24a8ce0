/* heal: puts right what a dead collector left behind. The collector records every step before it
 * takes it, so heal knows what to undo.
 *
 * Nodes that the driver owns end with their session: heal removes their processes, rules and
 * folder. Other nodes are brought back by undoing all open steps at once. Then the
 * write probe's index and the drill's mark are removed.
 *
 * There is always a way out. If an undo fails, heal looks whether the fault is gone anyway. What it
 * can neither undo nor see, an operator can declare dealt with: see by_hand.h.
 *
 * heal.c goes through the sessions, and undo.c through the steps of one. Read them in this order.
 * The other files never call these two:
 *
 *   open_session.c  lists the sessions to heal
 *   consent.c       asks the user, unless trust.c knows the recording
 *   open_steps.c    reads what a session has left to undo in a cluster
 *   healer.c        struct healer, and the undos through the driver
 *   stay.c          repeats them until the nodes are back and stay
 *   presence.c      asks the cluster about one node
 *   by_hand.c       records what somebody else has dealt with */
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
 * Asks before it heals a session that this account did not record on this host: see consent.h. */
int heal_sessions(struct loop *loop, struct store *store, enum heal_scope scope,
		  const struct heal_consent *consent, int *ret_n_sessions, struct err *err);

#endif
