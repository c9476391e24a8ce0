/* confirm: asks the user before a drill touches a cluster that others may be using. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CONFIRM_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CONFIRM_H

#include "collector/plan/plan.h"
#include "collector/safety/preflight/ready_lines.h"
#include "lib/net/loop.h"

/* Shows on stderr what will be done to which cluster and node, what found says about it, and asks
 * for a "yes" on the terminal. yes: the user has given --yes, so only the warnings are shown.
 * ERR_USAGE if there is no terminal; ERR_INTERRUPTED after any other answer or a signal. */
int confirm_drill(const struct plan *plan, const ready_lines *found, struct loop *loop, bool yes,
		  struct err *err);

#endif
