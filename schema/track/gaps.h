/* gaps: a time without a master and its length, for all of this folder. It also finds the times in
 * which a watched cluster had no lasting master. Pure.
 *
 * Several nodes may fail one after another, as in an upgrade, so a cluster can have a master in
 * between. A gap begins when the master falls silent, or when the first node names another master
 * or term, or none. It ends when all nodes that answer name the same master in the same term. If
 * that is the master from before, there was no gap: only some node was cut off. A node that comes
 * back counts from when it names a master again. A master that is lost again within MASTER_LASTS_US
 * has not lasted, so the gap goes on. */
#ifndef REJOIN_SCHEMA_TRACK_GAPS_H
#define REJOIN_SCHEMA_TRACK_GAPS_H

#include "lib/vec.h"
#include "schema/types/interval.h"

#define MASTER_LASTS_US INT64_C(2000000)

/* From `at` on, a node named this master, or did not answer. */
struct naming_change {
	int node; /* ordinal */
	struct interval at;
	bool is_silent;
	int master; /* ordinal; -1: none; from TRACK_MAX_NODES on: nodes that are not polled */
	int64_t term;
};
typedef VEC(struct naming_change) naming_changes;

/* found.hi_us TRACK_NEVER: there was no lasting master at found.lo_us, when recording ended. */
struct master_gap {
	struct interval lost, found;
};
typedef VEC(struct master_gap) master_gaps;

/* Sorts changes by time. end_us is when recording ended. The caller frees ret with vec_done. */
void gaps_find(naming_changes *changes, int64_t end_us, master_gaps *ret);

/* Finds the times in which a node was away: from its silence until it names a master again. changes
 * must be sorted, as gaps_find leaves them. */
void gaps_find_absences(const naming_changes *changes, int64_t end_us, master_gaps *ret);

/* How long it took: hi_us TRACK_NEVER: at least lo_us. */
struct interval gap_length(const struct master_gap *gap);
/* The longest one; NULL: there is none. One without an end counts as longer than all others. */
const struct master_gap *gaps_longest(const master_gaps *gaps);

#endif
