#include "collector/trial/checks/reach.h"
#include "collector/trial/changes.h"
#include "lib/clock.h"

#define CHANGE_PERIOD_US (2 * US_PER_S)

void reach_note_undo(struct trial *t)
{
	for (int i = 0; i < trial_n_nodes(t); i++) {
		const struct snapshot *view = track_view(trial_track(t), i);

		if (view && view->version > t->reach.undo_version)
			t->reach.undo_version = view->version;
	}
}

static bool shows_newer_state(const struct trial *t, int node)
{
	const struct snapshot *view = track_view(trial_track(t), node);

	return view && view->version > t->reach.undo_version;
}

bool reach_is_in_doubt(const struct trial *t, int node)
{
	bool has_survivors = false;

	if (!t->has_fault || !t->is_victim[node] || !action_leaves_http(trial_fault_action(t)))
		return false;
	/* A driver that has made the nodes knows what it has done to them. */
	if (trial_owns_nodes(t))
		return false;
	if (!shows_newer_state(t, node))
		return true;
	/* The side that is cut off may have the quorum, and make new states by itself. */
	for (int i = 0; i < trial_n_nodes(t); i++) {
		if (!t->is_victim[i] && shows_newer_state(t, i))
			return false;
		has_survivors |= !t->is_victim[i];
	}
	return has_survivors;
}

int reach_victim_in_doubt(const struct trial *t)
{
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (reach_is_in_doubt(t, i))
			return i;
	return -1;
}

bool reach_victims_back_tick(struct trial *t)
{
	int node = track_node_with_master(trial_track(t));

	if (!track_victims_back(trial_track(t)))
		return false;
	if (reach_victim_in_doubt(t) < 0)
		return true;
	if (node >= 0 && clock_us() >= t->reach.change_due_us) {
		t->reach.has_asked_in_vain = !changes_ask(t, node, CHANGE_PERIOD_US);
		t->reach.change_due_us = clock_us() + CHANGE_PERIOD_US;
	}
	return false;
}
