/* Reads the recording, and compares the causes that it states with what really happened. */
#include "lib/format/deflate.h"
#include "lib/mem.h"
#include "tests/sim/sim.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const char *const evidence_outcomes[] = {
	"recovered",   "no_reelection",	   "no_rejoin", "disturbed",
	"gate_failed", "instrument_error", "aborted",	NULL};

const char *evidence_text_at(sqlite3_stmt *row, int column)
{
	const char *text = (const char *)sqlite3_column_text(row, column);

	return text ? text : "";
}

/* A query that fails would let a rule pass unchecked, so it ends the simulation. */
void evidence_each_row(sqlite3 *db, const char *sql, void (*fn)(sqlite3_stmt *row, void *arg),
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

/* ---- causes ---- */

#define API_PATH "/api " /* ends the address of the simulated Docker engine or Kubernetes API */

/* A trial's reason may only have these words if one of those events has happened before its end.
 * Words that begin with a space follow the name of the node that the event has hit. */
static const struct {
	const char *words;
	event_set events;
} causes[] = {
	{"interrupted", EVENT(SIGNAL) | EVENT(SUSPEND) | EVENT(GUARD)},
	{"the collector was killed", EVENT(KILL) | EVENT(DISK_FULL)},
	{" also went down", EVENT(SECOND_CRASH)},
	{" exited, although the fault", EVENT(SECOND_CRASH)},
	{" also stopped responding", EVENT(SECOND_CRASH) | EVENT(DEAF_NODE)},
	{"does not respond", NODE_AWAY | EVENT(DEAF_NODE) | NETWORK_GAPS},
	{API_PATH "does not respond", EVENT(API_UNREADABLE) | EVENT(SSH_FAILS)},
	{"reached no node", NETWORK_GAPS | EVENT(SECOND_CRASH) | EVENT(DEAF_NODE)},
	{"is missing", NODE_AWAY},
	{"lost its master unexpectedly", NO_MASTER},
	{"could not reach each other", NO_MASTER},
	{"did not agree on a master", NO_MASTER},
	{"no new master became stable", NO_MASTER},
	{"the cluster had no master when", NO_MASTER},
	{"did not settle", NO_MASTER},
	{"kept reporting a master", 0},
	{"kept listing a node", NO_MASTER},
	{"the master whose disk was frozen", COMMAND_TROUBLES},
	{"not accepting updates", NO_MASTER | EVENT(CHANGES_REFUSED)},
	{"no updates", NO_MASTER | EVENT(CHANGES_REFUSED)},
	{"refused to change", EVENT(SETTING_ARCHIVED)},
	{"it has moved", 0},
	{"failover did not finish", NO_MASTER | EVENT(CHANGES_REFUSED)},
	{"did not come back within", NO_MASTER | EVENT(DEAF_NODE)},
	{"the cluster still had no master when", NO_MASTER | EVENT(DEAF_NODE)},
	{"no new cluster state reached",
	 NO_MASTER | EVENT(CHANGES_REFUSED) | EVENT(SETTING_ARCHIVED) | EVENT(DEAF_NODE)},
	{"exited again after it was started", EVENT(BOOT_CRASH) | EVENT(SECOND_CRASH)},
	{"restarted again after it had come back", EVENT(BOOT_CRASH) | EVENT(SECOND_CRASH)},
	{" dropped out again", EVENT(SECOND_CRASH)},
	{"stopped something else", 0},
	{"did nothing", EVENT(COMMAND_IDLES)},
	{"had no effect", EVENT(COMMAND_IDLES) | EVENT(COMMAND_HANGS)},
	/* Without a working status command, a slow stop looks the same. */
	{"has not taken effect", EVENT(COMMAND_IDLES) | EVENT(COMMAND_HANGS) | EVENT(SSH_FAILS)},
	{"command did not stop", EVENT(COMMAND_IDLES)},
	{"did not exit within", EVENT(COMMAND_IDLES)},
	{"did not leave the cluster in time", 0},
	{"was still in the cluster when", EVENT(CHANGES_REFUSED) | EVENT(COMMAND_IDLES)},
	{"exit code 255", EVENT(SSH_FAILS)},
	{"failed for n", EVENT(HOOK_FAILS)},
	{"sh: timed out", EVENT(COMMAND_HANGS)},
	{"did not finish in time", EVENT(COMMAND_HANGS)},
	{"has not returned", EVENT(COMMAND_HANGS)},
	{"shard copies did not come back", NODE_AWAY | EVENT(COPY_LOST) | EVENT(OBSTACLE)},
	{"the check 'shop' failed", EVENT(CHECK_FAILS)},
	{"a required probe failed", EVENT(CHECK_FAILS)},
	{"a snapshot is running", EVENT(SNAPSHOT)},
	{"allocation.enable", EVENT(ALLOCATION_OFF)},
	{"is not Ready", NODE_AWAY | EVENT(NEVER_READY)},
	{"is not healthy", NODE_AWAY | EVENT(NEVER_READY)},
	{"cannot be inspected", EVENT(API_UNREADABLE) | EVENT(SSH_FAILS)},
	{"cannot be read", EVENT(API_UNREADABLE) | EVENT(SSH_FAILS)},
	{"but not by this drill", COMMAND_TROUBLES},
	{"somebody else", EVENT(FOREIGN_CHANGE)},
	{"something else has started", EVENT(SPARE_RESTARTED)},
	{"is no longer in force", EVENT(FOREIGN_CHANGE)},
};

static bool is_explained(const char *reason, int64_t end_us, const char *words, event_set events)
{
	for (int i = 0; i < N_EVENTS; i++) {
		const struct event_state *e = &sim->events[i];
		mem_auto char *named = mem_printf("n%d%s", e->node + 1, words);

		if (events & sim->happened & EVENT_BIT(i) && e->began_us <= end_us &&
		    (words[0] != ' ' || strstr(reason, named)))
			return true;
	}
	return false;
}

/* Words that follow the address of the API are about the API, and not about a node. */
static bool states_cause(const char *reason, const char *words)
{
	size_t n = strlen(API_PATH);

	for (const char *at = strstr(reason, words); at; at = strstr(at + 1, words))
		if ((size_t)(at - reason) < n || strncmp(at - n, API_PATH, n) != 0)
			return true;
	return false;
}

static bool is_cause_true(const char *reason, int64_t end_us)
{
	const struct scenario *s = &sim->scenario;
	/* Each trial's polls may see the loss early, and its end late. */
	int64_t most_downtime_us = sim->world.leaderless_us + s->max_downtime_us * 3 / 4;
	/* rejoin also waits for a new master if its command has left the old one in office, or if
	 * no update may show that the old one still works. */
	bool lacks_updates = s->forbids_updates || sim->has_refused_change;
	bool has_waited = strstr(reason, "waited for a new master") &&
			  (sim->happened & COMMAND_TROUBLES || (lacks_updates && s->drain_us));
	bool is_told_to_stop =
		scenario_is_watch() || sim->happened & (EVENT(SIGNAL) | EVENT(GUARD));

	/* A watch or drill that is told to stop cannot wait for a node that is only slow. */
	if (is_told_to_stop && strstr(reason, "does not respond within poll.timeout") &&
	    is_explained(reason, end_us, "", EVENT(LATE_ANSWERS)))
		return true;
	/* A machine stays off if its start command does nothing, so ssh cannot read its log. */
	if (scenario_has_fault("vanish") && strstr(reason, "did not come back within") &&
	    strstr(reason, "could not be read: sh: exit code 255") &&
	    is_explained(reason, end_us, "", EVENT(COMMAND_IDLES)))
		return true;
	/* A start that waits for a slow boot does time out. */
	if (s->start_waits && strstr(reason, "did not come back within") &&
	    strstr(reason, "sh: timed out") && is_explained(reason, end_us, "", EVENT(SLOW_BOOT)))
		return true;
	if (strstr(reason, "had no effect") && !sim->idle_fault_us)
		return false;
	if (strstr(reason, "has not taken effect") && !sim->idle_fault_us &&
	    !(sim->happened & EVENT(SSH_FAILS)))
		return false;
	if (strstr(reason, "max_downtime") && !s->max_downtime_us)
		return false;
	if (strstr(reason, "max_downtime") && most_downtime_us < s->max_downtime_us && !has_waited)
		return false;
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
		if (states_cause(reason, causes[i].words) &&
		    !is_explained(reason, end_us, causes[i].words, causes[i].events))
			return false;
	return true;
}

static void check_trial(sqlite3_stmt *row, void *arg)
{
	long *n_of_outcome = arg;
	int outcome = str_find(evidence_outcomes, evidence_text_at(row, 0));
	bool is_true = is_cause_true(evidence_text_at(row, 1), sqlite3_column_int64(row, 2));

	if (outcome >= 0)
		n_of_outcome[outcome]++;
	if (!is_true && sim->tells_story)
		printf("%s\n", evidence_text_at(row, 1));
	rules_require(is_true, RULE_CAUSES_HOLD);
}

/* ---- gaps in rejoin's network ---- */

#define GAP_NOTICE_US (15 * US_PER_S) /* A node that hangs is given some patience first. */

static void note_blame(sqlite3_stmt *row, void *unused)
{
	if (sim->tells_story)
		printf("trial %s: %s\n", evidence_text_at(row, 0), evidence_text_at(row, 1));
	rules_require(false, RULE_GAP_FAILS_NOTHING);
}

static void check_gap(sqlite3 *db, const struct event_state *gap)
{
	mem_auto char *unreported = mem_printf(
		"SELECT trial_id, 'the gap has no incident' FROM trial JOIN step USING (trial_id) "
		"WHERE issued_us < %" PRId64 " AND min(%" PRId64 ", base_us + (SELECT max(done_us) "
		"FROM sample WHERE trial_id = trial.trial_id)) > %" PRId64
		" AND trial_id NOT IN (SELECT trial_id FROM incident WHERE kind = 'no_contact')",
		gap->began_us, gap->began_us + gap->length_us, gap->began_us + GAP_NOTICE_US);
	event_set allowed = HARMLESS_EVENTS | NETWORK_GAPS | EVENT(SSH_FAILS) | EVENT(SIGNAL) |
			    EVENT(GUARD) | EVENT(KILL);

	if (!gap->began_us || sim->happened & ~allowed || !rules_is_cluster_sound())
		return;
	evidence_each_row(
		db,
		"SELECT trial_id, reason FROM trial "
		"WHERE outcome IN ('no_reelection', 'no_rejoin', 'disturbed') UNION ALL "
		"SELECT trial_id, detail FROM incident "
		"WHERE kind IN ('unplanned', 'left_worse', 'not_rebuilt', 'probe_failed')",
		note_blame, NULL);
	if (!(sim->happened & EVENT(STALL)))
		evidence_each_row(db, unreported, note_blame, NULL);
}

/* ---- secrets ---- */

static void check_log(sqlite3_stmt *row, void *unused)
{
	str_auto struct str lines = STR_INIT;
	const void *packed = sqlite3_column_blob(row, 0);

	rules_require(deflate_unpack(packed, (size_t)sqlite3_column_bytes(row, 0),
				     (size_t)sqlite3_column_int64(row, 1), &lines,
				     &(struct err)ERR_INIT) == 0,
		      RULE_VERIFIES);
	rules_check_text(lines.s ? lines.s : "", lines.n);
}

static void check_secrets(sqlite3 *db)
{
	sqlite3_int64 n = 0;
	unsigned char *bytes = sqlite3_serialize(db, "main", &n, 0);

	rules_require(bytes != NULL, RULE_VERIFIES);
	if (bytes)
		rules_check_text(bytes, (size_t)n);
	sqlite3_free(bytes);
	evidence_each_row(db, "SELECT lines, n_bytes FROM log_chunk", check_log, NULL);
}

static void note_if_untouched(sqlite3_stmt *row, void *ret_is_untouched)
{
	const struct node *n = &sim->world.nodes[sqlite3_column_int(row, 0) - 1];

	if (!n->is_taken && !n->is_stopped_spare)
		*(bool *)ret_is_untouched = true;
}

bool evidence_has_fault_on_its_way(void)
{
	bool is_untouched = false;
	sqlite3 *db = NULL;

	if (sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK)
		evidence_each_row(db,
				  "SELECT substr(name, 2) FROM step JOIN node USING (node_id) "
				  "WHERE role = 'ends' AND done_us IS NULL AND undone_us IS NULL",
				  note_if_untouched, &is_untouched);
	sqlite3_close(db);
	return is_untouched;
}

static void note_row(sqlite3_stmt *row, void *ret_has_row)
{
	*(bool *)ret_has_row = true;
}

bool evidence_has_row(const char *sql)
{
	bool has_row = false;
	sqlite3 *db = NULL;

	if (sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK)
		evidence_each_row(db, sql, note_row, &has_row);
	sqlite3_close(db);
	return has_row;
}

bool evidence_has_open_stop(int node)
{
	mem_auto char *sql =
		mem_printf("SELECT 1 FROM step JOIN node USING (node_id) WHERE name = 'n%d' AND "
			   "action = 'stop' AND trial_id IS NULL AND undone_us IS NULL",
			   node + 1);

	return evidence_has_row(sql);
}

void evidence_check(long *n_of_outcome)
{
	sqlite3 *db = NULL;

	if (access(RECORDING, F_OK))
		return;
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	/* Otherwise each query would lock the file, and look for a journal. */
	sqlite3_exec(db, "PRAGMA temp_store = MEMORY; BEGIN", NULL, NULL, NULL);
	intervals_check(db);
	facts_check(db);
	check_gap(db, &sim->events[EVENT_NETWORK_DOWN]);
	check_gap(db, &sim->events[EVENT_NETWORK_HANGS]);
	if (sim->scenario.awaits_rebuild)
		rebuilds_check(db);
	if (scenario_has_sizes())
		sizes_check(db);
	else if (scenario_is_study())
		variants_check(db);
	check_secrets(db);
	evidence_each_row(
		db, "SELECT outcome, reason, iif(outcome = 'aborted', 1e18, end_us) FROM trial",
		check_trial, n_of_outcome);
	sqlite3_close(db);
}
