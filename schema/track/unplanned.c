/* Finds what a fault was not meant to cause: survivors that drop out, victims that restart once
 * more, and times without a master. */
#include "lib/str.h"
#include "schema/track/impl.h"

#define REMOVED_US INT64_C(3000000)

/* ---- nodes ---- */

bool track_dropped_out(const struct track *t, int node)
{
	return t->nodes[node].dropped_out && !t->nodes[node].is_victim;
}

bool track_restarted_unasked(const struct track *t, int node)
{
	return t->nodes[node].restarted_unasked;
}

bool track_went_away(const struct track *t, int node)
{
	const struct track_node *n = &t->nodes[node];

	return !n->is_victim && (n->dropped_out || n->was_unlisted);
}

static void look_for_new_process(struct track_node *n, const struct snapshot *view)
{
	const char *was = snapshot_process(n->view_before, n->name);
	const char *is = snapshot_process(view, n->name);

	if (!was || !is || strcmp(was, is) == 0)
		return;
	if (!n->is_victim)
		n->dropped_out = n->restarted_unasked = true;
	else if (!n->new_ephemeral_id)
		n->new_ephemeral_id = is;
	else if (strcmp(n->new_ephemeral_id, is) != 0)
		n->restarted_unasked = true;
}

void track_note_members(const struct track *t, const struct track_node *observer, int64_t done_us)
{
	const struct snapshot *view = observer->view;

	track_each_node (n, t)
		look_for_new_process(n, view);

	/* A victim that is cut off loses the survivors as planned. */
	if (observer->is_victim || !view->master_id)
		return;
	track_each_survivor (n, t) {
		if (snapshot_member_by_name(view, n->name))
			n->removed_us = TRACK_NEVER;
		else if (n->removed_us == TRACK_NEVER)
			n->removed_us = done_us;
	}
}

/* After a short partition, real masters remove a survivor and take it back within a second. That is
 * part of how the cluster copes with the fault. */
void track_note_removal(struct track_node *n, int64_t done_us)
{
	if (n->removed_us != TRACK_NEVER && done_us - n->removed_us >= REMOVED_US)
		n->dropped_out = true;
}

void track_note_silence(const struct track *t, struct track_node *n)
{
	track_each_node (other, t) {
		if (!track_answers(t, other->ordinal) ||
		    snapshot_member_by_name(other->view, n->name))
			continue;
		n->was_unlisted = true;
		/* A node that boots lists only itself, so only a member's word counts. */
		if (!other->is_victim && other->view->master_id)
			n->dropped_out = true;
	}
}

bool track_victims_back(const struct track *t)
{
	if (t->steps.start_issued_us == TRACK_NEVER)
		return false;
	track_each_victim (n, t)
		if (!track_answers(t, n->ordinal) || !n->view->master_id || !n->back.holds)
			return false;
	track_each_survivor (n, t)
		if (track_answers(t, n->ordinal) && n->view->master_id && !n->back.holds &&
		    !n->dropped_out)
			return false;
	return true;
}

/* ---- times without a master ---- */

int track_node_with_master(const struct track *t)
{
	track_each_node (n, t)
		if (track_answers(t, n->ordinal) && n->view->master_id)
			return n->ordinal;
	return -1;
}

bool track_is_in_outage(const struct track *t)
{
	return t->outages.n && !interval_was_seen(t->outages.v[t->outages.n - 1].found);
}

/* Returns the survivor that was last to lose its master, of those that answer; NULL: none
 * answers. */
static const struct track_node *last_to_lose_master(const struct track *t)
{
	const struct track_node *last = NULL;

	track_each_survivor (n, t)
		if (track_answers(t, n->ordinal) &&
		    (!last || n->master.at.hi_us > last->master.at.hi_us))
			last = n;
	return last;
}

/* Returns until when the outage has surely lasted. A node that shows no master may have got one
 * right after its last answer. */
static int64_t lasted_until_us(const struct track *t, int64_t at_most_us)
{
	track_each_node (n, t)
		if (track_answers(t, n->ordinal) && !n->view->master_id)
			at_most_us = track_min(at_most_us, n->sent_us);
	return at_most_us;
}

void track_note_outage(struct track *t, struct interval at)
{
	bool has_master = track_node_with_master(t) >= 0;
	const struct track_node *witness = has_master ? NULL : last_to_lose_master(t);
	struct master_gap *outage;

	if (!track_is_in_outage(t)) {
		/* If no survivor answers, nothing is known. */
		if (!witness)
			return;
		if (witness->master.at.lo_us != TRACK_NEVER)
			at.lo_us = track_min(at.lo_us, witness->master.at.lo_us);
		vec_push(&t->outages, (struct master_gap){at, {at.hi_us, TRACK_NEVER}});
		return;
	}
	outage = &t->outages.v[t->outages.n - 1];
	if (has_master)
		outage->found.hi_us = at.hi_us;
	if (has_master || witness)
		outage->found.lo_us = track_max(
			outage->found.lo_us, lasted_until_us(t, has_master ? at.lo_us : at.hi_us));
}

/* Returns from when on the fault's own metrics no longer cover an outage; TRACK_NEVER: they cover
 * all. */
static int64_t recovered_us(const struct track *t, int64_t usable_us)
{
	int master = track_master_of(t, t->first_old_master_view);

	if (t->n_rounds > 1)
		return t->steps.start_issued_us;
	if (usable_us != TRACK_NEVER)
		return usable_us;
	if (master >= 0 && !t->nodes[master].is_victim)
		return t->steps.fault_issued_us;
	return t->steps.start_issued_us;
}

bool track_later_outage(const struct track *t, int64_t usable_us, struct interval *ret_length)
{
	int64_t from_us = recovered_us(t, usable_us);
	vec_auto master_gaps later = {0};

	if (from_us == TRACK_NEVER || !t->n_victims)
		return false;
	vec_for (outage, &t->outages)
		if (outage->lost.hi_us > from_us)
			vec_push(&later, *outage);
	if (later.n)
		*ret_length = gap_length(gaps_longest(&later));
	return later.n > 0;
}
