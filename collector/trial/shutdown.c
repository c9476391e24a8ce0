#include "collector/trial/shutdown.h"
#include "collector/trial/old_master.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/mem.h"

/* Fleet Server's long polls last for up to five minutes. */
enum { LONGEST_MINUTES = 10 };
#define LONGEST_US (LONGEST_MINUTES * 60 * US_PER_S)
/* A shorter shutdown is not worth a message. */
#define NOTABLE_US (3 * ONSET_QUICK_US)
/* A process that has closed its port gets this long before the user is told to kill it. */
#define EXIT_US (10 * US_PER_S)

/* ---- waiting ---- */

/* Returns until when a survivor has listed a victim whose port is closed; TRACK_NEVER: the victim
 * is not shutting down. */
static int64_t listed_until_us(const struct trial *t, const struct trial_step *step)
{
	const struct track *track = trial_track(t);
	int64_t listed_us = TRACK_NEVER;

	if (step->action != ACTION_STOP || !step->begun || step_exit_was_seen(step))
		return TRACK_NEVER;
	if (track_answers(track, step->node) || track_is_listed_anew(track, step->node))
		return TRACK_NEVER;
	/* A new master may list the old one after its exit. A handover elects it before the stop.
	 */
	if (t->arm->fault != FAULT_HANDOVER && track_is_lost(track, step->node))
		return TRACK_NEVER;
	/* Without a working master, nobody would remove a node that has gone. */
	if (track_survivors_master(track) < 0 || old_master_has_stalled(t))
		return TRACK_NEVER;
	/* A node that leaves polls waiting may be slow, or may hang unless it accepts updates. */
	if (trial_times_out(t, step->node) &&
	    (!observe_is_silent(t->session->observe, step->node) ||
	     t->old.changes.n == t->old.n_earlier))
		return TRACK_NEVER;
	for (int i = 0; i < trial_n_nodes(t); i++) {
		if (t->is_victim[i] || !track_answers(track, i))
			continue;
		if (!snapshot_process(track_view(track, i), trial_node(t, step->node)->name))
			return TRACK_NEVER;
		listed_us = track_max(listed_us, track_answered_us(track, i));
	}
	return listed_us;
}

int shutdown_unfinished_node(const struct trial *t)
{
	const struct trial_step *step;

	vec_each_from (step, &t->steps, t->round_first_step)
		if (listed_until_us(t, step) != TRACK_NEVER)
			return step->node;
	return -1;
}

bool shutdown_is_slow(const struct trial *t)
{
	int node = shutdown_unfinished_node(t);

	return node >= 0 && clock_us() - trial_failing_since_us(t, node) >= ONSET_QUICK_US;
}

static void note_slow_shutdown(struct trial *t, struct trial_step *step, int64_t listed_us)
{
	/* After an anomaly, shutdown_tick grants no extra time. */
	if (!step->lingered_us && !t->anomaly.kind) {
		log_status("%s", "");
		log_info("%s has closed its HTTP port but is still in the cluster; waiting for up "
			 "to "
			 "%d minutes",
			 trial_node(t, step->node)->name, LONGEST_MINUTES);
	}
	step->lingered_us = listed_us;
}

void shutdown_tick(struct trial *t)
{
	struct trial_step *step;

	vec_each_from (step, &t->steps, t->round_first_step) {
		int64_t listed_us = listed_until_us(t, step), length_us;

		if (listed_us == TRACK_NEVER)
			continue;
		length_us = listed_us - trial_failing_since_us(t, step->node);
		if (length_us >= NOTABLE_US)
			note_slow_shutdown(t, step, listed_us);
		if (length_us < ONSET_QUICK_US || listed_us - step->issued_us > LONGEST_US)
			continue;
		/* After an anomaly, the node is needed back soon. */
		if (t->anomaly.kind)
			continue;
		t->end_due_us =
			track_max(t->end_due_us, listed_us + t->session->plan->limit.reelection_us);
		t->session->driver->nodes.v[step->node].shutting_down_us = listed_us;
	}
}

/* ---- a process that does not exit ---- */

bool shutdown_is_stuck(const struct trial *t, const struct trial_step *step)
{
	const struct track *track = trial_track(t);

	if (step->action != ACTION_STOP || !step->begun || !t->session->driver->ops->describe_kill)
		return false;
	if (step_failed(step) && !step->may_come)
		return false; /* The stop was refused. */
	if (step_process_is_gone(step) ||
	    trial_node(t, step->node)->stopped_process == STOPPED_GONE)
		return false;
	if (track_answers(track, step->node) || track_is_listed_anew(track, step->node))
		return false;
	/* Without a master, the others go on listing it. */
	return track_is_lost(track, step->node) || track_node_with_master(track) < 0;
}

