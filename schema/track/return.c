/* return: when the victims were members again, and when the cluster was as redundant as before.
 * query.h says what counts as back, at track_rejoined; counts.c has its own rule for joins. For a
 * change of these rules, see derive.c. */
#include "schema/track/state.h"

static struct track_fact fact_from_before(bool holds)
{
	return (struct track_fact){.holds = holds, .at = INTERVAL_NEVER, .first = INTERVAL_NEVER};
}

static void set_fact(struct track_fact *fact, bool holds, struct interval at)
{
	if (holds && !fact->holds)
		fact->at = at;
	if (holds && !interval_was_seen(fact->first))
		fact->first = at;
	fact->holds = holds;
}

/* Tells whether all voters are live, and at least as many as before the first fault. */
static bool has_voters_as_before(const struct track *t, const struct snapshot *view)
{
	size_t n_live = snapshot_live_voters(view);

	return n_live == view->n_voters && n_live >= t->n_voters_before;
}

void return_remember_whole(struct track *t)
{
	track_each_node (n, t) {
		size_t n_voters = n->view ? snapshot_live_voters(n->view) : 0;

		if (n_voters > t->n_voters_before)
			t->n_voters_before = n_voters;
	}
	track_each_node (n, t) {
		n->health_before = n->health;
		n->health_ok = fact_from_before(true);
		n->voters_ok = fact_from_before(n->view && has_voters_as_before(t, n->view));
	}
}

void return_forget(struct track *t)
{
	track_each_node (n, t)
		n->back = fact_from_before(false);
	t->rejoined = t->redundant = fact_from_before(false);
}

/* ---- what one node lists ---- */

/* Unlike track_is_after_start, this includes the instant of the start. */
static bool was_start_issued_by(const struct track *t, int64_t us)
{
	return track_has_start(t) && us >= t->steps.start_issued_us;
}

static bool is_new_process(const struct track_node *victim, const struct snapshot_member *member)
{
	if (!victim->old_ephemeral_id || !member->ephemeral_id)
		return false;
	return strcmp(member->ephemeral_id, victim->old_ephemeral_id) != 0;
}

/* The observer lists the victim as `member`. Tells whether that means that the victim is back. */
static bool is_victim_back(const struct track *t, const struct track_node *observer,
			   const struct track_node *victim, const struct snapshot_member *member,
			   int64_t done_us)
{
	if (is_new_process(victim, member))
		return true;
	/* A process that has ended may still be listed for a while. */
	if (interval_is_known(track_process_end(t, victim)))
		return false;

	/* A node that was paused or cut off returns as the same process, once that is undone. */
	if (!was_start_issued_by(t, done_us))
		return false;
	if (observer->has_missed[victim->ordinal])
		return true;
	/* A victim always lists itself, so for its views it is enough that a survivor missed it. */
	if (observer->is_victim)
		return victim->missed_in || t->steps.stay_alive;
	/* If no survivor ever missed it, the fault was too short for the cluster to remove it. */
	if (!victim->missed_in)
		return t->steps.stay_alive;
	/* The observer may have skipped the states without it. */
	return t->version >= SINCE_SKIPPED_STATES &&
	       observer->view->version > victim->missed_in->version;
}

/* a may be NULL. */
static const struct snapshot *newer_view(const struct snapshot *a, const struct snapshot *b)
{
	return a && a->version >= b->version ? a : b;
}

/* The observer's new view lacks the victim, or follows states that no poll has shown. */
static bool may_have_missed(const struct track_node *observer, const struct snapshot *old,
			    const struct track_node *victim)
{
	if (!snapshot_member_by_name(observer->view, victim->name))
		return true;
	return old && observer->view->version > old->version + 1;
}

/* A victim that seemed to stay listed may have been removed while its undo was on the way. */
static void doubt_return(struct track *t, struct track_node *observer)
{
	track_each_node (n, t)
		n->back.first = INTERVAL_NEVER;
	observer->back.holds = false;
	t->rejoined.first = t->redundant.first = INTERVAL_NEVER;
	t->may_have_left_during_undo = true;
}

/* Notes which victims the observer misses, and whether it lists them all as back. */
static void update_victims_back(struct track *t, struct track_node *observer, struct interval at)
{
	size_t n_back = 0;

	track_each_victim (victim, t) {
		const struct snapshot_member *member =
			snapshot_member_by_name(observer->view, victim->name);

		if (!member) {
			observer->has_missed[victim->ordinal] = true;
			if (!observer->is_victim)
				victim->missed_in = newer_view(victim->missed_in, observer->view);
		} else if (is_victim_back(t, observer, victim, member, at.hi_us)) {
			n_back++;
		}
	}
	set_fact(&observer->back, t->n_victims > 0 && n_back == t->n_victims, at);
}

