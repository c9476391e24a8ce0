#include "collector/plan/turns.h"

enum { FIRST_SCHEMA_WITH_SHORT_TURNS = 3, SHORT_TURN_TRIALS = 2 };

/* Neighbouring trials are alike, so a comparison of clusters gains more from another turn than from
 * another trial. Plans of older schemas keep the longer turns that they were written for. */
static void fill_block(struct plan_draft *draft)
{
	if (draft->plan.varies)
		return; /* variants.c has chosen the length. */
	if (draft->plan.schema >= FIRST_SCHEMA_WITH_SHORT_TURNS &&
	    !plan_where(draft, "order.block"))
		draft->plan.block = SHORT_TURN_TRIALS;
}

/* Returns true if a cluster still has a master after all nodes above `to` have lost that role at
 * once. The votes of a cluster never shrink below three by themselves. */
static bool can_shrink(int from, int to)
{
	int voters = plan_voters(from);

	return to >= 3 && voters - (from - to) >= plan_quorum(voters);
}

static int check_resize(const struct plan_draft *draft, struct err *err)
{
	if (draft->plan.upgrade)
		return plan_refuse(draft, "cluster.resize", err,
				   "does not work with cluster.upgrade; remove one of them");
	vec_for (from, &draft->masters)
		vec_for (to, &draft->masters)
			if (*to < *from && !can_shrink((int)*from, (int)*to))
				return plan_refuse(draft, "cluster.resize", err,
						   "a cluster cannot go from %d to %d "
						   "master-eligible nodes in one step; remove this "
						   "key",
						   (int)*from, (int)*to);
	return 0;
}

int turns_check(struct plan_draft *draft, struct err *err)
{
	fill_block(draft);
	return draft->plan.resize && !draft->plan.varies ? check_resize(draft, err) : 0;
}
