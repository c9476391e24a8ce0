/* split: which side of a partition had a master. The line of a trial and the reports both read this
 * from the recording.
 *
 * A node names its master until it notices the cut. So a side only counts if it has the quorum, or
 * has elected a new master. */
#ifndef REJOIN_SCHEMA_STORE_SPLIT_H
#define REJOIN_SCHEMA_STORE_SPLIT_H

#include "schema/store/store.h"

enum split_result {
	SPLIT_NO_SIDE, /* was seen with a master, or the fault was no partition */
	SPLIT_OTHERS_KEPT,
	SPLIT_OTHERS_ELECTED,
	/* From here on, the side that was cut off had the quorum. */
	SPLIT_CUT_OFF_KEPT,
	SPLIT_CUT_OFF_ELECTED,
	SPLIT_CUT_OFF_UNSEEN, /* The polls did not show whether it had a master. */
	N_SPLIT_RESULTS
};

struct split {
	enum split_result result;
	/* "n1 and n3 kept n1 as master", with its master-eligible nodes; NULL: no side was
	 * seen with a master. The caller frees it. */
	char *text;
};

int split_read(struct store *store, int64_t trial_id, struct split *ret_split, struct err *err);

#endif
