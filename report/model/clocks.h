/* clocks: tells whether versions of rejoin have timed some trials from different starting points.
 *
 * Stored trials keep their times, so an upgrade of rejoin could pass for a faster cluster. A new
 * rule only matters if it affects the trials at hand. For example, every version times a quick stop
 * of a local node alike. */
#ifndef REJOIN_REPORT_MODEL_CLOCKS_H
#define REJOIN_REPORT_MODEL_CLOCKS_H

#include "report/model/model.h"

/* Fills the clocks of the trials, which must have been loaded. */
void clocks_load(struct model *model, struct store *store, struct err *err);

/* Adds a trial to a set, if its value of the metric depends on when the clock starts. */
void clocks_add(struct model_clocks *set, const struct model *model,
		const struct model_trial *trial, enum metric metric);
/* Returns why the times of a set cannot be compared, as a clause that can follow "because". NULL:
 * they can. */
const char *clocks_conflict(struct model_clocks set);
/* The same for all trials. */
const char *clocks_conflict_in(const struct model *model, enum metric metric);

#endif
