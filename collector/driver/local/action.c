#include "collector/driver/local/local.h"
#include "collector/driver/local/state.h"
#include "lib/clock.h"
#include <signal.h>

/* A start and a vanish go on once the rules are changed. Any other action is over then. */
static void on_cut(struct local_node *node, const char *error)
{
	struct err err = ERR_INIT;

	if (node->action == ACTION_START && !node->start_wanted)
		return; /* the cluster is being closed, which has ended this start */
	node->start_wanted = false;
	if (node->action == ACTION_START && !error)
		error = life_start(node, &err) ? err.text : NULL;
	else if (node->action == ACTION_VANISH && !error)
		error = life_vanish(node, &err) ? err.text : NULL;
	local_node_acted(node, error);
}

/* The last life is over, so the start that has waited for that goes on. */
static void start_next_life(struct local_node *node)
{
	struct err err = ERR_INIT;

	/* A node that has vanished needs its network first. on_cut then starts it. */
	if (node->cut == CUT_ALL) {
		if (cut_begin(node, CUT_NONE, on_cut, &err))
			on_cut(node, err.text);
		return;
	}
	node->start_wanted = false;
	local_node_acted(node, life_start(node, &err) ? err.text : NULL);
}

/* If the node already runs, there is nothing to do. One that has the rules of a vanish does not
 * count as running, even if the vanish has failed after them. */
static void begin_start(struct local_node *node, struct err *err)
{
	bool runs = node->launcher && !node->ending && !node->ended && node->cut != CUT_ALL;

	if (!runs && node->local->upgrade.dir) {
		node->home = &node->local->upgrade;
		node->local->base.nodes.v[node->index].version = node->home->version;
	}
	if (!runs && node->launcher) {
		node->start_wanted = true; /* the last life still locks the node's folder */
		node->start_next = start_next_life;
		if (node->cut == CUT_ALL)
			life_kill(node); /* it was paused by life_vanish */
		return;
	}
	node->issued_us = node->done_us = clock_us();
	if (node->cut == CUT_ALL) {
		node->start_wanted = true;
		start_next_life(node);
	} else if (runs || life_start(node, err) == 0) {
		local_node_acted(node, NULL);
	}
}

int local_begin(struct driver *driver, int index, enum action action, struct err *err)
{
	static const int signals[N_ACTIONS] = {[ACTION_STOP] = SIGTERM,
					       [ACTION_KILL] = SIGKILL,
					       [ACTION_PAUSE] = SIGSTOP,
					       [ACTION_RESUME] = SIGCONT};
	static const enum cut cuts[N_ACTIONS] = {
		[ACTION_CUT] = CUT_OTHERS, [ACTION_VANISH] = CUT_ALL};
	struct local_node *node = &((struct local *)driver)->nodes[index];

	node->action = action;
	if (action == ACTION_START)
		begin_start(node, err);
	else if (cuts[action])
		cut_begin(node, cuts[action], on_cut, err);
	else if (action == ACTION_MEND)
		cut_begin(node, CUT_NONE, on_cut, err);
	else if (action == ACTION_FREEZE || action == ACTION_THAW)
		disk_begin(node, err);
	else if (signals[action] == 0)
		err_set(err, ERR_ENV, "%s: %s is not available", node->name,
			action_rows[action].name);
	else if (life_signal(node, signals[action], err) == 0)
		local_node_acted(node, NULL);
	return err->code;
}
