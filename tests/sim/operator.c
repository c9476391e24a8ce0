/* What a user does for one seed: runs the drill, puts right what has gone wrong, heals, resumes,
 * and checks the recording. Some users first try to go on without putting anything right. */
#include "tests/sim/script.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define WHILE_US (60 * US_PER_S) /* until the operator gets to it */

int __real_main(int argc, char **argv);
__attribute__((weak)) void __gcov_dump(void); /* NULL unless coverage is measured */

/* A sanitizer's finding must not look like exit code 1 of a verb. */
const char *__asan_default_options(void)
{
	return "exitcode=97";
}

const char *__ubsan_default_options(void)
{
	return "exitcode=97";
}

static void become_rejoin(const char *const *argv)
{
	char *words[48] = {0};
	int argc = 0, exit_code;

	for (; argv[argc]; argc++)
		words[argc] = (char *)argv[argc];
	if (memory_begin_verb)
		memory_begin_verb();
	output_begin();
	exit_code = __real_main(argc, words);
	/* Only the search for leaks is worth the time that the libraries take to clean up. */
	if (__lsan_do_leak_check)
		exit(exit_code);
	fflush(stdout);
	if (__gcov_dump)
		__gcov_dump();
	_exit(exit_code);
}

#define rejoin(...) operator_run((const char *const[]){"rejoin", __VA_ARGS__, NULL})
int operator_run(const char *const *argv)
{
	int status = 0;
	pid_t pid;

	world_note(argv[1], NO_NODE);
	rules_note_verb();
	pid = fork();
	if (pid == 0)
		become_rejoin(argv);
	if (pid < 0 || waitpid(pid, &status, 0) < 0 || !WIFEXITED(status)) {
		rules_require(false, RULE_ENDS);
		return EXIT_HANGS;
	}
	rules_require(WEXITSTATUS(status) <= EXIT_UNDECIDED || WEXITSTATUS(status) == EXIT_KILLED,
		      RULE_ENDS);
	if (sim->tells_story && !script)
		printf("exit code %d\n", WEXITSTATUS(status));
	network_deliver_late_update();
	return WEXITSTATUS(status);
}

static void wait_a_while(void)
{
	world_advance(sim->world.now_us + WHILE_US);
}

static int try_heal(void)
{
	int exit_code = rejoin("heal", RECORDING);

	variants_check_exit(exit_code);
	if (variants_has_heal_finished(exit_code))
		exit_code = 0;
	rules_check_heal(exit_code);
	return exit_code;
}

/* heal comes from a new shell, which lacks the password, and perhaps the way to the hosts. */
static void heal_in_trouble(void)
{
	sim->is_ssh_down = sim->scenario.ssh_fails_in_heal;
	unsetenv(PASSWORD_VARIABLE);
	try_heal();
	/* Docker cannot start a container that is still stopping, and heal has said that it failed.
	 */
	rules_require(sim->is_ssh_down || sim->scenario.restarts_by_itself ||
			      (!world_has_held_node() && !sizes_has_stopped_spare(false)),
		      RULE_UNDO_COMES_FIRST);
	setenv(PASSWORD_VARIABLE, PASSWORD, 1);
	sim->is_ssh_down = false;
}

static void heal(void)
{
	int64_t begun_us = sim->world.now_us;

	rules_require(try_heal() == 0, RULE_NOTHING_LEFT);
	/* Only a hook, or a stop that may still come, is worth a long wait. */
	rules_require(sim->world.now_us - begun_us < WHILE_US ||
			      sim->happened & (COMMAND_TROUBLES | EVENT(STOP_MISSES)) ||
			      sim->was_fault_cut_off || sim->study.hook.works_us > begun_us,
		      RULE_ENDS);
}

static int run(bool resumes)
{
	int exit_code;

	exit_code = resumes ? rejoin("run", "plan.yml", "--yes", "--db", RECORDING, "--resume")
			    : rejoin("run", "plan.yml", "--yes", "--db", RECORDING);
	if (exit_code != EXIT_KILLED && access(RECORDING, F_OK) == 0)
		exit_code = objective_check_run(exit_code);
	sim->last_exit_code = exit_code;
	variants_check_exit(exit_code);
	if (exit_code == EXIT_KILLED)
		sim->was_fault_cut_off |= evidence_has_fault_on_its_way();
	else if (access(RECORDING, F_OK) == 0)
		rules_check_run(exit_code, resumes);
	return exit_code;
}

