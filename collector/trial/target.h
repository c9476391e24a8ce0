/* target: chooses the victims of a fault. Pure. */
#ifndef REJOIN_COLLECTOR_TRIAL_TARGET_H
#define REJOIN_COLLECTOR_TRIAL_TARGET_H

#include "collector/plan/plan.h"

struct target_node {
	bool up; /* a member of the cluster at present */
	bool master, voter, master_eligible;
	bool is_chosen; /* for its zone, or for its data */
	bool had_turn;	/* in this round of a rolling restart */
};

/* Sets the flags of is_victim[n] and returns how many are set; 0 if no node matches the target. A
 * zone is all its nodes. If otherwise there are several victims, they are the nodes whose loss is
 * worst: the master, then other voters, then other master-eligible nodes, then the rest, each in
 * the nodes' order. n_eligible counts the master-eligible nodes of the whole cluster, to which half
 * and majority refer. pick is any number, and decides which node is the victim of a random target.
 */
size_t target_choose(enum plan_target target, const struct target_node *nodes, size_t n,
		     int n_eligible, uint64_t pick, bool *is_victim);

#endif
