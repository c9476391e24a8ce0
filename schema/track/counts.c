#include "schema/track/counts.h"
#include "lib/str.h"
#include "schema/track/state.h"

/* ---- masters ---- */

/* One view for each master and term. */
typedef VEC(const struct snapshot *) offices;

/* The victims count only if the survivors have failed too, and thus cannot show an election. */
static bool speaks_for_cluster(const struct track *t, int node)
{
	if (!t->nodes[node].is_victim)
		return true;
	return t->version >= SINCE_SILENT_SURVIVORS && track_side_is_silent(t, TRACK_SURVIVORS);
}

/* Tells whether a node begins to show a master and term that are not among `known`. */
static bool shows_new_office(const struct track *t, const struct view_change *c,
			     const offices *known)
{
	if (!speaks_for_cluster(t, c->node) || !c->to->master_id)
		return false;
	vec_for (office, known)
		if (track_same_office(*office, c->to))
			return false;
	return true;
}

static void count_masters(const struct track *t, struct track_counts *counts)
{
	vec_auto offices known = {0};

	if (t->first_old_master_view)
		vec_push(&known, t->first_old_master_view);
	vec_for (c, &t->view_changes) {
		if (track_is_after_start(t, c->at) || !shows_new_office(t, c, &known))
			continue;
		vec_push(&known, c->to);
		counts->masters++;
	}
	/* All from before the start are known by now, so only later ones are left. */
	vec_for (c, &t->view_changes) {
		if (!shows_new_office(t, c, &known))
			continue;
		vec_push(&known, c->to);
		counts->masters_after++;
	}
}

/* ---- joins and drops ---- */

/* Returns the victim's ephemeral id in the view; NULL: it is no member. */
static const char *live_process_in(const struct track *t, const struct snapshot *view,
				   const struct track_node *victim)
{
	const char *id = snapshot_process(view, victim->name);
	bool has_ended = interval_was_seen(track_process_end(t, victim));

	/* The old process may still be listed for a while. */
	if (has_ended && str_same(id, victim->old_ephemeral_id))
		return NULL;
	return id;
}

/* Like track_is_after_start, but nodes that came back by themselves may have joined before. */
static bool is_after_return(const struct track *t, struct interval at)
{
	int64_t from_us = silence_return_begins(t).hi_us;

	return from_us != TRACK_NEVER && at.hi_us > from_us;
}

/* Counts how often victims joined and dropped out after the start, according to one survivor's
 * views. Keeps the largest counts. */
static void count_joins_and_drops(const struct track *t, const struct track_node *observer,
				  struct track_counts *counts)
{
	const struct snapshot *view = observer->view_before;
	bool has_left[TRACK_MAX_NODES] = {false};
	int n_joins = 0, n_drops = 0;

	vec_for (c, &t->view_changes) {
		if (c->node != observer->ordinal)
			continue;
		track_each_victim (victim, t) {
			const char *old_id = live_process_in(t, view, victim);
			const char *new_id = live_process_in(t, c->to, victim);
			/* The first removal is the fault's own, even if it is seen late. */
			bool is_drop = old_id && (has_left[victim->ordinal] ||
						  t->version < SINCE_FIRST_REMOVAL);

			has_left[victim->ordinal] |= !old_id || !str_same(old_id, new_id);
			if (!is_after_return(t, c->at) || str_same(old_id, new_id))
				continue;
			if (new_id)
				n_joins++;
			if (is_drop)
				n_drops++;
		}
		view = c->to;
	}
	counts->joins = (int)track_max(counts->joins, n_joins);
	counts->drops = (int)track_max(counts->drops, n_drops);
}

struct track_counts track_count(const struct track *t)
{
	struct track_counts counts = {0};

	count_masters(t, &counts);
	track_each_survivor (n, t)
		count_joins_and_drops(t, n, &counts);
	return counts;
}
