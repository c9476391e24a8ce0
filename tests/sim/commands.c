/* Stands in for collector/driver/subprocess.h, through the linker's --wrap. The commands are those
 * of scenario.c: "node VERB NAME", which works like systemctl over ssh, the hooks, and the check.
 * kubectl is in kube.c. */
#include "collector/driver/subprocess.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define COMMAND_US (20 * US_PER_MS)
#define LATE_US (20 * US_PER_S)	   /* after its time-out, until a stop comes after all */
#define NO_ROUTE_US (3 * US_PER_S) /* until ssh gives up on a machine that is off */
#define LOGIN_WINDOW_US (30 * US_PER_S)
enum { HOOK_PID = 4999999 }; /* Linux gives no pid that is so high. */

struct subprocess {
	struct loop_timer timer;
	struct subprocess_spec spec;
	struct subprocess_result result;
	char verb[16]; /* of a command that is still logging in; otherwise empty */
	int node;
	bool awaits_boot; /* of that node */
	bool is_variant_hook;
	struct firewall_command firewall;
};

static bool is_any_of(const char *verb, const char *one, const char *other)
{
	return str_same(verb, one) || str_same(verb, other);
}

bool commands_is_fault(const char *verb)
{
	return is_any_of(verb, "stop", "kill") || is_any_of(verb, "pause", "cut") ||
	       is_any_of(verb, "vanish", "freeze");
}

/* Returns when the command returns. Most nodes close their ports at once, and the JVM exits later.
 */
static int64_t end_process(struct node *n, bool is_killed)
{
	bool is_prompt = sim->scenario.drain_us || scenario_random_below(4);
	int64_t most_us = is_prompt ? 500 * US_PER_MS : 20 * US_PER_S;

	n->starts_us = 0;
	if (!n->is_up)
		return sim->world.now_us;
	if (script)
		n->ends_us = sim->world.now_us + (is_killed ? US_PER_MS : script->exit_us);
	else
		n->ends_us =
			sim->world.now_us + 1 + (is_killed ? 0 : scenario_random_below(most_us));
	if (!is_killed && sim->scenario.drain_us && !n->closes_us) {
		n->closes_us = n->ends_us + sim->scenario.pre_stop_us;
		n->ends_us += sim->scenario.drain_us;
	}
	return n->ends_us + (is_killed || script ? 0 : scenario_random_below(3 * US_PER_S));
}

int64_t commands_act(const char *verb, int node)
{
	struct node *n = &sim->world.nodes[node];
	struct host *host = &sim->world.hosts[node];
	int64_t done_us = sim->world.now_us;

	world_note(verb, node);
	n->pending_us = 0;
	world_set_taken(node, commands_is_fault(verb));
	if (n->is_taken && !is_any_of(verb, "stop", "kill"))
		world_add_moment(MOMENT_FAULT, node);
	if (str_same(verb, "resume") && n->is_paused)
		host->resumed_us = sim->world.now_us;
	if (!commands_is_fault(verb) && !host->is_spare && world_is_listed(node))
		world_add_moment(MOMENT_UNDO, NO_NODE);
	if (str_same(verb, "start")) {
		events_note_start(node);
		rules_note_start(node);
	}
	if (str_same(verb, "kill"))
		host->is_stuck = false;
	if (str_same(verb, "vanish"))
		n->has_vanished = n->is_up;
	/* Behind {block}, ssh goes on working. */
	if (str_same(verb, "vanish") && !host->has_table)
		host->is_off = n->is_up;
	if (is_any_of(verb, "stop", "kill") || str_same(verb, "vanish"))
		done_us = end_process(n, !str_same(verb, "stop"));
	else if (is_any_of(verb, "pause", "resume"))
		n->is_paused = str_same(verb, "pause");
	else if (is_any_of(verb, "cut", "mend"))
		n->is_cut = str_same(verb, "cut");
	else if (is_any_of(verb, "freeze", "thaw"))
		n->is_frozen = str_same(verb, "freeze");
	else if (!n->is_up || n->ends_us) /* A start waits for a stop that is under way. */
		n->starts_us = sim->world.now_us;
	world_touch();
	return done_us;
}

