/* dual_master: for how long two nodes named different masters at the same time. */
#include "schema/track/state.h"

/* A time in which a node names one master. It begins within `begin` and ends within `end`.
 * end.hi_us TRACK_NEVER: the node still named it when last polled. */
struct naming {
	const struct track_node *node;
	const struct snapshot *view;
	struct interval begin, end;
};
typedef VEC(struct naming) namings;

/* Each lasts from lo_us to hi_us. */

/* The times in which two nodes named different masters. */
struct overlaps {
	time_spans certain, possible;
	bool is_open; /* two still did when last polled */
};

/* ---- what each node named, and when ---- */

/* Returns by when a victim's process had ended; TRACK_NEVER: it did not, or it is a survivor. */
static int64_t process_ended_us(const struct track *t, const struct track_node *n)
{
	struct interval end = track_process_end(t, n);

	if (!n->is_victim)
		return TRACK_NEVER;
	/* It did end, but nobody saw when, so its silence counts. */
	if (interval_is_known(end) && !interval_was_seen(end))
		return n->silent.hi_us;
	return end.hi_us;
}

/* A node names nobody once its process has ended, or once it refuses connections on the way there.
 * So its last answer does not hold until it is back. */
static struct interval cut_at_process_end(const struct track *t, const struct track_node *n,
					  struct interval end)
{
	int64_t gone_us = process_ended_us(t, n);

	/* What it named after that, it named as a new process. */
	if (gone_us == TRACK_NEVER || end.lo_us > gone_us)
		return end;
	if (interval_was_seen(n->silent) && n->silent.lo_us >= end.lo_us)
		gone_us = track_min(gone_us, n->silent.hi_us);
	if (!interval_was_seen(end) || end.hi_us > gone_us)
		end.hi_us = track_max(gone_us, end.lo_us);
	return end;
}

/* A restarted node cannot have shown a new view before its return began. */
static struct interval cut_before_return(const struct track *t, const struct track_node *n,
					 struct interval begin)
{
	int64_t return_us = silence_return_begins(t).lo_us, gone_us = process_ended_us(t, n);

	if (gone_us == TRACK_NEVER || return_us == TRACK_NEVER)
		return begin;
	/* The old view is from the old process, and the new view from the new one. */
	if (begin.lo_us <= gone_us && begin.hi_us >= return_us)
		begin.lo_us = return_us;
	return begin;
}

static void add_naming(const struct track *t, struct naming naming, struct interval end,
		       namings *all)
{
	if (!naming.view || !naming.view->master_id)
		return;
	naming.end = cut_at_process_end(t, naming.node, end);
	vec_push(all, naming);
}

static void collect_namings(const struct track *t, const struct track_node *n, namings *all)
{
	struct naming now = {.node = n,
			     .view = n->view_before,
			     .begin = interval_point(t->steps.fault_issued_us)};

	vec_for (c, &t->view_changes) {
		if (c->node != n->ordinal)
			continue;
		if (now.view && snapshot_same_master(now.view, c->to))
			continue;
		add_naming(t, now, c->at, all);
		now.view = c->to;
		now.begin = cut_before_return(t, n, c->at);
	}
	add_naming(t, now, interval_not_until(n->view_sent_us), all);
}

/* ---- where two namings overlap ---- */

static void add_span(const struct track *t, time_spans *list, int64_t from_us, int64_t to_us)
{
	from_us = track_max(from_us, t->steps.fault_issued_us);
	if (to_us > from_us)
		vec_push(list, (struct interval){from_us, to_us});
}

static void add_overlap(const struct track *t, const struct naming *a, const struct naming *b,
			struct overlaps *overlaps)
{
	struct interval begin = interval_last(a->begin, b->begin);
	struct interval end = interval_first(a->end, b->end);

	if (a->node == b->node || snapshot_same_master(a->view, b->view))
		return;
	add_span(t, &overlaps->certain, begin.hi_us, end.lo_us);
	if (interval_was_seen(end))
		add_span(t, &overlaps->possible, begin.lo_us, end.hi_us);
	else
		overlaps->is_open = true;
}

struct metric_value dual_master_time(const struct track *t)
{
	vec_auto namings all = {0};
	struct overlaps overlaps = {0};
	int64_t lo_us, hi_us;

	track_each_node (n, t)
		collect_namings(t, n, &all);
	vec_for (a, &all)
		for (const struct naming *b = all.v; b < a; b++)
			add_overlap(t, a, b, &overlaps);
	lo_us = interval_covered_us(&overlaps.certain);
	hi_us = interval_covered_us(&overlaps.possible);
	vec_done(&overlaps.certain);
	vec_done(&overlaps.possible);

	if (overlaps.is_open)
		return metric_value_at_least(METRIC_DUAL_MASTER, ORIGIN_OWN, lo_us);
	if (lo_us == 0 && hi_us > 0)
		return metric_value_at_most(METRIC_DUAL_MASTER, ORIGIN_OWN, hi_us);
	return metric_value_between(METRIC_DUAL_MASTER, ORIGIN_OWN, lo_us, hi_us);
}
