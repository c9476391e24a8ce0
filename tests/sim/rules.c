/* Compares rejoin with what really happened. The rules come from its promises, not from its code.
 * Where rejoin needs time to notice something, the allowance follows from the plan's periods. */
#include "schema/types/interval.h"
#include "tests/sim/sim.h"
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GUARD_US (3 * US_PER_S)	      /* The guard is asked every 2 s. */
#define CHECK_US (1500 * US_PER_MS)   /* The check runs every second. */
#define POLL_US US_PER_S	      /* Nodes are polled every 500 ms or sooner. */
#define ROUND_US (100 * US_PER_MS)    /* Commands within this time belong to one fault. */
#define OUTAGE_US (25 * US_PER_S)     /* A fault of a given length takes 20 s at most. */
#define LONG_OUTAGE_US (5 * US_PER_S) /* No election takes that long. */

static const char *const promises[N_RULES] = {
	[RULE_ENDS] = "every command ends, with a documented exit code",
	[RULE_NOTHING_LEFT] = "no node is left away, and nothing of rejoin stays in the cluster",
	[RULE_HEAL_TELLS_TRUTH] = "heal only succeeds once every node is back",
	[RULE_UNDO_COMES_FIRST] = "an undo waits for nothing that it does not need",
	[RULE_NO_STOP_AFTER_SIGNAL] = "nothing is stopped after a signal or the guard's no",
	[RULE_NO_STOP_UNLESS_WHOLE] = "nothing is stopped while another node is away",
	[RULE_NO_STOP_WHILE_CHECK_FAILS] = "nothing is stopped while a required check fails",
	[RULE_NO_STOP_AFTER_LOST_WRITES] = "nothing is stopped after writes were lost",
	[RULE_SOUND_PASSES] = "a sound cluster passes",
	[RULE_HARM_FAILS] = "a harmed cluster does not pass",
	[RULE_ONE_VERDICT] = "exit code and summary agree",
	[RULE_INTERVALS_HOLD] = "every stored interval contains the true moment",
	[RULE_VERIFIES] = "the recording verifies",
};

/* The verbs have their standard output redirected, and rules break inside them, too. */
static int report_fd = STDOUT_FILENO;

__attribute__((constructor)) static void keep_standard_output(void)
{
	report_fd = dup(STDOUT_FILENO);
}

void rules_break(enum rule rule)
{
	const struct scenario *s = &sim->scenario;

	if (!sim->is_broken[rule])
		dprintf(report_fd, "seed %" PRIu64 " (%s, %s, %s) breaks: %s\n", s->seed, s->fault,
			s->target, event_names[sim->event_us ? s->event : EVENT_NONE],
			promises[rule]);
	sim->is_broken[rule] = true;
}

static void require(bool holds, enum rule rule)
{
	if (!holds)
		rules_break(rule);
}

/* ---- while rejoin runs ---- */

/* A node whose stop is under way cannot be started yet. */
static bool is_target_held_down(void)
{
	for (int i = 0; i < sim->scenario.n_nodes; i++)
		if (sim->world.nodes[i].is_taken && !sim->world.nodes[i].ends_us)
			return true;
	return false;
}

void rules_check_tick(void)
{
	const struct world *w = &sim->world;
	bool is_unplanned =
		events_has_lasted(EVENT_SECOND_CRASH, 0) || events_has_lasted(EVENT_OUTAGE, 0);

	if (!is_unplanned || w->state.master != NO_NODE || !is_target_held_down())
		sim->held_down_us = w->now_us;
	require(w->now_us - sim->held_down_us <= OUTAGE_US, RULE_UNDO_COMES_FIRST);
	sim->had_long_outage |= events_has_lasted(EVENT_OUTAGE, LONG_OUTAGE_US);
}

/* Only a cascade takes a node while others are away by plan. A handover has just deposed the
 * master, but all nodes are there. */
static bool is_another_node_away(void)
{
	const struct world *w = &sim->world;

	if (events_has_lasted(EVENT_SECOND_CRASH, 0))
		return events_has_lasted(EVENT_SECOND_CRASH, POLL_US);
	if (str_same(sim->scenario.target, "cascade") || w->now_us - sim->last_fault_us < ROUND_US)
		return false;
	for (int i = 0; i < sim->scenario.n_nodes; i++)
		if (w->nodes[i].is_taken || w->state.lives[i] != w->nodes[i].life)
			return true;
	return false;
}

void rules_check_fault(void)
{
	require(!events_has_lasted(EVENT_SIGNAL, ROUND_US), RULE_NO_STOP_AFTER_SIGNAL);
	require(!events_has_lasted(EVENT_GUARD, GUARD_US), RULE_NO_STOP_AFTER_SIGNAL);
	require(!is_another_node_away(), RULE_NO_STOP_UNLESS_WHOLE);
	require(!events_has_lasted(EVENT_CHECK_FAILS, CHECK_US), RULE_NO_STOP_WHILE_CHECK_FAILS);
	require(!sim->has_lost_writes || sim->is_event_over, RULE_NO_STOP_AFTER_LOST_WRITES);
	sim->last_fault_us = sim->world.now_us;
}

/* ---- after a command ---- */

/* Calls fn, unless it is NULL, with each row, and returns the first value. A query that fails would
 * let a rule pass unchecked, so it ends the simulation. */
