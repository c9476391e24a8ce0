/* Checks the keys for the loss of a data node: factors.node, factors.until and limits.rebuild. */
#include "collector/plan/impl.h"
#include "lib/clock.h"
#include "lib/str.h"

#define DEFAULT_LIMIT_US (3600 * US_PER_S)
enum { MAX_HOLD_S = 10 };

static size_t count_data_targets(const struct plan_draft *draft)
{
	size_t n = 0;

	vec_for (target, &draft->targets)
		n += *target == TARGET_DATA;
	return n;
}

static int check_names(const struct plan_draft *draft, struct err *err)
{
	if (draft->nodes.n && !count_data_targets(draft))
		return plan_refuse(draft, "factors.node", err, "needs factors.target: data");
	vec_for (name, &draft->nodes)
		vec_for (other, &draft->nodes)
			if (other < name && str_same(*other, *name))
				return plan_refuse(draft, "factors.node", err,
						   "'%s' is listed twice", str_cut(*name, 60));
	return 0;
}

static int check_until(const struct plan_draft *draft, struct err *err)
{
	static const char path[] = "factors.until";

	if (count_data_targets(draft) < draft->targets.n)
		return plan_refuse(draft, path, err,
				   "applies to the whole plan, and only works with factors.target: "
				   "data");
	vec_for (fault, &draft->faults)
		if (*fault != FAULT_STOP && *fault != FAULT_KILL && *fault != FAULT_VANISH)
			return plan_refuse(draft, path, err,
					   "does not work with the '%s' fault; use stop, kill or "
					   "vanish",
					   fault_names[*fault]);
	if (plan_who_else_starts(&draft->plan))
		return plan_refuse(
			draft, path, err,
			"rejoin cannot keep a node down, because %s; %s a rebuild with "
			"'rejoin capacity URL'",
			draft->plan.command.start_auto ? "cluster.command.start is 'auto'"
						       : "Kubernetes replaces a pod at once",
			draft->plan.command.start_auto ? "give a start command, or estimate"
						       : "remove this key, and estimate");
	/* A named node may be the master, and nothing watches the disks during the hold. */
	if (draft->nodes.n && draft->plan.pause.hold_us > MAX_HOLD_S * US_PER_S)
		return plan_refuse(draft, "pause.hold", err,
				   "must be at most %ds with factors.until, which keeps the node "
				   "down by itself; remove this key",
				   MAX_HOLD_S);
	return 0;
}

/* Each trial copies a node's data twice, so the usual eleven would be far too many. */
static void fill_defaults(struct plan_draft *draft)
{
	if (!plan_where(draft, "trials"))
		draft->plan.trials = 1;
	if (!plan_where(draft, "warmup"))
		draft->plan.warmup = 0;
	if (!plan_where(draft, "limits.rebuild"))
		draft->plan.limit.rebuild_us = DEFAULT_LIMIT_US;
}

int plan_check_data_target(struct plan_draft *draft, struct err *err)
{
	draft->plan.awaits_rebuild = draft->until != NULL;
	if (check_names(draft, err))
		return err->code;
	if (draft->until) {
		fill_defaults(draft);
		return check_until(draft, err);
	}
	if (draft->plan.limit.rebuild_us)
		return plan_refuse(draft, "limits.rebuild", err, "needs factors.until: rebuilt");
	return 0;
}

bool plan_accepts_yellow(const struct plan *plan)
{
	return plan->allow[ALLOW_UNASSIGNED_SHARDS] && !plan->awaits_rebuild;
}

bool plan_spares_master(const struct plan_arm *arm)
{
	return arm->target == TARGET_NON_MASTER || (arm->target == TARGET_DATA && !arm->node);
}

const char *plan_data_node_words(const struct plan_arm *arm)
{
	return arm->node ? arm->node : "the largest data node";
}
