/* failure: words the reason of a trial that went wrong after its fault. trial.c decides
 * when to call these, and result.h decides which reason counts. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_FAILURE_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_FAILURE_H

#include "collector/trial/state.h"

/* ---- the cluster has not recovered ---- */

/* Call this when limits.reelection is over. Does nothing if the survivors have done their part. */
void failure_no_reelection(struct trial *trial);
/* Fails the trial if overdue.h has found a node, and runs the loop to look for the cause. */
void failure_if_no_rejoin(struct trial *trial);
int failure_first_missing_victim(const struct trial *trial); /* -1: all are back */
void failure_if_masters_changed(struct trial *trial);	     /* in a trial without a fault */
/* Returns true if the cluster is not whole. That fails a trial without a fault, unless no node
 * responds. */
bool failure_unless_whole_without_fault(struct trial *trial);
/* Adds the trial's failure, or the one that these functions would find now, and returns its
 * outcome. If it adds nothing, there is none. */
enum outcome failure_describe_so_far(const struct trial *trial, struct str *text);

/* Compares trial->after with trial->before. If the cluster is worse or different, and the plan does
 * not allow that, sets trial->left_worse and fails the trial. end tells how the wait for the
 * cluster has ended. If it was interrupted, a missing node, master or copy is not a failure. */
void failure_if_left_worse(struct trial *trial, enum loop_end end);
/* Call this when the phases are over. A trial has only recovered if
 * a fault was done, and each of its nodes was seen back in a cluster with a master. */
void failure_unless_recovered(struct trial *trial);

/* ---- the fault has missed ---- */

/* If a victim still answers and is listed as before, nobody told it to end. */
void failure_if_victim_untouched(struct trial *trial);

/* ---- remarks: they leave the outcome as it is ---- */

/* These give a reason to a trial that has none. */
/* About trial->silent_node. Runs the loop to ask the others for its address, and sets has_moved. */
void failure_silent_member(struct trial *trial);
/* The cluster is not whole after the trial. With a silent member, this ends the run. */
void failure_not_whole(struct trial *trial, const char *why);
/* These add to the reason. */
void failure_add_restart(struct trial *trial); /* whether the wrong process was started again */
void failure_add_unseen_victims(struct trial *trial); /* those that were started in vain */
void failure_add_may_end(struct trial *trial);	      /* about trial->may_end_node */

#endif
