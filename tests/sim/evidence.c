/* Compares the recording with what really happened: its intervals, and the causes that it states.
 */
#include "tests/sim/sim.h"
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SLACK_US US_PER_MS /* Each reading of the clock takes a microsecond. */
#define KIND(name) (1U << MOMENT_##name)

const char *const evidence_outcomes[] = {
	"recovered",   "no_reelection",	   "no_rejoin", "disturbed",
	"gate_failed", "instrument_error", "aborted",	NULL};

static const char *text_at(sqlite3_stmt *row, int column)
{
	const char *text = (const char *)sqlite3_column_text(row, column);

	return text ? text : "";
}

/* A query that fails would let a rule pass unchecked, so it ends the simulation. */
static void each_row(sqlite3 *db, const char *sql, void (*fn)(sqlite3_stmt *row, void *arg),
		     void *arg)
{
	sqlite3_stmt *row = NULL;
	int code;

	sqlite3_prepare_v2(db, sql, -1, &row, NULL);
	while ((code = sqlite3_step(row)) == SQLITE_ROW)
		fn(row, arg);
	if (code != SQLITE_DONE) {
		fprintf(stderr, "simulate: %s: %s\n", sql, sqlite3_errmsg(db));
		exit(2);
	}
	sqlite3_finalize(row);
}

/* ---- intervals ---- */

/* With what each time ends, as docs/metrics.md defines it. A node that was only silent may never
 * have left, and is then back with the undo. Survivors also agree once the last dissenter is
 * silent.
 */
static const struct {
	const char *metric;
	unsigned ends;
} definitions[] = {
	{"detection", KIND(MASTER_LOST)},
	{"reelection", KIND(MASTER_SHOWN)},
	{"agreement", KIND(MASTER_SHOWN) | KIND(SILENT)},
	{"lasting", KIND(MASTER_SHOWN) | KIND(SILENT)},
	{"usable", KIND(ACCEPTED)},
	{"shutdown", KIND(EXIT)},
	{"boot", KIND(ANSWERS) | KIND(UNDO)},
	{"recovery", KIND(MASTER_SHOWN) | KIND(STATE_SHOWN) | KIND(UNDO)},
	{"node_away", KIND(STATE_SHOWN) | KIND(UNDO)},
	{"rejoin", KIND(STATE_SHOWN) | KIND(UNDO)},
	{"rejoin_all", KIND(STATE_SHOWN) | KIND(MASTER_SHOWN) | KIND(UNDO)},
	{"redundancy", KIND(STATE_SHOWN) | KIND(MASTER_SHOWN) | KIND(UNDO)},
};

static bool has_moment(unsigned kinds, int64_t from_us, int64_t until_us)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= until_us + SLACK_US; i++)
		if (kinds & 1U << w->moments[i].kind && w->moments[i].us >= from_us - SLACK_US)
			return true;
	return false;
}

/* True if the interval holds from any moment of these kinds since from_us. */
static bool holds_from_moment(unsigned origins, int64_t from_us, unsigned ends, int64_t lo_us,
			      int64_t hi_us)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments; i++)
		if (origins & 1U << w->moments[i].kind && w->moments[i].us >= from_us &&
		    has_moment(ends, w->moments[i].us + lo_us, w->moments[i].us + hi_us))
			return true;
	return false;
}

/* Returns from_us if there is none. */
static int64_t last_exit_us(int64_t from_us, int64_t until_us)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= until_us; i++)
		if (w->moments[i].kind == MOMENT_EXIT && w->moments[i].us > from_us)
			from_us = w->moments[i].us;
	return from_us;
}

enum { METRIC, LO_US, HI_US, BASE_US, STEP_US, IS_LATE, STOPPED_US };
static const char intervals_sql[] =
	"WITH steps AS (SELECT trial_id, "
	"  min(issued_us) FILTER (WHERE undoes_step_id IS NULL) AS fault_us, "
	"  max(done_us) FILTER (WHERE role = 'ends') AS stopped_us, "
	"  max(role = 'nothing') AS is_noop FROM step GROUP BY 1), "
	"late AS (SELECT trial_id FROM incident WHERE kind = 'stop_delayed'), "
	"back AS (SELECT trial_id FROM incident WHERE kind = 'came_back_by_itself') "
	"SELECT metric, lo_us, hi_us, base_us, "
	"  iif(origin = 'fault_issued', fault_us, (SELECT issued_us FROM step s "
	"    WHERE s.trial_id = trial.trial_id AND role = 'returns' ORDER BY step_id)), "
	"  origin = 'fault_issued' AND trial_id IN late, "
	"  iif(origin = 'start_issued' AND trial_id IN back, stopped_us, 0) "
	"FROM metric JOIN trial USING (trial_id) LEFT JOIN steps USING (trial_id) "
	"WHERE origin IN ('fault_issued', 'start_issued') AND censored <> 1 AND is_noop IS NOT 1";

