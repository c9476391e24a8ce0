#include "schema/derive/derive.h"
#include "schema/derive/watch_judge.h"
#include <string.h>

enum presence {
	NOT_HEARD_YET,
	ANSWERING,
	FAILING, /* its polls fail, but not for WATCH_SILENCE_US yet */
	AWAY,	 /* its silence is among the changes */
};

/* What a node has answered so far. */
struct speaker {
	enum presence presence;
	const struct snapshot *view; /* its last one */
	int64_t last_ok_sent_us, last_sent_us;
	struct interval silent; /* FAILING: since when */
};

static void add_silence(struct speaker *s, int node, struct interval at, naming_changes *changes)
{
	vec_push(changes, (struct naming_change){.node = node, .at = at, .is_silent = true});
	s->presence = AWAY;
}

static void note_failed_poll(struct speaker *s, int node, int64_t done_us, naming_changes *changes)
{
	if (s->presence == ANSWERING) {
		s->presence = FAILING;
		s->silent = (struct interval){s->last_ok_sent_us, done_us};
	}
	if (s->presence == FAILING && done_us - s->silent.hi_us >= WATCH_SILENCE_US)
		add_silence(s, node, s->silent, changes);
}

static bool has_restarted(const struct snapshot *old, const struct snapshot *view, const char *name)
{
	const char *old_id = snapshot_process(old, name), *id = snapshot_process(view, name);

	return old_id && id && strcmp(old_id, id) != 0;
}

/* Returns naming_change.master for a view. */
static int master_in(const struct trial_rows *rows, const struct snapshot *view)
{
	int master = snapshot_master_among(view, rows->names, rows->n_nodes);

	return view->master_id && master < 0 ? TRACK_MAX_NODES : master;
}

static void note_view(const struct trial_rows *rows, struct speaker *s,
		      const struct sample_row *sample, naming_changes *changes)
{
	const struct snapshot *view = sample->view;
	int64_t done_us = rows->base_us + sample->done_us, sent_us = done_us - sample->took_us;
	struct interval at = {s->last_ok_sent_us, done_us};
	bool is_change = true;

	/* A node that has restarted was away, however short its silence was. */
	if (s->presence != AWAY && has_restarted(s->view, view, rows->names[sample->node]))
		add_silence(s, sample->node, s->presence == FAILING ? s->silent : at, changes);

	if (s->presence == NOT_HEARD_YET)
		at.lo_us = sent_us;
	else if (s->presence == AWAY)
		at.lo_us = s->last_sent_us;
	else
		is_change = !snapshot_same_master(s->view, view) || s->view->term != view->term;
	if (is_change)
		vec_push(changes, (struct naming_change){.node = sample->node,
							 .at = at,
							 .master = master_in(rows, view),
							 .term = view->term});
	s->presence = ANSWERING;
	s->view = view;
	s->last_ok_sent_us = sent_us;
}

void watch_gaps_find(const struct trial_rows *rows, master_gaps *ret_gaps,
		     master_gaps *ret_absences)
{
	mem_auto struct speaker *nodes = mem_alloc(rows->n_nodes * sizeof *nodes);
	vec_auto naming_changes changes = {0};
	int64_t end_us = INT64_MAX;

	vec_for (sample, &rows->samples) {
		struct speaker *s = &nodes[sample->node];
		int64_t done_us = rows->base_us + sample->done_us;

		if (sample->view)
			note_view(rows, s, sample, &changes);
		else
			note_failed_poll(s, sample->node, done_us, &changes);
		s->last_sent_us = done_us - sample->took_us;
	}
	/* What is open at the end has surely lasted until the oldest of the last polls. */
	for (size_t i = 0; i < rows->n_nodes; i++)
		if (nodes[i].presence != NOT_HEARD_YET)
			end_us = track_min(end_us, nodes[i].last_sent_us);
	gaps_find(&changes, end_us, ret_gaps);
	gaps_find_absences(&changes, end_us, ret_absences);
}

void watch_gaps_find_unseen(const struct trial_rows *rows, int64_t least_us, time_spans *ret)
{
	const struct sample_row *last_response[TRACK_MAX_NODES] = {}, *latest = nullptr;
	bool responds[TRACK_MAX_NODES] = {};
	size_t n_responding = 0;
	/* The last period without a response, until it is added to ret, and the response before. */
	struct interval period = INTERVAL_NEVER;
	const struct sample_row *before_period = nullptr;

	vec_for (sample, &rows->samples) {
		int node = sample->node;
		const struct sample_row *before = last_response[node];

		if (latest && !n_responding && sample->done_us - latest->done_us >= least_us) {
			before_period = latest;
			period.lo_us = rows->base_us + latest->done_us - latest->took_us;
			period.hi_us = rows->base_us + sample->done_us;
		}
		n_responding -= responds[node];
		responds[node] = sample->view != nullptr;
		n_responding += responds[node];
		if (!sample->view)
			continue;
		if (before_period && before && before <= before_period &&
		    !has_restarted(before->view, sample->view, rows->names[node])) {
			vec_push(ret, period);
			before_period = nullptr;
		}
		last_response[node] = latest = sample;
	}
	if (before_period && before_period == latest)
		vec_push(ret, period);
}
