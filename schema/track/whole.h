/* whole: is the cluster fit for a fault? Part of track.h. */
#ifndef REJOIN_SCHEMA_TRACK_WHOLE_H
#define REJOIN_SCHEMA_TRACK_WHOLE_H

#include "schema/types/interval.h"
#include <stddef.h>

struct track;

/* Tells whether the cluster is whole: every node answered, names the same master in the same term,
 * lists the same n_nodes members with the same ephemeral ids and the same voting configuration of
 * n_voters live voters, and no health is red, missing or worse than least_health. If not, why (size
 * bytes) gets the reason in words. n_voters 0: any number of voters, and other members may be there
 * besides the n_nodes. */
bool track_is_whole(const struct track *t, size_t n_voters, enum health least_health, char *why,
		    size_t size);

#endif
