/* Compares the other rows of the recording with what really happened: who was taken, who was
 * master, what the cluster survived, and the incidents. */
#include "lib/mem.h"
#include "schema/store/split.h"
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>

/* ---- the truth, as functions of SQL. They take a node by its name. ---- */

static int node_in(sqlite3_value *name)
{
	return atoi((const char *)sqlite3_value_text(name) + 1) - 1;
}

/* was_master(NAME, US) */
static void was_master(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	const struct world *w = &sim->world;
	int master = NO_NODE;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= sqlite3_value_int64(values[1]); i++)
		if (w->moments[i].kind == MOMENT_ELECTION)
			master = w->moments[i].node;
	sqlite3_result_int(result, master == node_in(values[0]));
}

/* Returns the term at this time. A last master does not count if it was lost within least_us. */
static int lasting_term_at(int64_t until_us, int64_t least_us)
{
	const struct world *w = &sim->world;
	int64_t elected_us = 0;
	int term = 0, lasting_term = 0;
	bool has_master = false;

	for (const struct moment *m = w->moments; m < w->moments + w->n_moments; m++) {
		if (m->kind != MOMENT_ELECTION || m->us > until_us)
			continue;
		if (has_master && m->us - elected_us >= least_us)
			lasting_term = term;
		has_master = m->node != NO_NODE;
		term += has_master;
		elected_us = m->us;
	}
	return has_master ? term : lasting_term;
}

/* term_at(US) */
static void term_at(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	sqlite3_result_int(result, lasting_term_at(sqlite3_value_int64(values[0]), 0));
}

/* visible_term_at(US): the term that a poll must have shown */
static void visible_term_at(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	sqlite3_result_int(result, lasting_term_at(sqlite3_value_int64(values[0]), POLL_US));
}

/* last_election_us(US): when the last master until then was elected */
static void last_election_us(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	const struct world *w = &sim->world;
	int64_t until_us = sqlite3_value_int64(values[0]), elected_us = 0;

	for (const struct moment *m = w->moments; m < w->moments + w->n_moments; m++)
		if (m->kind == MOMENT_ELECTION && m->node != NO_NODE && m->us <= until_us)
			elected_us = m->us;
	sqlite3_result_int64(result, elected_us);
}

/* has_exited(NAME, FROM_US, UNTIL_US) */
static void has_exited(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	const struct world *w = &sim->world;
	bool found = false;

	for (const struct moment *m = w->moments; m < w->moments + w->n_moments; m++)
		found |= m->kind == MOMENT_EXIT && m->node == node_in(values[0]) &&
			 m->us >= sqlite3_value_int64(values[1]) - SLACK_US &&
			 m->us <= sqlite3_value_int64(values[2]) + SLACK_US;
	sqlite3_result_int(result, found);
}

/* has_shards(NAME) */
static void has_shards(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	sqlite3_result_int(result, shards_are_on(node_in(values[0])));
}

/* n_in_zone(ZONE, SIZE). Node i is in zone i % 3. */
static void n_in_zone(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	int n = 0;

	for (int i = sqlite3_value_int(values[0]); i < sim->scenario.n_nodes; i += 3)
		n += !sizes_leave_out(sqlite3_value_int(values[1]), i);
	sqlite3_result_int(result, n);
}

/* ---- what rejoin says of a partition ---- */

/* split_text(TRIAL_ID); "" if it names no side. The user data is where the open store is kept. */
static void split_text(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	struct store **store = sqlite3_user_data(result);
	struct split split = {0};
	struct err err = ERR_INIT;

	if (*store || store_open(RECORDING, STORE_READ, store, &err) == 0)
		split_read(*store, sqlite3_value_int64(values[0]), &split, &err);
	rules_require(!err.code, RULE_VERIFIES);
	sqlite3_result_text(result, split.text ? split.text : "", -1, SQLITE_TRANSIENT);
	free(split.text);
}

/* ---- what must not be in a recording ---- */

