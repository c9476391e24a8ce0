/* watch_times: the results of a trial in which rejoin only watched. Nobody recorded what was done,
 * so they follow from the samples alone. */
#ifndef REJOIN_SCHEMA_DERIVE_WATCH_TIMES_H
#define REJOIN_SCHEMA_DERIVE_WATCH_TIMES_H

#include "schema/derive/derive.h"

/* If anything happened, replaces to->track, and sets has_fault, the victim, the master before, and
 * the metrics. */
void watch_times_read(const struct trial_rows *rows, struct derived *to);

#endif
