/* Keeps the health that each node really had, and compares the stored time not green with it. */
#include "schema/types/interval.h"
#include "tests/sim/sim.h"
#include <stdio.h>
#include <string.h>

/* rejoin does not promise to see a change that is over again by the next poll. */
#define UNSEEN_US POLL_US

enum moment_kind health_of_view(const struct view *view)
{
	int n_of[N_COPY_STATES] = {0};

	if (view->master == NO_NODE || shards_are_red(view))
		return MOMENT_RED;
	shards_count(view, n_of);
	return n_of[COPY_UNASSIGNED] || n_of[COPY_INITIALIZING] ? MOMENT_YELLOW : MOMENT_GREEN;
}

enum { LO, HI, FAULT, END, BEFORE, SURVIVORS, HAS_FAILED_POLLS };
static const char trials_sql[] =
	"WITH survivor AS (SELECT trial_id, ordinal, name FROM trial t "
	"  JOIN node n USING (cluster_id) WHERE NOT EXISTS (SELECT * FROM step "
	"    WHERE trial_id = t.trial_id AND node_id = n.node_id AND issued_us)), "
	"fault AS (SELECT trial_id, min(issued_us) AS fault_us FROM step GROUP BY 1), "
	"poll AS (SELECT h.*, name, base_us + done_us AS at_us, fault_us FROM health_poll h "
	"  JOIN survivor s ON s.trial_id = h.trial_id AND ordinal = node "
	"  JOIN trial USING (trial_id) JOIN fault USING (trial_id)), "
	"first AS (SELECT trial_id, status, max(at_us) FROM poll "
	"  WHERE at_us <= fault_us AND status GROUP BY trial_id, node) "
	"SELECT lo_us, coalesce(hi_us, 1 << 62), fault_us, max(at_us - took_us), "
	"  (SELECT max(status) FROM first WHERE trial_id = poll.trial_id), "
	"  ',' || group_concat(DISTINCT name) || ',', min(status) = 0 "
	"FROM poll JOIN metric USING (trial_id) WHERE metric = 'not_green' GROUP BY trial_id";

static bool is_health(const struct moment *moment)
{
	return moment->kind >= MOMENT_RED && moment->kind <= MOMENT_GREEN;
}

/* True if the next change, or the end of the trial, may come before the node's next poll. */
static bool is_brief(const struct moment *change, int64_t end_us)
{
	const struct moment *end = sim->world.moments + sim->world.n_moments;

	for (const struct moment *next = change + 1;
	     next < end && next->us < change->us + UNSEEN_US; next++)
		if (is_health(next) && next->node == change->node)
			return true;
	return end_us < change->us + UNSEEN_US;
}

static bool is_survivor(sqlite3_stmt *row, int node)
{
	char name[16];

	snprintf(name, sizeof name, ",n%d,", node + 1);
	return strstr(evidence_text_at(row, SURVIVORS), name);
}

/* Returns for how long any survivor had worse health than before the fault. */
static int64_t true_time_us(sqlite3_stmt *row, bool is_brief_health_worse)
{
	const struct world *w = &sim->world;
	enum moment_kind before =
		sqlite3_column_int(row, BEFORE) == HEALTH_GREEN ? MOMENT_GREEN : MOMENT_YELLOW;
	int64_t at_us = sqlite3_column_int64(row, FAULT), end_us = sqlite3_column_int64(row, END);
	int64_t sum_us = 0;
	bool is_worse[MAX_NODES] = {false};
	int n_worse = 0;

	for (int i = 0; i < w->n_moments && w->moments[i].us < end_us; i++) {
		const struct moment *change = &w->moments[i];

		if (!is_health(change) || !is_survivor(row, change->node))
			continue;
		if (change->us > at_us) {
			sum_us += n_worse ? change->us - at_us : 0;
			at_us = change->us;
		}
		n_worse -= is_worse[change->node];
		is_worse[change->node] =
			is_brief(change, end_us) ? is_brief_health_worse : change->kind < before;
		n_worse += is_worse[change->node];
	}
	return sum_us + (n_worse ? end_us - at_us : 0);
}

static void check_trial(sqlite3_stmt *row, void *unused)
{
	int64_t least_us = true_time_us(row, false), most_us = true_time_us(row, true);
	bool holds = sqlite3_column_int64(row, LO) <= most_us + SLACK_US;

	/* The health of a survivor does not count while it does not respond. */
	if (!sqlite3_column_int(row, HAS_FAILED_POLLS))
		holds &= sqlite3_column_int64(row, HI) >= least_us - SLACK_US;
	if (!holds && sim->tells_story)
		printf("not_green after the fault at %s us: %s to %s us, but really %lld to %lld\n",
		       evidence_text_at(row, FAULT), evidence_text_at(row, LO),
		       evidence_text_at(row, HI), (long long)least_us, (long long)most_us);
	rules_require(holds, RULE_INTERVALS_HOLD);
}

void health_check(sqlite3 *db)
{
	evidence_each_row(db, trials_sql, check_trial, NULL);
}
