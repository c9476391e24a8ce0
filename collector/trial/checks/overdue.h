/* overdue: finds a victim that has failed to return. It has exited again, or it is not back within
 * limits.rejoin.
 *
 * Such a node has failed the drill, whatever its commands have reported, and even if the trial was
 * interrupted. The limit counts from the first undo that got through to the node; of several
 * victims, from that of the last one. If none gets through, only the instrument has failed. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_OVERDUE_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_OVERDUE_H

#include "collector/trial/state.h"

/* Adds a sentence about the node that has failed to return, and returns that node, or -1. */
int overdue_describe_failure(const struct trial *trial, struct str *text);
bool overdue_was_node_reached(const struct trial *trial, int node); /* by an undo */
/* Returns when limits.rejoin expires, or 0 if the trial is not waiting for a node that was reached.
 */
int64_t overdue_deadline_us(const struct trial *trial);

/* Sets trial->overdue.node, and tells the user. Call it after every event, once all undos have
 * begun. */
void overdue_tick(struct trial *trial);
/* The driver has reported an exit after the start that undoes this fault. */
void overdue_note_exit(struct trial *trial, struct trial_step *fault,
		       const struct driver_event *exit);
/* The phase rejoin has waited in vain for this node, although every undo has worked. */
void overdue_note_missing(struct trial *trial, int node);
/* Waits for a start command that is still running, because it may yet turn out to be refused. */
void overdue_await_last_start(struct trial *trial);
/* The trial goes on for minutes, so this tells the user at once. Only the first call prints. */
void overdue_print(struct trial *trial, const char *what);

#endif
