/* election: how the survivors lost the old master and agreed on a new one, in the current round. */
#include "schema/track/state.h"

/* ---- while answers come ---- */

static const struct snapshot *find_view_with_master(const struct track *t)
{
	track_each_survivor (n, t)
		if (node_names_master(n))
			return n->view;
	return NULL;
}

void election_begin_round(struct track *t)
{
	t->agreements.n = 0;
	t->is_agreed = false;
	track_each_node (n, t)
		n->old_master_gone = n->master_since = n->office_since = INTERVAL_NEVER;
	t->old_master_view = find_view_with_master(t);
	if (!t->first_old_master_view)
		t->first_old_master_view = t->old_master_view;
}

/* Returns a view of the new master that all survivors show in the same term; NULL: there is none.
 */
static const struct snapshot *find_agreed_view(const struct track *t)
{
	const struct snapshot *view = track_common_master(t, TRACK_SURVIVORS);

	if (!view || !track_shows_new_master(t, view))
		return NULL;
	track_each_survivor (n, t)
		if (track_speaks_for_side(t, n, TRACK_SURVIVORS) &&
		    !track_same_office(n->view, view))
			return NULL;
	return view;
}

static void update_agreement(struct track *t)
{
	bool was_agreed = t->is_agreed;
	struct agreement now = {.view = find_agreed_view(t), .at = INTERVAL_NEVER};

	t->is_agreed = now.view != NULL;
	if (!t->is_agreed)
		return;
	/* Something else has changed in the view, such as a member. */
	if (was_agreed && track_same_office(election_current_agreement(t)->view, now.view))
		return;
	/* A survivor that shows something else is silent, and has not stood in the way since. */
	track_each_survivor (n, t) {
		bool agrees = n->view && track_same_office(n->view, now.view);

		now.at = interval_last(now.at, agrees ? n->office_since : n->mute_since);
		now.lacks_survivor |= !agrees;
	}
	vec_push(&t->agreements, now);
}

void election_note_silence(struct track *t)
{
	if (t->version < SINCE_MUTE_SURVIVORS)
		return;
	/* If the survivor that was left out answers before the start, its word counts after all. */
	if (t->agreements.n && t->agreements.v[t->agreements.n - 1].lacks_survivor &&
	    !track_has_start(t)) {
		t->agreements.n--;
		t->is_agreed = false;
	}
	update_agreement(t);
}

/* If the victim is lost and elected again between two polls, only the term shows that. */
static bool has_lost_old_master(const struct track *t, const struct snapshot *view)
{
	if (!track_shows_old_master(t, view))
		return true;
	if (t->version < SINCE_UNSEEN_MASTER_LOSS || view->term <= t->old_master_view->term)
		return false;
	return track_master_is_victim(t, view);
}

void election_note_view(struct track *t, struct track_node *n, struct interval at)
{
	if (!interval_was_seen(n->old_master_gone) && has_lost_old_master(t, n->view))
		n->old_master_gone = at;
	update_agreement(t);
}

/* ---- who was elected ---- */

const struct agreement *election_current_agreement(const struct track *t)
{
	return t->is_agreed ? &t->agreements.v[t->agreements.n - 1] : NULL;
}

const struct agreement *election_final_agreement(const struct track *t)
{
	const struct agreement *final = NULL;

	vec_for (a, &t->agreements)
		if (!track_is_after_start(t, a->at))
			final = a;
	return final;
}

static bool is_survivor_with_new_master(const struct track *t, const struct view_change *c)
{
	return !t->nodes[c->node].is_victim && track_shows_new_master(t, c->to);
}

/* Returns a view of the first new master that all survivors agreed on, or else of the first one
 * that any showed; NULL: none did. */
static const struct snapshot *find_winner_view(const struct track *t)
{
	if (t->agreements.n && !track_is_after_start(t, t->agreements.v[0].at))
		return t->agreements.v[0].view;
	track_each_change (c, t)
		if (is_survivor_with_new_master(t, c))
			return c->to;
	return NULL;
}

/* Tells whether a survivor showed a new master before the victims were brought back. */
static bool was_master_replaced(const struct track *t)
{
	track_each_change (c, t)
		if (is_survivor_with_new_master(t, c) && !track_is_after_start(t, c->at))
			return true;
	return false;
}

