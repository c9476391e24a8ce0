/* owed_restore: restores a cluster that a study has left in one of its variants. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_OWED_RESTORE_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_OWED_RESTORE_H

#include "collector/safety/heal/consent.h"

/* Call this last, whatever came of the nodes and their hooks. err has what these have left, and
 * then no hook runs. If the cluster is restored, this removes its lock. Otherwise err becomes
 * ERR_UNHEALED, and keeps the text that it had. For ret_foreign, see variation_restore. */
int owed_restore_run(struct loop *loop, struct store *store, const struct open_session *session,
		     const struct heal_consent *consent, struct err *ret_foreign, struct err *err);
/* Call this instead if err already says why the cluster cannot be reached. */
void owed_restore_give_up(struct store *store, const struct open_session *session, struct err *err);

#endif
