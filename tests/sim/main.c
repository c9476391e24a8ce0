/* simulate [--all-occur | --keep FOLDER] FIRST[-LAST]: drills these seeds, and prints each rule
 * that one has broken. A single seed also tells its story. With --all-occur, it fails unless every
 * fault, target, event and outcome has occurred, or for rebuilds, every end of the wait, or for
 * studies, every kind and every failure of a hook, or for sizes, each of their own events. --keep
 * copies each recording into a folder, which must be given as an absolute path. For simulate
 * --answer, see console.c, for simulate --script, script.c, and for simulate --sweep, sweep.c. */
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <ftw.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MAX_NAMES = 16 };

struct sim *sim;

/* What ok_to_stop_prepare has answered. */
static const char *const answer_names[] = {"yes", "not now", "no", NULL};

/* Shared by all workers. */
struct tally {
	const char *folder_to_keep; /* NULL: none */
	atomic_long next_seed, n_drills, n_refused, n_broken;
	atomic_long drivers[MAX_NAMES], answers[MAX_NAMES], rebuilds[MAX_NAMES];
	atomic_long studies[MAX_NAMES], hook_failures[MAX_NAMES];
	atomic_long faults[MAX_NAMES], targets[MAX_NAMES], events[N_EVENTS], outcomes[MAX_NAMES];
};

