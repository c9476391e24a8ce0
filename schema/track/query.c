#include "schema/track/query.h"
#include "schema/track/state.h"

/* ---- one node ---- */

const struct snapshot *track_view(const struct track *t, int node)
{
	return t->nodes[node].view;
}

enum health track_health(const struct track *t, int node)
{
	return t->nodes[node].health;
}

bool track_is_victim(const struct track *t, int node)
{
	return t->nodes[node].is_victim;
}

bool track_answers(const struct track *t, int node)
{
	return node_answers(&t->nodes[node]);
}

bool track_is_member(const struct track *t, int node)
{
	const struct track_node *n = &t->nodes[node];
	int master = node_answers(n) ? track_master_of(t, n->view) : -1;
	const char *listed, *own;

	if (master < 0 || !node_answers(&t->nodes[master]))
		return false;
	listed = snapshot_process(t->nodes[master].view, n->name);
	own = snapshot_process(n->view, n->name);
	return listed && own && strcmp(listed, own) == 0;
}

int64_t track_answered_us(const struct track *t, int node)
{
	return t->nodes[node].view_sent_us;
}

bool track_is_proxied(const struct track *t, int node, int64_t since_us)
{
	const struct track_node *n = &t->nodes[node];
	bool got_http_error = n->is_failing && n->answered_sent_us > since_us;

	return got_http_error && !interval_was_seen(n->refused);
}

/* ---- is a change under way? ---- */

static bool show_same_cluster(const struct snapshot *a, const struct snapshot *b)
{
	if (a == b)
		return true;
	return track_same_office(a, b) && snapshot_same_members(a, b) && snapshot_same_voters(a, b);
}

bool track_is_at_rest(const struct track *t)
{
	const struct snapshot *last = NULL;
	int master;

	track_each_node (n, t) {
		if (!n->view)
			return false;
		if (!node_answers(n))
			continue;
		if (last && !show_same_cluster(last, n->view))
			return false;
		last = n->view;
	}
	master = track_master_of(t, last);
	return master >= 0 && node_answers(&t->nodes[master]);
}

bool track_has_one_health(const struct track *t)
{
	const struct track_node *last = NULL;

	track_each_node (n, t) {
		if (!node_answers(n))
			continue;
		if (last && last->health != n->health)
			return false;
		last = n;
	}
	return true;
}

/* ---- did the fault hit? ---- */

struct interval track_served_until(const struct track *t, int victim)
{
	const struct track_node *n = &t->nodes[victim];

	/* A process that has outlived the poll that timed out may only have been slow. */
	if (n->served_until_timeout && t->version >= SINCE_SLOW_VICTIMS &&
	    interval_was_seen(n->served) && interval_was_seen(n->process_gone) &&
	    n->process_gone.lo_us > n->served.hi_us)
		return (struct interval){n->served.lo_us, n->process_gone.hi_us};
	return n->served;
}

bool track_is_lost(const struct track *t, int victim)
{
	bool was_master = track_master_of(t, t->old_master_view) == victim;

	track_each_survivor (n, t) {
		if (!node_answers(n))
			continue;
		if (!track_lists_old_process(n->view, &t->nodes[victim]))
			return true;
		/* A new master may list the old one for a while. */
		if (was_master && track_shows_new_master(t, n->view))
			return true;
	}
	return false;
}

bool track_is_listed_anew(const struct track *t, int victim)
{
	bool any_answers = false;

	track_each_survivor (n, t) {
		if (!node_answers(n))
			continue;
		if (!snapshot_process(n->view, t->names[victim]))
			return false;
		if (track_lists_old_process(n->view, &t->nodes[victim]))
			return false;
		any_answers = true;
	}
	return any_answers;
}

/* A node that restarts by itself may be back before the last victim has gone. */
static bool is_still_listed(const struct snapshot *view, const struct track_node *victim)
{
	if (!snapshot_member_by_name(view, victim->name))
		return false;
	return !snapshot_process(view, victim->name) || track_lists_old_process(view, victim);
}

bool track_victims_removed(const struct track *t)
{
	if (!track_common_master(t, TRACK_SURVIVORS))
		return false;
	track_each_survivor (n, t)
		track_each_victim (victim, t)
			if (track_speaks_for_side(t, n, TRACK_SURVIVORS) &&
			    is_still_listed(n->view, victim))
				return false;
	return true;
}

static bool is_view_shrunk(const struct snapshot *view)
{
	size_t n_eligible = 0;

	for (size_t i = 0; i < view->n_members; i++)
		n_eligible += view->members[i].master_eligible;
	return snapshot_live_voters(view) == view->n_voters || n_eligible < 3;
}

bool track_voters_shrunk(const struct track *t)
{
	if (!track_victims_removed(t))
		return false;
	/* Every survivor must show it, because the master applies a state later than the others. */
	track_each_survivor (n, t)
		if (track_speaks_for_side(t, n, TRACK_SURVIVORS) && !is_view_shrunk(n->view))
			return false;
	return true;
}

