#include "collector/trial/checks/ok_to_stop.h"
#include "collector/trial/checks/anomaly.h"
#include "collector/trial/probing.h"
#include "lib/clock.h"

enum { MAX_STALLS = 3 };

/* The victims were chosen under this master, and in this state of the cluster. */
static bool is_as_at_baseline(const struct trial *t)
{
	const struct track *track = trial_track(t);

	if (!trial_is_whole(t, NULL, 0) || track_master(track) != t->old_master)
		return false;
	/* Health is polled slowly, so the gate may not know yet that it has become worse. */
	return !t->before.is_read || t->before.health >= track_health(track, t->old_master);
}

static bool is_cluster_ready(const struct trial *t)
{
	int master = track_survivors_master(trial_track(t));

	if (!t->has_fault)
		return is_as_at_baseline(t);
	/* A handover has just begun an election, and its node has no vote any more. */
	if (t->state == TRIAL_FAULT)
		return true;
	/* A survivor that is silent may be about to go. */
	return trial_survivors_answer(t) && master >= 0 && !t->is_victim[master];
}

/* Whatever rejoin knew before it stood still may no longer be true. Returns false if it keeps
 * standing still. */
static bool catch_up(struct trial *t)
{
	for (int i = 0; clock_us() < trial_stale_until_us(t); i++)
		if (i == MAX_STALLS ||
		    trial_wait(t, NULL, trial_stale_until_us(t)) == LOOP_INTERRUPTED)
			return false;
	return true;
}

enum ok_to_stop ok_to_stop_check(struct trial *t)
{
	bool is_up_to_date;

	/* These take time, so all that may change meanwhile is looked at afterwards. */
	if (!t->reason[0] && t->arm->fault != FAULT_NOOP)
		anomaly_look_ahead(t);
	is_up_to_date = !t->reason[0] && catch_up(t);

	/* A wait that has ended for its own reason may have left a signal unnoticed. */
	trial_note_signal(t);
	if (t->interrupted)
		trial_fail(t, OUTCOME_ABORTED, "interrupted");
	if (t->has_fault)
		anomaly_look(t);
	if (t->reason[0] || t->err.code)
		return OK_TO_STOP_NO;

	if (!is_up_to_date || !is_cluster_ready(t) || !probing_required_pass(t))
		return OK_TO_STOP_NOT_NOW;
	return OK_TO_STOP_YES;
}

const char *ok_to_stop_why_not_now(struct trial *t)
{
	if (clock_us() < trial_stale_until_us(t))
		return "rejoin kept stalling";
	if (!probing_required_pass(t))
		return "a required probe failed";
	if (!trial_survivors_answer(t))
		return "a node did not respond";
	return "the remaining nodes had no master";
}
