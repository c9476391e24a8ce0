/* What happens besides the plan. Most events only begin here; the stand-ins then ask for them. */
#include "collector/trial/checks/ok_to_stop.h"
#include "tests/sim/script.h"
#include <unistd.h>

/* A master that has been in office for this long has lasted, whatever pause.hold is. */
#define LASTED_US (6 * US_PER_S)

/* These end by themselves. Those only count as having happened once something has taken them. */
#define PASSING_EVENTS                                                                             \
	(EVENT(BLOCKED_OUTPUT) | EVENT(SLOW_ANSWERS) | EVENT(APPLICATION) | EVENT(DEAF_NODE) |     \
	 EVENT(BLINK) | EVENT(SSH_FAILS) | EVENT(LATE_ANSWERS) | EVENT(API_UNREADABLE) |           \
	 EVENT(SNAPSHOT) | EVENT(ELECTION) | EVENT(USER_LOOKUP) | NETWORK_GAPS |                   \
	 EVENT(DISK_FULL) | EVENT(SETTINGS_REFUSED) | EVENT(RED_INDEX) | EVENT(OPENING_INDEX) |    \
	 EVENT(HANG) | EVENT(RESTART))
#define TAKEN_EVENTS                                                                               \
	(EVENT(STALL) | EVENT(COMMAND_HANGS) | EVENT(COMMAND_IDLES) | EVENT(BOOT_CRASH) |          \
	 EVENT(COPY_LOST) | EVENT(NEVER_READY) | EVENT(HOOK_FAILS) | EVENT(APPLY_FAILS) |          \
	 EVENT(SPARE_FAILS) | EVENT(STOP_MISSES) | EVENT(SUSPEND) | EVENT(CRASH_BETWEEN_TURNS) |   \
	 EVENT(HOOK_TURNS_RED))

/* These go on until a repair. So do the effects of EVENT_COPY_LOST and EVENT_NEVER_READY. */
#define DAMAGE_EVENTS                                                                              \
	(EVENT(GUARD) | EVENT(SECOND_CRASH) | EVENT(SLOW_BOOT) | EVENT(CHECK_FAILS) |              \
	 EVENT(CHANGES_REFUSED) | EVENT(SETTING_ARCHIVED) | EVENT(WRITES_LOST) |                   \
	 EVENT(ALLOCATION_OFF) | EVENT(ONLY_COPY))

const char *const event_names[N_EVENTS] = {
	[EVENT_SIGNAL] = "signal",
	[EVENT_GUARD] = "guard",
	[EVENT_KILL] = "kill -9",
	[EVENT_STALL] = "stall",
	[EVENT_BLOCKED_OUTPUT] = "blocked output",
	[EVENT_SLOW_ANSWERS] = "slow answers",
	[EVENT_LATE_ANSWERS] = "late answers",
	[EVENT_APPLICATION] = "application",
	[EVENT_DEAF_NODE] = "deaf node",
	[EVENT_BLINK] = "blink",
	[EVENT_SECOND_CRASH] = "second crash",
	[EVENT_OUTAGE] = "outage",
	[EVENT_SSH_FAILS] = "ssh fails",
	[EVENT_COMMAND_HANGS] = "command hangs",
	[EVENT_COMMAND_IDLES] = "command idles",
	[EVENT_SLOW_BOOT] = "slow boot",
	[EVENT_BOOT_CRASH] = "boot crash",
	[EVENT_COPY_LOST] = "copy lost",
	[EVENT_CHECK_FAILS] = "check fails",
	[EVENT_CHANGES_REFUSED] = "changes refused",
	[EVENT_SETTING_ARCHIVED] = "setting archived",
	[EVENT_WRITES_LOST] = "writes lost",
	[EVENT_API_UNREADABLE] = "API unreadable",
	[EVENT_SNAPSHOT] = "snapshot",
	[EVENT_ALLOCATION_OFF] = "allocation off",
	[EVENT_ELECTION] = "election",
	[EVENT_USER_LOOKUP] = "user lookup",
	[EVENT_NEVER_READY] = "never ready",
	[EVENT_HOOK_FAILS] = "hook fails",
	[EVENT_OBSTACLE] = "obstacle",
	[EVENT_NETWORK_DOWN] = "network down",
	[EVENT_NETWORK_HANGS] = "network hangs",
	[EVENT_APPLY_FAILS] = "apply fails",
	[EVENT_FOREIGN_CHANGE] = "foreign change",
	[EVENT_CRASH_BETWEEN_TURNS] = "crash between turns",
	[EVENT_SETTINGS_REFUSED] = "settings refused",
	[EVENT_HOOK_TURNS_RED] = "hook turns red",
	[EVENT_ONLY_COPY] = "only copy",
	[EVENT_RED_INDEX] = "red index",
	[EVENT_OPENING_INDEX] = "opening index",
	[EVENT_HANG] = "hang",
	[EVENT_RESTART] = "restart",
	[EVENT_SPARE_RESTARTED] = "spare restarted",
	[EVENT_SPARE_FAILS] = "spare fails",
	[EVENT_STOP_MISSES] = "stop misses",
	[EVENT_DISK_FULL] = "disk full",
	[EVENT_SUSPEND] = "^Z",
};

