/* unknown_times: decides what it means that a trial lacks a time. The time is unknown, and may have
 * had any length, unless is_excused in unknown_times.c has a reason why there was nothing to
 * measure. report/archive/audit.py has the same rule. */
#ifndef REJOIN_REPORT_GATE_UNKNOWN_TIMES_H
#define REJOIN_REPORT_GATE_UNKNOWN_TIMES_H

#include "report/aggregate/group.h"
#include "schema/types/require.h"

/* Returns in how many trials of the group the time that r limits is unknown. is_planned: the
 * requirement comes from study.require, so it has the rules of the version that ran the drill. */
size_t unknown_times_count(const struct model *model, const struct group *group,
			   const struct requirement *r, bool is_planned);

#endif
