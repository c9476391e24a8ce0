/* unplanned: finds what a fault was not meant to cause: survivors that drop out, and victims that
 * restart once more. query.h has the questions, from track_dropped_out on. */
#include "schema/track/state.h"

/* Tells whether the node's word on who is a member counts. A victim that is cut off loses the
 * survivors as planned, and a node that boots lists only itself. */
static bool speaks_for_cluster(const struct track_node *n)
{
	return !n->is_victim && node_names_master(n);
}

/* Notes if a view lists the node with an ephemeral id that nobody asked for. id may be NULL. */
static void note_new_process(struct track_node *n, const char *id)
{
	if (!n->process_before || !id || strcmp(n->process_before, id) == 0)
		return;
	if (!n->is_victim)
		n->dropped_out = n->restarted_unasked = true;
	else if (!n->new_ephemeral_id) /* One new process is what the fault asked for. */
		n->new_ephemeral_id = id;
	else if (strcmp(n->new_ephemeral_id, id) != 0)
		n->restarted_unasked = true;
}

void unplanned_note_view(const struct track *t, const struct track_node *observer, int64_t done_us)
{
	bool has_master = track_survivor_names_master(t);

	track_each_node (n, t) {
		const struct snapshot_member *member =
			snapshot_member_by_name(observer->view, n->name);

		if (member)
			note_new_process(n, member->ephemeral_id);
		if (!has_master) /* There is no master that it could join. */
			absence_note(&n->removed, false, done_us);
		if (n->is_victim || !speaks_for_cluster(observer))
			continue;
		absence_note(&n->removed, !member, done_us);
		absence_note(&n->unlisted, !member, done_us);
	}
}

static void note_silent_survivor(const struct track *t, struct track_node *survivor)
{
	track_each_node (other, t) {
		if (!node_answers(other) || snapshot_member_by_name(other->view, survivor->name))
			continue;
		survivor->was_unlisted = true;
		if (speaks_for_cluster(other))
			survivor->dropped_out = true;
	}
}

void unplanned_note_poll(const struct track *t, struct track_node *survivor,
			 const struct state_poll *poll)
{
	if (survivor->dropped_out)
		return;
	if (!poll->is_answered)
		note_silent_survivor(t, survivor);
	if (absence_is_long(&survivor->unlisted, poll->done_us))
		survivor->was_unlisted = true;
	if (absence_is_long(&survivor->removed, poll->done_us))
		survivor->dropped_out = true;
}
