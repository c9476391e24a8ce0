/* failed_trials: which trials of a study have failed, and why. The early end of a run, its exit
 * code and the drill's verdict all read that from the recording.
 *
 * Warm-ups count, because they stop real nodes. An aborted trial has only failed by what it had
 * shown until then. A trial that rejoin could not carry out or measure is no failure once --resume
 * has repeated it; for gate_failed, that holds from schema 4 on, so that older plans keep their
 * exit codes. Whether the times meet an objective is for the reports to say. */
#ifndef REJOIN_SCHEMA_STORE_FAILED_TRIALS_H
#define REJOIN_SCHEMA_STORE_FAILED_TRIALS_H

#include "schema/store/store.h"

/* The most urgent comes first. The query failed_trials has these numbers. */
enum fail_cause {
	FAILED_LEFT_WORSE,
	FAILED_UNPLANNED,
	FAILED_LOST_WRITES,
	FAILED_REBUILD, /* rejoin gave up waiting for it */
	FAILED_PROBE,
	FAILED_OUTCOME, /* it ran to its end, and did not recover */
	N_FAIL_CAUSES
};

/* A trial has one for each of its causes. */
struct failed_trial {
	int64_t trial_id;
	enum fail_cause cause;
	char *detail; /* of the incident, or the trial's reason; may be "" */
};
typedef VEC(struct failed_trial) failed_trials;

/* Adds them in the order of trials, then of causes. Call failed_trials_done after a failure, too.
 */
int failed_trials_read(struct store *store, int64_t study_id, failed_trials *ret_failed,
		       struct err *err);
void failed_trials_done(failed_trials *failed);

#endif
