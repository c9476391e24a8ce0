/* trend: since when a time has been longer or shorter, if the drills show that.
 *
 * Each kind of drill (model_kind_of_arm) has its own trend on each cluster and at each size, so a
 * drill of another kind hides no slowdown. */
#ifndef REJOIN_REPORT_SECTIONS_TREND_H
#define REJOIN_REPORT_SECTIONS_TREND_H

#include "report/sections/sections.h"

/* One drill, and how long its cluster was down each time. */
struct trend_drill {
	const struct model_study *study;
	const char *started; /* the day; if several drills began on one, with the time */
	const char *version;
	const char *changed; /* since the drill before: "version 9.2.0"; NULL: nothing */
	struct estimate estimate;
};
typedef VEC(struct trend_drill) trend_drills;

/* Whether there are enough separate drills for "Over time". */
bool trend_has_history(const struct model *model);
/* Finds the time that "Over time" shows of this drill. Returns false if it shows none. */
bool trend_metric_of_drill(const struct report *report, size_t study, enum metric *ret);
/* Takes the times of the arms of this kind, or of all arms if kind is NULL. */
struct trend_drill trend_load_drill(const struct model *model, size_t study, const char *kind,
				    enum metric metric);
void trend_sort_and_date(trend_drills *all);

/* Adds the sentences about all trends. A slowdown is a BLOCK_CAUTION. */
void trend_describe(const struct report *report, struct section *to);

#endif
