/* health_times: computes for how long the cluster was not green, from the health polls alone.
 *
 * That is the total time, from the fault to the end of the trial, in which any survivor reported
 * worse health than before the fault. A node without a master reports red, and the polls cannot
 * tell that from a lost primary, so both count. Victims never count, because they report stale
 * health while they are cut off, and red while they boot.
 *
 * A node is taken to have kept its health between two equal responses, unless a poll failed or
 * came late in between. Any time that no survivor covers in this way widens the interval. */
#ifndef REJOIN_SCHEMA_DERIVE_HEALTH_TIMES_H
#define REJOIN_SCHEMA_DERIVE_HEALTH_TIMES_H

#include "schema/types/metric_value.h"
#include "schema/types/rows.h"

/* Uses only base_us, steps and healths of the rows. The value is exactly 0 if health stayed as it
 * was. Returns false if rejoin made no fault, or if no survivor responded before and after it. */
bool health_times_not_green(const struct trial_rows *rows, struct metric_value *ret_value);

#endif
