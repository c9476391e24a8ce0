/* ok_to_stop: may a node be stopped now? This is the only judge. A trial asks it just before its
 * first round, before each later round of a cascade, and before the stop that follows a handover.
 *
 * Each time it asks afresh: the restart checks, which include the platform's present state and
 * snapshots, then hooks.guard, and last the polls and the required probes, which take no time.
 *
 * An obstacle is what speaks against a stop although the polls show a sound cluster, such as a
 * snapshot, or an API that does not respond. It never fails a trial. If it will not pass, or has
 * not within limits.gate, the fault is refused: the trial is aborted, and the run ends.
 *
 * A pod or container that is seen to go is a fault of the cluster. It fails the gate instead, and
 * is an anomaly once the fault has begun. Only a pod that was deleted before the trial is an
 * obstacle like any other. Scripts tell these cases apart by the exit code. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_OK_TO_STOP_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_OK_TO_STOP_H

#include "collector/trial/state.h"

enum ok_to_stop {
	OK_TO_STOP_YES,
	OK_TO_STOP_NOT_NOW, /* There is an obstacle, or the cluster or a probe is not ready. */
	OK_TO_STOP_NO,	    /* The trial has failed, was interrupted, or is refused. */
};

/* Call this before each round. It runs the loop while it asks. If the answer is yes, it runs
 * hooks.before_stop for the round's victims (runbook.h), and asks again. Act on a yes at once. */
enum ok_to_stop ok_to_stop_prepare(struct trial *trial);
/* Only asks, and waits for obstacles to pass. Use it only while no node is down. */
enum ok_to_stop ok_to_stop_await(struct trial *trial);
/* For the gate: waits for obstacles to pass, so that the trial does not prepare its fault in vain.
 * Returns false for OK_TO_STOP_NO. While the cluster is not whole, it leaves trial->obstacle as it
 * is, and returns at once. */
bool ok_to_stop_await_no_obstacle(struct trial *trial);
/* The cluster was not whole within limits.gate. Fails the gate, or refuses the fault. */
void ok_to_stop_give_up(struct trial *trial, const char *why);
/* After OK_TO_STOP_NOT_NOW: "a required probe failed". */
const char *ok_to_stop_why_not_now(struct trial *trial);

#endif