/* To rejoin, a gap in its own network makes every node deaf. */
#define DEAFNESS (EVENT(DEAF_NODE) | NETWORK_GAPS)

/* The number of a node in the world. In a large cluster, its ordinal counts only the watched nodes.
 */
#define NUMBER "(substr(name, 2) - 1)"

/* The table fault has what was done to each node, and round sums that up for a trial. The table gap
 * has the time before each trial in which its run did not poll. The table split has a row for each
 * node of a measured partition, with when that ended, and whether rejoin names the node as master.
 */
static const char *const tables[] = {
	"fault AS SELECT trial_id, name, " NUMBER " AS number, action, issued_us, "
	"  cluster.master_eligible AS size FROM step "
	"  JOIN node USING (node_id) JOIN cluster USING (cluster_id) "
	"  WHERE trial_id AND issued_us AND undoes_step_id IS NULL AND role <> 'nothing'",
	"round AS SELECT trial_id, size, min(issued_us) AS fault_us, "
	"  count(DISTINCT name) AS n_taken, max(was_master(name, issued_us)) AS has_master "
	"  FROM fault GROUP BY 1",
	/* --resume also repeats a trial that rejoin could not measure. */
	"done AS WITH ended AS "
	"  (SELECT * FROM trial WHERE outcome NOT IN ('aborted', 'gate_failed')) "
	"  SELECT * FROM ended e WHERE outcome <> 'instrument_error' OR "
	"  trial_id = (SELECT max(trial_id) FROM ended WHERE position = e.position)",
	/* Polls show what happened until then. They end before the nodes' logs are fetched. */
	"polled AS SELECT trial_id, min(end_us - 6e6, base_us - 1e6 + "
	"  coalesce(done_us, 0)) AS seen_us FROM trial LEFT JOIN "
	"  (SELECT trial_id, max(done_us) AS done_us FROM sample GROUP BY 1) USING (trial_id)",
	"gap AS SELECT trial_id, base_us, lag(seen_us) OVER run AS last_seen_us, "
	"  lag(end_us) OVER run AS since_us, "
	"  a.term_before, a.term_after, "
	"  trial_id IN (SELECT trial_id FROM incident WHERE kind = 'changed_unseen') AS is_noted "
	"  FROM trial JOIN polled USING (trial_id) LEFT JOIN variant_application a USING "
	"(trial_id) "
	"  WINDOW run AS (PARTITION BY session_id ORDER BY trial_id)",
	"split AS WITH mended AS (SELECT trial_id, cluster_id, outcome, "
	"  min(issued_us) AS mend_us, split_text(trial_id) AS said "
	"  FROM trial JOIN step USING (trial_id) WHERE action = 'mend' AND "
	"  outcome IN ('recovered', 'no_reelection', 'no_rejoin') GROUP BY 1) "
	"  SELECT *, said LIKE '% ' || name || ' as master' AS is_named, "
	"  (trial_id, name) IN (SELECT trial_id, name FROM fault) AS is_cut "
	"  FROM mended JOIN round USING (trial_id) JOIN node USING (cluster_id)",
};

#define TOOK(targets) "round WHERE target IN (" targets ") AND "
#define INCIDENT(kind) "incident WHERE kind = '" kind "'"
#define WAS_MOVING "note LIKE 'shards were already moving%'"
#define ELECTION_WITHOUT_CHANGE                                                                    \
	"done JOIN polled USING (trial_id) WHERE "                                                 \
	"visible_term_at(seen_us) > max(term_at(base_us + 6e6), "                                  \
	"(SELECT coalesce(max(term), 0) FROM master_change c WHERE c.trial_id = done.trial_id))"
/* A survivor that restarts may only answer once it has a master again. So it must have run from the
 * beginning of the trial until it could show the election and be polled. */
