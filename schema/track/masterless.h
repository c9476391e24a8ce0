/* masterless: for how long each survivor had no master, between the fault and the start. */
#ifndef REJOIN_SCHEMA_TRACK_MASTERLESS_H
#define REJOIN_SCHEMA_TRACK_MASTERLESS_H

#include "schema/track/metric_value.h"
#include "schema/track/state.h"

/* Adds one value for each survivor that lost its master. */
void masterless_add_times(const struct track *t, metric_values *values);

#endif
