/* Answers questions about a track: is the cluster whole, who is master, what does each side
 * show? */
#include "lib/str.h"
#include "schema/track/impl.h"
#include <stdio.h>
#include <string.h>

/* ---- of one node ---- */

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

static bool answers(const struct track_node *n)
{
	return n->view && !n->failing;
}

bool track_answers(const struct track *t, int node)
{
	return answers(&t->nodes[node]);
}

int64_t track_answered_us(const struct track *t, int node)
{
	return t->nodes[node].sent_us;
}

bool track_is_proxied(const struct track *t, int node, int64_t since_us)
{
	const struct track_node *n = &t->nodes[node];

	return n->failing && n->answered_sent_us > since_us && !interval_was_seen(n->refused);
}

bool track_is_lost(const struct track *t, int victim)
{
	bool was_master = track_master_of(t, t->old_master_view) == victim;

	track_each_survivor (n, t)
		if (answers(n) && (!track_lists_old(n->view, &t->nodes[victim]) ||
				   (was_master && track_shows_new_master(t, n->view))))
			return true;
	return false;
}

bool track_is_listed_anew(const struct track *t, int victim)
{
	bool any = false;

	track_each_survivor (n, t) {
		if (!answers(n))
			continue;
		if (!snapshot_process(n->view, t->names[victim]) ||
		    track_lists_old(n->view, &t->nodes[victim]))
			return false;
		any = true;
	}
	return any;
}

int track_lost_survivor(const struct track *t)
{
	track_each_survivor (n, t)
		track_each_node (other, t)
			if (!answers(n) && answers(other) &&
			    !snapshot_member_by_name(other->view, n->name))
				return n->ordinal;
	return -1;
}

struct interval track_return_from(const struct track *t)
{
	struct interval last = INTERVAL_NEVER;

	if (!t->steps.came_back)
		return (struct interval){t->steps.start_issued_us, t->steps.start_issued_us};
	if (!track_counts_silence(t))
		return t->steps.came_back_from;
	track_each_victim (n, t) {
		if (!interval_was_seen(n->silent))
			return INTERVAL_NEVER;
		last = interval_last(last, n->silent);
	}
	return last;
}

/* ---- masters ---- */

static bool is_on_side(const struct track_node *n, enum track_side side)
{
	return side & (n->is_victim ? TRACK_VICTIMS : TRACK_SURVIVORS);
}

const struct snapshot *track_common_master(const struct track *t, enum track_side side)
{
	const struct snapshot *first = NULL;

	track_each_node (n, t) {
		if (!is_on_side(n, side))
			continue;
		if (!n->view || !n->view->master_id)
			return NULL;
		if (!first)
			first = n->view;
		else if (n->view != first && !snapshot_same_master(n->view, first))
			return NULL;
	}
	return first;
}

int track_master_of(const struct track *t, const struct snapshot *view)
{
	return snapshot_master_among(view, t->names, t->n_nodes);
}

int track_master(const struct track *t)
{
	return track_master_of(t, track_common_master(t, TRACK_ALL));
}

int track_survivors_master(const struct track *t)
{
	return track_master_of(t, track_common_master(t, TRACK_SURVIVORS));
}

/* An agreement after the start may be due to the return of the victims. */
const struct agreement *track_final_agreement(const struct track *t)
{
	const struct agreement *final = NULL;

	vec_for (a, &t->agreements)
		if (!track_is_after_start(t, a->at))
			final = a;
	return final;
}

int track_new_master(const struct track *t, int64_t *ret_term)
{
	const struct agreement *a = track_final_agreement(t);

	if (ret_term)
		*ret_term = a ? a->term : -1;
	return a ? track_master_of(t, a->view) : -1;
}

int track_node_with_new_master(const struct track *t)
{
	track_each_survivor (n, t)
		if (n->view && track_shows_new_master(t, n->view))
			return n->ordinal;
	return -1;
}

const master_changes *track_master_changes(const struct track *t)
{
	return &t->master_changes;
}

bool track_agreed(const struct track *t)
{
	return t->agreed;
}

int64_t track_agreed_since_us(const struct track *t)
{
	return t->agreed ? t->agreements.v[t->agreements.n - 1].at.hi_us : TRACK_NEVER;
}

int64_t track_oldest_poll_us(const struct track *t)
{
	int64_t oldest = INT64_MAX;

	track_each_survivor (n, t)
		oldest = track_min(oldest, n->sent_us);
	return oldest;
}

/* ---- the sides ---- */

bool track_victims_removed(const struct track *t)
{
	if (!track_common_master(t, TRACK_SURVIVORS))
		return false;
	track_each_survivor (n, t)
		track_each_victim (victim, t)
			if (snapshot_member_by_name(n->view, victim->name))
				return false;
	return true;
}

