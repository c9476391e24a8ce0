/* owed_hooks: runs hooks.after_rejoin for the nodes for which it has not succeeded in a session. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_OWED_HOOKS_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_OWED_HOOKS_H

#include "collector/safety/heal/consent.h"
#include "collector/safety/heal/open_session.h"

/* Call this after trying to restore the nodes, whatever came of that. It tries each hook once, and
 * closes its step if it succeeds. Otherwise err becomes ERR_UNHEALED, and keeps the text that it
 * had. If it had none, " --done NODE" is added to done_options. */
int owed_hooks_run(struct loop *loop, struct store *store, const struct open_session *session,
		   const struct heal_consent *consent, struct str *done_options, struct err *err);

#endif
