#include "collector/drill/state.h"

bool drill_is_within_round(const struct drill *d, const struct schedule_slot *slot)
{
	const struct plan *plan = d->session.plan;

	return slot->turn + 1 < plan_round(plan, &plan->arms.v[slot->arm]);
}

size_t drill_n_slots_after(const struct drill *d, const struct schedule_slot *slot)
{
	size_t n = 0;

	while (++slot < d->schedule.v + d->schedule.n)
		n += !slot->done;
	return n;
}

bool drill_was_cut_short(const struct drill *d, int code)
{
	return code == ERR_INTERRUPTED && !d->is_study_over && !d->has_edited_settings;
}