static bool does_interval_hold(sqlite3_stmt *row, unsigned ends)
{
	int64_t lo_us = sqlite3_column_int64(row, LO_US), hi_us = sqlite3_column_int64(row, HI_US);
	int64_t base_us = sqlite3_column_int64(row, BASE_US);
	int64_t step_us = sqlite3_column_int64(row, STEP_US);
	int64_t stopped_us = sqlite3_column_int64(row, STOPPED_US);

	/* A watch counts from the first sign, and takes a silent node for one that is away. */
	if (scenario_is_watch())
		return holds_from_moment(KIND(EXIT) | KIND(SILENT) | KIND(MASTER_LOST), base_us,
					 ends | KIND(ANSWERS), lo_us, hi_us);
	/* Of a node that restarts by itself, only the return of its stop tells that it has ended.
	 */
	if (stopped_us)
		return has_moment(ends, last_exit_us(base_us, stopped_us) + lo_us,
				  stopped_us + hi_us);
	/* The time in which a node went on after its stop does not count. */
	if (sqlite3_column_int(row, IS_LATE) &&
	    holds_from_moment(KIND(EXIT), base_us, ends, lo_us, hi_us))
		return true;
	return has_moment(ends, step_us + lo_us, step_us + hi_us);
}

/* Of the times that have an end, and that count from the fault or the restart. */
static void check_interval(sqlite3_stmt *row, void *unused)
{
	for (size_t i = 0; i < sizeof definitions / sizeof *definitions; i++) {
		if (!str_same(definitions[i].metric, text_at(row, METRIC)) ||
		    does_interval_hold(row, definitions[i].ends))
			continue;
		if (sim->tells_story)
			printf("%s of the trial from %s us on: %s to %s us\n", text_at(row, METRIC),
			       text_at(row, BASE_US), text_at(row, LO_US), text_at(row, HI_US));
		rules_require(false, RULE_INTERVALS_HOLD);
	}
}

/* ---- causes ---- */

#define NODE_AWAY (EVENT(SECOND_CRASH) | EVENT(SLOW_BOOT) | EVENT(BOOT_CRASH) | COMMAND_TROUBLES)
#define NO_MASTER (EVENT(OUTAGE) | NODE_AWAY)

/* A trial's reason may only have these words if one of those events has happened. */
static const struct {
	const char *words;
	event_set events;
} causes[] = {
	{"interrupted", EVENT(SIGNAL) | EVENT(GUARD)},
	{"the collector was killed", EVENT(KILL)},
	{"also went away", EVENT(SECOND_CRASH)},
	{"also stopped responding", EVENT(SECOND_CRASH) | EVENT(DEAF_NODE)},
	{"does not respond", NODE_AWAY | EVENT(DEAF_NODE)},
	{"is missing", NODE_AWAY},
	{"lost its master unexpectedly", NO_MASTER},
	{"could not reach each other", NO_MASTER},
	{"did not agree on a master", NO_MASTER},
	{"no new master lasted", NO_MASTER},
	{"did not settle", NO_MASTER},
	{"kept naming a master", 0},
	{"kept listing a node", NO_MASTER},
	{"kept a master whose disk hangs", COMMAND_TROUBLES},
	{"no changes", NO_MASTER | EVENT(CHANGES_REFUSED)},
	{"did not work again", NO_MASTER | EVENT(CHANGES_REFUSED)},
	{"was not back within", NO_MASTER | EVENT(DEAF_NODE)},
	{"exited again after it was started", EVENT(BOOT_CRASH) | EVENT(SECOND_CRASH)},
	{"restarted again after it was back", EVENT(BOOT_CRASH) | EVENT(SECOND_CRASH)},
	{"stopped something else", COMMAND_TROUBLES},
	{"did nothing", EVENT(COMMAND_IDLES)},
	{"did not end", EVENT(COMMAND_IDLES)},
	{"exit 255", EVENT(SSH_FAILS)},
	{"sh: timed out", EVENT(COMMAND_HANGS)},
	{"the driver did not respond", EVENT(COMMAND_HANGS)},
	{"shard copies did not come back", NODE_AWAY | EVENT(COPY_LOST)},
	{"check shop failed", EVENT(CHECK_FAILS)},
	{"a required probe failed", EVENT(CHECK_FAILS)},
};

static bool is_cause_true(const char *reason)
{
	const struct scenario *s = &sim->scenario;
	/* Each trial's polls may see the loss early, and its end late. */
	int64_t most_downtime_us = sim->world.leaderless_us + s->max_downtime_us * 3 / 4;

	if (strstr(reason, "max_downtime") &&
	    (!s->max_downtime_us || most_downtime_us < s->max_downtime_us))
		return false;
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
		if (strstr(reason, causes[i].words) && !(sim->happened & causes[i].events))
			return false;
	return true;
}

static void check_trial(sqlite3_stmt *row, void *arg)
{
	long *n_of_outcome = arg;
	int outcome = str_find(evidence_outcomes, text_at(row, 0));
	bool is_true = is_cause_true(text_at(row, 1));

	if (outcome >= 0)
		n_of_outcome[outcome]++;
	if (!is_true && sim->tells_story)
		printf("%s\n", text_at(row, 1));
	rules_require(is_true, RULE_CAUSES_HOLD);
}

void evidence_check(long *n_of_outcome)
{
	sqlite3 *db = NULL;

	if (access(RECORDING, F_OK))
		return;
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	each_row(db, intervals_sql, check_interval, NULL);
	each_row(db, "SELECT outcome, reason FROM trial", check_trial, n_of_outcome);
	sqlite3_close(db);
}
