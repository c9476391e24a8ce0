/* unplanned: finds what a fault was not meant to cause: survivors that drop out, and victims that
 * restart once more. query.h has the questions, from track_dropped_out on. */
#ifndef REJOIN_SCHEMA_TRACK_UNPLANNED_H
#define REJOIN_SCHEMA_TRACK_UNPLANNED_H

#include "schema/track/state.h"

/* Call this when the observer's view has changed since the fault. */
void unplanned_note_view(const struct track *t, const struct track_node *observer, int64_t done_us);
/* Call this after every poll of a survivor since the fault. */
void unplanned_note_poll(const struct track *t, struct track_node *survivor,
			 const struct state_poll *poll);

#endif