#define HAS_LIVE_SURVIVOR                                                                          \
	"EXISTS (SELECT * FROM node WHERE cluster_id = done.cluster_id AND "                       \
	"(done.trial_id, name) NOT IN (SELECT trial_id, name FROM fault) AND "                     \
	"NOT has_exited(name, base_us, last_election_us(seen_us) + 2e6))"
#define REPEATS_LAST_TURN                                                                          \
	"target = 'rolling' AND position % n_nodes = 0 AND "                                       \
	"position IN (SELECT position FROM trial earlier WHERE earlier.trial_id < done.trial_id)"
#define KILLED_BY_REJOIN INCIDENT("did_not_stop") " AND detail NOT LIKE '%then killed'"
/* A recorded plan has this limit in seconds or in minutes. */
#define OUTLASTED_LIMIT                                                                            \
	"SELECT trial_id FROM fault, study, json_each(plan_json, '$.limits') "                     \
	"WHERE key = 'reelection' AND action = 'stop' AND NOT has_exited(fault.name, issued_us, "  \
	"issued_us - 1e4 + value * iif(value LIKE '%m', 60e6, 1e6))"
#define REACHED_MAX_DOWNTIME "SELECT trial_id FROM trial WHERE reason LIKE 'limits.max_downtime%'"
/* Such a trial is not repeated, even if it was cut short. */
#define GIVEN_UP                                                                                   \
	"SELECT position FROM trial JOIN incident USING (trial_id) WHERE kind = 'not_rebuilt'"
#define METRIC(name) "metric WHERE metric = '" name "'"

