/* The seeds with factors.until: what hinders their rebuilds, and the rules for the wait. */
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

/* docs/troubleshooting.md promises these times. */
#define STUCK_US (90 * US_PER_S)
#define RED_US (5 * US_PER_S)
#define LOOK_US (10 * US_PER_S)

const char *const rebuilds_end_names[] = {"rebuilt", "cut short", "stuck",    "others stuck",
					  "red",     "full disk", "too slow", NULL};

/* ---- obstacles ---- */

#define RATE "indices.recovery.max_bytes_per_sec="

static const struct obstacle {
	void (*describe)(char *line);
	const char *begin, *end;
	bool names_victim; /* at the end of begin */
} obstacles[N_REBUILD_ENDS] = {
	[END_STUCK] = {layout_describe_index, "shop routing.allocation.require._name=nowhere",
		       "shop routing.allocation.require._name=", false},
	[END_OTHERS_STUCK] = {layout_describe_index,
			      "late 0 ? number_of_replicas=20 routing.allocation.exclude._name=",
			      "late deleted", true},
	[END_RED] = {layout_describe_index, "late 0 ", "late deleted", true},
	[END_FULL_DISK] = {layout_describe_nodes, "* other=95", "* other=0", false},
	[END_TOO_SLOW] = {layout_describe_setting, RATE "10kb", RATE "40mb", false},
};

/* It begins while a node is kept down, and ends when that node is started. */
static void tick_obstacle(void)
{
	const struct obstacle *obstacle = &obstacles[sim->scenario.obstacle];
	struct rebuild_truth *truth = &sim->rebuild;
	str_auto struct str line = STR_INIT;

	if (!obstacle->describe || truth->has_obstacle == world_has_held_node())
		return;
	if (!truth->has_obstacle &&
	    (sim->happened & EVENT(OBSTACLE) ||
	     !world_has_come(sim->last_fault_us + sim->scenario.obstacle_us)))
		return;
	truth->has_obstacle = !truth->has_obstacle;
	str_add(&line, truth->has_obstacle ? obstacle->begin : obstacle->end);
	if (truth->has_obstacle && obstacle->names_victim)
		str_addf(&line, "n%d", truth->victim + 1);
	events_count_as(EVENT_OBSTACLE);
	world_note(line.s, NO_NODE);
	obstacle->describe(line.s);
}

/* ---- the reasons to give up ---- */

static void note_since(int64_t *since_us, bool is_true)
{
	if (!is_true)
		*since_us = 0;
	else if (!*since_us)
		*since_us = sim->world.now_us;
}

static bool has_lasted(int64_t since_us, int64_t us)
{
	return since_us && world_has_come(since_us + us);
}

static bool is_copying_to(int node)
{
	each_recovery (recovery)
		if (recovery->bytes > 0 && (node == NO_NODE || recovery->node == node))
			return true;
	return false;
}

static bool had_copy_on_victim(int index)
{
	each_routed_shard (shard)
		if (shard->index == index && shard->stale & NODE_BIT(sim->rebuild.victim))
			return true;
	return false;
}

static bool has_refused_copy(bool of_victim)
{
	each_routed_shard (shard)
		if (shard->n_missing && had_copy_on_victim(shard->index) == of_victim &&
		    !routing_has_node_for(shard))
			return true;
	return false;
}

static bool has_lost_shard(void)
{
	each_routed_shard (shard)
		if (!shard->started && shard->stale)
			return true;
	return false;
}

static bool has_full_disk(bool must_receive)
{
	each_node (i)
		if ((!must_receive || is_copying_to(i)) &&
		    routing_due_share(i) >= sim->routing.flood_share)
			return true;
	return false;
}

/* Returns when a survivor first showed that the last victim's shards were rebuilt; 0: none has. */
static int64_t rebuilt_us(void)
{
	const struct world *w = &sim->world;
	int64_t us = 0;

	for (int i = w->n_moments - 1; i >= 0 && w->moments[i].us >= sim->rebuild.fault_us; i--)
		if (w->moments[i].kind == MOMENT_REBUILT)
			us = w->moments[i].us;
	return us;
}

static bool is_long_red(void)
{
	return has_lasted(sim->rebuild.red_us, RED_US);
}