static bool view_is_shrunk(const struct snapshot *view)
{
	size_t n_eligible = 0;

	for (size_t i = 0; i < view->n_members; i++)
		n_eligible += view->members[i].master_eligible;
	return snapshot_live_voters(view) == view->n_voters || n_eligible < 3;
}

/* Every survivor must show it, because the master applies a state later than the others. */
bool track_voters_shrunk(const struct track *t)
{
	if (!track_victims_removed(t))
		return false;
	track_each_survivor (n, t)
		if (!view_is_shrunk(n->view))
			return false;
	return true;
}

static bool is_masterless(const struct track *t, enum track_side side)
{
	track_each_node (n, t)
		if (is_on_side(n, side) && n->view && n->view->master_id)
			return false;
	return true;
}

bool track_is_masterless(const struct track *t)
{
	return is_masterless(t, TRACK_SURVIVORS);
}

/* A master on the other side does not count. It may have stepped down already, and this side may
 * not know that yet. */
const char *track_side_master(const struct track *t, bool of_victims)
{
	const struct snapshot *view =
		track_common_master(t, of_victims ? TRACK_VICTIMS : TRACK_SURVIVORS);
	int master = track_master_of(t, view);

	return master >= 0 && t->nodes[master].is_victim == of_victims ? t->names[master] : NULL;
}

bool track_is_partitioned(const struct track *t, bool victims_go_on)
{
	return track_side_master(t, victims_go_on) &&
	       is_masterless(t, victims_go_on ? TRACK_SURVIVORS : TRACK_VICTIMS);
}

bool track_rejoined(const struct track *t)
{
	return t->steps.start_issued_us != TRACK_NEVER && t->rejoined.holds;
}

bool track_redundant(const struct track *t)
{
	return t->steps.start_issued_us != TRACK_NEVER && t->redundant.holds;
}

/* ---- the gate ---- */

/* Returns the name of a member that is not in the plan; NULL: there is none. */
static const char *stranger_in(const struct track *t, const struct snapshot *view)
{
	for (size_t i = 0; i < view->n_members; i++) {
		size_t k = 0;

		while (k < t->n_nodes && strcmp(view->members[i].name, t->names[k]) != 0)
			k++;
		if (k == t->n_nodes)
			return view->members[i].name;
	}
	return NULL;
}

/* Adds to why what is wrong with a node's view, also compared with the first node's. */
static void add_problem(const struct track *t, const struct snapshot *view, size_t n_voters,
			struct str *why)
{
	const struct snapshot *first = t->nodes[0].view;
	const char *stranger = n_voters ? stranger_in(t, view) : NULL;
	bool lists_all = true;

	track_each_node (n, t)
		lists_all = lists_all && snapshot_member_by_name(view, n->name);
	if (stranger)
		str_addf(why, "lists %s, which is not in the plan", stranger);
	else if (!view->master_id)
		str_add(why, "has no master");
	else if (!lists_all)
		str_add(why, "does not list every node");
	else if (n_voters && view->n_voters != n_voters)
		str_addf(why, "shows %zu voters, not %zu", view->n_voters, n_voters);
	else if (snapshot_live_voters(view) != view->n_voters)
		str_add(why, "counts a voter that is gone");
	else if (!snapshot_same_master(view, first) || view->term != first->term)
		str_add(why, "names a different master or term");
	else if (!snapshot_same_members(view, first))
		str_add(why, "lists different node processes");
	else if (!snapshot_same_voters(view, first))
		str_add(why, "shows a different voting configuration");
}

static bool not_whole(const struct track_node *n, const char *problem, char *why, size_t size)
{
	snprintf(why, size, "%s %s", n->name, problem);
	return false;
}

bool track_is_whole(const struct track *t, size_t n_voters, enum health least_health, char *why,
		    size_t size)
{
	static const char *const unhealthy[] = {
		[HEALTH_NONE] = "does not report the cluster's health",
		[HEALTH_RED] = "reports that health is red",
		[HEALTH_YELLOW] = "reports that health is yellow: some shards are unassigned"};
	str_auto struct str problem = STR_INIT;

	track_each_node (n, t)
		if (!answers(n))
			return not_whole(n, "does not respond", why, size);
	track_each_node (n, t) {
		/* the previous node may have the same view, which was checked */
		if (n == t->nodes || n->view != n[-1].view)
			add_problem(t, n->view, n_voters, &problem);
		if (!problem.n && (n->health <= HEALTH_RED || n->health < least_health))
			str_add(&problem, unhealthy[n->health]);
		if (problem.n)
			return not_whole(n, problem.s, why, size);
	}
	if (size)
		why[0] = '\0';
	return true;
}