static void act_on_node(struct subprocess *call, const char *verb, int node)
{
	struct node *n = &sim->world.nodes[node];

	/* A start goes on if nft fails, but nobody can reach the node. */
	if (!firewall_run(call->firewall, node, &call->result.out)) {
		world_note("nft fails", node);
		if (str_same(verb, "mend"))
			return;
		n->is_cut = sim->world.hosts[node].blocked_until_us != 0;
	} else if (call->firewall.unblocks) {
		n->is_cut = false;
	}
	if (commands_is_fault(verb) && sim->scenario.early_us) {
		snprintf(n->pending_verb, sizeof n->pending_verb, "%.7s", verb);
		n->pending_us = call->timer.due_us + sim->scenario.early_us;
		world_touch();
		return;
	}
	call->timer.due_us = commands_act(verb, node) + COMMAND_US;
	if (commands_is_fault(verb))
		call->timer.due_us += sim->scenario.late_us;
	call->node = node;
	call->awaits_boot = str_same(verb, "start") && sim->scenario.start_waits;
}

void commands_act_by_hand(const char *verb, int node)
{
	if (str_same(verb, "flush")) {
		firewall_flush(node);
		return;
	}
	commands_act(verb, node);
	sim->world.nodes[node].is_taken = false;
}

/* A kill that follows a stop in vain completes that fault. It may wait for the stop command to
 * return, and a supervisor may start a spare meanwhile. That spare is still meant to be down. */
static bool does_kill_complete_stop(const char *verb, int node)
{
	if (!str_same(verb, "kill"))
		return false;
	return sim->world.nodes[node].was_asked_to_end ||
	       (sim->study.is_applying && evidence_has_open_stop(node));
}

void commands_note_decision(const char *verb, int node)
{
	struct node *n = &sim->world.nodes[node];
	struct host *host = &sim->world.hosts[node];

	if (commands_is_fault(verb))
		host->is_spare = sim->study.is_applying;
	if (commands_is_fault(verb) && !does_kill_complete_stop(verb, node))
		rules_check_fault(node);
	if (commands_is_fault(verb)) {
		host->fault_us = sim->world.now_us;
		host->n_looks = 0;
		host->n_faults++;
		events_note_fault();
	} else if (!host->is_spare) {
		rules_check_undo(verb);
	}
	if (host->is_spare)
		events_note_aim(commands_is_fault(verb) ? AIM_SPARE_STOP : AIM_SPARE_START);
	n->was_asked_to_end = is_any_of(verb, "stop", "kill") || str_same(verb, "vanish");
}

/* A thaw of a node that cannot vote always works, because nothing in the cluster would show that it
 * has not. docs/metrics.md states this limit. */
static bool take_idle_command(const char *verb, int node)
{
	bool idles = sim->next_undo_idles;

	if (str_same(verb, "thaw") && node >= sim->scenario.n_eligible)
		return false;
	/* If the node has just crashed, a stop that does nothing is a stop that has worked. */
	if (is_any_of(verb, "stop", "kill") && !sim->world.nodes[node].is_up)
		return false;
	sim->next_undo_idles = false;
	return idles || events_take(EVENT_COMMAND_IDLES);
}

/* The command has reached its node all the same. */
static void do_nothing(const char *verb, int node)
{
	world_note("nothing is done to", node);
	if (!commands_is_fault(verb))
		return;
	world_add_moment(MOMENT_FAULT, node);
	sim->idle_fault_us = sim->world.now_us;
}

/* Half of the commands that hang have done their work. Of the stops that have not, half will. */
static void run_action(struct subprocess *call, const char *verb, int node)
{
	struct node *n = &sim->world.nodes[node];
	bool hangs = events_take(EVENT_COMMAND_HANGS);

	if (hangs ? scenario_random_below(2) : !take_idle_command(verb, node))
		act_on_node(call, verb, sizes_misdirect(verb, node));
	else if (hangs && str_same(verb, "stop") && scenario_random_below(2))
		n->late_end_us =
			sim->world.now_us + call->spec.timeout_us + scenario_random_below(LATE_US);
	else
		do_nothing(verb, node);
	if (!hangs)
		return;
	call->timer.due_us = sim->world.now_us + call->spec.timeout_us;
	call->result.end = SUBPROCESS_TIMED_OUT;
	world_touch();
}

/* The call falls between two JVMs of a launcher. rejoin only promises a second look once it knows
 * that logins are not limited: enough of them have got through, and none was refused. */