void shutdown_advise_kill(const struct trial *t, int node, struct str *ret_text,
			  struct str *ret_command)
{
	struct driver *driver = t->session->driver;

	str_addf(ret_text, "%s has left the cluster, but %s", trial_node(t, node)->name,
		 trial_node(t, node)->stopped_process == STOPPED_RUNS
			 ? "its process has not exited; kill it"
			 : "rejoin has not seen its process exit; if that is still running, kill "
			   "it");
	driver->ops->describe_kill(driver, node, ret_command);
}

void shutdown_stuck_tick(struct trial *t)
{
	if (t->has_told_of_stuck_node || clock_us() < t->end_due_us)
		return;
	vec_for (step, &t->steps) {
		str_auto struct str advice = STR_INIT, command = STR_INIT;

		/* Otherwise the node may just as well be booting. */
		if (!shutdown_is_stuck(t, step) ||
		    trial_node(t, step->node)->stopped_process != STOPPED_RUNS)
			continue;
		if (clock_us() - trial_failing_since_us(t, step->node) < EXIT_US)
			continue;
		shutdown_advise_kill(t, step->node, &advice, &command);
		log_status("%s", "");
		log_info("%s", advice.s);
		if (command.n)
			log_info("  Next: %s", command.s);
		t->has_told_of_stuck_node = true;
	}
}

/* ---- recording ---- */

static void record_incident(struct trial *t, enum incident kind, const struct trial_step *step,
			    int64_t until_us, const char *did, const char *remark)
{
	mem_auto char *detail = mem_printf("%s: %s for %.3f s after it was told to stop%s",
					   trial_node(t, step->node)->name, did,
					   (double)(until_us - step->issued_us) / 1e6, remark);

	store_add_incident(t->session->store, t->session->study_id, t->trial_id, kind, 1, detail,
			   until_us, &t->err);
}

static void record_delay(struct trial *t, const struct trial_step *step, struct interval arrival)
{
	bool has_hook = step->action == ACTION_STOP && trial_node(t, step->node)->has_hook;

	if (arrival.lo_us - step->issued_us > (has_hook ? 0 : TRIAL_LATE_STOP_US))
		record_incident(t, INCIDENT_DELAYED, step, arrival.lo_us, "kept running",
				has_hook ? ", in its preStop hook" : "");
}

static int64_t last_answer_us(const struct trial *t, const struct trial_step *step)
{
	return track_served_until(trial_track(t), step->node).lo_us;
}

static void record_round(struct trial *t, const struct trial_loss *loss, const struct onset *onset)
{
	const struct trial_step *first = NULL, *slowest = NULL;

	for (size_t i = loss->first_step; i < loss->first_step + loss->n_steps; i++) {
		const struct trial_step *step = &t->steps.v[i];

		if (!step_ends_process(step) || step->issued_us == TRACK_NEVER)
			continue;
		if (!first || last_answer_us(t, step) < last_answer_us(t, first))
			first = step;
		if (!slowest || step->lingered_us > slowest->lingered_us)
			slowest = step;
	}
	if (!first)
		return;
	record_delay(t, first, onset->arrival);
	if (slowest->lingered_us)
		record_incident(
			t, onset->is_in_doubt ? INCIDENT_SHUTDOWN_IN_DOUBT : INCIDENT_SLOW_SHUTDOWN,
			slowest, slowest->lingered_us, "stayed in the cluster", "");
}

/* steps_kill_unstopped records the kills that rejoin does itself. */
static void record_kills(struct trial *t)
{
	vec_for (step, &t->steps) {
		int64_t killed_us = trial_node(t, step->node)->stop_killed_us;

		if (step->action == ACTION_STOP && step->issued_us != TRACK_NEVER &&
		    killed_us > step->issued_us)
			record_incident(t, INCIDENT_DID_NOT_STOP, step, killed_us, "ran",
					", and was then killed");
	}
}

void shutdown_record(struct trial *t, const struct derived *derived)
{
	record_kills(t);
	for (size_t i = 0; i < derived->onsets.n; i++)
		record_round(t, &t->losses.v[i], &derived->onsets.v[i]);
}
