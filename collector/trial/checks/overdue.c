#include "collector/trial/checks/overdue.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/mem.h"

/* ---- questions ---- */

static bool is_in_cluster(const struct trial *t, int node)
{
	const struct track *track = trial_track(t);

	if (track_is_listed_anew(track, node))
		return true;
	/* A node may also be a member of a cluster of its own. */
	return track_is_member(track, node) && !track_is_lost(track, node);
}

static bool is_missing(const struct trial *t, const struct trial_step *step)
{
	return step->action == ACTION_START && !is_in_cluster(t, step->node);
}

static int64_t told_us(const struct trial *t, const struct trial_step *start)
{
	return retry_reached_us(&start->retry, t->session->driver);
}

bool overdue_was_node_reached(const struct trial *t, int node)
{
	vec_for (step, &t->steps)
		if (step->node == node && step->action == ACTION_START && told_us(t, step))
			return true;
	return false;
}

int64_t overdue_deadline_us(const struct trial *t)
{
	int64_t from_us = 0;

	if (t->failed_as == OUTCOME_NO_REJOIN)
		return 0;
	/* After an anomaly, the drill has failed already, and the victims may not be to blame. */
	if (t->anomaly.kind || trial_missed_victims(t))
		return 0;
	vec_for (step, &t->steps)
		if (is_missing(t, step))
			from_us = track_max(from_us, told_us(t, step));
	if (!from_us)
		return 0;
	return track_max(from_us, t->overdue.present_us) + t->session->plan->limit.rejoin_us;
}

/* A node that responds may only be waiting for a silent one to form a quorum. -1: none is to blame.
 */
static int find_node_to_blame(const struct trial *t)
{
	bool is_any_refused = false;
	int responding = -1;

	vec_for (step, &t->steps) {
		if (!is_missing(t, step))
			continue;
		if (!told_us(t, step))
			is_any_refused = true;
		else if (!track_answers(trial_track(t), step->node))
			return step->node;
		else if (responding < 0)
			responding = step->node;
	}
	return is_any_refused && track_node_with_master(trial_track(t)) < 0 ? -1 : responding;
}

/* ---- actions ---- */

static void store_first_failure(struct trial *t, const char *what)
{
	if (!t->overdue.is_stored)
		trial_incident(t, INCIDENT_UNPLANNED, 1, -1, "%s", what);
	t->overdue.is_stored = true;
}

void overdue_store_failed_election(struct trial *t)
{
	if (t->failed_as == OUTCOME_NO_REELECTION)
		store_first_failure(t, t->reason);
}

void overdue_store_failure(struct trial *t, const char *what)
{
	if (t->overdue.is_printed)
		return;
	t->overdue.is_printed = true;
	store_first_failure(t, what);
	log_status("%s", "");
	log_info("%s", what);
}

void overdue_remove_failure(struct trial *t)
{
	if (t->overdue.is_stored)
		store_remove_incident(t->session->store, t->trial_id, INCIDENT_UNPLANNED, &t->err);
	t->overdue.is_stored = false;
}

/* A stop that was given up may end a node after its start, which then gets the whole limit again.
 */
static void forget_starts_of_members(struct trial *t)
{
	struct trial_step *step;

	vec_each (step, &t->steps) {
		if (step->action != ACTION_START || is_missing(t, step))
			continue;
		if (!step->retry.is_under_way)
			retry_forget_attempts(&step->retry);
		else if (!track_is_listed_anew(trial_track(t), step->node))
			t->overdue.present_us = clock_us();
	}
}

void overdue_tick(struct trial *t)
{
	mem_auto char *what = NULL;
	int64_t deadline_us;

	if (t->overdue.node >= 0) {
		if (overdue_was_node_reached(t, t->overdue.node))
			return;
		/* The start that was running has been refused after all. */
		t->overdue.node = -1;
		t->overdue.is_printed = false;
		if (t->failed_as != OUTCOME_NO_REELECTION)
			overdue_remove_failure(t);
	}
	forget_starts_of_members(t);
	deadline_us = overdue_deadline_us(t);
	if (!deadline_us || clock_us() < track_max(deadline_us, trial_stale_until_us(t)))
		return;
	t->overdue.node = find_node_to_blame(t);
	if (t->overdue.node < 0)
		return;
	what = mem_printf("%s did not come back within limits.rejoin",
			  trial_node(t, t->overdue.node)->name);
	overdue_store_failure(t, what);
}

static bool last_start_tick(void *arg)
{
	struct trial *t = arg;

	overdue_tick(t);
	return t->overdue.node < 0 || driver_is_idle(t->session->driver);
}

void overdue_await_last_start(struct trial *t)
{
	if (t->overdue.node >= 0 && t->failed_as != OUTCOME_NO_REJOIN)
		trial_wait(t, last_start_tick, clock_us() + t->session->plan->command.timeout_us);
}
