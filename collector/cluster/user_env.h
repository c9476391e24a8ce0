/* user_env: the environment of the plan's hooks and checks, for subprocess_spec. Free it with
 * vec_free. */
#ifndef REJOIN_COLLECTOR_CLUSTER_USER_ENV_H
#define REJOIN_COLLECTOR_CLUSTER_USER_ENV_H

#include "collector/plan/schedule.h"
#include "lib/clock.h"

#define HOOK_TIMEOUT_US (60 * US_PER_S)

/* Sets PATH, HOME, REJOIN_STUDY and the variables in hooks.env. */
void user_env_set_study(plan_texts *env, const struct plan *plan);
/* Sets REJOIN_TRIAL, REJOIN_CLUSTER and REJOIN_FAULT. */
void user_env_set_trial(plan_texts *env, const struct plan *plan, const struct schedule_slot *slot);

#endif
