/* unplanned: finds what a fault was not meant to cause: survivors that drop out, and victims that
 * restart once more. query.h has the questions, from track_dropped_out on. */
#include "schema/track/state.h"

/* After a short partition, real masters remove a survivor and take it back within a second. That is
 * part of how the cluster copes with the fault, so only a longer removal counts. */
#define REMOVED_US INT64_C(3000000)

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
			n->removed_us = TRACK_NEVER;
		if (n->is_victim || !speaks_for_cluster(observer))
			continue;
		if (member) {
			n->removed_us = n->unlisted_us = TRACK_NEVER;
			continue;
		}
		if (n->removed_us == TRACK_NEVER)
			n->removed_us = done_us;
		if (n->unlisted_us == TRACK_NEVER)
			n->unlisted_us = done_us;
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

static bool is_long_absence(int64_t since_us, int64_t now_us)
{
	return since_us != TRACK_NEVER && now_us - since_us >= REMOVED_US;
}

void unplanned_note_poll(const struct track *t, struct track_node *survivor,
			 const struct state_poll *poll)
{
	if (survivor->dropped_out)
		return;
	if (!poll->is_answered)
		note_silent_survivor(t, survivor);
	if (is_long_absence(survivor->unlisted_us, poll->done_us))
		survivor->was_unlisted = true;
	if (is_long_absence(survivor->removed_us, poll->done_us))
		survivor->dropped_out = true;
}
