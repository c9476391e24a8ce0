/* early_end: decides whether a run must end before its last trial, although nothing has failed in
 * rejoin itself. Both functions say so by setting d->stop_reason. */
#ifndef REJOIN_COLLECTOR_DRILL_EARLY_END_H
#define REJOIN_COLLECTOR_DRILL_EARLY_END_H

#include "collector/drill/state.h"

/* Could the next trial exceed limits.max_downtime? That limit is for one run, so --resume begins to
 * count anew. */
void early_end_before_trial(struct drill *d);
/* May another node be stopped after this trial, which is in the recording? Also sets
 * d->is_study_over. */
int early_end_after_trial(struct drill *d, const struct trial *t, struct err *err);

#endif
