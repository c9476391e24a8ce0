#include "collector/cluster/user_env.h"
#include "collector/driver/subprocess.h"
#include "lib/mem.h"
#include <stdlib.h>

void user_env_set_study(plan_texts *env, const struct plan *plan)
{
	subprocess_set_env(env, "PATH", getenv("PATH"));
	subprocess_set_env(env, "HOME", getenv("HOME"));
	for (size_t i = 0; i < plan->hooks.env.n; i++)
		subprocess_pass_variable(env, plan->hooks.env.v[i]);
	subprocess_set_env(env, "REJOIN_STUDY", plan->study_name);
}

void user_env_set_cluster(plan_texts *env, const struct plan *plan, int cluster)
{
	subprocess_set_env(env, "REJOIN_CLUSTER", plan->clusters.v[cluster].label);
	if (plan->varies)
		subprocess_set_env(env, "REJOIN_VARIANT", plan->clusters.v[cluster].label);
}

void user_env_set_trial(plan_texts *env, const struct plan *plan, const struct schedule_slot *slot)
{
	const struct plan_arm *arm = &plan->arms.v[slot->arm];
	mem_auto char *number = mem_printf("%d", (int)slot->position);

	subprocess_set_env(env, "REJOIN_TRIAL", number);
	user_env_set_cluster(env, plan, arm->cluster);
	subprocess_set_env(env, "REJOIN_FAULT", fault_names[arm->fault]);
}
