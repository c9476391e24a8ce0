/* overdue: finds a node that was told to start, and is not back within limits.rejoin.
 *
 * Such a node has failed the drill, whatever its commands have reported, and even if the trial was
 * interrupted. The limit counts from the first start that was not refused; of several victims, from
 * that of the last one. If all starts of a node are refused, only the instrument has failed. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_OVERDUE_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_OVERDUE_H

#include "collector/trial/state.h"

/* True if a start has got through to this node. */
bool overdue_was_node_reached(const struct trial *trial, int node);
/* Returns when limits.rejoin expires, or 0 if the trial is not waiting for a started node. */
int64_t overdue_deadline_us(const struct trial *trial);
/* Sets trial->overdue.node, and tells the user. Call it after every event, once all undos have
 * begun. */
void overdue_tick(struct trial *trial);
/* Waits for a start command that is still running, because it may yet turn out to be refused. */
void overdue_await_last_start(struct trial *trial);

/* A trial goes on waiting for minutes, and would count as aborted if rejoin were killed meanwhile.
 * So this prints its failure at once, and stores it as an incident. */
void overdue_store_failure(struct trial *trial, const char *what);
/* Stores the same incident if the election has timed out. Call it after each phase, because within
 * the phase a fault that missed its victim may still explain the timeout. */
void overdue_store_failed_election(struct trial *trial);
/* Removes that incident. Call it in the transaction that stores the trial's outcome. */
void overdue_remove_failure(struct trial *trial);

#endif
