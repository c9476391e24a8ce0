/* cut_short: the trials that rejoin could not finish after their fault, and their outages.
 *
 * --resume repeats such a trial, and it counts in no figure. But the cluster has had its outage, so
 * reports mention it, and it can miss the RTO. report/archive/audit.py has the same rules. */
#ifndef REJOIN_REPORT_MODEL_CUT_SHORT_H
#define REJOIN_REPORT_MODEL_CUT_SHORT_H

#include "report/model/model.h"

/* Sets cut_short of each trial. */
int cut_short_load(struct model *model, struct store *store, struct err *err);

#endif