static void make_due(bool counts_from_fault)
{
	for (int i = 0; i < N_EVENTS; i++) {
		struct event_state *e = &sim->events[i];

		if (sim->scenario.events & EVENT_BIT(i) &&
		    e->counts_from_fault == counts_from_fault && !e->due_us && !e->n_aims_left)
			e->due_us = sim->world.now_us + e->delay_us;
	}
	world_touch();
}

void events_note_run(void)
{
	make_due(false);
	if (scenario_is_watch())
		make_due(true);
}

void events_note_fault(void)
{
	sim->last_fault_us = sim->world.now_us;
	sim->term_at_fault = sim->world.state.term;
	make_due(true);
}

void events_note_start(int node)
{
	if (events_hits(EVENT_SECOND_CRASH, node))
		sim->events[EVENT_SECOND_CRASH].is_over = true;
}

void events_note_aim(int aim)
{
	rules_note_aim(aim);
	for (int i = 0; i < N_EVENTS; i++) {
		struct event_state *e = &sim->events[i];

		if (e->n_aims_left && e->aim == aim && --e->n_aims_left == 0)
			e->due_us = sim->world.now_us + e->delay_us;
	}
	world_touch();
}

bool __real_loss_prepare(struct trial *trial);
enum ok_to_stop __real_ok_to_stop_prepare(struct trial *trial);

/* This comes just before ok_to_stop_prepare, whose window is short. */
bool __wrap_loss_prepare(struct trial *trial)
{
	events_note_aim(AIM_INTENT);
	return __real_loss_prepare(trial);
}

enum ok_to_stop __wrap_ok_to_stop_prepare(struct trial *trial)
{
	enum ok_to_stop answer = __real_ok_to_stop_prepare(trial);

	sim->n_answers[answer]++;
	return answer;
}

void events_count_as(enum event event)
{
	struct event_state *e = &sim->events[event];

	if (sim->happened & EVENT_BIT(event))
		return;
	sim->happened |= EVENT_BIT(event);
	*e = (struct event_state){.began_us = sim->world.now_us, .is_over = true, .node = NO_NODE};
}

bool events_has_lasted(enum event event, int64_t us)
{
	const struct event_state *e = &sim->events[event];

	return e->began_us && !e->is_over && world_has_come(e->began_us + us);
}

bool events_take_ssh_failure(void)
{
	if (!events_has_lasted(EVENT_NETWORK_DOWN, 0) && !events_has_lasted(EVENT_NETWORK_HANGS, 0))
		return sim->is_ssh_down || events_has_lasted(EVENT_SSH_FAILS, 0);
	events_count_as(EVENT_SSH_FAILS);
	return true;
}

bool events_hits(enum event event, int node)
{
	return events_has_lasted(event, 0) && sim->events[event].node == node;
}

static void note_event(enum event event)
{
	sim->happened |= EVENT_BIT(event);
	world_note(event_names[event], sim->events[event].node);
}

bool events_take(enum event event)
{
	if (!events_has_lasted(event, 0))
		return false;
	sim->events[event].is_over = true;
	note_event(event);
	return true;
}

/* A sweep takes n3, which is a voter in every size, unless rejoin has that node down. */
static int draw_node(void)
{
	const struct scenario *s = &sim->scenario;

	if (sweep)
		return world_is_member(2) && !sim->world.nodes[2].is_taken ? 2 : 1;
	return (int)scenario_random_below(scenario_random_below(2) ? s->n_nodes : s->n_eligible);
}

/* Returns a member that rejoin has not touched; NO_NODE: the one that was drawn is none. */
static int draw_bystander(void)
{
	const struct scenario *s = &sim->scenario;
	int node = draw_node();
	const struct node *n = &sim->world.nodes[node];

	if (n->is_taken || n->is_stopped_spare || n->ends_us || !world_is_member(node))
		return NO_NODE;
	if (node < s->n_eligible && sim->world.state.excluded & VOTER_BIT(node))
		return NO_NODE;
	return node;
}

/* An outage before that would be part of the election that the trial measures. The
 * requests for several targets arrive one after another. */