static bool does_status_miss_process(int node)
{
	const struct node *n = &sim->world.nodes[node];
	const struct host *host = &sim->world.hosts[node];

	if (!sim->scenario.status_errs || !n->was_shown || n->was_missed)
		return false;
	if (sim->world.now_us >= n->ready_us)
		return false;
	if (sim->happened & EVENT(SSH_FAILS) ||
	    sim->world.now_us - host->fault_us >= LOGIN_WINDOW_US)
		return false;
	/* rejoin's count of logins may have begun at an earlier fault, and then starts over once.
	 */
	return host->n_looks > (host->n_faults > 1 ? 2 * MAX_LOGINS : MAX_LOGINS);
}

/* Returns the exit code. */
static int run_status(struct subprocess *call, int node)
{
	struct node *n = &sim->world.nodes[node];

	sim->world.hosts[node].n_looks++;
	if (!n->is_up && !sim->world.hosts[node].is_stuck)
		return 1;
	if (does_status_miss_process(node)) {
		n->was_missed = true;
		world_note("status misses", node);
		return 1;
	}
	n->was_shown = true;
	str_addf(&call->result.out, "%d\n", world_pid(node));
	return 0;
}

/* It follows a vanish whose kill has reported an error, and only prevents a restart. */
static bool does_stop_complete_vanish(const char *verb, int node)
{
	const struct node *n = &sim->world.nodes[node];

	return str_same(verb, "stop") && sim->world.hosts[node].has_table && n->has_vanished;
}

/* Returns the exit code. */
static int run_on_node(struct subprocess *call, const char *verb, int node)
{
	if (does_stop_complete_vanish(verb, node)) {
		world_note("stop after vanish", node);
		return 0;
	}
	if (str_same(verb, "logs")) {
		if (!script)
			platform_add_log(node, &call->result.out);
		return 0;
	}
	if (!str_same(verb, "status")) {
		run_action(call, verb, node);
		return sim->scenario.kill_errs &&
		       (str_same(verb, "kill") ||
			(str_same(verb, "vanish") && call->firewall.block_us));
	}
	return run_status(call, node);
}

/* The sixth login within the window is refused, and one that is refused counts too. */
static bool is_login_refused(int node)
{
	struct host *host = &sim->world.hosts[node];
	int64_t *oldest_us = &host->logins_us[host->n_logins++ % MAX_LOGINS];
	bool is_refused = *oldest_us && sim->world.now_us - *oldest_us < LOGIN_WINDOW_US;

	*oldest_us = sim->world.now_us;
	if (!is_refused || !sim->scenario.limits_logins)
		return false;
	events_count_as(EVENT_SSH_FAILS);
	return true;
}

/* A machine that is off is started through its hypervisor. */
static void log_in(struct subprocess *call, const char *verb, int node)
{
	bool is_off = sim->world.hosts[node].is_off;
	const char *failure = NULL;

	if (events_take_ssh_failure() || (!is_off && is_login_refused(node))) {
		failure = "Connection refused";
	} else if (is_off && !str_same(verb, "start")) {
		failure = "No route to host";
		call->timer.due_us = sim->world.now_us + NO_ROUTE_US;
	}
	if (failure) {
		str_addf(&call->result.error_output, "ssh: connect to host: %s", failure);
		call->result.code = EXIT_SSH;
		return;
	}
	if (!is_any_of(verb, "status", "logs") && !does_stop_complete_vanish(verb, node))
		commands_note_decision(verb, node);
	if (!sim->scenario.login_us) {
		call->result.code = run_on_node(call, verb, node);
		return;
	}
	snprintf(call->verb, sizeof call->verb, "%s", verb);
	call->node = node;
	call->timer.due_us = sim->world.now_us + sim->scenario.login_us;
}

/* ---- hooks ---- */

static bool has_variable(const struct subprocess *call, const char *entry)
{
	for (char *const *variable = call->spec.envp; *variable; variable++)
		if (str_same(*variable, entry))
			return true;
	return false;
}

void commands_restart(int node)
{
	if (sim->scenario.platform == PLATFORM_KUBERNETES) {
		kube_delete_pod(node, US_PER_MS);
		return;
	}
	world_end_node(node, US_PER_MS);
	events_note_start(node);
	sim->world.nodes[node].starts_us = sim->world.now_us + COMMAND_US / 2;
}