static const struct falsehood {
	enum rule rule;
	event_set unless; /* one of these has happened */
	const char *sql;  /* finds its trials */
} falsehoods[] = {
	/* The master may be lost so shortly before the fault that no poll shows it. */
	{RULE_RIGHT_NODE, EVENT(SECOND_CRASH),
	 TOOK("'master', '2', 'half', 'majority', 'zone'") "NOT has_master"},
	{RULE_RIGHT_NODE, NO_MASTER,
	 "fault WHERE target = 'cascade' AND NOT was_master(name, issued_us) AND trial_id NOT IN "
	 "(SELECT trial_id FROM fault WHERE action = 'exclude')"},
	{RULE_RIGHT_NODE, 0, TOOK("'non_master'") "has_master"},
	{RULE_RIGHT_NODE, 0,
	 TOOK("'master', 'non_master', 'random', 'rolling', 'rolling_master_first'") "n_taken > 1"},
	{RULE_RIGHT_NODE, 0, TOOK("'2'") "n_taken <> 2"},
	{RULE_RIGHT_NODE, 0, TOOK("'half'") "n_taken <> size / 2"},
	{RULE_RIGHT_NODE, 0, TOOK("'majority'") "n_taken <> size / 2 + 1"},
	{RULE_RIGHT_NODE, 0,
	 "fault WHERE target LIKE '%zone' GROUP BY 1 HAVING count(DISTINCT number % 3) > 1 "
	 "OR count(DISTINCT name) <> n_in_zone(number % 3, size)"},
	/* A round takes each node once. Only a repeated failover may take a node again. */
	{RULE_RIGHT_NODE, 0,
	 "done JOIN fault USING (trial_id) WHERE target LIKE 'rolling%' "
	 "AND outcome <> 'instrument_error' AND trial_id NOT IN (SELECT trial_id FROM round "
	 "WHERE has_master AND " REPEATS_LAST_TURN ") "
	 "GROUP BY (position - 1) / n_nodes, name HAVING count(DISTINCT trial_id) > 1"},
	{RULE_RIGHT_NODE, 0,
	 "trial JOIN step USING (trial_id) WHERE target = 'rolling' AND role IN ('ends', "
	 "'silences') "
	 "GROUP BY (position - 1) / n_nodes HAVING count(DISTINCT node_id) < n_nodes AND "
	 "count(DISTINCT iif(outcome = 'recovered', position, NULL)) = n_nodes"},
	{RULE_RIGHT_NODE, ~HARMLESS_EVENTS,
	 "trial JOIN fault USING (trial_id) WHERE target = 'rolling' AND "
	 "was_master(name, issued_us) AND position % n_nodes <> 0"},

	/* --resume runs hooks.apply again, and so also the warm-ups that follow it. */
	{RULE_PLAN_IS_DONE, 0,
	 "done WHERE NOT (warmup AND applies) GROUP BY position HAVING count(1) > 1 AND target <> "
	 "'none'"},
	{RULE_PLAN_IS_DONE, 0,
	 "trial WHERE position > 1 AND position - 1 NOT IN (SELECT position FROM done) "
	 "AND target <> 'none' AND position - 1 NOT IN (" GIVEN_UP ")"},
	/* An event of a watch lasts until no poll has failed for --settle, or the watch ends. The
	 * polls that are under way then may still fail, in the last second of the trial, or earlier
	 * if late responses delay its end. */
	{RULE_PLAN_IS_DONE, EVENT(LATE_ANSWERS),
	 "trial JOIN sample USING (trial_id) WHERE target = 'none' AND victim_node_id AND "
	 "snapshot_id IS NULL AND end_us - base_us - done_us BETWEEN 1.1e6 AND 5e6 "
	 "AND trial_id < (SELECT max(trial_id) FROM trial)"},

	{RULE_FACTS_HOLD, EVENT(SECOND_CRASH),
	 "trial JOIN round USING (trial_id) JOIN node ON node_id = old_master_node_id "
	 "WHERE NOT was_master(name, fault_us)"},
	/* The new master may step down just before the start, or the only survivor may fall silent
	 * before it can show that. */
	{RULE_FACTS_HOLD, NO_MASTER | DEAFNESS | EVENT(ELECTION),
	 "done JOIN step USING (trial_id) JOIN node ON node.node_id = new_master_node_id WHERE "
	 "role = 'returns' AND NOT restarts AND NOT was_master(name, issued_us) AND step_id IN "
	 "(SELECT min(step_id) FROM step WHERE role = 'returns' GROUP BY trial_id)"},
	{RULE_FACTS_HOLD, NODE_AWAY,
	 "done JOIN round USING (trial_id) WHERE n_taken = 1 AND (drops > 0 OR joins > 1)"},
	{RULE_FACTS_HOLD, NO_MASTER | EVENT(BLINK) | DEAFNESS, "loss WHERE survived < predicted"},
	/* A cluster only outlives the loss of its quorum if the votes have moved to the survivors.
	 */
	{RULE_FACTS_HOLD, 0,
	 "loss WHERE survived > predicted AND json_array_length(voters_after) <= 2 * (SELECT "
	 "count(1) FROM json_each(voters_after) WHERE value IN (SELECT value FROM "
	 "json_each(taken)))"},

	/* A master that is cut off with the quorum stays one, so no survivor is to get another. */
	{RULE_FACTS_HOLD, NO_MASTER,
	 "split JOIN metric USING (trial_id) JOIN loss USING (trial_id) WHERE is_cut AND "
	 "was_master(name, mend_us) AND json_array_length(voters_before) < 2 * (SELECT count(1) "
	 "FROM json_each(voters_before) WHERE (trial_id, value) IN "
	 "(SELECT trial_id, name FROM fault)) AND "
	 "(metric = 'recovery' OR metric = 'lasting' AND censored > 0 AND NOT is_timed)"},
	/* If the text were reworded, the next rules would otherwise pass without checking anything.
	 */
	{RULE_FACTS_HOLD, 0, "split WHERE said <> '' GROUP BY trial_id HAVING NOT sum(is_named)"},
	/* The nodes may show an election up to a second after it. */
	{RULE_FACTS_HOLD, NO_MASTER,
	 "split WHERE is_named AND NOT was_master(name, mend_us) AND "
	 "NOT was_master(name, mend_us - 1.5e6)"},
	{RULE_FACTS_HOLD, EVENT(STALL) | EVENT(LATE_ANSWERS) | DEAFNESS,
	 "split WHERE said LIKE '% kept %' AND term_at(mend_us - 1.5e6) > term_at(fault_us)"},
	{RULE_FACTS_HOLD, COMMAND_TROUBLES, "split WHERE is_named AND is_cut AND hides"},
	{RULE_FACTS_HOLD, ~HARMLESS_EVENTS | EVENT(LATE_ANSWERS) | EVENT(USER_LOOKUP),
	 "split WHERE said = '' AND outcome = 'recovered' AND NOT is_timed AND "
	 "was_master(name, mend_us) AND NOT (is_cut AND hides)"},
	/* The target may crash between its last poll and its stop. */
	{RULE_FACTS_HOLD, EVENT(COMMAND_IDLES) | EVENT(STOP_MISSES) | EVENT(SECOND_CRASH),
	 "step JOIN node USING (node_id) WHERE gone_hi_us AND NOT (is_early AND gone_hi_us = "
	 "done_us) AND "
	 "NOT has_exited(name, gone_lo_us, gone_hi_us)"},
	{RULE_FACTS_HOLD, EVENT(BOOT_CRASH) | EVENT(SECOND_CRASH),
	 "step WHERE role = 'returns' AND gone_hi_us"},

	/* shards.c says what a node holds, and which nodes get their replica copied. Without a
	 * master, rejoin cannot read that. */
	{RULE_FACTS_HOLD, ~HARMLESS_EVENTS | EVENT(LATE_ANSWERS) | EVENT(ELECTION),
	 "done LEFT JOIN amount USING (trial_id) WHERE target NOT IN ('none', 'data') "
	 "AND outcome = 'recovered' "
	 "AND (documents, shards_reused, copied_bytes, exact OR " WAS_MOVING ") IS NOT "
	 "(SELECT 1000 * n_shards, "
	 "total(" NUMBER " % 2 = 0), 1e6 * total(" NUMBER " % 2), 1 "
	 "FROM node WHERE has_shards(name) AND node_id IN "
	 "(SELECT node_id FROM step WHERE trial_id = done.trial_id AND role = 'ends'))"},
	/* The replica of a new index may really be on its way when the trial begins. */
	{RULE_FACTS_HOLD, ~HARMLESS_EVENTS | EVENT(LATE_ANSWERS) | EVENT(APPLICATION),
	 "amount WHERE " WAS_MOVING},

	{RULE_FACTS_HOLD, 0,
	 "incident WHERE kind IN ('bad_answer', 'proxy_answered', 'clock_step')"},
	{RULE_FACTS_HOLD, RED_EVENTS, INCIDENT("health_red") " AND target <> 'data'"},
	{RULE_FACTS_HOLD,
	 EVENT(OBSTACLE) | EVENT(SECOND_CRASH) | EVENT(ALLOCATION_OFF) | RED_EVENTS,
	 INCIDENT("health_red")},
	{RULE_FACTS_HOLD, COMMAND_TROUBLES | EVENT(API_UNREADABLE) | EVENT(STALL),
	 INCIDENT("address_changed")},
	/* rebuilds.c checks this incident against the recoveries that really ran. */
	{RULE_FACTS_HOLD, EVENT(APPLICATION), INCIDENT("still_recovering") " AND target <> 'data'"},
	{RULE_FACTS_HOLD, 0,
	 INCIDENT("stop_delayed") " AND NOT has_hooks AND trial_id NOT IN (SELECT trial_id FROM "
				  "fault "
				  "WHERE NOT has_exited(name, issued_us, issued_us + 1e6))"},
	/* A deaf node also stays in the cluster without responding. */
	{RULE_FACTS_HOLD, DEAFNESS, INCIDENT("slow_shutdown") " AND NOT drains"},
	{RULE_FACTS_HOLD, DEAFNESS, INCIDENT("shutdown_in_doubt") " AND NOT drains"},
	{RULE_NO_NEEDLESS_UPDATE, 0, "old_master_probe WHERE forbids_updates AND NOT is_timed"},
	{RULE_NO_NEEDLESS_UPDATE, ALL_EVENTS,
	 "old_master_probe JOIN step USING (trial_id) JOIN trial USING (trial_id) JOIN node ON "
	 "node.node_id = old_master_node_id WHERE target = 'master' AND (action IN ('kill', "
	 "'vanish', "
	 "'pause') OR action = 'stop' AND NOT drains AND NOT lags AND "
	 "has_exited(name, issued_us, issued_us + 1.5e6))"},
	{RULE_FACTS_HOLD, 0, INCIDENT("came_back_by_itself") " AND NOT restarts"},
	{RULE_FACTS_HOLD, EVENT(STALL), INCIDENT("late_poll")},
	/* The stop of a spare belongs to no trial, so the other rows overlook it. */
	{RULE_FACTS_HOLD, ~HARMLESS_EVENTS,
	 "step WHERE action = 'stop' AND issued_us IS NULL AND trial_id IS NULL"},
	/* A slow shutdown gets no extra time if the cluster accepts no updates or has lost another
	 * node, or after limits.max_downtime. The process must then really have outlasted the
	 * limit. */
	{RULE_FACTS_HOLD, COMMAND_TROUBLES | EVENT(CHANGES_REFUSED) | EVENT(SECOND_CRASH),
	 KILLED_BY_REJOIN " AND trial_id NOT IN (" REACHED_MAX_DOWNTIME ")"},
	{RULE_FACTS_HOLD, COMMAND_TROUBLES,
	 KILLED_BY_REJOIN " AND trial_id NOT IN (" OUTLASTED_LIMIT ")"},
	/* The plans give Docker 10 s. The stop of a spare has no trial, nor has its incident. */
	{RULE_FACTS_HOLD, 0,
	 INCIDENT("did_not_stop") " AND detail LIKE '%then killed' AND NOT EXISTS (SELECT * FROM "
				  "step JOIN node USING (node_id) WHERE action = 'stop' AND "
				  "step.trial_id IS incident.trial_id AND "
				  "NOT has_exited(name, issued_us, issued_us + 9.9e6))"},
	{RULE_FACTS_HOLD, COMMAND_TROUBLES, INCIDENT("end_reported_early") " AND NOT is_early"},
	{RULE_FACTS_HOLD, EVENT(SECOND_CRASH), INCIDENT("also_went_away")},
	{RULE_FACTS_HOLD, EVENT(WRITES_LOST), INCIDENT("lost_writes")},
	{RULE_FACTS_HOLD, EVENT(CHECK_FAILS), INCIDENT("probe_failed")},
	{RULE_FACTS_HOLD, NO_MASTER | DEAFNESS | EVENT(CHANGES_REFUSED) | EVENT(SETTING_ARCHIVED),
	 INCIDENT("undo_not_seen")},

	{RULE_INTERVALS_HOLD, EVENT(CHECK_FAILS), METRIC("check_failed") " AND lo_us > 0"},

	/* The nodes may show an election up to a second after it. */
	{RULE_ELECTIONS_RECORDED, 0,
	 "gap JOIN done USING (trial_id) WHERE target <> 'none' AND since_us AND NOT is_noted AND "
	 "term_at(gap.base_us - 1e6) > coalesce(gap.term_after, term_at(min(since_us, last_seen_us "
	 "+ 6e6)))"},
	/* While a variant is applied, the change of the term is enough. */
	{RULE_ELECTIONS_RECORDED, 0, "gap WHERE since_us AND term_before > term_at(since_us)"},
	/* Of elections that follow each other between two polls, the term tells. */
	{RULE_ELECTIONS_RECORDED,
	 EVENT(STALL) | DEAFNESS | EVENT(USER_LOOKUP) | EVENT(LATE_ANSWERS),
	 ELECTION_WITHOUT_CHANGE " AND " HAS_LIVE_SURVIVOR},
	/* Late answers, or the crash of the last survivor, may hide the time without a master. If
	 * the same node wins again, no poll shows a change of master, but the trial counts the new
	 * term's master. */
	{RULE_ELECTIONS_RECORDED, EVENT(STALL) | DEAFNESS | EVENT(USER_LOOKUP),
	 ELECTION_WITHOUT_CHANGE " AND coalesce(masters, 0) + coalesce(masters_after, 0) = 0"},
	{RULE_FACTS_HOLD, EVENT(STALL) | DEAFNESS,
	 "gap WHERE target <> 'none' AND since_us AND is_noted AND "
	 "term_at(base_us + 20e6) = term_at(last_seen_us)"},
};

