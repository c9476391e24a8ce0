/* dual_master: for how long two nodes named different masters at the same time. */
#ifndef REJOIN_SCHEMA_TRACK_DUAL_MASTER_H
#define REJOIN_SCHEMA_TRACK_DUAL_MASTER_H

#include "schema/track/metric_value.h"
#include "schema/track/state.h"

/* lo_us is the time in which they surely did, and hi_us the time in which they may have. */
struct metric_value dual_master_time(const struct track *t);

#endif
