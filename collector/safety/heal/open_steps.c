#include "collector/safety/heal/open_steps.h"
#include "collector/cluster/session.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "schema/sql.h"

static void note_fault(struct plan_host *host, enum action action, int64_t utc_us)
{
	struct clock_anchor now = clock_anchor_read();

	host->action = action;
	host->acted_utc_us = utc_us;
	host->acted_us = now.mono_us - track_max(now.utc_us - utc_us, 0);
}

static int add_step(struct healer *h, const struct store_row *row, struct err *err)
{
	const struct plan_cluster *cluster = &h->plan->clusters.v[h->cluster];
	/* A node has another ordinal in each size. */
	const struct plan_host *host = plan_host_named(cluster, store_text(row, OPEN_STEPS_NAME));
	struct open_step step;

	if (!host)
		return err_set(err, ERR_ENV, "node %s is not in the recorded plan",
			       store_text(row, OPEN_STEPS_NAME));
	step = (struct open_step){.step_id = store_int(row, OPEN_STEPS_STEP_ID),
				  .node = (int)(host - cluster->hosts.v),
				  .action = action_by_name(store_text(row, OPEN_STEPS_ACTION)),
				  .may_come = store_int(row, OPEN_STEPS_MAY_COME)};
	if (step.action == N_ACTIONS || action_undoes(step.action))
		return err_set(err, ERR_ENV, "this version of rejoin cannot undo the step \"%s\"",
			       store_text(row, OPEN_STEPS_ACTION));
	step.undo = (struct retry){.node = step.node, .action = action_rows[step.action].undo};
	/* The first of the node's steps comes last, so its time stays. */
	note_fault(&h->plan->clusters.v[h->cluster].hosts.v[step.node], step.action,
		   store_int(row, OPEN_STEPS_INTENT_UTC_US));
	vec_push(&h->steps, step);
	return 0;
}

int open_steps_read(struct healer *h, int64_t cluster_id, struct err *err)
{
	if (cluster_recall_hosts(&h->plan->clusters.v[h->cluster], h->store, cluster_id, err))
		return err->code;
	store_for (row, h->store, SQL_OPEN_STEPS, err, STORE_INT(h->session_id),
		   STORE_INT(h->plan->varies ? 0 : cluster_id))
		add_step(h, row, err);
	return err->code;
}

void open_steps_done(struct healer *h)
{
	vec_for (step, &h->steps)
		free(step->error);
	vec_done(&h->steps);
}
