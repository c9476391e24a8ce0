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
	size_t arm;	     /* its first of the kind */
	struct estimate estimate;
};
typedef VEC(struct trend_drill) trend_drills;

/* The drills that can be compared with each other. */
struct trend_series {
	enum metric metric;
	const struct model_arm *arm; /* the first */
	const char *kind;
	const char *sizes;   /* "3 and 5" */
	const char *name;    /* as much as tells it from the others: "failover time with kill" */
	trend_drills drills; /* by date */
};
typedef VEC(struct trend_series) trend_series_list;

/* Whether there are enough separate drills for "Over time". */
bool trend_has_history(const struct model *model);
/* Takes the times of the arms of this kind, or of all arms if kind is NULL. */
struct trend_drill trend_load_drill(const struct model *model, size_t study, const char *kind,
				    enum metric metric);
/* Returns all drills by date, without their times. */
trend_drills trend_list_drills(const struct model *model);
/* Empty: the report has no history. */
trend_series_list trend_load_series(const struct report *report);

/* Adds the sentences about all trends. A slowdown is a BLOCK_CAUTION. */
void trend_describe(const struct model *model, const trend_series_list *all, struct section *to);

#endif