/* A recovery may begin and end between two looks, and one of an empty shard usually does. */
static enum rebuild_end find_end(void)
{
	const struct rebuild_truth *truth = &sim->rebuild;
	int64_t limit_us = truth->fault_us + sim->scenario.rebuild_limit_us;
	bool is_idle = has_lasted(truth->uncopied_us, STUCK_US - LOOK_US);

	if (is_long_red() && has_lost_shard())
		return END_RED;
	if (has_full_disk(false))
		return END_FULL_DISK;
	if (is_long_red())
		return END_OTHERS_STUCK;
	if (is_idle && has_refused_copy(true))
		return END_STUCK;
	if (world_has_come(limit_us - POLL_US) &&
	    (!rebuilt_us() || rebuilt_us() > limit_us - LOOK_US))
		return END_TOO_SLOW;
	if (is_idle && has_refused_copy(false))
		return END_OTHERS_STUCK;
	return rebuilt_us() ? END_REBUILT : END_CUT_SHORT;
}

static bool is_overdue(void)
{
	const struct rebuild_truth *truth = &sim->rebuild;
	int64_t notice_us = 5 * POLL_US + sim->scenario.most_lag_us;

	/* A look has up to five requests, one after another. */
	if (sim->happened & EVENT(SLOW_ANSWERS))
		notice_us += 5 * POLL_US;
	/* The time counts anew if a node has lost its master meanwhile. */
	if (has_lasted(truth->red_us, RED_US + notice_us) && !(sim->happened & EVENT(BLINK)))
		return true;
	if (has_lasted(truth->full_us, LOOK_US + notice_us))
		return true;
	/* One look finds the cluster idle, and another that the time is over. */
	if (has_lasted(truth->stuck_us, STUCK_US + 2 * LOOK_US + notice_us))
		return true;
	return has_lasted(truth->fault_us, sim->scenario.rebuild_limit_us + notice_us);
}

void rebuilds_tick(void)
{
	struct rebuild_truth *truth = &sim->rebuild;
	const struct view *state = &sim->world.state;
	bool is_away = truth->is_waiting && !state->lives[truth->victim];

	tick_obstacle();
	if (state->shards.n_unassigned && world_has_allocation_off())
		events_count_as(EVENT_OBSTACLE);
	note_since(&truth->red_us, state->master != NO_NODE && state->shards.n_red);
	note_since(&truth->uncopied_us, !is_copying_to(NO_NODE));
	note_since(&truth->full_us, is_away && has_full_disk(true));
	note_since(&truth->stuck_us, is_away && !sim->routing.n_recoveries &&
					     (has_refused_copy(true) || has_refused_copy(false)));
	note_since(&truth->away_us, is_away);
	if (truth->n_waits && !truth->is_waiting && sim->routing.n_recoveries)
		truth->waits[truth->n_waits - 1].recovering_us = sim->world.now_us;
	/* Until then, rejoin may still wait for its command, or time the election. */
	if (has_lasted(truth->away_us, LOOK_US + sim->scenario.late_us) &&
	    rules_is_undo_up_to_rejoin() && !rebuilt_us())
		rules_require(!is_overdue(), RULE_GIVES_UP_PROMPTLY);
}

/* ---- the beginning and the end of a wait ---- */

static bool is_right_node(int node)
{
	int master = sim->world.state.master;

	if (sim->scenario.named_node)
		return node == sim->scenario.named_node - 1;
	/* Another node may be lost so shortly before the fault that no poll shows it. */
	if (sim->happened & EVENT(SECOND_CRASH))
		return true;
	each_node (i)
		if (i != master && routing_held_bytes(i) > routing_held_bytes(node) + 1)
			return false;
	return node != master;
}

void rebuilds_check_fault(int node)
{
	struct rebuild_truth *truth = &sim->rebuild;

	if (truth->is_waiting)
		return; /* rejoin repeats its command. */
	rules_require(is_right_node(node), RULE_RIGHT_NODE);
	if (truth->fault_us)
		rules_require(!is_copying_to(truth->victim) &&
				      !sim->routing.nodes[truth->victim].n_owed,
			      RULE_NO_STOP_ON_WAY_BACK);
	truth->is_waiting = true;
	truth->victim = node;
	truth->fault_us = sim->world.now_us;
}