static void report_falsehood(sqlite3_stmt *row, void *arg)
{
	const struct falsehood *falsehood = arg;

	if (sim->tells_story)
		printf("trial %s: %s\n", evidence_text_at(row, 0), falsehood->sql);
	rules_require(false, falsehood->rule);
}

static void look_for(sqlite3 *db, const struct falsehood *falsehood)
{
	mem_auto char *sql = mem_printf("SELECT trial_id FROM world, %s", falsehood->sql);

	evidence_each_row(db, sql, report_falsehood, (void *)falsehood);
}

static void make_table(sqlite3 *db, const char *definition)
{
	mem_auto char *sql = mem_printf("CREATE TEMP TABLE %s", definition);

	evidence_each_row(db, sql, NULL, NULL);
}

static int count_shards(void)
{
	int n = 0;

	each_node (i)
		n += shards_are_on(i);
	return n;
}

static void make_tables(sqlite3 *db)
{
	const struct scenario *s = &sim->scenario;
	mem_auto char *world = mem_printf(
		"world AS SELECT '%s' AS target, %d AS n_nodes, %d AS n_shards, "
		"%d AS restarts, %d AS has_hooks, %d AS hides, %d AS is_timed, "
		"%d AS drains, %d AS lags, %d AS forbids_updates, %d AS is_early, %d AS applies",
		s->target, s->n_nodes, count_shards(), s->restarts_by_itself, s->pre_stop_us > 0,
		s->cut_hides_node, s->lasts_us > 0, s->drain_us > 0, s->most_lag_us > 0,
		s->forbids_updates, s->early_us > 0, s->study.kind != STUDY_SETTINGS);

	make_table(db, world);
	for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
		make_table(db, tables[i]);
}

