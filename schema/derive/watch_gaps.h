/* watch_gaps: turns the samples of a watch into the changes in which gaps.h finds gaps. */
#ifndef REJOIN_SCHEMA_DERIVE_WATCH_GAPS_H
#define REJOIN_SCHEMA_DERIVE_WATCH_GAPS_H

#include "schema/track/gaps.h"
#include "schema/types/rows.h"

/* Finds the times without a lasting master in the window, and those in which a node was away. The
 * caller frees both with vec_done. */
void watch_gaps_find(const struct trial_rows *rows, master_gaps *ret_gaps,
		     master_gaps *ret_absences);

#endif
