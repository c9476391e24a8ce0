/* resumable: whether 'run --resume' can continue a study. The advice of run and of the reports
 * depends on that.
 *
 * heal uses the recorded plan, and --resume refuses a plan with other commands or another runbook.
 * So after one of these has failed, resuming only helps if the mistake was outside the plan, which
 * only the user can tell. */
#ifndef REJOIN_SCHEMA_STORE_RESUMABLE_H
#define REJOIN_SCHEMA_STORE_RESUMABLE_H

#include "schema/store/store.h"

/* A drill that was begun by an earlier version than this one is only healed. */
#define RESUMABLE_SINCE "2.1.0"
/* first_version is the version_number of the oldest rejoin that has run the drill. */
bool resumable_version(int64_t first_version);

/* Returns what the user must be told along with the advice to resume, as a clause that begins with
 * "if". NULL: --resume needs no condition. */
const char *resumable_condition(struct store *store, int64_t study_id);

#endif