static bool has_gone_on_without_targets(void)
{
	const struct world *w = &sim->world;

	each_node (i)
		if (w->nodes[i].is_taken && w->state.lives[i])
			return false;
	return world_has_taken_node() && w->state.master != NO_NODE &&
	       world_has_come(w->master_changed_us + LASTED_US) &&
	       world_has_come(sim->last_fault_us + US_PER_S);
}

/* Returns false if the world is not ready for it. */
static bool prepare_event(enum event event, struct event_state *e)
{
	if (!script)
		e->node = NO_NODE;
	if (event == EVENT_OUTAGE)
		return has_gone_on_without_targets();
	if (event == EVENT_FOREIGN_CHANGE)
		return variants_allow_foreign_change(e);
	if (event == EVENT_SPARE_RESTARTED)
		return sizes_find_spare_to_restart(e);
	if (script)
		return true; /* It has named the node. */
	if (event != EVENT_SECOND_CRASH && event != EVENT_DEAF_NODE && event != EVENT_BLINK &&
	    event != EVENT_ONLY_COPY && event != EVENT_HANG && event != EVENT_RESTART)
		return true;
	e->node = draw_bystander();
	if (e->node != NO_NODE && (event != EVENT_BLINK || e->node != sim->world.state.master))
		return true;
	e->due_us = sim->world.now_us + 100 * US_PER_MS;
	return false;
}

static void take_bystander(enum event event, int node)
{
	struct node *n = &sim->world.nodes[node];

	events_count_as(EVENT_SECOND_CRASH);
	sim->events[EVENT_SECOND_CRASH].node = node;
	if (event == EVENT_HANG) {
		n->is_paused = true;
		return;
	}
	n->ends_us = sim->world.now_us;
	if (!sim->scenario.restarts_by_itself)
		n->starts_us = sim->world.now_us + SUPERVISOR_US;
}

static void end_event(enum event event)
{
	struct event_state *e = &sim->events[event];

	/* rejoin may have paused the node since. */
	if (event == EVENT_HANG && events_has_lasted(event, 0) &&
	    !sim->world.nodes[e->node].is_taken)
		sim->world.nodes[e->node].is_paused = false;
	e->is_over = true;
}

static void begin_event(enum event event, struct event_state *e)
{
	e->began_us = sim->world.now_us;
	if (!(TAKEN_EVENTS & EVENT_BIT(event)))
		note_event(event);
	if (event == EVENT_SECOND_CRASH)
		sim->world.nodes[e->node].ends_us = sim->world.now_us;
	if (event == EVENT_HANG || event == EVENT_RESTART)
		take_bystander(event, e->node);
	if (event == EVENT_ELECTION)
		world_depose_master();
	if (event == EVENT_FOREIGN_CHANGE)
		variants_change_by_hand();
	if (event == EVENT_SPARE_RESTARTED)
		world_start_node(e->node);
	sim->has_signal |= event == EVENT_SIGNAL;
	world_touch();
	if (event == EVENT_KILL)
		_exit(EXIT_KILLED);
}

static bool has_ended(enum event event, const struct event_state *e)
{
	if (event == EVENT_OUTAGE)
		return !world_has_taken_node();
	return PASSING_EVENTS & EVENT_BIT(event) && world_has_come(e->began_us + e->length_us);
}

void events_tick(void)
{
	for (enum event event = 0; event < N_EVENTS; event++) {
		struct event_state *e = &sim->events[event];

		if (!e->due_us || e->is_over)
			continue;
		if (e->began_us && has_ended(event, e)) {
			end_event(event);
			world_note("end of the event", e->node);
			world_touch();
		} else if (!e->began_us && world_has_come(e->due_us)) {
			if (prepare_event(event, e))
				begin_event(event, e);
			else
				world_has_come(e->due_us);
		}
	}
}

void events_keep_only_damage(void)
{
	for (int i = 0; i < N_EVENTS; i++)
		if (!(DAMAGE_EVENTS & sim->happened & EVENT_BIT(i)))
			end_event(i);
	sim->has_signal = false;
	world_touch();
}

void events_end(void)
{
	struct world *w = &sim->world;

	for (int i = 0; i < N_EVENTS; i++)
		end_event(i);
	each_node (i) {
		struct node *n = &w->nodes[i];
		bool has_crashed = sim->happened & EVENT(SECOND_CRASH) &&
				   i == sim->events[EVENT_SECOND_CRASH].node;

		w->hosts[i].is_never_ready = w->hosts[i].is_misconfigured = false;
		if (has_crashed && !n->is_up)
			world_start_node(i);
		if (n->ready_us > w->now_us + sim->scenario.boot_us)
			n->ready_us = w->now_us + sim->scenario.boot_us;
	}
	variants_repair();
	w->n_copies_lost = 0;
	sim->has_signal = false;
	world_touch();
}
