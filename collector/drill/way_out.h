/* way_out: the advice that leads from a run's error to a whole cluster and a finished drill. */
#ifndef REJOIN_COLLECTOR_DRILL_WAY_OUT_H
#define REJOIN_COLLECTOR_DRILL_WAY_OUT_H

#include "collector/trial/state.h"

/* Adds the advice to err, after a trial that has left a step to heal. */
void way_out_of_open_steps(const struct trial *trial, struct err *err);

#endif
