/* shutdown: gives a node the time that its stop takes, and records why that took long.
 *
 * After SIGTERM, a node closes its HTTP port, but stays in the cluster until its open requests have
 * finished. With long polls, such as Fleet Server's, that takes minutes. It is neither an outage
 * nor a failure of the stop command, so limits.reelection and the command's timeout begin only
 * afterwards. */
#ifndef REJOIN_COLLECTOR_TRIAL_SHUTDOWN_H
#define REJOIN_COLLECTOR_TRIAL_SHUTDOWN_H

#include "collector/trial/state.h"
#include "schema/derive/derive.h"

/* Returns a victim that has closed its port, but has not left the cluster; -1: none. */
int shutdown_unfinished_node(const struct trial *trial);
bool shutdown_is_slow(const struct trial *trial); /* There is one, and it is not quick. */
/* Moves trial->end_due_us while there is such a node. Call it after every event of a round. */
void shutdown_tick(struct trial *trial);
/* True if this is a stop whose node has left the cluster, but was not seen to exit. */
bool shutdown_is_stuck(const struct trial *trial, const struct trial_step *step);
/* Adds that with the advice to kill the process, and the command for it if the plan has one. */
void shutdown_advise_kill(const struct trial *trial, int node, struct str *ret_text,
			  struct str *ret_command);
/* Prints that advice once, when the stop's time is up. Call it while the trial waits for nodes. */
void shutdown_stuck_tick(struct trial *trial);
/* Stores an incident for each stop that came late or took long. Call it within a transaction. */
void shutdown_record(struct trial *trial, const struct derived *derived);

#endif
