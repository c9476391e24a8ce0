/* What a user does for one seed: runs the drill, puts right what has gone wrong, heals, resumes,
 * and checks the recording. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#define OUTPUT "output.txt"
#define WHILE_US (60 * US_PER_S) /* until the operator gets to it */
#define PASSWORD "sesame-4711"

int __real_main(int argc, char **argv);

/* A sanitizer's finding must not look like exit code 1 of a verb. */
const char *__asan_default_options(void)
{
	return "exitcode=97";
}

const char *__ubsan_default_options(void)
{
	return "exitcode=97";
}

/* The story shows both outputs. Otherwise, standard output is kept for the rules. */
static void become_rejoin(const char *const *argv, bool keeps_output)
{
	char *words[16] = {0};
	int argc = 0;

	for (; argv[argc]; argc++)
		words[argc] = (char *)argv[argc];
	if (keeps_output && !freopen(OUTPUT, "w", stdout))
		_exit(EXIT_USAGE);
	if (!sim->tells_story && !freopen("/dev/null", "w", stderr))
		_exit(EXIT_USAGE);
	exit(__real_main(argc, words));
}

#define rejoin(...) run_verb((const char *const[]){"rejoin", __VA_ARGS__, NULL})
static int run_verb(const char *const *argv)
{
	int status = 0;
	pid_t pid;

	world_note(argv[1], NO_NODE);
	pid = fork();
	if (pid == 0)
		become_rejoin(argv, !sim->tells_story || str_same(argv[1], "summary"));
	if (pid < 0 || waitpid(pid, &status, 0) < 0 || !WIFEXITED(status)) {
		rules_break(RULE_ENDS);
		return EXIT_HANGS;
	}
	if (WEXITSTATUS(status) > EXIT_UNHEALED && WEXITSTATUS(status) != EXIT_KILLED)
		rules_break(RULE_ENDS);
	if (sim->tells_story)
		printf("exit code %d\n", WEXITSTATUS(status));
	return WEXITSTATUS(status);
}

static void wait_a_while(void)
{
	world_advance(sim->world.now_us + WHILE_US);
}

static void check_summary(int exit_code)
{
	char summary[8192] = "";
	FILE *output = rejoin("summary", RECORDING) ? NULL : fopen(OUTPUT, "r");

	if (output && fread(summary, 1, sizeof summary - 1, output) > 0)
		rules_check_verdict(exit_code, summary);
	else
		rules_break(RULE_ONE_VERDICT);
	if (output)
		fclose(output);
}

/* heal comes from a new shell, which lacks the password, and perhaps the way to the hosts. */
static void heal_in_trouble(void)
{
	int exit_code;

	sim->is_ssh_down = sim->scenario.ssh_fails_in_heal;
	unsetenv(PASSWORD_VARIABLE);
	exit_code = rejoin("heal", RECORDING);
	rules_check_heal(exit_code);
	if (!sim->is_ssh_down && world_nodes_left_to_rejoin())
		rules_break(RULE_UNDO_COMES_FIRST);
	setenv(PASSWORD_VARIABLE, PASSWORD, 1);
	sim->is_ssh_down = false;
}

static void heal(void)
{
	int exit_code = rejoin("heal", RECORDING);

	rules_check_heal(exit_code);
	if (exit_code)
		rules_break(RULE_NOTHING_LEFT);
}

static int run(bool resumes)
{
	int exit_code;

	exit_code = resumes ? rejoin("run", "plan.yml", "--yes", "--db", RECORDING, "--resume")
			    : rejoin("run", "plan.yml", "--yes", "--db", RECORDING);
	if (exit_code == EXIT_KILLED || access(RECORDING, F_OK))
		return exit_code;
	rules_check_run(exit_code, resumes);
	check_summary(exit_code);
	return exit_code;
}

bool operator_drill(void)
{
	int exit_code;

	setenv(PASSWORD_VARIABLE, PASSWORD, 1);
	world_begin();
	events_note_run();
	exit_code = run(false);
	if (exit_code == EXIT_USAGE)
		return false;
	if (access(RECORDING, F_OK)) {
		if (!sim->event_us)
			rules_break(RULE_SOUND_PASSES);
		return true;
	}

	events_end();
	if (exit_code == EXIT_KILLED) {
		world_advance(sim->world.now_us + scenario_random_below(WHILE_US));
		heal_in_trouble();
	}
	if (exit_code) {
		wait_a_while();
		heal();
		if (!rules_query("SELECT finished_utc_us FROM study"))
			run(true);
	}
	rules_check_recording();
	if (rejoin("verify", RECORDING))
		rules_break(RULE_VERIFIES);
	return true;
}
