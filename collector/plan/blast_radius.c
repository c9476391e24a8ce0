#include "collector/plan/blast_radius.h"
#include <string.h>

bool blast_radius_arm_hits(const struct plan_arm *arm, int cluster)
{
	return arm->cluster == cluster && arm->fault != FAULT_NOOP;
}

int blast_radius_count_down(const struct plan_arm *arm, int master_eligible)
{
	int voters = plan_voters(master_eligible);

	if (arm->target == TARGET_CASCADE) /* until the quorum is lost */
		return voters - plan_quorum(voters) + 1;
	return plan_target_count(arm->target, master_eligible);
}

bool blast_radius_may_take_any(const struct plan_arm *arm, int master_eligible)
{
	if (plan_target_is_zone(arm->target) || arm->target == TARGET_DATA)
		return true;
	/* Without a drill, it is the user who chooses a node. */
	if (arm->fault == FAULT_WATCHED)
		return true;
	return arm->target == TARGET_NON_MASTER || arm->target == TARGET_RANDOM ||
	       arm->target == TARGET_ROLLING || arm->target == TARGET_ROLLING_MASTER_FIRST ||
	       blast_radius_count_down(arm, master_eligible) > master_eligible;
}

int blast_radius_most_down(const struct plan *plan, int cluster)
{
	int most = 0;

	vec_for (arm, &plan->arms) {
		int n = blast_radius_count_down(arm, plan->clusters.v[cluster].master_eligible);

		if (blast_radius_arm_hits(arm, cluster) && n > most)
			most = n;
	}
	return most;
}

bool blast_radius_takes_zones(const struct plan *plan, int cluster)
{
	vec_for (arm, &plan->arms)
		if (blast_radius_arm_hits(arm, cluster) && plan_target_is_zone(arm->target))
			return true;
	return false;
}

enum master_hit blast_radius_master_hit(const struct plan *plan, int cluster)
{
	enum master_hit hit = MASTER_NEVER_HIT;

	vec_for (arm, &plan->arms) {
		const struct plan_host *named =
			plan_host_named(&plan->clusters.v[cluster], arm->node);

		if (!blast_radius_arm_hits(arm, cluster) || plan_spares_master(arm))
			continue;
		if (named && !named->master_eligible)
			continue;
		if (arm->target != TARGET_RANDOM && arm->target != TARGET_DATA)
			return MASTER_HIT;
		hit = MASTER_HIT_BY_CHANCE;
	}
	return hit;
}

bool blast_radius_may_hit(const struct plan *plan, const struct plan_arm *arm, int cluster,
			  const struct plan_host *host, bool is_voting_only)
{
	if (!blast_radius_arm_hits(arm, cluster))
		return false;
	if (arm->node)
		return str_same(arm->node, host->name);
	/* The names of all data roles begin alike. */
	if (arm->target == TARGET_DATA)
		return !host->process.roles || strstr(host->process.roles, "\"data");
	if (blast_radius_may_take_any(arm, plan->clusters.v[cluster].master_eligible))
		return true;
	if (arm->target == TARGET_MASTER && is_voting_only)
		return false;
	return host->master_eligible;
}

bool blast_radius_includes(const struct plan *plan, int cluster, const struct plan_host *host)
{
	vec_for (arm, &plan->arms)
		if (blast_radius_may_hit(plan, arm, cluster, host, plan_host_is_voting_only(host)))
			return true;
	return false;
}
