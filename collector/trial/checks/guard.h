/* guard: asks hooks.guard during a trial, again and again. If it says no, the loop is interrupted
 * as by ^C. Each function accepts NULL, for a plan that has no guard. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_GUARD_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_GUARD_H

#include "collector/cluster/user_env.h"
#include "lib/net/loop.h"

struct guard;
/* command and env must outlive it. Returns NULL if command is. */
struct guard *guard_new(struct loop *loop, const char *command, const struct user_env *env);
void guard_free(struct guard *guard);

/* Between these two, the guard is asked every two seconds. */
void guard_begin(struct guard *guard);
void guard_stop(struct guard *guard);
/* Asks it at once, or as soon as it has answered the question that is under way. That answer may be
 * about an earlier time. */
void guard_ask_now(struct guard *guard);
bool guard_has_answered(const struct guard *guard); /* the question of guard_ask_now */
/* Returns why the guard said no; NULL if it has not. */
const char *guard_refusal(const struct guard *guard);

#endif
