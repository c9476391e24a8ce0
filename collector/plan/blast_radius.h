/* blast_radius: which nodes the faults of a plan can hit, and how many at once. It only reads the
 * plan. A cluster is an index of plan->clusters. */
#ifndef REJOIN_COLLECTOR_PLAN_BLAST_RADIUS_H
#define REJOIN_COLLECTOR_PLAN_BLAST_RADIUS_H

#include "collector/plan/plan.h"

/* True if the arm does something to this cluster. */
bool blast_radius_arm_hits(const struct plan_arm *arm, int cluster);
/* How many nodes the arm takes down at the same time. The plan does not tell that of a zone, which
 * counts as one. */
int blast_radius_count_down(const struct plan_arm *arm, int master_eligible);
/* False if the arm takes master-eligible nodes only. */
bool blast_radius_may_take_any(const struct plan_arm *arm, int master_eligible);

/* The most nodes of the cluster that any arm takes down at the same time. */
int blast_radius_most_down(const struct plan *plan, int cluster);
bool blast_radius_takes_zones(const struct plan *plan, int cluster);

enum master_hit { MASTER_NEVER_HIT, MASTER_HIT_BY_CHANCE, MASTER_HIT };
enum master_hit blast_radius_master_hit(const struct plan *plan, int cluster);
/* True if the arm may hit this host of the cluster. */
bool blast_radius_may_hit(const struct plan *plan, const struct plan_arm *arm, int cluster,
			  const struct plan_host *host, bool is_voting_only);
/* True if any arm may. */
bool blast_radius_includes(const struct plan *plan, int cluster, const struct plan_host *host);

#endif
