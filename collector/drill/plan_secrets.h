/* plan_secrets: keeps the secrets in a plan out of its recording, which stores the plan
 * and the command line. */
#ifndef REJOIN_COLLECTOR_DRILL_PLAN_SECRETS_H
#define REJOIN_COLLECTOR_DRILL_PLAN_SECRETS_H

#include "collector/plan/plan.h"
#include "lib/err.h"

/* Masks them in what is recorded of the plan: its text, its JSON and the study record. Hooks still
 * run as they were written. */
void plan_secrets_mask(struct plan *plan);
/* Returns the command line as it is recorded. The caller frees it. */
char *plan_secrets_command_line(const struct plan *plan, int argc, char **argv);
/* heal runs the commands of a recorded plan and its hooks.after_rejoin, so these cannot be masked.
 * ERR_USAGE if one has a password in a URL. Call it before plan_secrets_mask. */
int plan_secrets_check_commands(const struct plan *plan, struct err *err);
/* ERR_USAGE if a command that would be recorded contains the cluster's own secret, unless that may
 * occur by chance or is a recorded name. Call it once the nodes are identified, if they will be,
 * and before plan_secrets_mask. */
int plan_secrets_check_cluster_secret(const struct plan *plan, struct err *err);

#endif