void facts_check(sqlite3 *db)
{
	struct store *store = NULL;

	sqlite3_create_function(db, "split_text", 1, SQLITE_UTF8, &store, split_text, NULL, NULL);
	sqlite3_create_function(db, "was_master", 2, SQLITE_UTF8, NULL, was_master, NULL, NULL);
	sqlite3_create_function(db, "term_at", 1, SQLITE_UTF8, NULL, term_at, NULL, NULL);
	sqlite3_create_function(db, "visible_term_at", 1, SQLITE_UTF8, NULL, visible_term_at, NULL,
				NULL);
	sqlite3_create_function(db, "last_election_us", 1, SQLITE_UTF8, NULL, last_election_us,
				NULL, NULL);
	sqlite3_create_function(db, "has_exited", 3, SQLITE_UTF8, NULL, has_exited, NULL, NULL);
	sqlite3_create_function(db, "has_shards", 1, SQLITE_UTF8, NULL, has_shards, NULL, NULL);
	sqlite3_create_function(db, "n_in_zone", 2, SQLITE_UTF8, NULL, n_in_zone, NULL, NULL);
	make_tables(db);
	for (size_t i = 0; i < sizeof falsehoods / sizeof *falsehoods; i++)
		if (!(sim->happened & falsehoods[i].unless))
			look_for(db, &falsehoods[i]);
	store_close(store, &(struct err)ERR_INIT);
}
