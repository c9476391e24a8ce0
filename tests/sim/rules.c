/* Compares what rejoin does with what really happened. The rules come from its promises, not from
 * its code. Where rejoin needs time to notice something, the allowance follows from the plan's
 * periods. */
#include "tests/sim/script.h"
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define GUARD_US (3 * US_PER_S)	      /* The guard is asked every 2 s. */
#define CHECK_US (1500 * US_PER_MS)   /* The check runs every second. */
#define ROUND_US (100 * US_PER_MS)    /* Commands within this time belong to one fault. */
#define OUTAGE_US (25 * US_PER_S)     /* A fault of a given length takes 20 s at most. */
#define LONG_OUTAGE_US (5 * US_PER_S) /* No election takes that long. */

static const char *const promises[N_RULES] = {
	[RULE_ENDS] = "every command ends in time, with a documented exit code",
	[RULE_NOTHING_LEFT] =
		"no node is left away, and nothing of rejoin stays in the cluster unnamed",
	[RULE_HEAL_TELLS_TRUTH] = "heal only succeeds once every node is back",
	[RULE_UNDO_COMES_FIRST] = "an undo waits for nothing that it does not need",
	[RULE_NO_STOP_AFTER_SIGNAL] = "nothing is stopped after a signal or the guard's no",
	[RULE_NO_STOP_UNLESS_WHOLE] = "nothing is stopped while another node is away",
	[RULE_NO_STOP_WHILE_CHECK_FAILS] = "nothing is stopped while a required check fails",
	[RULE_NO_STOP_AFTER_HARM] = "nothing is stopped after writes or a shard copy were lost",
	[RULE_RIGHT_NODE] = "the nodes that are taken are those that the plan means",
	[RULE_PLAN_IS_DONE] = "the plan is carried out: each trial once, and as the plan says",
	[RULE_WATCH_TOUCHES_NOTHING] = "a watch touches nothing",
	[RULE_SOUND_PASSES] = "a sound cluster passes",
	[RULE_HARM_FAILS] = "a harmed cluster does not pass",
	[RULE_ONE_VERDICT] = "exit code, summary and gate agree",
	[RULE_INTERVALS_HOLD] = "every stored interval contains the true moment",
	[RULE_CAUSES_HOLD] = "every cause that is stated is true",
	[RULE_FACTS_HOLD] = "masters, losses, steps and incidents are recorded as they were",
	[RULE_VERIFIES] = "the recording verifies",
};

void rules_require(bool holds, enum rule rule)
{
	const struct scenario *s = &sim->scenario;
	str_auto struct str what = STR_INIT;

	if (holds || sim->is_broken[rule])
		return;
	if (script && rule != RULE_ENDS && rule != RULE_VERIFIES && rule != RULE_INTERVALS_HOLD)
		return;
	sim->is_broken[rule] = true;
	str_addf(&what, "%s, %s", s->fault, s->target);
	for (int i = 0; i < N_EVENTS; i++)
		if (sim->happened & 1U << i)
			str_addf(&what, ", %s", event_names[i]);
	/* Rules break inside the verbs, too, whose stdout is output.c's. */
	dprintf(STDOUT_FILENO, "seed %" PRIu64 " (%s) breaks: %s\n", s->seed, what.s,
		promises[rule]);
}

/* ---- while rejoin runs ---- */

/* A node whose stop is under way cannot be started yet. */
static bool is_target_held_down(void)
{
	each_node (i)
		if (sim->world.nodes[i].is_taken && !sim->world.nodes[i].ends_us)
			return true;
	return false;
}

void rules_check_tick(void)
{
	const struct world *w = &sim->world;
	/* Until a change is accepted, an outage is part of the time that the trial measures. */
	bool is_unplanned = events_has_lasted(EVENT_SECOND_CRASH, 0) ||
			    (events_has_lasted(EVENT_OUTAGE, 0) && !sim->has_refused_change);
	bool is_hindered = sim->happened & (COMMAND_TROUBLES | EVENT(STALL));

	if (!is_unplanned || is_hindered || w->state.master != NO_NODE || !is_target_held_down())
		sim->held_down_us = 0;
	else if (!sim->held_down_us)
		sim->held_down_us = w->now_us;
	if (sim->held_down_us)
		rules_require(!world_has_come(sim->held_down_us + OUTAGE_US),
			      RULE_UNDO_COMES_FIRST);
	/* A collector that stands still cannot see it. */
	if (!(sim->happened & EVENT(STALL)))
		sim->had_long_outage |= events_has_lasted(EVENT_OUTAGE, LONG_OUTAGE_US);
}

/* Returns how long it may take rejoin to see what a node shows. */
static int64_t notice_us(void)
{
	/* One late answer may be on its way, and the next poll's is late, too. */
	if (sim->happened & EVENT(LATE_ANSWERS))
		return POLL_US + 2 * LATE_ANSWER_US;
	return POLL_US + (sim->happened & EVENT(SLOW_ANSWERS) ? US_PER_S : 0);
}

