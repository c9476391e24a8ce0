#include "collector/drill/early_end.h"
#include <stdio.h>

void early_end_before_trial(struct drill *d)
{
	int64_t max_us = d->session.plan->limit.downtime_us;

	/* Another trial may be as bad as the worst so far. */
	if (max_us && d->history.downtime_us + d->worst_downtime_us > max_us)
		snprintf(d->stop_reason, sizeof d->stop_reason,
			 "limits.max_downtime would be exceeded: %.1f s without a master "
			 "so far, up to %.1f s at a time; the run ends here",
			 (double)d->history.downtime_us / 1e6, (double)d->worst_downtime_us / 1e6);
}

static void judge_cluster(struct drill *d, const struct trial *t)
{
	char *reason = d->stop_reason;
	size_t size = sizeof d->stop_reason;

	if (t->left_worse.n) {
		snprintf(reason, size,
			 "the run ends here, because the cluster is not as it was: %s",
			 t->left_worse.s);
		return;
	}
	if (!drill_n_slots_after(d, t->slot))
		return;
	if (t->anomaly.kind)
		snprintf(reason, size, "the run ends here, because %s", t->anomaly.what);
	else if (t->lost_writes.n && !trial_owns_nodes(t))
		snprintf(reason, size, "the run ends here, because acknowledged writes were lost");
	else if (t->is_still_recovering)
		snprintf(reason, size,
			 "the run ends here, because shards are still recovering; go on with "
			 "--resume when they are done, or raise limits.rejoin for a new drill");
	/* A cluster that rejoin made is started anew instead. */
	else if (t->outcome == OUTCOME_GATE_FAILED && !trial_owns_nodes(t))
		snprintf(reason, size,
			 "the run ends here, because the cluster is not ready: %.900s", t->reason);
}

/* There is no way back to the old version, so a round of an upgrade cannot skip a trial. */
static void judge_upgrade(struct drill *d, const struct trial *t)
{
	d->is_upgrade_refused = t->upgrade_refused;
	if (t->upgrade_refused)
		snprintf(d->stop_reason, sizeof d->stop_reason,
			 "the two versions cannot join each other, so the run ends here");
	else if (t->outcome != OUTCOME_RECOVERED)
		snprintf(d->stop_reason, sizeof d->stop_reason,
			 "the upgrade %s, so the run ends here; --resume begins its round again",
			 t->outcome == OUTCOME_ABORTED ? "was interrupted" : "failed");
}

void early_end_after_trial(struct drill *d, const struct trial *t)
{
	judge_cluster(d, t);
	if (d->session.driver->upgrade)
		judge_upgrade(d, t); /* its reason replaces any other */
}
