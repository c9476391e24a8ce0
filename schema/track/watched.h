/* watched: the results of a trial in which rejoin only watched. Nobody recorded what was done, so
 * they follow from the samples alone. */
#ifndef REJOIN_SCHEMA_TRACK_WATCHED_H
#define REJOIN_SCHEMA_TRACK_WATCHED_H

#include "schema/track/derive.h"

/* If anything happened, replaces to->track, and sets has_fault, the victim, the master before, and
 * the metrics. */
void watched_read(const struct trial_rows *rows, struct derived *to);

#endif