static void restart_after_trial(const struct subprocess *call)
{
	int node = (int)scenario_random_below(sim->scenario.n_nodes);

	if (!has_variable(call, "REJOIN_TRIAL=1") ||
	    !has_variable(call, "REJOIN_OUTCOME=recovered") || sim->world.hosts[node].is_awaited)
		return;
	world_note("a hook restarts", node);
	sim->restarted_by_hook = node + 1;
	commands_restart(node);
}

static void run_runbook_hook(struct subprocess *call)
{
	call->result.code = runbook_run_hook(call->spec.argv[2], call->spec.envp);
	call->timer.due_us += sim->scenario.runbook_us;
}

/* ---- commands that a script has changed ---- */

/* Returns false if the command works as usual. */
static bool run_overridden(struct subprocess *call, const char *name, int node)
{
	const char *how = overrides_of_command(name, node);
	mem_auto char *note = mem_printf("%s %s", name, how);

	if (str_same(how, "works"))
		return false;
	if (str_starts(how, "prints ")) {
		for (const char *at = how + strlen("prints "); *at; at++)
			str_add_n(&call->result.out, *at == '|' ? "\n" : at, 1);
		str_add(&call->result.out, "\n");
		return true;
	}
	if (str_starts(how, "hits n")) {
		act_on_node(call, name, atoi(how + strlen("hits n")) - 1);
		return true;
	}
	if (node != NO_NODE && !is_any_of(name, "status", "logs"))
		world_note(note, node);
	if (str_same(how, "blocks and fails"))
		act_on_node(call, "cut", node);
	if (str_starts(how, "leaves the process"))
		sim->world.hosts[node].is_stuck = true;
	if ((str_starts(how, "works and") || str_starts(how, "leaves the process")) &&
	    node != NO_NODE)
		act_on_node(call, name, node);
	if (str_starts(how, "works and takes "))
		call->timer.due_us = sim->world.now_us + atoi(strrchr(how, ' ')) * US_PER_S;
	call->result.code = str_ends(how, "fails");
	if (str_starts(how, "exits with ")) {
		char *rest;

		call->result.code = (int)strtol(how + strlen("exits with "), &rest, 10);
		if (str_starts(rest, " after "))
			call->timer.due_us += atoi(rest + strlen(" after ")) * US_PER_S;
	}
	if (str_same(how, "is refused")) {
		str_add(&call->result.error_output, "sudo: a password is required");
		call->result.code = 1;
	}
	if (str_ends(how, "hangs")) {
		call->timer.due_us = sim->world.now_us + call->spec.timeout_us;
		call->result.end = SUBPROCESS_TIMED_OUT;
	}
	return true;
}

/* The story shows the shell commands that begin with "hook", and what they are told. */
static void note_hook(const struct subprocess_spec *spec)
{
	str_auto struct str note = STR_INIT;

	if (!str_starts(spec->argv[2], "hook"))
		return;
	str_add(&note, spec->argv[2]);
	for (char *const *variable = spec->envp; variable && *variable; variable++)
		if (str_starts(*variable, "REJOIN_"))
			str_addf(&note, " %s", *variable + strlen("REJOIN_"));
	world_note(note.s, NO_NODE);
}

static bool is_kubectl(const struct subprocess *call)
{
	return sim->scenario.platform == PLATFORM_KUBERNETES &&
	       str_same(call->spec.argv[0], "kubectl");
}

static bool run_in_script(struct subprocess *call)
{
	char *const *argv = call->spec.argv;

	script->n_commands++;
	if (str_same(argv[0], "node"))
		return run_overridden(call, argv[1], atoi(argv[2] + 1) - 1);
	if (is_kubectl(call))
		return false;
	note_hook(&call->spec);
	if (str_same(argv[2], "guard"))
		script_note("guard");
	return run_overridden(call, argv[2], NO_NODE);
}

/* ---- subprocess.h ---- */

