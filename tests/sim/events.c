/* What happens besides the plan. Most events only set event_us; the stand-ins then ask for them. */
#include "tests/sim/sim.h"
#include <unistd.h>

/* A master that has been in office for this long has lasted, whatever pause.hold is. */
#define LASTED_US (4 * US_PER_S)

const char *const event_names[N_EVENTS] = {
	[EVENT_NONE] = "none",
	[EVENT_SIGNAL] = "signal",
	[EVENT_GUARD] = "guard",
	[EVENT_KILL] = "kill -9",
	[EVENT_SECOND_CRASH] = "second crash",
	[EVENT_OUTAGE] = "outage",
	[EVENT_SSH_FAILS] = "ssh fails",
	[EVENT_SLOW_BOOT] = "slow boot",
	[EVENT_CHECK_FAILS] = "check fails",
	[EVENT_CHANGES_REFUSED] = "changes refused",
	[EVENT_WRITES_LOST] = "writes lost",
};

void events_note_run(void)
{
	if (!sim->scenario.counts_from_fault)
		sim->event_due_us = sim->world.now_us + sim->scenario.event_delay_us;
}

void events_note_fault(void)
{
	if (!sim->event_due_us)
		sim->event_due_us = sim->world.now_us + sim->scenario.event_delay_us;
}

bool events_has_lasted(enum event event, int64_t us)
{
	if (sim->scenario.event != event || !sim->event_us || sim->is_event_over)
		return false;
	return sim->world.now_us >= sim->event_us + us;
}

bool events_is_ssh_down(void)
{
	return sim->is_ssh_down ||
	       (events_has_lasted(EVENT_SSH_FAILS, 0) &&
		!events_has_lasted(EVENT_SSH_FAILS, sim->scenario.ssh_fails_us));
}

/* Returns false if it has hit a target, or a node that is away already. */
static bool crash_a_node(void)
{
	int node = (int)scenario_random_below(sim->scenario.n_nodes);
	struct node *n = &sim->world.nodes[node];

	if (n->is_taken || n->ends_us || !world_is_member(node))
		return false;
	if (sim->world.state.excluded & NODE_BIT(node))
		return false;
	n->is_up = false;
	sim->crashed_node = node;
	world_note("crashed", node);
	return true;
}

/* An outage before that would be part of the election that the trial measures. */
static bool has_gone_on_without_targets(void)
{
	const struct world *w = &sim->world;
	node_set targets = world_nodes_left_to_rejoin();

	for (int i = 0; i < sim->scenario.n_nodes; i++)
		if (targets & NODE_BIT(i) && w->state.lives[i])
			return false;
	return targets && w->state.master != NO_NODE &&
	       w->now_us - w->master_changed_us > LASTED_US;
}

void events_tick(void)
{
	enum event event = sim->scenario.event;

	if (event == EVENT_OUTAGE && sim->event_us && !world_nodes_left_to_rejoin())
		sim->is_event_over = true;
	if (event == EVENT_NONE || sim->event_us || sim->is_event_over)
		return;
	if (!sim->event_due_us || sim->world.now_us < sim->event_due_us)
		return;
	if (event == EVENT_SECOND_CRASH && !crash_a_node())
		return;
	if (event == EVENT_OUTAGE && !has_gone_on_without_targets())
		return;

	sim->event_us = sim->world.now_us;
	world_note(event_names[event], NO_NODE);
	sim->has_signal = event == EVENT_SIGNAL;
	if (event == EVENT_KILL)
		_exit(EXIT_KILLED);
}

void events_end(void)
{
	struct world *w = &sim->world;

	if (events_has_lasted(EVENT_SECOND_CRASH, 0) && !w->nodes[sim->crashed_node].is_up)
		world_start_node(sim->crashed_node);
	for (int i = 0; i < sim->scenario.n_nodes; i++)
		if (w->nodes[i].ready_us > w->now_us + sim->scenario.boot_us)
			w->nodes[i].ready_us = w->now_us + sim->scenario.boot_us;
	sim->is_event_over = true;
	sim->has_signal = false;
}
