#include "collector/cluster/observe/roster_tracker.h"
#include "lib/mem.h"
#include <stdlib.h>

void roster_tracker_begin_trial(struct roster_tracker *call)
{
	roster_set(&call->before, NULL);
	free(call->nodes);
	call->nodes = NULL;
	call->is_masterless = false;
	call->term = call->version = -1;
}

void roster_tracker_done(struct roster_tracker *call)
{
	roster_tracker_begin_trial(call);
	roster_unref(call->now);
	roster_unref(call->expected);
	str_done(&call->missing);
	*call = (struct roster_tracker){0};
}

void roster_tracker_expect_present(struct roster_tracker *call)
{
	roster_set(&call->expected, call->now);
	str_clear(&call->missing);
}

static bool has_stayed_out(const struct unwatched_node *node, int64_t now_us)
{
	return node->has_stayed_out || absence_is_long(&node->removed, now_us);
}

static void update_absences(struct roster_tracker *call, int64_t done_us)
{
	for (size_t i = 0; i < call->before->n; i++) {
		enum roster_fate fate = roster_fate_of(&call->before->members[i], call->now);
		struct unwatched_node *node = &call->nodes[i];

		node->has_stayed_out = has_stayed_out(node, done_us);
		node->has_restarted |= fate == ROSTER_RESTARTED;
		absence_note(&node->removed, fate == ROSTER_MISSING && !call->is_masterless,
			     done_us);
	}
}

static bool is_outdated(const struct roster_tracker *call, const struct snapshot *view)
{
	if (view->term != call->term)
		return view->term < call->term;
	return view->version < call->version;
}

void roster_tracker_add(struct roster_tracker *call, const struct snapshot *view,
			struct roster *roster, bool has_fault, int64_t done_us)
{
	/* A node that boots lists only itself, and one that lags lists the past. */
	if (!view->master_id || is_outdated(call, view))
		return;
	call->term = view->term;
	call->version = view->version;
	if (roster == call->now && !call->is_masterless)
		return;
	call->is_masterless = false;

	if (has_fault && !call->before && call->now) {
		call->before = roster_ref(call->now);
		call->nodes = mem_alloc(call->before->n * sizeof *call->nodes);
	}
	roster_set(&call->now, roster);
	str_clear(&call->missing);
	roster_add_fate(call->expected, call->now, ROSTER_MISSING, &call->missing);
	if (call->before)
		update_absences(call, done_us);
}

void roster_tracker_note_no_master(struct roster_tracker *call, int64_t done_us)
{
	if (!call->before || call->is_masterless)
		return;
	call->is_masterless = true;
	update_absences(call, done_us);
}

void roster_tracker_add_lost(const struct roster_tracker *call, int64_t now_us, bool counts_absence,
			     struct str *text)
{
	const char *names[2] = {NULL, NULL};
	size_t n = 0;

	for (size_t i = 0; call->before && i < call->before->n; i++) {
		const struct unwatched_node *node = &call->nodes[i];

		if (!node->has_restarted && !(counts_absence && has_stayed_out(node, now_us)))
			continue;
		if (n < 2)
			names[n] = call->before->members[i].name;
		n++;
	}
	if (!n)
		return;
	if (text->n)
		str_add(text, ", ");
	roster_add_names(names, n, text);
	str_add(text, " also went down");
}