static void *share(size_t size_bytes)
{
	void *memory =
		mmap(NULL, size_bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (memory == MAP_FAILED) {
		perror("simulate: mmap");
		exit(2);
	}
	return memory;
}

/* ---- one worker ---- */

static void count_drill(struct tally *tally)
{
	long n_of_outcome[MAX_NAMES] = {0};
	bool is_broken = false;

	tally->n_drills++;
	tally->faults[str_find(scenario_faults, sim->scenario.fault)]++;
	if (sim->scenario.other_fault)
		tally->faults[str_find(scenario_faults, sim->scenario.other_fault)]++;
	tally->drivers[sim->scenario.platform] += !scenario_is_watch();
	for (size_t i = 0; answer_names[i]; i++)
		tally->answers[i] += sim->n_answers[i];
	for (int i = 0; i < sim->rebuild.n_waits; i++)
		tally->rebuilds[sim->rebuild.waits[i].end]++;
	tally->studies[sim->scenario.study.kind] += scenario_is_study();
	if (sim->happened & EVENT(APPLY_FAILS))
		tally->hook_failures[sim->scenario.study.failure]++;
	if (!sim->scenario.awaits_rebuild)
		tally->targets[str_find(scenario_targets, sim->scenario.target)]++;
	for (int i = 0; i < N_EVENTS; i++)
		tally->events[i] += sim->happened >> i & 1;
	evidence_check(n_of_outcome);
	for (int i = 0; i < MAX_NAMES; i++)
		tally->outcomes[i] += n_of_outcome[i];
	for (int i = 0; i < N_RULES; i++)
		is_broken |= sim->is_broken[i];
	tally->n_broken += is_broken;
}

static int remove_below(const char *path, const struct stat *file, int kind, struct FTW *place)
{
	return place->level ? remove(path) : 0;
}

void main_empty_folder(const char *path)
{
	nftw(path, remove_below, 8, FTW_DEPTH | FTW_PHYS);
}

/* Returns the name of the folder, which the caller frees. */
static char *enter_new_folder(void)
{
	/* Recordings are synced to disk, which would take longer than the drills. */
	char *folder = mem_printf("%s/rejoin-sim-XXXXXX",
				  access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");

	if (!mkdtemp(folder) || chdir(folder)) {
		perror(folder);
		exit(2);
	}
	setenv("XDG_STATE_HOME", folder, 1);
	/* Otherwise the engines of this machine would decide how many requests a survey sends. */
	setenv("DOCKER_HOST", "unix:///var/run/docker.sock", 1);
	return folder;
}

static int run_script(void)
{
	mem_auto char *folder = enter_new_folder();

	sim = share(sizeof *sim);
	script = share(sizeof *script);
	script_run(stdin);
	main_empty_folder(folder);
	rmdir(folder);
	return 0;
}

static int run_sweep(const char *kind, int only_row)
{
	mem_auto char *folder = enter_new_folder();

	sim = share(sizeof *sim);
	sweep = share(sizeof *sweep);
	shortcuts_prepare_seeds();
	int exit_code = sweep_run(kind, only_row);

	main_empty_folder(folder);
	rmdir(folder);
	return exit_code;
}

static void keep_recording(const char *folder, long seed)
{
	char *copy = sqlite3_mprintf("VACUUM INTO '%q/seed-%ld.sqlite'", folder, seed);
	sqlite3 *db = NULL;

	/* A drill that was refused has none. */
	if (sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READWRITE, NULL) == SQLITE_OK &&
	    sqlite3_exec(db, copy, NULL, NULL, NULL)) {
		fprintf(stderr, "simulate: %s: %s\n", copy, sqlite3_errmsg(db));
		exit(2);
	}
	sqlite3_close(db);
	sqlite3_free(copy);
}

static int work(struct tally *tally, long last_seed, bool tells_story)
{
	mem_auto char *folder = enter_new_folder();
	long seed;

	sim = share(sizeof *sim);
	shortcuts_prepare_seeds();
	while ((seed = tally->next_seed++) <= last_seed) {
		memset(sim, 0, sizeof *sim);
		sim->tells_story = tells_story;
		scenario_choose((uint64_t)seed);
		if (operator_drill())
			count_drill(tally);
		else
			tally->n_refused++;
		if (tally->folder_to_keep)
			keep_recording(tally->folder_to_keep, seed);
		main_empty_folder(folder);
		layout_clear();
	}
	rmdir(folder);
	return 0;
}

/* ---- all workers ---- */

static bool run_workers(struct tally *tally, long last_seed, bool tells_story)
{
	long n_workers = tells_story ? 1 : sysconf(_SC_NPROCESSORS_ONLN);
	bool have_worked = true;
	int status;

	for (long i = 0; i < n_workers; i++) {
		pid_t pid = fork();

		if (pid == 0)
			exit(work(tally, last_seed, tells_story));
		have_worked &= pid > 0;
	}
	while (wait(&status) > 0)
		have_worked &= status == 0;
	return have_worked;
}

/* Returns how many of the names have never occurred. */
static int print_counts(const char *title, const char *const *names, size_t n_most,
			const atomic_long *counts)
{
	int n_missing = 0;

	printf("%-9s", title);
	for (size_t i = 0; i < n_most && names[i]; i++) {
		printf("%s%s %ld", i ? ", " : "", names[i], (long)counts[i]);
		n_missing += counts[i] == 0;
	}
	printf("\n");
	return n_missing;
}

static bool read_seeds(const char *text, long *ret_first, long *ret_last)
{
	char *end;

	*ret_first = *ret_last = strtol(text, &end, 10);
	if (*end == '-')
		*ret_last = strtol(end + 1, &end, 10);
	return !*end && *ret_first > 0 && *ret_last >= *ret_first;
}

int __wrap_main(int argc, char **argv)
{
	bool must_all_occur = argc == 3 && strcmp(argv[1], "--all-occur") == 0;
	struct tally *tally = share(sizeof *tally);
	long first_seed, last_seed;
	int n_missing = 0;

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (argc == 2 && strcmp(argv[1], "--answer") == 0) {
		sim = share(sizeof *sim);
		return console_serve();
	}
	shortcuts_prepare_libraries();
	if (argc == 2 && strcmp(argv[1], "--script") == 0)
		return run_script();
	if ((argc == 3 || argc == 4) && strcmp(argv[1], "--sweep") == 0)
		return run_sweep(argv[2], argc == 4 ? atoi(argv[3]) : 0);
	if (argc == 4 && strcmp(argv[1], "--keep") == 0)
		tally->folder_to_keep = argv[2];
	if ((argc != 2 && !must_all_occur && !tally->folder_to_keep) ||
	    !read_seeds(argv[argc - 1], &first_seed, &last_seed)) {
		fprintf(stderr, "usage: simulate [--all-occur | --keep FOLDER] FIRST[-LAST]\n");
		return 2;
	}
	tally->next_seed = first_seed;
	if (!run_workers(tally, last_seed, first_seed == last_seed))
		return 2;

	if (first_seed != last_seed && first_seed >= FIRST_SIZES_SEED) {
		print_counts("events", event_names, N_COMMON_EVENTS, tally->events);
		print_counts("outcomes", evidence_outcomes, MAX_NAMES, tally->outcomes);
		n_missing +=
			print_counts("sizes", event_names + N_STUDY_EVENTS,
				     N_EVENTS - N_STUDY_EVENTS, tally->events + N_STUDY_EVENTS);
	} else if (first_seed != last_seed && first_seed >= FIRST_STUDY_SEED) {
		print_counts("events", event_names, N_STUDY_EVENTS, tally->events);
		print_counts("outcomes", evidence_outcomes, MAX_NAMES, tally->outcomes);
		n_missing += print_counts("studies", variants_kinds, N_STUDY_KINDS, tally->studies);
		n_missing += print_counts("hooks", variant_hooks_failures, MAX_NAMES,
					  tally->hook_failures);
	} else if (first_seed != last_seed && first_seed >= FIRST_REBUILD_SEED) {
		print_counts("events", event_names, N_REBUILD_EVENTS, tally->events);
		print_counts("outcomes", evidence_outcomes, MAX_NAMES, tally->outcomes);
		n_missing +=
			print_counts("rebuilds", rebuilds_end_names, MAX_NAMES, tally->rebuilds);
	} else if (first_seed != last_seed) {
		n_missing += print_counts("drivers", scenario_drivers, MAX_NAMES, tally->drivers);
		n_missing += print_counts("faults", scenario_faults, MAX_NAMES, tally->faults);
		n_missing += print_counts("targets", scenario_targets, MAX_NAMES, tally->targets);
		n_missing += print_counts("events", event_names, N_COMMON_EVENTS, tally->events);
		n_missing += print_counts("may stop", answer_names, MAX_NAMES, tally->answers);
		n_missing +=
			print_counts("outcomes", evidence_outcomes, MAX_NAMES, tally->outcomes);
	}
	printf("drills: %ld; with a broken rule: %ld; plans that rejoin refused: %ld\n",
	       (long)tally->n_drills, (long)tally->n_broken, (long)tally->n_refused);
	if (must_all_occur && n_missing) {
		printf("%d of the faults, targets, events and outcomes never occurred\n",
		       n_missing);
		return 1;
	}
	/* Refused plans test nothing. The scenarios make about one in twenty. */
	if (must_all_occur && tally->n_refused > tally->n_drills / 8) {
		printf("rejoin refused too many plans\n");
		return 1;
	}
	return tally->n_broken > 0;
}
