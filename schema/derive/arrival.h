/* arrival: when the user's command for a fault reached its node.
 *
 * A login through ssh may take longer than the failover. So with the driver command, times count
 * from the arrival instead of from the call. Versions before 1.6 did that only for a stop that was
 * delayed by seconds, and their trials stay as they are. */
#ifndef REJOIN_SCHEMA_DERIVE_ARRIVAL_H
#define REJOIN_SCHEMA_DERIVE_ARRIVAL_H

#include "schema/track/track.h"
#include "schema/types/rows.h"

/* step was issued, and track has seen the samples at least until the end of its round. The result
 * is never before the call, and is the call itself if nothing shows an arrival. */
struct interval arrival_of_step(const struct trial_rows *rows, const struct track *track,
				const struct trial_step_row *step);

#endif
