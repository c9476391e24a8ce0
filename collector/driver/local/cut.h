/* cut: cuts nodes off from each other, or from everybody, with firewall rules (iptables).
 *
 * Every node runs as a user of its own, so that a rule can tell which node a packet comes from. For
 * each node on the other side of a cut, there are two rules, which drop what one node sends to the
 * transport port of the other. HTTP stays open, so that cut-off nodes can still be polled. For a
 * node whose machine is gone, everything is dropped.
 *
 * The rules of a node are in a chain of its own, whose name comes from the run's folder, so that
 * sweep finds it. iptables-restore applies all of a change or nothing. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_CUT_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_CUT_H

#include "collector/driver/local/state.h"

/* Can this process cut nodes off at all? ERR_ENV says in one line what is missing. */
int cut_check(struct loop *loop, struct err *err);
/* Begins to change the node's rules. on_cut follows from the loop, unless this fails. */
int cut_begin(struct local_node *node, enum cut cut,
	      void (*on_cut)(struct local_node *node, const char *error), struct err *err);
/* Ends a change under way, and removes the node's rules. Harmless if there are none. */
void cut_close(struct local_node *node, struct err *err);
/* Removes the rules of a dead collector's run. ERR_UNHEALED says how to do it by hand. */
int cut_sweep(struct loop *loop, const char *work_dir, struct err *err);
/* Adds the input of iptables-restore. */
void cut_rules(const struct local_node *node, enum cut cut, struct str *ret_text);

#endif
