/* counts: how many masters a track has seen, and how often the victims came and went. */
#ifndef REJOIN_SCHEMA_TRACK_COUNTS_H
#define REJOIN_SCHEMA_TRACK_COUNTS_H

#include "schema/track/track.h"

struct track_counts {
	int masters; /* new ones that survivors showed before the start; 1: a clean election */
	int masters_after; /* the same, after the start */
	int joins, drops;  /* of the victims, after the start */
};

struct track_counts track_count(const struct track *t);

#endif
