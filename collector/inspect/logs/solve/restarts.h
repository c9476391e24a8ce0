/* restarts: a node goes down and comes back.
 *
 * A node that is down does not wait for a master, so its outage has an open end. But if it was the
 * master itself, the cluster has none until the next one is elected. A new process that seeks a
 * master is only joining, unless its own log shows that there was none. voters.h tells whether
 * the cluster had a master while the node was down. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_RESTARTS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_RESTARTS_H

#include "collector/inspect/logs/solve/node_state.h"

/* The node is being stopped, or a new process begins. */
void restarts_on_stop(struct node_state *state, const struct past_event *event);
void restarts_on_start(struct node_state *state, const struct past_event *event);
/* The process was killed or has crashed, at this event or some time after it. */
void restarts_on_death(struct node_state *state, const struct past_event *event,
		       enum past_trouble_kind death);
/* The node says that it was never in a cluster. So it has started, even if its log lacks when. */
void restarts_on_new_node(struct node_state *state, const struct past_event *event);
/* The log ends. Notes it if the node has died and was not started again. */
void restarts_on_end_of_log(struct node_state *state);
/* The new process was only waiting to be let in. found: the master that did so, or NULL. It is
 * NODE_STARTED afterwards. */
void restarts_end_joining(struct node_state *state, const struct past_event *found);
/* The node has found a master after it was down. Adds its outage, if it had one. Returns true
 * if that outage ends with this master; false if there is none, or if its end stays open. */
bool restarts_on_master_found(struct node_state *state, const struct past_event *found);

#endif