void rebuilds_note_undo(void)
{
	struct rebuild_truth *truth = &sim->rebuild;
	enum rebuild_end end;

	if (!truth->is_waiting)
		return;
	end = find_end();
	truth->is_waiting = false;
	if (truth->n_waits == MAX_WAITS)
		abort();
	truth->waits[truth->n_waits++] = (struct rebuild_wait){
		.end_us = sim->world.now_us,
		.end = end,
		/* Full disks also keep a new index red, and rejoin may notice either first. */
		.were_others_stuck =
			end == END_OTHERS_STUCK || (end == END_FULL_DISK && is_long_red()),
		.was_rebuilt = rebuilt_us(),
		.was_seen_rebuilt = end == END_REBUILT && !(sim->happened & ~HARMLESS_EVENTS)};
}

/* ---- the recording ---- */

enum { BASE, END, IS_RECOVERED, IS_GIVEN_UP, BLAMES_OTHERS, IS_RECOVERING, HAS_TIME, IS_LAST };
static const char trials_sql[] =
	"SELECT base_us, end_us, outcome = 'recovered', "
	"  trial_id IN (SELECT trial_id FROM incident WHERE kind = 'not_rebuilt'), "
	"  trial_id IN (SELECT trial_id FROM incident WHERE kind = 'other_shards_stuck'), "
	"  trial_id IN (SELECT trial_id FROM incident WHERE kind = 'still_recovering'), "
	"  trial_id IN (SELECT trial_id FROM metric WHERE metric = 'rebuild' AND hi_us), "
	"  NOT EXISTS (SELECT * FROM trial later WHERE later.trial_id > t.trial_id AND "
	"    (later.position = t.position OR later.session_id = t.session_id)) FROM trial t";

static void check_wait(sqlite3_stmt *row, const struct rebuild_wait *wait)
{
	bool has_time = sqlite3_column_int(row, HAS_TIME);
	bool is_upset = sim->happened & ~(HARMLESS_EVENTS | EVENT(OBSTACLE));

	if (sqlite3_column_int(row, IS_RECOVERING))
		rules_require(wait->recovering_us + LOOK_US >= sqlite3_column_int64(row, END),
			      RULE_FACTS_HOLD);
	if (sqlite3_column_int(row, IS_GIVEN_UP)) {
		rules_require(wait->end >= END_STUCK && wait->end != END_OTHERS_STUCK,
			      RULE_CAUSES_HOLD);
		rules_require(!has_time && sim->last_exit_code, RULE_HARM_FAILS);
		rules_require(sqlite3_column_int(row, IS_LAST), RULE_PLAN_IS_DONE);
	} else if (sqlite3_column_int(row, BLAMES_OTHERS)) {
		rules_require(wait->were_others_stuck && !has_time, RULE_CAUSES_HOLD);
	} else if (sqlite3_column_int(row, IS_RECOVERED) || !is_upset) {
		rules_require(wait->was_rebuilt && has_time, RULE_AWAY_UNTIL_REBUILT);
	}
}

static void check_trial(sqlite3_stmt *row, void *unused)
{
	for (int i = 0; i < sim->rebuild.n_waits; i++) {
		const struct rebuild_wait *wait = &sim->rebuild.waits[i];

		if (wait->end_us >= sqlite3_column_int64(row, BASE) &&
		    wait->end_us <= sqlite3_column_int64(row, END))
			check_wait(row, wait);
	}
}

static void read_count(sqlite3_stmt *row, void *ret_n)
{
	*(int *)ret_n = sqlite3_column_int(row, 0);
}

static int count_rows(sqlite3 *db, const char *from)
{
	mem_auto char *sql = mem_printf("SELECT count(*) FROM %s", from);
	int n = 0;

	evidence_each_row(db, sql, read_count, &n);
	return n;
}

/* The times of a killed trial end at its beginning, so check_trial does not find its wait. */
static void check_times_are_kept(sqlite3 *db)
{
	int n_seen = 0;

	for (int i = 0; i < sim->rebuild.n_waits; i++)
		n_seen += sim->rebuild.waits[i].was_seen_rebuilt;
	rules_require(count_rows(db, "v_rebuild WHERE rebuild_s OR trial_id IN (SELECT trial_id "
				     "FROM incident WHERE kind = 'rebuilt')") >= n_seen,
		      RULE_REBUILD_IS_KEPT);
}

void rebuilds_check(sqlite3 *db)
{
	check_times_are_kept(db);
	evidence_each_row(db, trials_sql, check_trial, NULL);
}
