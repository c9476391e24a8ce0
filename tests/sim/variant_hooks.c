/* hooks.apply and hooks.restore. A hook is a process of the world, so it outlives rejoin. */
#include "collector/driver/subprocess.h"
#include "lib/mem.h"
#include "tests/sim/sim.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define VARIANT_PREFIX "REJOIN_VARIANT=v"
#define PATIENCE_US (90 * US_PER_S) /* for a node that the hook has restarted */
#define RED_US (20 * US_PER_S)	    /* It outlasts an election. */
enum { EXIT_NOT_FOUND = 127 };

const char *const variant_hooks_failures[] = {"at once",      "halfway",     "node down",
					      "not found",    "not started", "takes too long",
					      "does nothing", NULL};

static bool fails(enum hook_failure failure)
{
	return sim->study.hook.fails && sim->scenario.study.failure == failure;
}

static void end_hook(int exit_code)
{
	struct hook *hook = &sim->study.hook;

	world_note(exit_code ? "the hook fails" : "the hook ends", NO_NODE);
	hook->is_running = false;
	hook->exit_code = exit_code;
	hook->ended_us = sim->world.now_us;
	sim->study.n_failed_baselines += exit_code && hook->variant == 0;
	hook->has_rejoin_seen_failure = exit_code && !(sim->happened & EVENT(KILL));
	if (!exit_code)
		sim->study.applied = hook->variant;
	else
		events_count_as(EVENT_APPLY_FAILS);
}

/* ---- a rolling restart ---- */

static bool is_whole(void)
{
	each_node (i)
		if (!world_is_member(i) || sim->world.nodes[i].silent_us)
			return false;
	return sim->scenario.is_always_yellow || sim->world.state.copying ||
	       health_of_view(&sim->world.state) == MOMENT_GREEN;
}

/* It takes two restarts. By the last one, every container may have a new address. */
static bool may_turn_red(int node)
{
	return sim->scenario.seed % 2 ? node == sim->scenario.n_nodes - 1 : node >= 1;
}

static void restart_node(int node)
{
	struct hook *hook = &sim->study.hook;

	world_note("the hook restarts", node);
	sim->world.hosts[node].setting = hook->value;
	hook->life = sim->world.nodes[node].life;
	hook->due_us = sim->world.now_us + PATIENCE_US;
	sim->study.has_hook_restarted = true;
	if (node == sim->scenario.n_nodes - 1)
		sim->world.hosts[node].slow_life = hook->life + 1;
	if (may_turn_red(node) && events_take(EVENT_HOOK_TURNS_RED))
		hook->red_until_us = sim->world.now_us + RED_US;
	if (fails(HOOK_LEAVES_NODE_DOWN)) {
		sim->world.hosts[node].is_left_down = true;
		hook->due_us = sim->world.now_us + sim->scenario.pre_stop_us + US_PER_S;
	}
	commands_restart(node);
}

static void tick_restarts(void)
{
	struct hook *hook = &sim->study.hook;
	int last = hook->n_restarted - 1;

	if (last >= 0 && (sim->world.nodes[last].life == hook->life || !is_whole())) {
		if (world_has_come(hook->due_us))
			end_hook(1);
	} else if (last >= 0 && fails(HOOK_FAILS_HALFWAY)) {
		end_hook(1);
	} else if (hook->n_restarted == sim->scenario.n_nodes) {
		end_hook(0);
	} else {
		restart_node(hook->n_restarted++);
	}
}

/* ---- any hook ---- */

void variant_hooks_tick(void)
{
	struct hook *hook = &sim->study.hook;

	if (!hook->is_running || !world_has_come(hook->works_us))
		return;
	if (fails(HOOK_FAILS_AT_ONCE) || fails(HOOK_IS_NOT_FOUND)) {
		end_hook(fails(HOOK_IS_NOT_FOUND) ? EXIT_NOT_FOUND : 1);
		return;
	}
	if (fails(HOOK_DOES_NOTHING)) {
		hook->variant = sim->study.applied;
		end_hook(0);
		return;
	}
	rules_require(sim->world.settings[0], RULE_CHANGES_NEED_LOCK);
	sim->study.applied = NO_VARIANT;
	if (sim->scenario.study.kind == STUDY_HOOK_RESTARTS) {
		tick_restarts();
		return;
	}
	if (sim->scenario.study.kind == STUDY_HOOK_SETS)
		sim->study.settings[0].value = hook->value;
	end_hook(fails(HOOK_FAILS_HALFWAY) || fails(HOOK_LEAVES_NODE_DOWN));
}

