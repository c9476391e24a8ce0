/* result: keeps two questions apart, and chooses a trial's outcome from their answers.
 *
 *   Was the cluster seen to fail?     result_note_failure
 *   Could rejoin finish the trial?    result_give_up
 *
 * --resume repeats a trial that rejoin gave up. So a failure that is noted here decides the
 * outcome, whichever came first. Only a fault that has missed its victim takes a failure back,
 * because it explains that.
 *
 * A trial that was given up can also fail the drill without a change of its outcome:
 *
 *   - A later anomaly (checks/anomaly.c), a cluster that is left worse (checks/failure.c), a failed
 *     probe, a rebuild that was given up and lost writes are stored in rows of their own.
 *   - provisional.c stores the failure that failure_describe_so_far predicts, in case of kill -9.
 *   - collector/safety/heal/undo.c judges a node that stays away during heal.
 *   - report/model/cut_short.c reads the recorded outage, which may miss the RTO. */
#ifndef REJOIN_COLLECTOR_TRIAL_RESULT_H
#define REJOIN_COLLECTOR_TRIAL_RESULT_H

#include "collector/trial/state.h"

/* outcome is no_reelection, no_rejoin or disturbed. The first failure counts. Its reason goes
 * before the one for giving up. */
void result_note_failure(struct trial *trial, enum outcome outcome, const char *reason, ...)
	__attribute__((format(printf, 3, 4)));
/* outcome is aborted, gate_failed or instrument_error. Does nothing if anything has gone wrong
 * before. */
void result_give_up(struct trial *trial, enum outcome outcome, const char *reason, ...)
	__attribute__((format(printf, 3, 4)));
/* Gives the trial up because of an obstacle to its fault, and ends the run. */
void result_refuse_fault(struct trial *trial, const char *why);
void result_note_refusal(struct trial *trial); /* the same, for a caller with words of its own */
void result_end_run(struct trial *trial);      /* Nothing takes that back. */
/* The fault has missed its victim. Replaces both answers, and ends the run, because no further
 * trial would do better. */
void result_blame_plan(struct trial *trial, const char *reason, ...)
	__attribute__((format(printf, 2, 3)));
void result_add_to_reason(struct trial *trial, const char *text, ...)
	__attribute__((format(printf, 2, 3)));
/* Does nothing unless old is the whole reason. */
void result_reword(struct trial *trial, const char *old, const char *reason);

/* Sets trial->result.outcome. Call it when the trial ends. */
void result_choose_outcome(struct trial *trial);

#endif
