#include "schema/track/state.h"

static bool is_on_side(const struct track_node *n, enum track_side side)
{
	if (side == TRACK_ALL)
		return true;
	return n->is_victim == (side == TRACK_VICTIMS);
}

bool track_side_is_silent(const struct track *t, enum track_side side)
{
	track_each_node (n, t)
		if (is_on_side(n, side) && !interval_was_seen(n->mute_since))
			return false;
	return true;
}

bool track_speaks_for_side(const struct track *t, const struct track_node *n, enum track_side side)
{
	if (!is_on_side(n, side))
		return false;
	if (!interval_was_seen(n->mute_since) || side == TRACK_ALL ||
	    t->version < SINCE_MUTE_SURVIVORS)
		return true;
	return track_side_is_silent(t, side);
}

const struct snapshot *track_common_master(const struct track *t, enum track_side side)
{
	const struct snapshot *first = NULL;

	track_each_node (n, t) {
		if (!track_speaks_for_side(t, n, side))
			continue;
		if (!node_names_master(n))
			return NULL;
		if (!first)
			first = n->view;
		else if (n->view != first && !snapshot_same_master(n->view, first))
			return NULL;
	}
	return first;
}

bool track_side_is_masterless(const struct track *t, enum track_side side)
{
	track_each_node (n, t)
		if (node_names_master(n) && track_speaks_for_side(t, n, side))
			return false;
	return true;
}

int track_master_of(const struct track *t, const struct snapshot *view)
{
	return snapshot_master_among(view, t->names, t->n_nodes);
}

bool track_master_is_victim(const struct track *t, const struct snapshot *view)
{
	int master = track_master_of(t, view);

	return master >= 0 && t->nodes[master].is_victim;
}

/* A victim that has restarted by itself is as new a master as any other. */
static bool names_restarted_victim(const struct track *t, const struct snapshot *view)
{
	if (!track_master_is_victim(t, view) || t->version < SINCE_RESTARTED_MASTER ||
	    t->steps.watched)
		return false;
	return !track_lists_old_process(view, &t->nodes[track_master_of(t, view)]);
}

bool track_shows_old_master(const struct track *t, const struct snapshot *view)
{
	if (!t->old_master_view || !snapshot_same_master(view, t->old_master_view))
		return false;
	if (t->version < SINCE_UNSEEN_MASTER_LOSS || view->term <= t->old_master_view->term)
		return true;
	return !names_restarted_victim(t, view);
}

/* view names the old master. */
static bool has_old_master_won_again(const struct track *t, const struct snapshot *view)
{
	if (t->version < SINCE_REELECTED_SURVIVOR || view->term <= t->old_master_view->term)
		return false;
	if (track_master_is_victim(t, view) && !names_restarted_victim(t, view))
		return false;
	track_each_survivor (n, t)
		if (interval_was_seen(n->old_master_gone))
			return true;
	return false;
}

bool track_shows_new_master(const struct track *t, const struct snapshot *view)
{
	if (!view->master_id)
		return false;
	return !track_shows_old_master(t, view) || has_old_master_won_again(t, view);
}

bool track_is_quorum_cut_off(const struct track *t)
{
	size_t n_voters = 0;

	if (!t->steps.is_partition || !t->old_master_view)
		return false;
	track_each_victim (n, t)
		n_voters += node_is_voter(n, t->old_master_view);
	return 2 * n_voters > t->old_master_view->n_voters;
}

int64_t track_oldest_poll_us(const struct track *t)
{
	int64_t oldest_us = INT64_MAX;

	track_each_survivor (n, t)
		oldest_us = track_min(oldest_us, n->view_sent_us);
	return oldest_us;
}
