/* red_tally: judges each red index, from the responses that name them. Pure.
 *
 * An index is stuck once it has been red for two seconds without an excuse. It has one if the plan
 * accepts it, or if one of its shards is initializing.
 *
 * A node starts only a few primaries at a time, so if many indices are opened at once, most of them
 * wait for their turn. That wait is excused whenever the number of red indices falls. The fall is
 * the only sure sign, because between two batches, which is about half of the time, no shard is
 * initializing. An index that has lost its only copy does not wait for its turn. */
#ifndef REJOIN_COLLECTOR_CLUSTER_RED_TALLY_H
#define REJOIN_COLLECTOR_CLUSTER_RED_TALLY_H

#include "collector/plan/red_indices.h"
#include <jansson.h>

constexpr int64_t RED_LASTING_US = 2'000'000;

enum red_verdict { RED_EXCUSED, RED_ACCEPTED, RED_STUCK };

/* Begin with {}. All objects have the names of indices as their keys. */
struct red_tally {
	json_t *verdicts;	 /* of each index that was red */
	json_t *longest_wait_us; /* of each index that was red without an excuse of its own */
	json_t *lost;		 /* the indices whose only copy was on a stopped node */
	int64_t longest_stuck_us;
	int64_t progress_us;	 /* when the number of red indices last fell */
	int64_t initializing_us; /* when a red index was last seen initializing */

	/* The last response: */
	int64_t sent_us;
	size_t n_red;
	bool has_progressed;
	json_t *initializing, *waiting_since_us;
};

/* Adds the member "indices" of a response from the health API. With accepts_all, the plan is not
 * asked. */
void red_tally_add(struct red_tally *tally, const struct plan *plan, bool accepts_all,
		   json_t *indices, int64_t sent_us, int64_t done_us);
/* Call this while no node reports red health. */
void red_tally_forget_response(struct red_tally *tally);
/* This also judges the waits that the index has had so far. */
void red_tally_add_lost(struct red_tally *tally, const char *index);
void red_tally_done(struct red_tally *tally);

/* True if the last response had a red index that is accepted or initializing, or fewer red
 * indices than the one before. */
bool red_tally_has_excuse(const struct red_tally *tally);
/* Adds the indices with this verdict, in order. The tally owns their names. */
void red_tally_list(const struct red_tally *tally, enum red_verdict verdict,
		    red_indices_names *ret_names);

#endif