/* Only a cascade takes a node while others are away by plan. A handover has just deposed the
 * master, but all nodes are there. */
static bool is_another_node_away(void)
{
	const struct world *w = &sim->world;

	/* Only the others tell of a node that rejoin does not poll. */
	if (events_has_lasted(EVENT_SECOND_CRASH, 0))
		return events_has_lasted(EVENT_SECOND_CRASH,
					 notice_us() + sim->scenario.most_lag_us);
	if (str_same(sim->scenario.target, "cascade") || w->now_us - sim->last_fault_us < ROUND_US)
		return false;
	each_node (i)
		if (w->nodes[i].is_taken || w->state.lives[i] != w->nodes[i].life)
			return true;
	return false;
}

void rules_check_fault(void)
{
	bool has_lost_writes = sim->has_lost_writes && events_has_lasted(EVENT_WRITES_LOST, 0);

	rules_require(!events_has_lasted(EVENT_SIGNAL, ROUND_US), RULE_NO_STOP_AFTER_SIGNAL);
	rules_require(!events_has_lasted(EVENT_GUARD, GUARD_US), RULE_NO_STOP_AFTER_SIGNAL);
	rules_require(!is_another_node_away(), RULE_NO_STOP_UNLESS_WHOLE);
	rules_require(!events_has_lasted(EVENT_CHECK_FAILS, CHECK_US),
		      RULE_NO_STOP_WHILE_CHECK_FAILS);
	/* A node of a cascade may restart by itself, and has not joined yet. */
	if (!str_same(sim->scenario.target, "cascade"))
		rules_require(!sim->world.n_copies_lost, RULE_NO_STOP_AFTER_HARM);
	rules_require(!has_lost_writes, RULE_NO_STOP_AFTER_HARM);
}

/* After any event but a harmless one, the cluster may need all its nodes at once. */
void rules_check_start(void)
{
	if (!sim->scenario.returns_one_by_one || sim->happened & ~HARMLESS_EVENTS ||
	    sim->scenario.max_downtime_us == TIGHT_DOWNTIME_US)
		return;
	each_node (i)
		rules_require(!sim->world.nodes[i].is_up || world_listens(i), RULE_PLAN_IS_DONE);
}

/* ---- after a command ---- */

static bool is_cluster_clean(void)
{
	return !sim->world.state.excluded && !sim->world.settings[0];
}

static bool was_cluster_harmed(void)
{
	if (sim->has_lost_writes || sim->world.n_copies_lost)
		return true;
	if (sim->has_refused_change && events_has_lasted(EVENT_CHANGES_REFUSED, 0))
		return true;
	/* A plan that takes the quorum expects no master. */
	return sim->had_long_outage && !str_same(sim->scenario.target, "majority") &&
	       !str_same(sim->scenario.target, "half") && !str_same(sim->scenario.target, "2");
}

static bool must_pass(bool is_resumed)
{
	event_set allowed = HARMLESS_EVENTS | (is_resumed ? INTERRUPTIONS : 0);

	return !(sim->happened & ~allowed) && sim->scenario.max_downtime_us != TIGHT_DOWNTIME_US;
}

void rules_check_run(int exit_code, bool is_resumed)
{
	rules_require(!world_has_taken_node() || sim->scenario.restarts_by_itself,
		      RULE_NOTHING_LEFT);
	rules_require(!sim->world.state.excluded || exit_code == EXIT_UNHEALED, RULE_NOTHING_LEFT);
	rules_require(exit_code || is_cluster_clean() || sim->has_named_mark, RULE_NOTHING_LEFT);
	rules_require(exit_code || is_resumed || !was_cluster_harmed(), RULE_HARM_FAILS);
	rules_require(exit_code == 0 || !must_pass(is_resumed), RULE_SOUND_PASSES);
}

/* The master has crashed before rejoin touched any node, and has no successor yet. */
static bool has_crash_taken_master(void)
{
	return sim->happened & EVENT(SECOND_CRASH) && sim->world.state.master == NO_NODE &&
	       !sim->last_fault_us;
}

void rules_check_heal(int exit_code)
{
	if (exit_code || scenario_is_watch())
		return;
	each_node (i) {
		/* The operator has only just started it. */
		if (sim->happened & EVENT(SECOND_CRASH) &&
		    i == sim->events[EVENT_SECOND_CRASH].node)
			continue;
		/* If that crash has cost the master, nobody is a member until the next election. */
		rules_require(!sim->world.nodes[i].is_taken &&
				      (world_is_member(i) || has_crash_taken_master()),
			      RULE_HEAL_TELLS_TRUTH);
	}
	rules_require(is_cluster_clean(), RULE_NOTHING_LEFT);
}

/* A run that limits.max_downtime ends early exits with 1 although nothing has failed, and its gate
 * is undecided. */
void rules_check_gate(int run_code, bool has_failed, int gate_code)
{
	rules_require(has_failed == (gate_code == EXIT_BAD_RESULT), RULE_ONE_VERDICT);
	rules_require((run_code == 0) == (gate_code == 0), RULE_ONE_VERDICT);
}
