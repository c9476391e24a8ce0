/* node_hook: runs hooks.before_stop or hooks.after_rejoin for one node, in a trial or in heal. */
#ifndef REJOIN_COLLECTOR_CLUSTER_NODE_HOOK_H
#define REJOIN_COLLECTOR_CLUSTER_NODE_HOOK_H

#include "collector/cluster/user_env.h"
#include "collector/driver/subprocess.h"

struct node_hook {
	const struct plan *plan;
	struct user_env_trial trial;
	enum action action; /* ACTION_BEFORE_STOP or ACTION_AFTER_REJOIN; the plan has that hook */
	const char *node;
};

/* Starts the hook as subprocess_begin does. */
int node_hook_begin(const struct node_hook *hook, struct loop *loop, subprocess_fn *fn, void *arg,
		    struct subprocess **ret_call, struct err *err);
/* Prints a command line with which the user can run hooks.after_rejoin for this node. It gets a
 * line of its own, because an error's text could not hold it. */
void node_hook_print_undo(const struct plan *plan, const char *node);

#endif
