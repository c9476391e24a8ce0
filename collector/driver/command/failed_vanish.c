#include "collector/driver/command/failed_vanish.h"
#include "collector/driver/command/run.h"
#include "lib/cli/slow_wait.h"

/* A killed JVM needs seconds to free a large heap. */
static constexpr int64_t LIMIT_US = 15 * US_PER_S;
static constexpr int64_t EXIT_US = 2 * US_PER_S; /* An earlier call proves no survival. */
static constexpr int64_t MAX_PAUSE_US = 3 * US_PER_S;
static constexpr int64_t TICK_US = 250 * US_PER_MS;

struct failed_vanish {
	struct subprocess *call;
	char *old_pid;	   /* the first that status has printed; NULL: none */
	int n_seen_gone;   /* by the last calls of status, in a row */
	bool has_survived; /* The last call of status has shown the old process. */

	char *error; /* of the command; NULL while it runs */
	failed_vanish_fn *fn;
	int64_t failed_us, next_look_us;
	struct loop_timer timer;
};

void failed_vanish_end(struct command_node *node)
{
	struct failed_vanish *vanish = node->failed_vanish;

	if (!vanish)
		return;
	loop_timer_stop(node->command->base.loop, &vanish->timer);
	subprocess_abandon(vanish->call);
	free(vanish->old_pid);
	free(vanish->error);
	free(vanish);
	node->failed_vanish = nullptr;
}

/* obstacle is NULL if the fault has worked. */
static void conclude(struct command_node *node, const char *obstacle)
{
	failed_vanish_fn *fn = node->failed_vanish->fn;
	/* The command has exited, so it can no longer end a process that has survived. */
	bool may_come = obstacle && !node->failed_vanish->has_survived;
	const char *original = node->failed_vanish->error;
	mem_auto char *error = obstacle ? mem_printf("%s; %s", original, obstacle) : nullptr;

	if (!obstacle)
		node->command->base.nodes.v[node->index].kill_error = mem_strdup(original);
	failed_vanish_end(node);
	fn(node, error, may_come);
}

/* ---- the stop -------------------------------------------------------------------------------- */

static void conclude_after_stop(struct command_node *node, const char *error)
{
	mem_auto char *obstacle =
		error ? mem_printf("its process is gone, but the stop command failed: %s", error)
		      : nullptr;

	conclude(node, obstacle);
}

static void on_stopped(void *arg, struct subprocess_result *result)
{
	struct command_node *node = arg;

	node->failed_vanish->call = nullptr;
	command_note_login(node, result);
	conclude_after_stop(node, subprocess_worked(result) ? nullptr : result->why.s);
}

/* node->pid is that of the process which has replaced the old one, if there is any. */
static void run_stop(struct command_node *node)
{
	const struct plan_command *plan = node->command->plan;
	bool lacks_pid = command_action_has(plan, ACTION_STOP, WORD_PID) && !node->pid;
	struct err err = ERR_INIT;

	loop_timer_stop(node->command->base.loop, &node->failed_vanish->timer);
	if (!plan->templates[TEMPLATE_STOP].n || lacks_pid)
		conclude(node, nullptr);
	else if (command_call(node, TEMPLATE_STOP, 0, on_stopped, node, &node->failed_vanish->call,
			      &err))
		conclude_after_stop(node, err.text);
}

/* ---- the process ----------------------------------------------------------------------------- */

static void on_status(void *arg, struct subprocess_result *result)
{
	struct command_node *node = arg;
	struct failed_vanish *vanish = node->failed_vanish;
	enum command_status status = command_status_in_trial(result);

	vanish->call = nullptr;
	command_note_login(node, result);
	free(node->pid);
	node->pid = status == STATUS_RUNS ? command_find_pid(&result->out, true) : nullptr;
	if (!vanish->old_pid)
		vanish->old_pid = mem_strdup(node->pid);
	if (!vanish->error)
		return;

	bool is_gone =
		status == STATUS_ENDED || (node->pid && !str_same(node->pid, vanish->old_pid));

	vanish->has_survived = status == STATUS_RUNS && !is_gone &&
			       result->issued_us >= vanish->failed_us + EXIT_US;
	vanish->n_seen_gone = is_gone ? vanish->n_seen_gone + 1 : 0;
	/* One result is not enough, because a status command that cannot ask may look like one that
	 * finds no process. */
	if (vanish->n_seen_gone == 2) {
		run_stop(node);
		return;
	}
	/* The pause doubles, because each call may be a login, and the start needs one too. */
	int64_t pause_us = track_min(clock_us() - vanish->failed_us, MAX_PAUSE_US);

	vanish->next_look_us = is_gone ? 0 : clock_us() + pause_us;
}

static void ask_status(struct command_node *node)
{
	struct err ignored = ERR_INIT; /* The process is then not seen to be gone. */

	command_call(node, TEMPLATE_STATUS, 0, on_status, node, &node->failed_vanish->call,
		     &ignored);
}

/* The trial must get the command's error before it gives up by itself. */
static int64_t limit_us(const struct driver *driver)
{
	return track_min(loop_interrupted(driver->loop) ? SLOW_WAIT_GRACE_US : LIMIT_US,
			 driver->plan->limit.reelection_us / 2);
}

static void on_tick(void *arg)
{
	struct command_node *node = arg;
	struct failed_vanish *vanish = node->failed_vanish;
	const struct driver *driver = &node->command->base;

	if (clock_us() - vanish->failed_us >= limit_us(driver)) {
		conclude(node,
			 vanish->has_survived
				 ? "its process is still running"
				 : "the status command did not show that the process is gone");
		return;
	}
	loop_timer_set(driver->loop, &vanish->timer, clock_us() + TICK_US);
	if (!vanish->call && clock_us() >= vanish->next_look_us)
		ask_status(node);
}

void failed_vanish_prepare(struct command_node *node)
{
	node->failed_vanish = mem_alloc(sizeof *node->failed_vanish);
	node->failed_vanish->timer = (struct loop_timer){.fn = on_tick, .arg = node};
	ask_status(node);
}

void failed_vanish_examine(struct command_node *node, const char *error, failed_vanish_fn *fn)
{
	struct failed_vanish *vanish = node->failed_vanish;

	vanish->error = mem_strdup(error);
	vanish->fn = fn;
	vanish->failed_us = clock_us();
	loop_timer_set(node->command->base.loop, &vanish->timer, vanish->failed_us);
}