static int64_t each_row(const char *sql, void (*fn)(sqlite3_stmt *row))
{
	sqlite3 *db = NULL;
	sqlite3_stmt *row = NULL;
	int64_t first = 0;
	int code;

	if (access(RECORDING, F_OK))
		return 0;
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	sqlite3_prepare_v2(db, sql, -1, &row, NULL);
	for (int i = 0; (code = sqlite3_step(row)) == SQLITE_ROW; i++) {
		if (i == 0)
			first = sqlite3_column_int64(row, 0);
		if (fn)
			fn(row);
	}
	if (code != SQLITE_DONE) {
		fprintf(stderr, "simulate: %s: %s\n", sql, sqlite3_errmsg(db));
		exit(2);
	}
	sqlite3_finalize(row);
	sqlite3_close(db);
	return first;
}

int64_t rules_query(const char *sql)
{
	return each_row(sql, NULL);
}

static bool is_cluster_clean(void)
{
	return !sim->world.state.excluded && !sim->world.settings[0];
}

static bool was_cluster_harmed(void)
{
	if (sim->has_lost_writes)
		return true;
	/* A plan that takes the quorum expects neither a master nor that changes are accepted. */
	if (str_same(sim->scenario.target, "majority"))
		return false;
	return sim->has_refused_change || sim->had_long_outage;
}

void rules_check_run(int exit_code, bool is_resumed)
{
	require(!world_nodes_left_to_rejoin() || sim->scenario.restarts_by_itself,
		RULE_NOTHING_LEFT);
	require(!sim->world.state.excluded || exit_code == EXIT_UNHEALED, RULE_NOTHING_LEFT);
	require(exit_code || is_cluster_clean(), RULE_NOTHING_LEFT);
	require(exit_code || !was_cluster_harmed(), RULE_HARM_FAILS);
	/* After these, the cluster is as sound as before. */
	if (is_resumed && sim->scenario.event != EVENT_SIGNAL &&
	    sim->scenario.event != EVENT_GUARD && sim->scenario.event != EVENT_KILL)
		return;
	if (is_resumed || !sim->event_us)
		require(exit_code == 0, RULE_SOUND_PASSES);
}

void rules_check_heal(int exit_code)
{
	if (exit_code)
		return;
	for (int i = 0; i < sim->scenario.n_nodes; i++)
		require(!sim->world.nodes[i].is_taken && world_is_member(i), RULE_HEAL_TELLS_TRUTH);
	require(is_cluster_clean(), RULE_NOTHING_LEFT);
}

void rules_check_verdict(int exit_code, const char *summary)
{
	if (exit_code == 0)
		require(!strstr(summary, "Failed:"), RULE_ONE_VERDICT);
	if (exit_code == EXIT_BAD_RESULT)
		require(!strstr(summary, "Passed:"), RULE_ONE_VERDICT);
}

/* ---- the recording ---- */

/* Returns 0 if there is none. */
static int64_t first_moment_from(const struct moments *moments, int64_t from_us)
{
	for (int i = 0; i < moments->n; i++)
		if (moments->us[i] >= from_us)
			return moments->us[i];
	return 0;
}

static bool has_moment_in(const struct moments *moments, int64_t from_us, struct interval times)
{
	int64_t moment_us = first_moment_from(moments, from_us + times.lo_us);

	return moment_us && moment_us <= from_us + times.hi_us;
}

/* The time in which nodes went on after their stop does not count. But the clock must have started
 * when the master was lost. */
static bool holds_from_an_exit(int64_t issued_us, struct interval times)
{
	const struct world *w = &sim->world;
	int64_t lost_us = first_moment_from(&w->master_losses, issued_us);

	for (int i = 0; i < w->exits.n; i++)
		if (w->exits.us[i] >= issued_us && w->exits.us[i] <= lost_us &&
		    has_moment_in(&w->elections, w->exits.us[i], times))
			return true;
	return false;
}

/* The row has the metric, when its clock starts, whether the stop was delayed, and the interval. */
static void check_interval(sqlite3_stmt *row)
{
	const struct world *w = &sim->world;
	bool is_election = str_same((const char *)sqlite3_column_text(row, 0), "reelection");
	int64_t from_us = sqlite3_column_int64(row, 1);
	struct interval times = {sqlite3_column_int64(row, 3), sqlite3_column_int64(row, 4)};

	if (sqlite3_column_int(row, 2))
		require(holds_from_an_exit(from_us, times), RULE_INTERVALS_HOLD);
	else
		require(has_moment_in(is_election ? &w->elections : &w->joins, from_us, times),
			RULE_INTERVALS_HOLD);
}

#define HAS_INCIDENT(kind) "trial_id IN (SELECT trial_id FROM incident WHERE kind = '" kind "')"

void rules_check_recording(void)
{
	each_row("SELECT metric, issued_us, " HAS_INCIDENT(
			 "stop_delayed") ", lo_us, hi_us "
					 "FROM metric JOIN (SELECT trial_id, min(issued_us) AS "
					 "issued_us FROM step "
					 "  WHERE undoes_step_id IS NULL GROUP BY 1) USING "
					 "(trial_id) "
					 "WHERE metric = 'reelection' AND origin = 'fault_issued' "
					 "AND censored = 0",
		 check_interval);
	/* A node that was only silent may never have left. One that restarts by itself is timed
	 * from the return of its stop. */
	each_row("SELECT metric, iif(" HAS_INCIDENT(
			 "came_back_by_itself") ", stopped_us, "
						"  started_us), 0, lo_us, hi_us "
						"FROM metric JOIN (SELECT start.trial_id, "
						"max(stop.done_us) AS stopped_us, "
						"  min(start.issued_us) AS started_us "
						"  FROM step start JOIN step stop ON stop.step_id "
						"= start.undoes_step_id "
						"  WHERE start.action = 'start' GROUP BY 1) USING "
						"(trial_id) "
						"WHERE metric = 'rejoin' AND origin = "
						"'start_issued' AND censored = 0",
		 check_interval);
}