static int variant_of_hook(const struct subprocess_spec *spec)
{
	for (char *const *word = spec->argv; *word; word++)
		if (str_same(*word, RESTORE_HOOK))
			return AS_FOUND;
	for (char *const *variable = spec->envp; *variable; variable++)
		if (str_starts(*variable, VARIANT_PREFIX))
			return atoi(*variable + strlen(VARIANT_PREFIX));
	abort();
}

static void check_beginning(const struct subprocess_spec *spec)
{
	rules_require(sim->world.settings[0], RULE_CHANGES_NEED_LOCK);
	rules_require(!sim->study.hook.is_running, RULE_HOOK_BEGINS_SAFELY);
	rules_require(!spec->timeout_us && !spec->ends_its_group, RULE_HOOK_IS_NOT_CUT_OFF);
	if (sim->study.hook.has_rejoin_seen_failure)
		rules_require(!variants_has_baseline_changed_nothing(), RULE_NO_NEEDLESS_BASELINE);
	rules_check_hook();
	sim->study.n_hooks++;
}

/* rejoin only knows what a variant looks like from its first turn. */
static bool can_failure_be_seen(int variant)
{
	if (sim->scenario.study.failure != HOOK_DOES_NOTHING)
		return true;
	if (sim->scenario.study.kind == STUDY_HOOK_IDLES)
		return false;
	return variant == AS_FOUND || sim->study.has_trial[variant];
}

static ino_t inode_of(int fd)
{
	struct stat file;

	return fstat(fd, &file) == 0 ? file.st_ino : 0;
}

bool variant_hooks_begin(const struct subprocess_spec *spec)
{
	const struct study_scenario *s = &sim->scenario.study;
	struct hook *hook = &sim->study.hook;
	int variant = variant_of_hook(spec);
	int value = variant == AS_FOUND ? s->found_value : s->values[variant];
	int old_value = s->kind == STUDY_HOOK_RESTARTS ? sim->world.nodes[0].setting
						       : sim->study.settings[0].value;

	world_note(variant == AS_FOUND ? RESTORE_HOOK : variants_label(variant), NO_NODE);
	check_beginning(spec);
	*hook = (struct hook){
		.variant = variant,
		.value = value,
		.has_changed_value = s->kind != STUDY_HOOK_IDLES && value != old_value,
		.works_us = sim->world.now_us + s->hook_us,
		.locked_inode = inode_of(spec->files->held_fd),
		.fails = can_failure_be_seen(variant) && events_take(EVENT_APPLY_FAILS)};
	if (fails(HOOK_TAKES_TOO_LONG))
		hook->works_us += APPLY_LIMIT_US + scenario_random_below(2 * APPLY_LIMIT_US);
	hook->is_running = !fails(HOOK_IS_NOT_STARTED);
	world_touch();
	return hook->is_running;
}

void variant_hooks_repair(void)
{
	while (sim->study.hook.is_running)
		world_advance(sim->world.now_us + US_PER_S);
	each_node (i) {
		const struct node *n = &sim->world.nodes[i];

		sim->world.hosts[i].is_left_down = false;
		if (!n->is_up && !n->is_taken)
			world_start_node(i);
	}
}

int __real_flock(int fd, int operation);

/* The descriptor that the hook has inherited keeps its lock. */
int __wrap_flock(int fd, int operation)
{
	if (!sim || !sim->study.hook.is_running || inode_of(fd) != sim->study.hook.locked_inode)
		return __real_flock(fd, operation);
	errno = EWOULDBLOCK;
	return -1;
}
