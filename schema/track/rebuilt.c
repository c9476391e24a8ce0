/* Notes when the survivors report green health without the victims.
 *
 * Health and members come from different polls. Health is also green until the master has removed a
 * victim, and again soon after its return. So a green response only counts between two views of the
 * same node that list no victim. */
#include "schema/track/state.h"

static bool lists_any_victim(const struct track *t, const struct snapshot *view)
{
	track_each_victim (victim, t)
		if (snapshot_member_by_name(view, victim->name))
			return true;
	return false;
}

static bool lists_new_process(const struct track *t, const struct snapshot *view)
{
	track_each_victim (victim, t)
		if (snapshot_process(view, victim->name) && !track_lists_old_process(view, victim))
			return true;
	return false;
}

static bool is_still_open(const struct track *t, const struct track_node *n, int64_t done_us)
{
	if (!t->steps.awaits_rebuild || n->is_victim || n->rebuilt.is_confirmed)
		return false;
	return !t->has_victim_rejoined && !track_is_after_start(t, interval_point(done_us));
}

void rebuilt_note_poll(struct track *t, struct track_node *n, const struct state_poll *poll)
{
	struct rebuilt_notes *notes = &n->rebuilt;

	if (!poll->view || !is_still_open(t, n, poll->done_us))
		return;
	if (lists_new_process(t, poll->view))
		t->has_victim_rejoined = true;
	else if (lists_any_victim(t, poll->view))
		*notes = (struct rebuilt_notes){.not_yet_us = poll->sent_us};
	else if (!notes->unlisted_us)
		notes->unlisted_us = poll->done_us;
	else if (notes->green_us && poll->sent_us > notes->green_us)
		notes->is_confirmed = true;
}

void rebuilt_note_health(const struct track *t, struct track_node *n, struct interval poll,
			 enum health status)
{
	struct rebuilt_notes *notes = &n->rebuilt;

	if (status == HEALTH_NONE || notes->green_us || !is_still_open(t, n, poll.hi_us))
		return;
	if (status != HEALTH_GREEN)
		notes->not_yet_us = track_max(notes->not_yet_us, poll.lo_us);
	else if (notes->unlisted_us && poll.lo_us > notes->unlisted_us)
		notes->green_us = poll.hi_us;
}

int64_t track_not_rebuilt_us(const struct track *t)
{
	int64_t not_yet_us = 0;

	track_each_survivor (n, t)
		not_yet_us = track_max(not_yet_us, n->rebuilt.not_yet_us);
	return not_yet_us;
}

/* Nodes apply a cluster state one after another, so the interval covers each of them. */
struct interval track_rebuilt(const struct track *t)
{
	struct interval at = {INT64_MAX, TRACK_NEVER};

	track_each_survivor (n, t) {
		if (!n->rebuilt.is_confirmed)
			continue;
		at.lo_us = track_min(at.lo_us, n->rebuilt.not_yet_us);
		at.hi_us = track_max(at.hi_us, n->rebuilt.green_us);
	}
	if (interval_was_seen(at) && !t->steps.is_rebuild_given_up)
		return at;
	return interval_not_until(track_not_rebuilt_us(t));
}

bool track_all_show_rebuilt(const struct track *t)
{
	track_each_survivor (n, t)
		if (!n->rebuilt.is_confirmed)
			return false;
	return true;
}

bool track_has_early_return(const struct track *t)
{
	return t->has_victim_rejoined;
}