/* ---- what all nodes list ---- */

static bool have_all_rejoined(const struct track *t)
{
	track_each_node (n, t)
		if (!n->back.holds)
			return false;
	return track_common_master(t, TRACK_ALL) != NULL;
}

/* Updates rejoined and redundant. Each holds since the last node showed the last of its parts. */
static void update_cluster_facts(struct track *t)
{
	struct interval at = INTERVAL_NEVER;
	bool is_redundant = true;

	if (!have_all_rejoined(t)) {
		t->rejoined.holds = t->redundant.holds = false;
		return;
	}
	track_each_node (n, t)
		at = interval_last(at, interval_last(n->back.at, n->master_since));
	set_fact(&t->rejoined, true, at);

	track_each_node (n, t) {
		if (!n->voters_ok.holds || !n->health_ok.holds)
			is_redundant = false;
		at = interval_last(at, interval_last(n->voters_ok.at, n->health_ok.at));
	}
	set_fact(&t->redundant, is_redundant, at);
}

void return_note_view(struct track *t, struct track_node *n, const struct snapshot *old,
		      struct interval at)
{
	if (!n->is_victim && at.lo_us < t->steps.undo_arrived_us)
		track_each_victim (victim, t)
			if (!victim->missed_in && may_have_missed(n, old, victim))
				doubt_return(t, n);
	update_victims_back(t, n, at);
	set_fact(&n->voters_ok, has_voters_as_before(t, n->view), at);
	update_cluster_facts(t);
}

void return_note_same_view(struct track *t, struct track_node *n, struct interval at)
{
	/* Only the start can make a difference: listed nodes count as back from then on. */
	if (n->back.holds || !was_start_issued_by(t, at.hi_us))
		return;
	update_victims_back(t, n, at);
	update_cluster_facts(t);
}

void return_note_health(struct track *t, struct track_node *n, struct interval at)
{
	/* If it was good before the node fell silent, it may have been ever since. */
	if (t->version >= SINCE_FAILED_HEALTH_POLLS && n->known_health >= n->health_before)
		at.lo_us = n->health_ok.at.lo_us;
	set_fact(&n->health_ok, n->health >= n->health_before, at);
	update_cluster_facts(t);
}

/* ---- when ---- */

struct interval return_first_listed(const struct track *t)
{
	struct interval first = INTERVAL_NO_EVENT;

	track_each_node (n, t) {
		/* A victim lists itself before it has joined, so survivors count if there are any.
		 */
		if (n->is_victim && track_has_survivors(t))
			continue;
		first = interval_first(first, node_event_or_last_answer(n, n->back.first));
	}
	return first;
}

/* Returns when the last poll was sent that showed that not all had rejoined; TRACK_NEVER: no node's
 * last answer shows that. */
static int64_t latest_without_rejoin_us(const struct track *t)
{
	int64_t latest_us = TRACK_NEVER;

	track_each_node (n, t)
		if (!n->back.holds || !node_names_master(n))
			latest_us = track_max(latest_us, n->view_sent_us);
	return latest_us;
}

/* The same for redundancy. */
static int64_t latest_without_redundancy_us(const struct track *t)
{
	int64_t latest_us = latest_without_rejoin_us(t);

	track_each_node (n, t) {
		if (!n->voters_ok.holds)
			latest_us = track_max(latest_us, n->view_sent_us);
		if (!n->health_ok.holds)
			latest_us = track_max(latest_us, n->health_sent_us);
	}
	return latest_us;
}

/* Returns the interval of an event that nobody saw. The last answer that still lacked something
 * tells how long it took at least. */
static struct interval unseen_event(const struct track *t, int64_t latest_without_us)
{
	int64_t oldest_us = INT64_MAX;

	if (latest_without_us != TRACK_NEVER)
		return interval_not_until(latest_without_us);
	/* Only the masters differ, so just the oldest answer is certain. */
	track_each_node (n, t)
		oldest_us = track_min(oldest_us, n->view_sent_us);
	return interval_not_until(oldest_us);
}

struct interval return_all_rejoined(const struct track *t)
{
	if (interval_was_seen(t->rejoined.first))
		return t->rejoined.first;
	return unseen_event(t, latest_without_rejoin_us(t));
}

