/* plan_secrets: keeps the passwords in a plan's URLs out of its recording, which stores the plan
 * and the command line. */
#ifndef REJOIN_COLLECTOR_DRILL_PLAN_SECRETS_H
#define REJOIN_COLLECTOR_DRILL_PLAN_SECRETS_H

#include "collector/plan/plan.h"
#include "lib/err.h"

/* Masks them in what is recorded of the plan: its text, its JSON and the study record. Hooks still
 * run as they were written. */
void plan_secrets_mask(struct plan *plan);
/* heal runs the commands of a recorded plan and its hooks.after_rejoin, so these cannot be masked.
 * ERR_USAGE if one has a password in a URL. Call it before plan_secrets_mask. */
int plan_secrets_check_commands(const struct plan *plan, struct err *err);

#endif
