#include "report/gate/unknown_times.h"
#include "report/gate/gate_probes.h"

/* Whether anything shows that the cluster lost its master, even if no election was timed. */
static bool has_lost_master(const struct model_trial *trial)
{
	if (trial->split >= SPLIT_CUT_OFF_KEPT)
		return trial->split != SPLIT_CUT_OFF_KEPT;
	if (trial->is_outage_untimed)
		return true;
	if (trial->terms >= 0)
		return trial->terms > 0;
	/* An election may outlast a fault of a given length. */
	if (trial->may_fail_over && trial->masters_after > 0)
		return true;
	return model_counted(trial, METRIC_REELECTION) || model_counted(trial, METRIC_LASTING) ||
	       model_counted(trial, METRIC_RECOVERY);
}

/* Whether the survivors were seen to have no new master for as long as the fault lasted. */
static bool has_stayed_masterless(const struct model_trial *trial)
{
	const struct model_value *reelection = model_counted(trial, METRIC_REELECTION);

	return model_counted(trial, METRIC_RECOVERY) || (reelection && reelection->censored > 0);
}

/* Tells whether there is a reason why the trial has no such time. */
static bool is_excused(const struct model *model, const struct model_trial *trial,
		       enum metric metric)
{
	const struct model_arm *arm = &model->arms.v[trial->arm];

	/* Such a trial is in no statistic, and its outcome decides the verdict. */
	if (!outcome_is_measured(trial->outcome))
		return true;
	if (!model_arm_measures(arm, metric))
		return true;
	switch (metric) {
	case METRIC_DETECTION:
	case METRIC_REELECTION:
	case METRIC_AGREEMENT:
	case METRIC_LASTING:
	case METRIC_GAPS:
	case METRIC_USABLE:
		return !has_lost_master(trial);
	case METRIC_SPREAD:
		return !has_lost_master(trial) || has_stayed_masterless(trial);
	case METRIC_RECOVERY:
		/* It is recorded together with the rejoin, if there was no master at the undo. */
		if (model_counted(trial, METRIC_REJOIN) || trial->has_kept_members)
			return true;
		return !has_stayed_masterless(trial);
	case METRIC_REJOIN:
		return trial->has_kept_members;
	case METRIC_SHUTDOWN:
		return fault_silences(arm->fault);
	case METRIC_NODE_AWAY:
		return model_is_window(model, trial) && !trial->victim;
	case METRIC_DUAL_MASTER:
		/* A watch only has this time if its polls prove that there were two masters. */
		return model_is_window(model, trial) && !trial->is_outage_untimed;
	case METRIC_LATER_OUTAGE:
		/* The polls go on until the trial ends, so there was none. */
		return true;
	default:
		return false;
	}
}

static bool is_unknown(const struct model *model, const struct model_trial *trial,
		       const struct requirement *r, bool is_planned)
{
	bool has_time = model_counted(trial, r->metric);

	/* A probe runs in every trial, whatever becomes of the cluster. */
	if (gate_probes_judge(r))
		return !has_time && outcome_counts(trial->outcome);
	if (is_planned && model->studies.v[trial->study].ignores_unknown)
		return false;
	/* These two times only say "at least 0 s", which would not move a percentile. */
	if (trial->is_outage_untimed && (r->metric == METRIC_LASTING || r->metric == METRIC_GAPS))
		return true;
	return !has_time && !is_excused(model, trial, r->metric);
}

size_t unknown_times_count(const struct model *model, const struct group *group,
			   const struct requirement *r, bool is_planned)
{
	size_t n = 0;

	vec_for (place, &group->trials)
		n += is_unknown(model, &model->trials.v[*place], r, is_planned);
	return n;
}