struct interval return_redundant(const struct track *t)
{
	if (interval_was_seen(t->redundant.first))
		return t->redundant.first;
	return unseen_event(t, latest_without_redundancy_us(t));
}

static struct interval node_showed_master_again(const struct track *t, const struct track_node *n)
{
	const struct snapshot *before = n->view_before;
	struct interval shown = INTERVAL_NEVER;

	track_each_change (c, t) {
		bool has_kept_master;

		if (c->node != n->ordinal)
			continue;
		/* The side that was cut off may have had its master all along. */
		has_kept_master = before && track_same_office(before, c->to) &&
				  t->version >= SINCE_MASTER_REGAINED;
		before = c->to;
		if (!c->to->master_id)
			shown.hi_us = TRACK_NEVER;
		if (!c->to->master_id || has_kept_master || !track_is_after_start(t, c->at))
			continue;
		/* A restarted process cannot have shown a master before it booted. */
		if (!interval_is_known(shown))
			shown.lo_us = track_max(c->at.lo_us, n->booted.lo_us);
		shown.hi_us = c->at.hi_us;
		/* The late answer to a poll from before the start may show a master that was gone
		 * by then. It ends the interval only if the node goes on showing that master. */
		if (was_start_issued_by(t, c->sent_us) || t->version < SINCE_MASTER_REGAINED)
			return shown;
	}
	if (interval_is_known(shown))
		return shown;
	/* A victim's last answer may be its old process's, which says nothing about the return. */
	return n->is_victim ? INTERVAL_NO_EVENT : interval_not_until(n->view_sent_us);
}

struct interval return_master_shown(const struct track *t)
{
	struct interval first = INTERVAL_NO_EVENT;

	track_each_node (n, t)
		first = interval_first(first, node_showed_master_again(t, n));
	return first;
}

/* Counts the voters of `view` that survived, and may have had a master when the start came. */
static size_t count_voters_in_doubt(const struct track *t, const struct snapshot *view)
{
	size_t n_voters = 0;

	track_each_node (n, t) {
		if (n->is_victim || !node_is_voter(n, view))
			continue;
		if (!was_start_issued_by(t, node_showed_master_again(t, n).lo_us))
			n_voters++;
	}
	return n_voters;
}

/* After an early undo, the survivors may finish their election before any victim is back. */
static bool have_survivors_elected_alone(const struct track *t, const struct snapshot *view)
{
	struct interval shown = return_master_shown(t);
	size_t n_voters = 0;

	track_each_survivor (n, t)
		n_voters += node_is_voter(n, view) && !n->dropped_out;
	if (2 * n_voters <= view->n_voters || !interval_was_seen(shown))
		return false;
	return shown.hi_us < return_first_listed(t).lo_us;
}

bool return_began_without_master(const struct track *t)
{
	const struct snapshot *view = t->old_master_view;

	if (!t->at_start.was_masterless || !track_has_survivors(t))
		return false;
	if (t->version < SINCE_QUORUM_BY_VOTES || !view)
		return true;
	if (t->version >= SINCE_ELECTION_AFTER_UNDO && have_survivors_elected_alone(t, view))
		return false;
	/* The last answers before the start may be old, and a majority may have elected a master
	 * since. */
	return 2 * count_voters_in_doubt(t, view) <= view->n_voters;
}

/* Tells whether the victim's polls show that it had no master when the start came. */
static bool was_masterless_at_start(const struct track *t, const struct track_node *victim)
{
	const struct snapshot *view = victim->view_before;
	int64_t unchanged_us = victim->view_sent_us;

	track_each_change (c, t) {
		if (c->node != victim->ordinal)
			continue;
		if (!track_is_after_start(t, c->at)) {
			view = c->to;
		} else if (c->to->master_id) {
			unchanged_us = c->at.lo_us;
			break;
		}
	}
	return view && !view->master_id && was_start_issued_by(t, unchanged_us);
}

bool track_cut_off_side_may_lead(const struct track *t)
{
	size_t n_voters = 0;

	/* If one cut comes before another, the votes may move to the survivors in between. */
	if (!track_is_quorum_cut_off(t) || track_new_master(t, NULL) >= 0)
		return false;
	track_each_victim (n, t)
		n_voters += node_is_voter(n, t->old_master_view) && !was_masterless_at_start(t, n);
	return 2 * n_voters > t->old_master_view->n_voters;
}
