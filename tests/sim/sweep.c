/* simulate --sweep KIND [ROW]: runs one kind of drill again and again, with each event just before
 * each of its steps. The seeds' operator and rules apply to every run. It prints one row for each,
 * or the whole story of the row with this number.
 *
 * A run without events shows where the steps are. Nothing is random, so all others tell the same
 * story until their event comes. */
#include "lib/mem.h"
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Steps that follow each other more closely make one point. */
static constexpr int64_t BURST_US = 250 * US_PER_MS;
/* A longer wait has a point in its middle, too. */
static constexpr int64_t LONG_WAIT_US = 1500 * US_PER_MS;

struct sweep *sweep;

/* A new kind of run joins this table, and tests/cli/scripts/sweep.bats. */
static const struct kind {
	const char *name, *target;
	int n_trials;
	bool is_study;
	enum study_kind study;
	int64_t drain_us;
} kinds[] = {
	{"drill", "master", .n_trials = 2},
	{"follower", "non_master", .n_trials = 1, .drain_us = 2 * US_PER_S},
	{"settings", "master", .n_trials = 1, .is_study = true, .study = STUDY_SETTINGS},
	{"hook", "master", .n_trials = 1, .is_study = true, .study = STUDY_HOOK_RESTARTS},
	{"sizes", "master", .n_trials = 1, .is_study = true, .study = STUDY_SIZES},
};

/* A new kind of event joins this one. */
static const struct sweep_event {
	enum event event;
	int64_t length_us;
} events[] = {
	{EVENT_RED_INDEX, 5 * US_PER_S}, {EVENT_RESTART, 0},
	{EVENT_HANG, 12 * US_PER_S},	 {EVENT_ELECTION, 0},
	{EVENT_FOREIGN_CHANGE, 0},	 {EVENT_NETWORK_DOWN, 6 * US_PER_S},
};

/* ---- the points ---- */

static void add_point(int64_t us, const char *relation, const char *step)
{
	if (sweep->n_points == MAX_POINTS) {
		dprintf(STDERR_FILENO, "simulate: raise MAX_POINTS\n");
		abort();
	}
	struct sweep_point *point = &sweep->points[sweep->n_points++];

	point->us = us;
	str_format(point->name, sizeof point->name, "%s %s", relation, step);
}

void sweep_note(const char *what, int node)
{
	if (!sweep || !sweep->finds_points)
		return;
	int64_t now_us = sim->world.now_us;

	if (str_same(what, "run"))
		sweep->run_us = now_us;
	if (str_same(what, "gate"))
		sweep->finds_points = false;
	if (!sweep->finds_points || !sweep->run_us || now_us - sweep->run_us <= US_PER_MS)
		return;
	int64_t last_us = sweep->n_points ? sweep->points[sweep->n_points - 1].us : sweep->run_us;
	mem_auto char *step =
		node == NO_NODE ? mem_strdup(what) : mem_printf("%s n%d", what, node + 1);

	if (now_us - last_us > LONG_WAIT_US)
		add_point((last_us + now_us) / 2, "long before", step);
	if (!sweep->n_points || now_us - last_us > BURST_US)
		add_point(now_us - US_PER_MS, "before", step);
}

void sweep_note_request(const char *method, const char *url)
{
	if (!sweep || !sweep->finds_points)
		return;
	/* The polls never pause, so they are no steps. */
	if (strstr(url, "state/master_node,version") || str_ends(url, "filter_path=status"))
		return;
	const char *path = strchr(strstr(url, "//") + 2, '/');
	mem_auto char *step = mem_printf("%s %.*s", method, (int)strcspn(path, "?,"), path);

	sweep_note(step, NO_NODE);
}

/* ---- one run ---- */

static void begin_run(const struct kind *kind)
{
	struct scenario *s = &sim->scenario;

	main_empty_folder(".");
	memset(sim, 0, sizeof *sim);
	scenario_begin_plain();
	if (kind->is_study)
		scenario_make_plain_study(kind->study);
	if (!s->n_eligible)
		s->n_eligible = s->n_nodes;
	s->target = kind->target;
	s->drain_us = kind->drain_us;
	s->minds_red = true;
	scenario_write_plain_plan(kind->n_trials);
}

static void add_text(sqlite3_stmt *row, void *text)
{
	str_addf(text, " %s", evidence_text_at(row, 0));
}

static void add_incidents(struct str *text)
{
	sqlite3 *db = NULL;

	if (sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK)
		evidence_each_row(db,
				  "SELECT DISTINCT kind FROM incident WHERE kind IN ('unplanned', "
				  "'left_worse', 'health_red', 'changed_unseen', 'no_contact') "
				  "ORDER BY 1",
				  add_text, text);
	sqlite3_close(db);
}

/* Returns false if the run has broken a rule. */
static bool finish_run(void)
{
	long n_of_outcome[16] = {};

	rules_require(operator_drill(), RULE_ENDS);
	evidence_check(n_of_outcome);
	for (int rule = 0; rule < N_RULES; rule++)
		if (sim->is_broken[rule])
			return false;
	return true;
}

static bool run_row(const struct kind *kind, const struct sweep_event *event,
		    const struct sweep_point *point, bool tells_story)
{
	str_auto struct str result = STR_INIT;

	begin_run(kind);
	sim->tells_story = tells_story;
	sim->scenario.events = EVENT_BIT(event->event);
	sim->events[event->event] =
		(struct event_state){.due_us = point->us, .length_us = event->length_us};
	bool has_kept_rules = finish_run();

	str_addf(&result, "%d", sim->first_exit_code);
	if (sim->first_exit_code && access(RECORDING, F_OK) == 0)
		str_addf(&result, ", then %d", sim->last_exit_code);
	if (!(sim->happened & EVENT_BIT(event->event)))
		str_add(&result, " (no event)");
	add_incidents(&result);
	printf("%-14s  %-46s  %s\n", event_names[event->event], point->name, result.s);
	return has_kept_rules;
}

/* ---- all runs ---- */

static bool can_happen(enum event event, const struct kind *kind)
{
	return event != EVENT_FOREIGN_CHANGE || (kind->is_study && kind->study != STUDY_SIZES);
}

static int sweep_kind(const struct kind *kind, int only_row)
{
	int row = 0;

	begin_run(kind);
	sweep->finds_points = true;
	bool has_kept_rules = finish_run();

	sweep->finds_points = false;
	if (!has_kept_rules)
		return 1;
	for (size_t i = 0; i < sizeof events / sizeof *events; i++)
		for (int k = 0; k < sweep->n_points && can_happen(events[i].event, kind); k++)
			if (++row == only_row || !only_row)
				has_kept_rules &=
					run_row(kind, &events[i], &sweep->points[k], only_row);
	return !has_kept_rules;
}

int sweep_run(const char *kind, int only_row)
{
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (str_same(kinds[i].name, kind))
			return sweep_kind(&kinds[i], only_row);
	fprintf(stderr, "simulate: the sweep has no kind of run '%s'\n", kind);
	return 2;
}
