#include "collector/trial/checks/overdue.h"
#include "collector/trial/checks/contact.h"
#include "collector/trial/checks/proof.h"
#include "collector/trial/result.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "schema/types/reasons.h"

/* ---- questions ---- */

static bool is_in_cluster(const struct trial *t, int node)
{
	const struct track *track = trial_track(t);

	if (track_is_listed_anew(track, node))
		return true;
	/* After a fault that has failed halfway, the old process may have left and joined again. */
	if (track_victims_back(track))
		return true;
	/* A node may also be a member of a cluster of its own. */
	return track_is_member(track, node) && !track_is_lost(track, node);
}

static bool is_missing(const struct trial *t, const struct trial_step *step)
{
	if (step->action == ACTION_START)
		return !is_in_cluster(t, step->node);
	return step_returns_node(step) && !track_is_member(trial_track(t), step->node);
}

static int64_t reached_us(const struct trial *t, const struct trial_step *undo)
{
	return retry_reached_us(&undo->retry, t->session->driver);
}

bool overdue_was_node_reached(const struct trial *t, int node)
{
	vec_for (step, &t->steps)
		if (step->node == node && step_returns_node(step) && reached_us(t, step))
			return true;
	return false;
}

int64_t overdue_deadline_us(const struct trial *t)
{
	int64_t from_us = 0;

	/* After an anomaly, the drill has failed already, and the victims may not be to blame. A
	 * misfire takes that failure back. */
	if (t->result.failed_as == OUTCOME_NO_REJOIN || (t->anomaly.kind && !t->misfire))
		return 0;
	vec_for (step, &t->steps)
		if (is_missing(t, step) && reached_us(t, step))
			from_us = track_max(from_us,
					    track_max(reached_us(t, step), step->excused_us));
	return from_us ? from_us + t->session->plan->limit.rejoin_us : 0;
}

/* A node that responds may only be waiting for a silent one to form a quorum. -1: none is to blame.
 */
static int find_node_to_blame(const struct trial *t)
{
	bool is_other_node_held = trial_missed_victims(t); /* by rejoin's own commands */
	int responding = -1;

	vec_for (step, &t->steps) {
		if (!is_missing(t, step))
			continue;
		if (!reached_us(t, step))
			is_other_node_held = true;
		else if (!track_answers(trial_track(t), step->node))
			return step->node;
		else if (responding < 0)
			responding = step->node;
	}
	return is_other_node_held && track_node_with_master(trial_track(t)) < 0 ? -1 : responding;
}

/* An interruption starts the victims early. They cannot join before the election is over, and that
 * still has limits.reelection. */
static bool do_victims_await_election(const struct trial *t)
{
	if (!t->interrupted || clock_us() >= t->end_due_us || trial_takes_quorum(t))
		return false;
	return track_is_in_outage(trial_track(t));
}

static const char *failure_words(const struct trial *t)
{
	if (t->overdue.exited_node >= 0)
		return REASON_EXITED_AGAIN;
	if (t->upgrade_refused)
		return REASON_CANNOT_JOIN;
	if (t->overdue.lacked_master)
		return REASON_ONLY_RUNNING
			" the cluster still had no master when limits.rejoin expired";
	return REASON_NOT_BACK " limits.rejoin";
}

int overdue_describe_failure(const struct trial *t, struct str *text)
{
	int node = t->overdue.exited_node >= 0 ? t->overdue.exited_node : t->overdue.node;

	if (node >= 0)
		str_addf(text, "%s %s", trial_node(t, node)->name, failure_words(t));
	return node;
}

/* ---- a node that exits again ---- */

static bool was_old_process_seen_gone(const struct trial *t, const struct trial_step *fault)
{
	if (step_exit_was_seen(fault))
		return true;
	return t->proof && proof_ran_before(t->proof, fault->node, clock_us());
}

/* A stop that was given up can end one process at any time, unless the start has waited for it. */
static bool may_be_late_stop(const struct trial *t, const struct trial_step *fault)
{
	if (t->session->driver->ops->start_awaits & 1U << fault->action)
		return false;
	return fault->may_come && !fault->has_explained_exit;
}

void overdue_note_exit(struct trial *t, struct trial_step *fault, const struct driver_event *exit)
{
	/* Once the node was back, its exit is an anomaly instead. */
	if (fault->undone_us != TRACK_NEVER || trial_missed_victims(t))
		return;
	if (may_be_late_stop(t, fault))
		fault->has_explained_exit = true;
	else if (!exit->is_new_process && !was_old_process_seen_gone(t, fault))
		result_give_up(
			t, OUTCOME_INSTRUMENT_ERROR,
			"a process of %s exited after the start, but it may have been the old one",
			trial_node(t, fault->node)->name);
	else if (t->overdue.exited_node < 0)
		t->overdue.exited_node = fault->node;
}

/* ---- a node that is late ---- */

static void set_late_node(struct trial *t, int node)
{
	const struct track *track = trial_track(t);

	t->overdue.node = node;
	t->overdue.lacked_master =
		node >= 0 && track_answers(track, node) && track_is_in_outage(track);
}

void overdue_note_missing(struct trial *t, int node)
{
	if (t->overdue.exited_node >= 0 || contact_is_lost(t))
		return;
	/* overdue_tick goes on until the later deadline. */
	if (t->interrupted && overdue_deadline_us(t) > clock_us())
		return;
	set_late_node(t, node);
}

static void postpone_limit(struct trial *t, struct trial_step *undo)
{
	if (do_victims_await_election(t))
		undo->excused_us = clock_us();
	if (is_missing(t, undo))
		return;
	/* A stop that was given up may end a member after its start, which then gets the whole
	 * limit again. */
	if (!undo->retry.is_under_way)
		retry_forget_attempts(&undo->retry);
	else if (!track_is_listed_anew(trial_track(t), undo->node))
		undo->excused_us = clock_us();
}

static void update_late_node(struct trial *t)
{
	struct trial_step *step;
	int64_t deadline_us;

	if (t->overdue.node >= 0) {
		if (t->overdue.is_judged || overdue_was_node_reached(t, t->overdue.node))
			return;
		/* The start that was running has been refused after all. */
		t->overdue.node = -1;
		t->overdue.is_printed = false;
	}
	vec_each (step, &t->steps)
		if (step_returns_node(step))
			postpone_limit(t, step);
	if (contact_is_lost(t))
		return;
	deadline_us = overdue_deadline_us(t);
	if (deadline_us && clock_us() >= track_max(deadline_us, trial_stale_until_us(t)))
		set_late_node(t, find_node_to_blame(t));
}

void overdue_print(struct trial *t, const char *what)
{
	if (t->overdue.is_printed)
		return;
	t->overdue.is_printed = true;
	log_status("%s", "");
	log_info("%s", what);
}

void overdue_tick(struct trial *t)
{
	str_auto struct str sentence = STR_INIT;

	update_late_node(t);
	if (t->overdue.is_judged || t->overdue.is_printed)
		return;
	if (overdue_describe_failure(t, &sentence) >= 0)
		overdue_print(t, sentence.s);
}

static bool last_start_tick(void *arg)
{
	struct trial *t = arg;

	overdue_tick(t);
	return t->overdue.node < 0 || driver_is_idle(t->session->driver);
}

void overdue_await_last_start(struct trial *t)
{
	if (t->overdue.node >= 0 && t->result.failed_as != OUTCOME_NO_REJOIN)
		trial_wait(t, last_start_tick, clock_us() + t->session->plan->command.timeout_us);
}