/* After the start, a change of master may be due to the healing. So it only says that there was
 * none until the start. */
static struct interval unless_after_start(const struct track *t, struct interval at)
{
	return track_is_after_start(t, at) ? track_not_until(t, at.lo_us) : at;
}

/* Returns when the node no longer showed the old master. */
static struct interval node_detected(const struct track *t, const struct track_node *n)
{
	struct interval at = node_event_or_last_answer(n, n->old_master_gone);

	if (t->version < SINCE_DETECTION_BEFORE_UNDO)
		return at;
	return interval_was_seen(at) ? unless_after_start(t, at) : track_not_until(t, at.lo_us);
}

/* Do not count an election if a follower loses its master briefly and finds it again. */
static bool has_stayed_in_office(const struct track *t, int old_master)
{
	if (old_master < 0 || was_master_replaced(t) || t->nodes[old_master].was_unlisted)
		return false;
	return node_answers(&t->nodes[old_master]) &&
	       !interval_was_seen(node_detected(t, &t->nodes[old_master]));
}

bool election_is_measured(const struct track *t)
{
	int old_master = track_master_of(t, t->old_master_view);

	/* A cascade has one re-election for each round, which replay.c notes. */
	if (t->n_rounds > 1)
		return false;
	/* A master may outlast a short pause. */
	if (t->steps.brief && !was_master_replaced(t))
		return false;
	if (track_master_is_victim(t, t->old_master_view))
		return true;
	/* A fault on another node should leave the master in office. If it did not, that counts. */
	if (t->version >= SINCE_FOLLOWER_BLINKS && has_stayed_in_office(t, old_master))
		return false;
	track_each_survivor (n, t)
		if (interval_was_seen(node_detected(t, n)))
			return true;
	return false;
}

/* ---- when ---- */

/* Returns when the node first showed the master of `view`. view NULL: any new master. */
static struct interval node_first_showed(const struct track *t, const struct track_node *n,
					 const struct snapshot *view)
{
	track_each_change (c, t) {
		if (c->node != n->ordinal || !track_shows_new_master(t, c->to))
			continue;
		if (!view || snapshot_same_master(c->to, view))
			return unless_after_start(t, c->at);
	}
	return track_not_until(t, n->view_sent_us);
}

static struct interval any_survivor_first_showed(const struct track *t, const struct snapshot *view)
{
	struct interval first = INTERVAL_NO_EVENT;

	track_each_survivor (n, t)
		first = interval_first(first, node_first_showed(t, n, view));
	return first;
}

struct interval election_detected(const struct track *t)
{
	struct interval first = INTERVAL_NO_EVENT;

	track_each_survivor (n, t)
		first = interval_first(first, node_detected(t, n));
	return first;
}

struct interval election_any_master_shown(const struct track *t)
{
	return any_survivor_first_showed(t, NULL);
}

struct interval election_winner_shown(const struct track *t)
{
	return any_survivor_first_showed(t, find_winner_view(t));
}

struct interval election_agreed(const struct track *t)
{
	int64_t latest_without_us = TRACK_NEVER;

	if (t->agreements.n)
		return unless_after_start(t, t->agreements.v[0].at);

	/* The last answer without a new master tells how long it took at least. */
	track_each_survivor (n, t)
		if (n->view && !track_shows_new_master(t, n->view))
			latest_without_us = track_max(latest_without_us, n->view_sent_us);
	if (latest_without_us != TRACK_NEVER)
		return track_not_until(t, latest_without_us);
	/* They show different new masters, so only the oldest answer is certain. */
	return track_not_until(t, track_oldest_poll_us(t));
}

struct interval election_lasting_agreed(const struct track *t)
{
	const struct agreement *final = election_final_agreement(t);

	if (t->at_start.is_known) {
		if (!final || !t->at_start.was_agreed)
			return track_not_until(t, t->at_start.oldest_poll_us);
	} else if (!final || !t->is_agreed) {
		/* No answer came after a start, so the last answers count instead. */
		return track_not_until(t, track_oldest_poll_us(t));
	}
	if (t->steps.none_lasted)
		return track_not_until(t, final->at.lo_us);
	return final->at;
}
