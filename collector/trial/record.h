/* record: stores all that a trial showed, and what is derived from it, in one transaction. */
#ifndef REJOIN_COLLECTOR_TRIAL_RECORD_H
#define REJOIN_COLLECTOR_TRIAL_RECORD_H

#include "collector/trial/state.h"

/* Also sets trial->result.outcome, seals the trial, and prints its line of progress. */
int record_trial(struct trial *trial, struct err *err);

#endif
