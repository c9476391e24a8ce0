/* red_health: finds out whether some data could not be used, although the cluster
 * had a master. Pure.
 *
 * A node without a master always reports red. So a poll of its health only counts if the node named
 * the same master, in the same term, from just before it until just after. A node can also lose
 * its master and find it again between two polls. So if other nodes answer, one of them must report
 * red too. */
#ifndef REJOIN_SCHEMA_DERIVE_RED_HEALTH_H
#define REJOIN_SCHEMA_DERIVE_RED_HEALTH_H

#include "schema/types/rows.h"

struct red_health {
	int64_t longest_us; /* for how long health was red at least; 0: that was not seen */
	int64_t began_us;   /* done_us of the poll that began the first such period */
};

/* Both lists are sorted by done_us. Of a sample's view, only the master and the term are read.
 * Polls that were done before from_us do not count. Victims, which may be cut off, are not
 * believed. */
struct red_health red_health_find(const sample_rows *samples, const health_rows *healths,
				  const bool *is_victim, int64_t from_us);

/* Returns "health was red for at least 1.2 s", rounded down so that it stays true. The caller frees
 * the text. */
char *red_health_text(int64_t red_us);

#endif
