#include "schema/derive/watch_judge.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

/* What the answers so far say about a node. */
struct witnessed {
	const struct snapshot *first; /* its first view */
	int64_t last_ok_sent_us;      /* TRACK_NEVER: none yet */
	struct interval silent;	 /* since when its polls fail; hi_us TRACK_NEVER: they do not */
	struct interval lost;	 /* when it was lost for the first time */
	struct interval differs; /* when a view first differed from `first` */
	int64_t back_us; /* when it answered again after the last loss; TRACK_NEVER: it did not */
	bool same_process;
};

bool watch_differs(const struct snapshot *a, const struct snapshot *b)
{
	if (!a || !b)
		return true;
	if (a == b)
		return false;
	if (!snapshot_same_master(a, b) || a->term != b->term)
		return true;
	return !snapshot_same_members(a, b) || !snapshot_same_voters(a, b);
}

/* ---- what happened to a node ---- */

static void note_lost(struct witnessed *w, struct interval at)
{
	if (!interval_was_seen(w->lost))
		w->lost = at;
	w->back_us = TRACK_NEVER;
}

static void note_failure(struct witnessed *w, int64_t done_us)
{
	if (!interval_was_seen(w->silent))
		w->silent = (struct interval){w->last_ok_sent_us, done_us};
	/* A node that never answered was not lost in this window. */
	if (w->first && done_us - w->silent.hi_us >= WATCH_SILENCE_US)
		note_lost(w, w->silent);
}

static void note_view(struct witnessed *w, int64_t done_us, const struct snapshot *view,
		      const char *name)
{
	struct interval since = {w->last_ok_sent_us, done_us};
	const char *before, *now = snapshot_process(view, name);

	if (!w->first)
		w->first = view;
	before = snapshot_process(w->first, name);
	if (!interval_was_seen(w->differs) && watch_differs(w->first, view))
		w->differs = since;
	w->same_process = !before || !now || strcmp(before, now) == 0;
	/* A node that has restarted was lost, however short its silence was. */
	if (!w->same_process && !interval_was_seen(w->lost))
		note_lost(w, interval_was_seen(w->silent) ? w->silent : since);
	if (interval_was_seen(w->lost) && w->back_us == TRACK_NEVER)
		w->back_us = done_us;
	w->silent = INTERVAL_NEVER;
}

static void read_samples(const sample_rows *all, int64_t base_us, struct witnessed *nodes,
			 const char *const *names)
{
	vec_for (s, all) {
		struct witnessed *w = &nodes[s->node];
		int64_t done_us = base_us + s->done_us;

		if (!s->view) {
			note_failure(w, done_us);
			continue;
		}
		note_view(w, done_us, s->view, names[s->node]);
		w->last_ok_sent_us = done_us - s->took_us;
	}
}

/* ---- what happened to the cluster ---- */

static void take_earlier(struct interval *first, struct interval at)
{
	if (interval_was_seen(at) && (!interval_was_seen(*first) || at.hi_us < first->hi_us))
		*first = at;
}

static void find_lost_and_first_sign(const struct witnessed *nodes, size_t n,
				     struct watch_verdict *v)
{
	for (size_t i = 0; i < n; i++) {
		const struct witnessed *w = &nodes[i];

		take_earlier(&v->first_sign, w->differs);
		take_earlier(&v->first_sign, w->lost);
		if (!interval_was_seen(w->lost))
			continue;
		v->lost[i] = true;
		v->n_lost++;
		if (v->first_lost < 0 || w->lost.hi_us < nodes[v->first_lost].lost.hi_us)
			v->first_lost = (int)i;
	}
}

/* Returns when the last lost node answered again; TRACK_NEVER: one did not. */
static int64_t all_back_us(const struct witnessed *nodes, size_t n, const struct watch_verdict *v)
{
	int64_t last_us = TRACK_NEVER;

	for (size_t i = 0; i < n; i++) {
		if (!v->lost[i])
			continue;
		if (nodes[i].back_us == TRACK_NEVER)
			return TRACK_NEVER;
		last_us = track_max(last_us, nodes[i].back_us);
	}
	return last_us;
}

static void begin_loss(struct track *track, const struct witnessed *nodes, size_t n,
		       const struct watch_verdict *v)
{
	struct track_steps *steps = track_steps(track);

	track_begin_fault(track, v->lost);
	steps->watched = true;
	steps->fault_issued_us = track_first(v->first_sign.lo_us, v->first_sign.hi_us);
	steps->fault_slack_us = v->first_sign.hi_us - steps->fault_issued_us;
	for (size_t i = 0; i < n; i++)
		if (v->lost[i] && nodes[i].same_process)
			steps->stay_alive = true;
}

/* Feeds the samples to a new track, with the first sign as its fault, and the answer of the last
 * lost node as its start. Also sets v->before. */
static struct track *feed_track(const struct trial_rows *rows, const struct witnessed *nodes,
				struct watch_verdict *v)
{
	size_t n = rows->n_nodes;
	struct track *track = track_new(n, rows->names, rows->version);
	int64_t back_us = all_back_us(nodes, n, v);
	enum { BEFORE_LOSS, NODES_AWAY, NODES_BACK } phase = BEFORE_LOSS;

	vec_for (s, &rows->samples) {
		int64_t done_us = rows->base_us + s->done_us;

		if (phase == BEFORE_LOSS && done_us >= v->first_sign.hi_us) {
			begin_loss(track, nodes, n, v);
			phase = NODES_AWAY;
		}
		if (phase == NODES_AWAY && back_us != TRACK_NEVER && done_us >= back_us) {
			track_steps(track)->start_issued_us = done_us - s->took_us;
			phase = NODES_BACK;
		}
		if (phase == NODES_AWAY && v->lost[s->node] && !s->view)
			track_steps(track)->silent_until_us = done_us - s->took_us;
		if (phase == BEFORE_LOSS && s->view && (s->view->master_id || !v->before))
			v->before = s->view;
		track_add_sample(track, rows->base_us, s);
	}
	return track;
}

/* The others may show that a node has left before its own poll fails. But they only notice that
 * after a delay, so the event may have begun at any time since the node's last response. */
static void widen_first_sign(const struct witnessed *nodes, struct watch_verdict *v)
{
	if (v->first_lost >= 0)
		v->first_sign.lo_us =
			track_min(v->first_sign.lo_us, nodes[v->first_lost].lost.lo_us);
}

void watch_judge(const struct trial_rows *rows, struct watch_verdict *v)
{
	size_t n_nodes = rows->n_nodes;
	mem_auto struct witnessed *nodes = mem_alloc(n_nodes * sizeof *nodes);

	*v = (struct watch_verdict){.first_lost = -1, .first_sign = INTERVAL_NEVER};
	for (size_t i = 0; i < n_nodes; i++)
		nodes[i] = (struct witnessed){.last_ok_sent_us = TRACK_NEVER,
					      .silent = INTERVAL_NEVER,
					      .lost = INTERVAL_NEVER,
					      .differs = INTERVAL_NEVER,
					      .back_us = TRACK_NEVER};
	read_samples(&rows->samples, rows->base_us, nodes, rows->names);
	find_lost_and_first_sign(nodes, n_nodes, v);
	if (rows->version >= SINCE_EARLY_WATCHED_LOSS)
		widen_first_sign(nodes, v);
	if (interval_was_seen(v->first_sign))
		v->track = feed_track(rows, nodes, v);
}
