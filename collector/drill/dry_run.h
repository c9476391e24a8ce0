/* dry_run: tries the plan's searches, alerts and checks before a drill. It changes nothing on the
 * cluster. */
#ifndef REJOIN_COLLECTOR_DRILL_DRY_RUN_H
#define REJOIN_COLLECTOR_DRILL_DRY_RUN_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* Adds a line for each probe whose credentials cannot be used. Asks nobody, and runs nothing. */
void dry_run_check_access(const struct session *s, ready_lines *lines);
/* Asks each probe once, and adds a line for each. This runs the commands of checks, except those
 * with when: after. s->http must have the cluster's credentials. */
void dry_run_ask(const struct session *s, ready_lines *lines);

#endif
