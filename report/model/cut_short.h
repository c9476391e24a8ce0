/* cut_short: the trials that rejoin could not finish after their fault, and their outages.
 *
 * --resume repeats such a trial, and it counts in no figure. But the cluster has had its outage, so
 * reports mention it, and it can miss the RTO. Its times can exceed a required maximum, and its
 * lost writes count in a requirement. report/archive/audit.py has the same rules. */
#ifndef REJOIN_REPORT_MODEL_CUT_SHORT_H
#define REJOIN_REPORT_MODEL_CUT_SHORT_H

#include "report/model/model.h"

/* Sets cut_short and lost_if_cut_short of each trial. */
int cut_short_load(struct model *model, struct store *store, struct err *err);

/* Returns the time with which a trial that was cut short counts in a requirement on the maximum of
 * this metric, or NULL. Rely only on its lower bound. */
const struct model_value *cut_short_time(const struct model_trial *trial, enum metric metric);

#endif