static int watch(void)
{
	str_auto struct str hosts = STR_INIT;
	int exit_code;

	scenario_add_hosts(&hosts);
	exit_code = rejoin("watch", "--hosts", hosts.s, "--db", RECORDING, "--for", "60s",
			   "--every", "250ms", "--settle", "5s");
	rules_require(exit_code == 0 || sim->happened & ~HARMLESS_EVENTS, RULE_SOUND_PASSES);
	return exit_code;
}

/* The last run has printed its verdict, unless it was stopped. A requirement that always holds
 * must not change what the gate says. */
static void check_gate(int run_code)
{
	int expected = objective_expected_of_gate();

	if (run_code > EXIT_BAD_RESULT && !strstr(sim->output, "Inconclusive:"))
		return;
	rules_require((sim->scenario.seed % 2
			       ? rejoin("gate", RECORDING)
			       : rejoin("gate", RECORDING, "--require", "n>=0")) == expected,
		      RULE_ONE_VERDICT);
}

/* The cluster may not have noticed the fault yet, and the first command does nothing. */
static void heal_at_once(void)
{
	sim->next_undo_idles = true;
	try_heal();
	sim->next_undo_idles = false;
}

static int recover(int exit_code)
{
	bool was_drill_killed = exit_code == EXIT_KILLED && !scenario_is_watch();

	if (was_drill_killed && scenario_random_below(3) == 0) {
		heal_at_once();
	} else if (was_drill_killed) {
		world_advance(sim->world.now_us + scenario_random_below(WHILE_US));
		heal_in_trouble();
	}
	if (scenario_is_study())
		variant_hooks_repair();
	wait_a_while();
	heal();
	return scenario_is_watch() ? exit_code : run(true);
}

/* A new run cannot see that writes were lost, nor tell a lost copy from those that the plan allows
 * to be unassigned. Only the advice protects such a cluster, so the user reads it. */
static bool is_told_to_repair(void)
{
	bool is_copy_hidden = sim->world.n_copies_lost && sim->scenario.is_always_yellow;

	if (!sim->has_lost_writes && !is_copy_hidden)
		return false;
	rejoin("summary", RECORDING);
	return !strstr(sim->output, "--resume") || strstr(sim->output, "and only then");
}

/* The user types the commands that rejoin proposes, twice, and does nothing else. */
static int continue_without_repair(int exit_code)
{
	events_keep_only_damage();
	sim->skips_repair = true;
	for (int i = 0; i < 2 && exit_code; i++) {
		try_heal();
		if (is_told_to_repair())
			break;
		exit_code = run(true);
	}
	sim->skips_repair = false;
	return exit_code;
}

bool operator_drill(void)
{
	int exit_code;

	setenv(PASSWORD_VARIABLE, PASSWORD, 1);
	world_begin();
	events_note_run();
	exit_code = scenario_is_watch() ? watch() : run(false);
	sim->first_exit_code = exit_code;
	if (exit_code == EXIT_USAGE)
		return false;
	if (access(RECORDING, F_OK)) {
		rules_require(sim->happened & ~HARMLESS_EVENTS || sim->scenario.is_enrolled,
			      RULE_SOUND_PASSES);
		return true;
	}

	if (exit_code && !scenario_is_watch() && scenario_random_below(3) == 0)
		exit_code = continue_without_repair(exit_code);
	events_end();
	if (exit_code)
		exit_code = recover(exit_code);
	if (!scenario_is_watch())
		check_gate(exit_code);
	if ((sim->world.settings[0] || sim->world.has_probe_setting) && exit_code == 0) {
		heal();
		rules_require(!sim->world.has_probe_setting, RULE_NOTHING_LEFT);
	}
	rules_require(rejoin("verify", RECORDING) == 0, RULE_VERIFIES);
	return true;
}
