/* The runbook of Elastic's manual: hooks.before_stop disables allocation, and hooks.after_rejoin
 * enables it. In between, a node that has left does not get its replica back. */
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define NODE_PREFIX "REJOIN_NODE=n"

static int node_of_hook(char *const *envp)
{
	for (; *envp; envp++)
		if (str_starts(*envp, NODE_PREFIX))
			return atoi(*envp + strlen(NODE_PREFIX)) - 1;
	abort();
}

/* Otherwise rejoin may have tried in vain to restore a node. */
static bool must_nodes_be_back(void)
{
	return !(sim->happened & ~(HARMLESS_EVENTS | EVENT(SIGNAL) | EVENT(GUARD)));
}

int runbook_run_hook(const char *command, char *const *envp)
{
	struct world *w = &sim->world;
	bool is_undo = str_same(command, AFTER_REJOIN);
	int node = node_of_hook(envp);

	if (!script)
		world_note(command, node);
	if (is_undo)
		rules_require(!w->nodes[node].is_taken || !must_nodes_be_back(), RULE_RUNBOOK);
	else
		rules_require(!(w->prepared & VOTER_BIT(node)), RULE_RUNBOOK);
	if (is_undo && events_take(EVENT_HOOK_FAILS))
		return 1;
	w->prepared = is_undo ? w->prepared & ~VOTER_BIT(node) : w->prepared | VOTER_BIT(node);
	w->is_allocation_disabled = !is_undo;
	w->hook_ends_us = w->now_us + sim->scenario.runbook_us;
	world_touch();
	/* A before_stop that fails has done its work all the same. */
	return !is_undo && events_take(EVENT_HOOK_FAILS);
}

void runbook_hold_replicas(struct view *state)
{
	if (!sim->world.is_allocation_disabled) {
		state->held_back = 0;
		return;
	}
	each_node (i)
		if (!state->lives[i])
			state->held_back |= VOTER_BIT(i);
}

void runbook_check_fault(int node)
{
	const struct world *w = &sim->world;

	if (!sim->scenario.runbook_us)
		return;
	rules_require(w->prepared & VOTER_BIT(node), RULE_RUNBOOK);
	rules_require(w->is_allocation_disabled && w->now_us >= w->hook_ends_us, RULE_RUNBOOK);
}

void runbook_check_exit(int exit_code)
{
	bool is_left_to_heal = exit_code == EXIT_UNHEALED && sim->happened & EVENT(HOOK_FAILS);

	rules_require(!sim->world.prepared || is_left_to_heal, RULE_RUNBOOK);
}
