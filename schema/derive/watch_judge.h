/* watch_judge: works out from its samples what happened in a window in which rejoin only watched.
 * Pure.
 *
 * A node counts as lost if it gave no cluster state for WATCH_SILENCE_US, or came back as another
 * process. The first sign is the first answer that differs from what that node said before (another
 * master, term, membership or voting configuration), or the first answer that a lost node did not
 * give. It lies in (sent of the last answer before it, done]. */
#ifndef REJOIN_SCHEMA_DERIVE_WATCH_JUDGE_H
#define REJOIN_SCHEMA_DERIVE_WATCH_JUDGE_H

#include "lib/clock.h"
#include "schema/track/track.h"
#include "schema/types/rows.h"

#define WATCH_SILENCE_US (2 * US_PER_S)

struct watch_verdict {
	bool lost[TRACK_MAX_NODES];
	size_t n_lost;
	int first_lost;		    /* the node that was lost first, -1: none */
	struct interval first_sign; /* hi TRACK_NEVER: nothing happened */
	/* The window, fed to a track again with this verdict. Its metrics count from the first sign
	 * (origin fault_issued) or from when the lost nodes stopped answering (http_refused). NULL:
	 * nothing happened. The caller calls track_free before it frees the samples' views. */
	struct track *track;
	const struct snapshot *before; /* the last answer before the first sign, if possible one
					  that names a master; NULL: none */
};

/* Tells whether master, term, members or voting configuration differ. NULL differs from
 * everything. */
bool watch_differs(const struct snapshot *a, const struct snapshot *b);
/* rows must outlive v->track. */
void watch_judge(const struct trial_rows *rows, struct watch_verdict *v);

#endif
