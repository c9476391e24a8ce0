/* amounts: reads how much data the cluster of each trial held, and how much it copied. */
#ifndef REJOIN_REPORT_MODEL_AMOUNTS_H
#define REJOIN_REPORT_MODEL_AMOUNTS_H

#include "report/model/model.h"

/* Fills amounts, has_shards and was_yellow of the trials, which must have been loaded. */
int amounts_load(struct model *model, struct store *store, struct err *err);

#endif
