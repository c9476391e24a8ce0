#include "collector/trial/old_master.h"
#include "lib/clock.h"
#include "schema/derive/onset.h"

#define PERIOD_US (20 * US_PER_MS)
/* The pause between two updates decides how exactly the beginning of the outage is known. */
#define PAUSE_US (200 * US_PER_MS)
/* While the master responds to polls, the updates only confirm what those show. */
#define LONG_PAUSE_US US_PER_S

/* ---- questions ---- */

static const struct change_row *last_update(const struct trial *t)
{
	const change_rows *all = &t->old.changes;

	return all->n > t->old.n_earlier ? &all->v[all->n - 1] : NULL;
}

static bool is_waiting(const struct trial *t)
{
	return t->old.probe && change_probe_asked_node(t->old.probe) >= 0;
}

bool old_master_has_stalled(const struct trial *t)
{
	if (is_waiting(t) && clock_us() - t->old.sent_us >= ONSET_QUICK_US)
		return true;
	return last_update(t) && !last_update(t)->acked;
}

static bool follows_old_master(const struct trial *t, int node)
{
	const struct snapshot *view = track_view(trial_track(t), node);

	return track_answers(trial_track(t), node) && snapshot_same_master(view, t->old.view) &&
	       view->term == t->old.view->term;
}

static bool was_accepted_by_old_master(const struct trial *t, const struct change_row *update)
{
	return update && update->acked && follows_old_master(t, update->node) &&
	       track_answered_us(trial_track(t), update->node) >= update->done_us;
}

/* Returns the survivor that has responded last; -1: an election may have begun. */
static int choose_survivor(const struct trial *t)
{
	const struct track *track = trial_track(t);
	int chosen = -1;

	for (int i = 0; i < trial_n_nodes(t); i++) {
		if (t->is_victim[i] || !track_answers(track, i))
			continue;
		if (!follows_old_master(t, i))
			return -1;
		if (chosen < 0 || track_answered_us(track, i) > track_answered_us(track, chosen))
			chosen = i;
	}
	return chosen;
}

/* Returns the first step of this round on the master; NULL: it has not been issued. */
static const struct trial_step *find_step(const struct trial *t)
{
	const struct trial_step *step;

	vec_each_from (step, &t->steps, t->round_first_step)
		if (step->node == t->old.node)
			return step->begun ? step : NULL;
	return NULL;
}

/* Returns the pause between two updates; 0: the polls leave no doubt. */
static int64_t pause_for_doubt_us(const struct trial *t, const struct trial_step *step,
				  int survivor)
{
	const struct track *track = trial_track(t);
	/* The survivor's view may be outdated, so time only counts until its last poll. */
	int64_t followed_us = track_answered_us(track, survivor);

	if (action_leaves_http(step->action)) {
		if (trial_owns_nodes(t) || trial_loss(t)->cut_off_go_on)
			return 0;
		return step->finished || followed_us - step->issued_us >= ONSET_QUICK_US ? PAUSE_US
											 : 0;
	}
	if (step->action != ACTION_STOP || step_exit_was_seen(step))
		return 0;
	if (track_answers(track, step->node))
		return followed_us - step->issued_us >= TRIAL_LATE_STOP_US ? LONG_PAUSE_US : 0;
	return followed_us - trial_failing_since_us(t, step->node) >= ONSET_QUICK_US ? PAUSE_US : 0;
}

/* ---- actions ---- */

static int by_sent_time(const void *a, const void *b)
{
	const struct change_row *one = a, *other = b;

	return (one->sent_us > other->sent_us) - (one->sent_us < other->sent_us);
}

static void keep_updates(struct trial *t, struct change_probe *probe)
{
	vec_for (update, change_probe_end(probe))
		vec_push(&t->old.changes, *update);
	change_probe_begin(probe, t->session->plan->limit.reelection_us);
}

static void note_work(struct trial *t, const struct change_row *update)
{
	t->old.worked_us = update->sent_us;
	/* What has counted towards limits.max_downtime until then was no downtime after all. */
	t->downtime_us =
		track_min(t->downtime_us, t->old.downtime_before_us + clock_us() - update->done_us);
}

/* Some faults are timed by an update that is sent as soon as their command returns. If the old
 * master accepts that, the fault is still to come, so the update is repeated afterwards. */
static void repeat_early_change_probe(struct trial *t)
{
	struct change_probe *probe = t->session->change_probe;

	if (t->losses.n > 1 || t->election_overdue)
		return;
	if (was_accepted_by_old_master(t, change_probe_acked(probe)))
		t->old.has_accepted_change_probe = true;
	if (t->old.has_accepted_change_probe &&
	    (old_master_has_stalled(t) || choose_survivor(t) < 0)) {
		t->old.has_accepted_change_probe = false;
		keep_updates(t, probe);
		/* That update is older than those that were sent while it was held back. */
		vec_sort(&t->old.changes, by_sent_time);
	}
}

static void send_update_if_due(struct trial *t)
{
	const struct trial_step *step = find_step(t);
	const struct change_row *last = last_update(t);
	int survivor = choose_survivor(t);
	int64_t pause_us = step && survivor >= 0 ? pause_for_doubt_us(t, step, survivor) : 0;

	if (!pause_us || t->election_overdue || t->anomaly.kind)
		return;
	/* An update that is waiting already shows as much as another would. */
	if (is_waiting(t) || change_probe_asked_node(t->session->change_probe) >= 0)
		return;
	if (last && clock_us() < last->done_us + pause_us)
		return;
	t->old.sent_us = clock_us();
	change_probe_ask(t->old.probe, survivor);
}

static void on_timer(void *arg)
{
	struct trial *t = arg;

	if (t->state > TRIAL_WATCH) {
		old_master_end(t);
		return;
	}
	/* A probe that the server has refused sends nothing more. */
	if (!is_waiting(t) && !change_probe_refusal(t->old.probe))
		keep_updates(t, t->old.probe);
	if (was_accepted_by_old_master(t, last_update(t)))
		note_work(t, last_update(t));
	repeat_early_change_probe(t);
	send_update_if_due(t);
	loop_timer_set(t->session->loop, &t->old.timer, clock_us() + PERIOD_US);
}

void old_master_begin_round(struct trial *t)
{
	int master = track_survivors_master(trial_track(t));

	old_master_end(t);
	t->old.n_earlier = t->old.changes.n;
	if (!t->session->change_probe || master < 0 || !t->is_victim[master])
		return;
	t->old.node = master;
	t->old.view = track_view(trial_track(t), master);
	t->old.downtime_before_us = t->downtime_us;
	t->old.probe = change_probe_new_like(t->session->change_probe);
	t->old.timer = (struct loop_timer){.fn = on_timer, .arg = t};
	loop_timer_set(t->session->loop, &t->old.timer, clock_us() + PERIOD_US);
}

void old_master_end(struct trial *t)
{
	if (!t->old.probe)
		return;
	loop_timer_stop(t->session->loop, &t->old.timer);
	keep_updates(t, t->old.probe);
	change_probe_free(t->old.probe);
	t->old.probe = NULL;
}
