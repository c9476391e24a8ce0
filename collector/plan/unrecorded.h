/* unrecorded: the hooks of which a recording only says that they are set.
 *
 * They often pass a token to an alerting service, and neither heal nor --resume needs their text.
 * plan->json never has it. These functions remove it from what the user has written. */
#ifndef REJOIN_COLLECTOR_PLAN_UNRECORDED_H
#define REJOIN_COLLECTOR_PLAN_UNRECORDED_H

#include "collector/plan/plan.h"

/* Stands for the command. report_pool_differences in schema/sql/report.sql knows it, too. */
#define UNRECORDED_HOOK "<not recorded>"

extern const char *const unrecorded_keys[]; /* It ends with NULL. */
/* Returns the plan's command for one of these keys, or "". */
const char *unrecorded_command(const struct plan *plan, const char *key);

/* Both return a copy without those commands, which the caller frees. The first takes the text of a
 * valid plan, and the second any word of a command line. */
char *unrecorded_hide_in_plan(const char *text);
char *unrecorded_hide_in_argument(const char *argument);

#endif
