/* The seeds that are studies of sizes: which size the cluster has, and the rules for its spares. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <string.h>

#define LOOK_AGAIN_US (500 * US_PER_MS)

/* ---- which size the cluster has ---- */

static int spare_rank(int node)
{
	const struct study_scenario *s = &sim->scenario.study;

	for (int i = 0; i < s->n_spares; i++)
		if (s->spares[i] == node)
			return i;
	return MAX_NODES;
}

bool sizes_leave_out(int size, int node)
{
	return spare_rank(node) < sim->scenario.n_eligible - size;
}

static bool is_present(int node)
{
	const struct node *n = &sim->world.nodes[node];

	return n->is_up && sim->world.state.lives[node] == n->life;
}

static bool has_members_and_voters_of(int size)
{
	voter_set voters = sim->world.state.voters;

	each_node (i) {
		bool votes = i < sim->scenario.n_eligible && voters & VOTER_BIT(i);

		if (sizes_leave_out(size, i) ? sim->world.state.lives[i] || votes : !is_present(i))
			return false;
	}
	return __builtin_popcount(voters) == ((size - 1) | 1);
}

bool sizes_is_in_force(int variant)
{
	return has_members_and_voters_of(sim->scenario.study.values[variant]);
}

void sizes_tick(void)
{
	each_node (i) {
		const struct node *n = &sim->world.nodes[i];

		if (n->is_stopped_spare)
			sim->world.hosts[i].is_awaited = true;
		else if (is_present(i) && !n->ends_us)
			sim->world.hosts[i].is_awaited = false;
	}
	if (sim->study.missed_spare &&
	    !sim->world.hosts[sim->events[EVENT_STOP_MISSES].node].is_awaited)
		sim->study.missed_spare = 0;
}

bool sizes_are_spares_back(void)
{
	each_node (i)
		if (sim->world.hosts[i].is_awaited)
			return false;
	return true;
}

bool sizes_has_stopped_spare(bool counts_ending)
{
	each_node (i)
		if (sim->world.nodes[i].is_stopped_spare &&
		    (counts_ending || !sim->world.nodes[i].ends_us))
			return true;
	return false;
}

/* ---- EVENT_SPARE_RESTARTED ---- */

bool sizes_find_spare_to_restart(struct event_state *event)
{
	int node = sim->scenario.study.spares[scenario_random_below(sim->scenario.study.n_spares)];

	if (sim->world.nodes[node].is_stopped_spare && !sim->world.nodes[node].is_up) {
		event->node = node;
		return true;
	}
	event->due_us = sim->world.now_us + LOOK_AGAIN_US;
	return false;
}

/* ---- EVENT_STOP_MISSES ---- */

/* The commands stay wrong until the node that they have hit is back. */
int sizes_misdirect(const char *verb, int node)
{
	struct event_state *event = &sim->events[EVENT_STOP_MISSES];

	if (sim->study.is_applying && str_same(verb, "stop") && events_take(EVENT_STOP_MISSES)) {
		do
			event->node = (int)scenario_random_below(sim->scenario.n_nodes);
		while (event->node == node || sim->world.hosts[event->node].is_awaited);
		sim->world.hosts[event->node].is_spare = sim->world.hosts[event->node].is_awaited =
			true;
		sim->study.missed_spare = node + 1;
	}
	return sim->study.missed_spare == node + 1 ? event->node : node;
}

/* ---- rules ---- */

void sizes_check_stop(int node)
{
	int size = sim->scenario.n_eligible - spare_rank(node);
	/* rules_check_fault knows how soon rejoin must have seen these. */
	bool may_have_changed = sim->happened & (EVENT(SECOND_CRASH) | EVENT(SPARE_RESTARTED));

	rules_require(sim->world.settings[0], RULE_CHANGES_NEED_LOCK);
	rules_require(!world_holds_data(node) && spare_rank(node) < MAX_NODES, RULE_RIGHT_NODE);
	rules_require(!sim->scenario.is_enrolled, RULE_NO_STOP_THAT_HARMS);
	rules_require(evidence_has_open_stop(node), RULE_SPARE_STOPS_SAFELY);
	rules_require(may_have_changed || has_members_and_voters_of(size), RULE_SPARE_STOPS_SAFELY);
}

static bool is_restart_only_trouble(void)
{
	return (sim->happened & ~HARMLESS_EVENTS) == EVENT(SPARE_RESTARTED) &&
	       sim->scenario.max_downtime_us != TIGHT_DOWNTIME_US;
}

void sizes_check_run(int exit_code)
{
	if (is_restart_only_trouble())
		rules_require(exit_code != EXIT_BAD_RESULT && exit_code != EXIT_UNHEALED,
			      RULE_RESTART_FAILS_NOTHING);
}

/* facts.c has made the table round. */
enum { TRIAL, SIZE, FAULT };
static const char trials_sql[] =
	"SELECT trial_id, master_eligible, coalesce(fault_us, min(issued_us)) FROM trial "
	"JOIN arm USING (arm_id) JOIN step USING (trial_id) LEFT JOIN round USING (trial_id) "
	"WHERE outcome IN ('recovered', 'no_reelection', 'no_rejoin') GROUP BY 1";
static const char failures_sql[] =
	"SELECT trial_id FROM trial WHERE outcome IN ('no_reelection', 'no_rejoin', 'disturbed') "
	"UNION SELECT trial_id FROM incident WHERE kind = 'unplanned'";

static void check_trial(sqlite3_stmt *row, void *unused)
{
	int variant = variants_in_force_at(sqlite3_column_int64(row, FAULT));
	bool holds = variant != NO_VARIANT &&
		     sim->scenario.study.values[variant] == sqlite3_column_int(row, SIZE);

	if (!holds && sim->tells_story)
		printf("trial %s: the size was not %s at %s us\n", evidence_text_at(row, TRIAL),
		       evidence_text_at(row, SIZE), evidence_text_at(row, FAULT));
	rules_require(holds, RULE_SIZE_IN_FORCE);
}

static void report_failure(sqlite3_stmt *row, void *unused)
{
	rules_require(false, RULE_RESTART_FAILS_NOTHING);
}

void sizes_check(sqlite3 *db)
{
	evidence_each_row(db, trials_sql, check_trial, NULL);
	if (is_restart_only_trouble())
		evidence_each_row(db, failures_sql, report_failure, NULL);
}