static void run_command(struct subprocess *call)
{
	char *const *argv = call->spec.argv;

	if (str_same(argv[0], "node"))
		call->firewall = firewall_read(argv[3]);
	if (call->is_variant_hook || (script && run_in_script(call)))
		return;
	if (str_same(argv[0], "node"))
		log_in(call, argv[1], atoi(argv[2] + 1) - 1);
	else if (is_kubectl(call))
		call->result.code = kube_run_kubectl(argv, &call->result.out);
	else if (is_any_of(argv[2], BEFORE_STOP, AFTER_REJOIN))
		run_runbook_hook(call);
	else if (str_same(argv[2], "silence"))
		call->timer.due_us += sim->scenario.hook_us;
	else if (str_same(argv[2], "restart"))
		restart_after_trial(call);
	else if (str_same(argv[2], "guard"))
		call->result.code = events_has_lasted(EVENT_GUARD, 0);
	else
		call->result.code = events_has_lasted(EVENT_CHECK_FAILS, 0);
}

/* Returns true while a start has to wait for its node. After that, it has the node's result. */
static bool boot_tick(struct subprocess *call)
{
	const struct node *n = &sim->world.nodes[call->node];

	if (!call->awaits_boot || call->result.end != SUBPROCESS_EXITED)
		return false;
	if (!n->is_up && !n->starts_us)
		call->result.code = 1;
	else if (sim->world.now_us >= call->result.issued_us + call->spec.timeout_us)
		call->result.end = SUBPROCESS_TIMED_OUT;
	else
		return n->starts_us || !world_listens(call->node);
	return false;
}

static void on_exit_timer(void *arg)
{
	struct subprocess *call = arg;

	if (call->verb[0] && call->result.end != SUBPROCESS_SIGNALLED) {
		call->timer.due_us = sim->world.now_us + COMMAND_US;
		call->result.code = run_on_node(call, call->verb, call->node);
		call->verb[0] = '\0';
		loop_timer_set(clock_loop(), &call->timer, call->timer.due_us);
		return;
	}
	if (call->is_variant_hook)
		call->result.code = sim->study.hook.exit_code;
	if (boot_tick(call) || (call->is_variant_hook && sim->study.hook.is_running)) {
		loop_timer_set(clock_loop(), &call->timer, sim->world.now_us + 10 * COMMAND_US);
		return;
	}
	call->result.done_us = clock_us();
	if (call->result.end == SUBPROCESS_TIMED_OUT)
		str_add(&call->result.why, "sh: timed out");
	else
		str_addf(&call->result.why, "sh: exit code %d", call->result.code);
	call->spec.fn(call->spec.arg, &call->result);
	subprocess_result_done(&call->result);
	free(call);
}

int __wrap_subprocess_begin(struct loop *loop, const struct subprocess_spec *spec,
			    struct subprocess **ret_call, struct err *err)
{
	struct subprocess *call;

	if (str_same(spec->argv[0], "/bin/sh"))
		kube_check_binding(spec, str_same(spec->argv[2], AFTER_REJOIN));
	if (spec->files && !variant_hooks_begin(spec))
		return err_set(err, ERR_ENV, "sh: cannot run: Cannot allocate memory");
	call = mem_alloc(sizeof *call);
	*call = (struct subprocess){.timer = {.fn = on_exit_timer, .arg = call},
				    .spec = *spec,
				    .is_variant_hook = spec->files != NULL};
	rules_require(!scenario_is_watch(), RULE_WATCH_TOUCHES_NOTHING);
	call->result.issued_us = clock_us();
	call->timer.due_us = sim->world.now_us + COMMAND_US;
	str_add(&call->result.error_output, "");
	run_command(call);
	loop_timer_set(loop, &call->timer, call->timer.due_us);
	*ret_call = call;
	return 0;
}

void __wrap_subprocess_cancel(struct subprocess *call)
{
	rules_require(!call->is_variant_hook, RULE_HOOK_IS_NOT_CUT_OFF);
	if (call->result.end == SUBPROCESS_TIMED_OUT)
		loop_timer_set(clock_loop(), &call->timer, sim->world.now_us);
	call->result.end = SUBPROCESS_SIGNALLED;
}

static void free_call(struct subprocess *call)
{
	loop_timer_stop(clock_loop(), &call->timer);
	subprocess_result_done(&call->result);
	free(call);
}

void __wrap_subprocess_abandon(struct subprocess *call)
{
	if (!call)
		return;
	rules_require(!call->is_variant_hook, RULE_HOOK_IS_NOT_CUT_OFF);
	free_call(call);
}

void __wrap_subprocess_leave(struct subprocess *call)
{
	free_call(call);
}

pid_t __wrap_subprocess_pid(const struct subprocess *call)
{
	return HOOK_PID;
}