/* ---- who is master? ---- */

int track_master(const struct track *t)
{
	return track_master_of(t, track_common_master(t, TRACK_ALL));
}

int track_survivors_master(const struct track *t)
{
	return track_master_of(t, track_common_master(t, TRACK_SURVIVORS));
}

bool track_is_masterless(const struct track *t)
{
	return track_side_is_masterless(t, TRACK_SURVIVORS);
}

bool track_survivor_names_master(const struct track *t)
{
	track_each_survivor (n, t)
		if (node_names_master(n))
			return true;
	return false;
}

int track_node_with_master(const struct track *t)
{
	const struct track_node *n = outage_node_with_master(t);

	return n ? n->ordinal : -1;
}

bool track_has_new_master(const struct track *t, int node)
{
	const struct track_node *n = &t->nodes[node];

	return !n->is_victim && node_answers(n) && track_shows_new_master(t, n->view);
}

int track_node_with_new_master(const struct track *t)
{
	track_each_node (n, t)
		if (track_has_new_master(t, n->ordinal))
			return n->ordinal;
	return -1;
}

struct interval track_reelection(const struct track *t)
{
	struct interval shown = election_any_master_shown(t);

	return interval_was_seen(shown) ? shown : INTERVAL_NEVER;
}

bool track_agreed(const struct track *t)
{
	return t->is_agreed;
}

int64_t track_agreed_since_us(const struct track *t)
{
	const struct agreement *current = election_current_agreement(t);

	return current ? current->at.hi_us : TRACK_NEVER;
}

int track_new_master(const struct track *t, int64_t *ret_term)
{
	const struct agreement *final = election_final_agreement(t);

	/* It has not stayed. Of several victims, one may be elected before it ends. */
	if (t->at_start.is_known && !t->at_start.was_agreed && t->version >= SINCE_MASTER_MUST_STAY)
		final = NULL;
	if (ret_term)
		*ret_term = final ? final->view->term : -1;
	return final ? track_master_of(t, final->view) : -1;
}

const char *track_side_master(const struct track *t, bool of_victims)
{
	enum track_side side = of_victims ? TRACK_VICTIMS : TRACK_SURVIVORS;
	int master = track_master_of(t, track_common_master(t, side));

	if (master < 0)
		return NULL;
	/* A master on the other side does not count. It may have stepped down already, and this
	 * side may not know that yet. */
	if (t->nodes[master].is_victim != of_victims)
		return NULL;
	return t->names[master];
}

bool track_victims_are_silent(const struct track *t)
{
	return track_side_is_silent(t, TRACK_VICTIMS);
}

bool track_is_partitioned(const struct track *t, bool victims_go_on)
{
	enum track_side other_side = victims_go_on ? TRACK_SURVIVORS : TRACK_VICTIMS;

	/* The cut may hide the victims from the polls, too. Then only the survivors can tell. */
	if (track_victims_are_silent(t))
		return victims_go_on ? track_side_is_masterless(t, TRACK_SURVIVORS)
				     : track_side_master(t, false) != NULL;
	return track_side_master(t, victims_go_on) && track_side_is_masterless(t, other_side);
}

const master_changes *track_master_changes(const struct track *t)
{
	return &t->master_changes;
}

/* ---- are the victims back? ---- */

bool track_rejoined(const struct track *t)
{
	return track_has_start(t) && t->rejoined.holds;
}

bool track_redundant(const struct track *t)
{
	return track_has_start(t) && t->redundant.holds;
}

bool track_victims_back(const struct track *t)
{
	if (!track_has_start(t))
		return false;
	track_each_node (n, t) {
		bool is_member = node_answers(n) && node_names_master(n);

		/* A survivor that has troubles of its own says nothing about the victims. */
		if (!n->is_victim && (!is_member || n->dropped_out))
			continue;
		if (!is_member || !n->back.holds)
			return false;
	}
	return true;
}

/* ---- what was not planned ---- */

int track_lost_survivor(const struct track *t)
{
	track_each_survivor (n, t) {
		if (node_answers(n))
			continue;
		track_each_node (other, t)
			if (node_answers(other) && !snapshot_member_by_name(other->view, n->name))
				return n->ordinal;
	}
	return -1;
}

bool track_dropped_out(const struct track *t, int node)
{
	return !t->nodes[node].is_victim && t->nodes[node].dropped_out;
}

bool track_went_away(const struct track *t, int node)
{
	const struct track_node *n = &t->nodes[node];

	return !n->is_victim && (n->dropped_out || n->was_unlisted);
}

bool track_restarted_unasked(const struct track *t, int node)
{
	return t->nodes[node].restarted_unasked;
}

bool track_is_in_outage(const struct track *t)
{
	return outage_is_open(t);
}

bool track_later_outage(const struct track *t, int64_t usable_us, struct interval *ret_length)
{
	vec_auto master_gaps later = {0};

	outage_find_later(t, usable_us, &later);
	if (!later.n)
		return false;
	*ret_length = gap_length(gaps_longest(&later));
	return true;
}
