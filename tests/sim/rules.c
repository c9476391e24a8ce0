/* Compares what rejoin does with what really happened. The rules come from its promises, not from
 * its code. Where rejoin needs time to notice something, the allowance follows from the plan's
 * periods. */
#include "collector/trial/state.h"
#include "tests/sim/script.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#define FRESH_US (200 * US_PER_MS)    /* from the last question to the stop */
#define CHECK_US (1500 * US_PER_MS)   /* The check runs every second. */
#define ROUND_US (100 * US_PER_MS)    /* Commands within this time belong to one fault. */
#define OUTAGE_US (25 * US_PER_S)     /* A fault of a given length takes 20 s at most. */
#define LONG_OUTAGE_US (5 * US_PER_S) /* No election takes that long. */
/* Red health counts after 2 s, and the polls need time to show its beginning and its end. */
#define RED_SEEN_US (5 * US_PER_S)
/* A removal counts after 3 s, and a node may show it late. */
#define DROPOUT_SEEN_US (6 * US_PER_S)
/* rejoin waits for pause.hold, for limits.quorum_loss, and for 3 s of silence, but for no more. */
#define IDLE_US (12 * US_PER_S)
/* These keep rejoin from seeing the cluster in time. */
#define BLINDING_EVENTS                                                                            \
	(EVENT(STALL) | EVENT(LATE_ANSWERS) | EVENT(USER_LOOKUP) | EVENT(API_UNREADABLE) |         \
	 NETWORK_GAPS)

static const char *const promises[N_RULES] = {
	[RULE_ENDS] = "every command ends in time, with a documented exit code",
	[RULE_NOTHING_LEFT] =
		"no node is left away, and nothing of rejoin stays in the cluster unnamed",
	[RULE_HEAL_TELLS_TRUTH] = "heal only succeeds once every node is back",
	[RULE_UNDO_COMES_FIRST] = "an undo waits for nothing that it does not need",
	[RULE_AWAY_NO_LONGER] = "a node is away no longer than the plan needs",
	[RULE_AWAY_UNTIL_REBUILT] =
		"a node stays down until its shards are rebuilt, and that is timed",
	[RULE_GIVES_UP_PROMPTLY] = "a rebuild that cannot finish is given up promptly",
	[RULE_NO_STOP_ON_WAY_BACK] = "nothing is stopped while shards move back to the last node",
	[RULE_REBUILD_IS_KEPT] = "a rebuild that was seen to finish keeps its time",
	[RULE_GAP_FAILS_NOTHING] =
		"a gap in rejoin's own network is reported, and fails no cluster",
	[RULE_NO_STOP_AFTER_SIGNAL] = "nothing is stopped after a signal or the guard's no",
	[RULE_NO_STOP_UNLESS_WHOLE] = "nothing is stopped while another node is away",
	[RULE_NO_STOP_UNLESS_READY] = "nothing is stopped before clients can use the last node",
	[RULE_NO_STOP_THAT_HARMS] =
		"nothing is stopped that would spoil a snapshot or a shard, or not come back",
	[RULE_NO_STOP_WHILE_CHECK_FAILS] = "nothing is stopped while a required check fails",
	[RULE_NO_STOP_AFTER_HARM] = "nothing is stopped after writes or a shard copy were lost",
	[RULE_RUNBOOK] = "before_stop precedes each stop, and after_rejoin always follows it",
	[RULE_VARIANT_IN_FORCE] = "a trial only counts for a variant that was in force",
	[RULE_STUDY_RESTORES] = "a study ends restored, or else locked with exit code 5",
	[RULE_HOOK_BEGINS_SAFELY] =
		"a hook begins only on a whole cluster, alone, and if nobody has said no",
	[RULE_HOOK_DOES_NO_HARM] = "no hook begins when a stop of any node would do harm",
	[RULE_NO_NEEDLESS_BASELINE] =
		"a baseline that has failed and changed nothing is not repeated",
	[RULE_HOOKS_REACH_THEIR_PODS] =
		"hooks and checks get the context and namespace of the pods",
	[RULE_HOOK_IS_NOT_CUT_OFF] = "hooks.apply and hooks.restore are never cut off",
	[RULE_CHANGES_NEED_LOCK] = "a study changes nothing without the lock",
	[RULE_FOREIGN_VALUE_STAYS] = "a value that somebody else has set is not overwritten",
	[RULE_SIZE_IN_FORCE] = "a trial only counts if it had the members and voters of its size",
	[RULE_SPARE_STOPS_SAFELY] =
		"a spare is only stopped with its step on disk, and once the last size is reached",
	[RULE_RESTART_FAILS_NOTHING] = "a spare that a supervisor restarts fails no cluster",
	[RULE_RIGHT_NODE] = "the nodes that are taken are those that the plan means",
	[RULE_PLAN_IS_DONE] = "the plan is carried out: each trial once, and as the plan says",
	[RULE_WATCH_TOUCHES_NOTHING] = "a watch touches nothing",
	[RULE_SOUND_PASSES] = "a sound cluster passes",
	[RULE_HARM_FAILS] = "a harmed cluster does not pass",
	[RULE_LATE_NODE_FAILS] = "a drill never passes after a node has missed limits.rejoin",
	[RULE_RED_FAILS] = "no drill passes with red health that its plan does not accept",
	[RULE_DROPOUT_FAILS] = "a node that drops out ends the drill, even if it returns",
	[RULE_BLOCK_OUTLASTS_FAULT] = "a block only expires if rejoin cannot remove it",
	[RULE_MISSED_RTO_FAILS] = "a drill that has missed its RTO does not pass",
	[RULE_ONE_VERDICT] = "exit code, summary and gate agree",
	[RULE_INTERVALS_HOLD] = "every stored interval contains the true moment",
	[RULE_INTERVALS_NARROW] = "an undisturbed trial is timed as exactly as the polls allow",
	[RULE_NO_NEEDLESS_UPDATE] = "the old master only gets updates if the polls leave a doubt",
	[RULE_CAUSES_HOLD] = "every cause that is stated is true",
	[RULE_FACTS_HOLD] = "masters, losses, steps and incidents are recorded as they were",
	[RULE_ELECTIONS_RECORDED] = "every election is recorded",
	[RULE_NO_SECRET] = "no secret is printed or stored",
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
	str_addf(&what, "%s, %s", scenario_drivers[s->platform], s->fault);
	if (s->other_fault)
		str_addf(&what, " and %s", s->other_fault);
	str_addf(&what, ", %s", s->target);
	if (scenario_is_study())
		str_addf(&what, ", %s", variants_kinds[s->study.kind]);
	for (int i = 0; i < N_EVENTS; i++)
		if (sim->happened & EVENT_BIT(i))
			str_addf(&what, ", %s", event_names[i]);
	/* Rules break inside the verbs, too, whose stdout is output.c's. */
	dprintf(STDOUT_FILENO, "seed %" PRIu64 " (%s) breaks: %s\n", s->seed, what.s,
		promises[rule]);
}

/* ---- while rejoin runs ---- */

bool rules_is_undo_up_to_rejoin(void)
{
	return !sim->scenario.restarts_by_itself &&
	       !(sim->happened &
		 (BLINDING_EVENTS | COMMAND_TROUBLES | EVENT(KILL) | EVENT(DEAF_NODE)));
}

void rules_note_verb(void)
{
	sim->leaderless_before_us = sim->world.leaderless_us;
	sim->is_undoing = false;
	sim->rebuild.is_waiting = sim->had_dropout = false;
	sim->dropped_out_us = 0;
	sim->verb_us = sim->world.now_us;
	variants_note_verb();
}

void rules_note_start(int node)
{
	if (!sim->world.hosts[node].told_us && !sim->world.hosts[node].is_spare)
		sim->world.hosts[node].told_us = sim->world.now_us;
}

void rules_note_aim(int aim)
{
	if (aim == AIM_TRIAL_END) {
		sim->is_undoing = false;
		variants_note_trial_end();
	}
	if (aim != TRIAL_HEAL)
		return;
	sim->is_undoing = true;
	rebuilds_note_undo();
	each_node (i) {
		sim->world.hosts[i].told_us = 0;
		/* Such a node gets no start. rejoin just begins to wait, at once or in its turn. */
		if (sim->scenario.restarts_by_itself && !sim->scenario.returns_one_by_one &&
		    sim->world.nodes[i].life > 1 && !platform_failure(true))
			rules_note_start(i);
	}
}

/* After a gap, the polls need some seconds to be believed. */
static bool may_gap_hide_cluster(void)
{
	for (enum event event = 0; event < N_EVENTS; event++) {
		const struct event_state *gap = &sim->events[event];

		if (sim->happened & NETWORK_GAPS & EVENT_BIT(event) &&
		    sim->world.now_us < gap->began_us + gap->length_us + IDLE_US)
			return true;
	}
	return false;
}

/* The limit counts from the start of the last target. */
static void note_late_node(void)
{
	struct world *w = &sim->world;
	int64_t told_us = 0;

	if (!sim->is_undoing || world_has_taken_node() || sim->happened & EVENT(STALL))
		return;
	each_node (i) {
		if (world_is_listed(i))
			w->hosts[i].told_us = 0;
		told_us = MAX(told_us, w->hosts[i].told_us);
	}
	if (may_gap_hide_cluster())
		return;
	if (told_us && world_has_come(told_us + sim->scenario.rejoin_limit_us + 2 * POLL_US))
		sim->had_late_node = true;
}

/* Each trial's polls see the loss a little late. The undo needs two logins. */
static void check_max_downtime(void)
{
	const struct scenario *s = &sim->scenario;
	const struct world *w = &sim->world;
	int64_t used_us = w->leaderless_us - sim->leaderless_before_us;
	bool is_overdue = s->max_downtime_us && used_us > s->max_downtime_us + IDLE_US / 2 &&
			  w->state.master == NO_NODE;

	if (!is_overdue || !world_has_held_node() || !rules_is_undo_up_to_rejoin())
		sim->overdue_us = 0;
	else if (!sim->overdue_us)
		sim->overdue_us = w->now_us;
	if (sim->overdue_us)
		rules_require(!world_has_come(sim->overdue_us + IDLE_US / 2 + 3 * s->login_us),
			      RULE_AWAY_NO_LONGER);
}

/* Returns how long it may take rejoin to see what a node shows. */
static int64_t notice_us(void)
{
	/* One late answer may be on its way, and the next poll's is late, too. */
	if (sim->happened & EVENT(LATE_ANSWERS))
		return POLL_US + 2 * LATE_ANSWER_US;
	return POLL_US + (sim->happened & EVENT(SLOW_ANSWERS) ? US_PER_S : 0);
}

/* rejoin cannot tell an outage from the effect of a fault if it began just before that fault. */
static bool has_outage_lasted(int64_t length_us)
{
	int64_t lead_us = sim->last_fault_us - sim->events[EVENT_OUTAGE].began_us;

	if (lead_us >= 0 && lead_us < notice_us() - POLL_US + FRESH_US)
		return false;
	return events_has_lasted(EVENT_OUTAGE, length_us);
}

/* rejoin polls for as long as it has a node away. */
static void note_red_health(void)
{
	const struct world *w = &sim->world;
	bool is_unaccepted = sim->scenario.minds_red && !sim->scenario.accepts_extra_indices &&
			     shards_are_red(&w->state) && !(sim->happened & EVENT(OPENING_INDEX));

	if (!is_unaccepted || w->state.master == NO_NODE || !world_has_held_node() ||
	    sim->happened & (BLINDING_EVENTS | EVENT(KILL))) {
		sim->red_since_us = 0;
		return;
	}
	if (!sim->red_since_us)
		sim->red_since_us = w->now_us;
	sim->had_unaccepted_red |= world_has_come(sim->red_since_us + RED_SEEN_US);
}

static bool may_hook_take_nodes(void)
{
	return sim->scenario.hook_us || sim->scenario.hook_restarts_node ||
	       scenario_has_variant_hooks();
}

/* A dropout counts from the run's first change on. The fault of a trial may explain it. */
static void note_dropout(void)
{
	const struct event_state *hang = &sim->events[EVENT_HANG];
	const struct world *w = &sim->world;

	if (!events_has_lasted(EVENT_HANG, 0) || w->state.master == NO_NODE ||
	    w->state.lives[hang->node] || world_has_taken_node() ||
	    w->hosts[hang->node].is_awaited) {
		sim->dropped_out_us = 0;
		return;
	}
	if (sim->last_fault_us < sim->verb_us || may_hook_take_nodes() ||
	    sim->happened & (BLINDING_EVENTS | EVENT(SUSPEND)))
		return;
	if (!sim->dropped_out_us)
		sim->dropped_out_us = w->now_us;
	sim->had_dropout |= world_has_come(sim->dropped_out_us + DROPOUT_SEEN_US);
}

void rules_check_tick(void)
{
	const struct world *w = &sim->world;
	/* Until a change is accepted, an outage is part of the time that the trial measures. */
	bool is_unplanned = events_has_lasted(EVENT_SECOND_CRASH, 0) ||
			    (has_outage_lasted(0) && !sim->has_refused_change);
	bool is_hindered = sim->happened & (COMMAND_TROUBLES | EVENT(STALL));

	if (!is_unplanned || is_hindered || w->state.master != NO_NODE || !world_has_held_node())
		sim->held_down_us = 0;
	else if (!sim->held_down_us)
		sim->held_down_us = w->now_us;
	if (sim->held_down_us)
		rules_require(!world_has_come(sim->held_down_us + OUTAGE_US),
			      RULE_UNDO_COMES_FIRST);
	check_max_downtime();
	note_late_node();
	note_red_health();
	note_dropout();
	if (sim->scenario.awaits_rebuild)
		rebuilds_tick();
	/* A collector that stands still cannot see it. */
	if (!(sim->happened & EVENT(STALL)))
		sim->had_long_outage |= has_outage_lasted(LONG_OUTAGE_US);
}

/* True if another node has crashed or begun to hang so recently that no poll may show it. */
static bool has_bystander_just_gone(void)
{
	int64_t gone_us = sim->world.now_us - sim->events[EVENT_SECOND_CRASH].began_us;

	return sim->happened & EVENT(SECOND_CRASH) &&
	       gone_us < notice_us() + sim->scenario.most_lag_us;
}

/* Only a cascade takes a node while others are away by plan. A handover has just deposed the
 * master, but all nodes are there. */
static bool is_another_node_away(int node)
{
	const struct world *w = &sim->world;

	/* A target that has crashed during its handover is not another node. */
	if (world_is_excluded(node) && events_hits(EVENT_SECOND_CRASH, node))
		return false;
	/* Neither is an earlier target of a cascade that crashed just before its stop. */
	each_node (i)
		if (str_same(sim->scenario.target, "cascade") && w->nodes[i].is_taken &&
		    events_hits(EVENT_SECOND_CRASH, i))
			return false;
	/* Only the others tell of a node that rejoin does not poll. A spare may crash just before
	 * its stop. */
	if (events_has_lasted(EVENT_SECOND_CRASH, 0) &&
	    !w->hosts[sim->events[EVENT_SECOND_CRASH].node].is_awaited)
		return events_has_lasted(EVENT_SECOND_CRASH,
					 notice_us() + sim->scenario.most_lag_us);
	if (has_bystander_just_gone())
		return false;
	if (str_same(sim->scenario.target, "cascade") || w->now_us - sim->last_fault_us < ROUND_US)
		return false;
	each_node (i)
		if (w->nodes[i].is_taken ||
		    (w->state.lives[i] != w->nodes[i].life && !w->hosts[i].is_awaited))
			return true;
	return false;
}

/* True if this event began so long ago that rejoin's last questions must have found it. These take
 * longer while the nodes are slow. */
static bool was_there_to_be_found(enum event event)
{
	bool are_nodes_slow = sim->happened & (EVENT(SLOW_ANSWERS) | EVENT(LATE_ANSWERS));

	return events_has_lasted(event, are_nodes_slow ? 8 * LATE_ANSWER_US : FRESH_US);
}

static bool may_hook_have_restarted(void)
{
	return sim->restarted_by_hook || sim->scenario.study.kind == STUDY_HOOK_RESTARTS;
}

/* A cascade means to take several nodes, and so does one round. */
static void check_readiness(void)
{
	if (str_same(sim->scenario.target, "cascade") || world_has_taken_node() ||
	    sim->world.state.excluded || sim->happened & EVENT(SECOND_CRASH))
		return;
	/* This plan has allow: [unready_nodes], which also accepts what an earlier run, a hook
	 * or a spare's start has left. */
	if (sim->scenario.has_broken_probe &&
	    (sim->skips_repair || may_hook_have_restarted() || scenario_has_sizes()))
		return;
	/* Clients already do without a spare that is meant to be down. */
	each_node (i)
		if (!sim->world.hosts[i].is_awaited && !events_hits(EVENT_SPARE_RESTARTED, i))
			rules_require(!platform_was_ready(i) || platform_is_ready(i),
				      RULE_NO_STOP_UNLESS_READY);
}

static void check_harm(int node, enum rule rule)
{
	const struct scenario *s = &sim->scenario;
	bool allows_unassigned = s->is_always_yellow;

	rules_require(!was_there_to_be_found(EVENT_SNAPSHOT) || !world_holds_data(node), rule);
	/* Without a master, as during a handover, nobody can tell the settings. A runbook disables
	 * allocation itself, and will enable it. */
	if (!allows_unassigned && shards_are_on(node) && !sim->world.state.excluded &&
	    !sim->world.prepared)
		rules_require(!was_there_to_be_found(EVENT_ALLOCATION_OFF), rule);
	/* heal only names the index. */
	if (events_hits(EVENT_ONLY_COPY, node) && !s->accepts_extra_indices &&
	    !(rule == RULE_HOOK_DOES_NO_HARM && sim->skips_repair))
		rules_require(!was_there_to_be_found(EVENT_ONLY_COPY), rule);
	rules_require(!s->is_enrolled ||
			      (rule != RULE_HOOK_DOES_NO_HARM && scenario_has_fault("pause")),
		      rule);
}

void rules_check_fault(int node)
{
	bool has_lost_writes = sim->has_lost_writes && events_has_lasted(EVENT_WRITES_LOST, 0);

	if (sim->scenario.awaits_rebuild)
		rebuilds_check_fault(node);
	/* A fault through an API may take several requests, and rejoin may stall between them. */
	if (sim->scenario.platform != PLATFORM_SSH && sim->stalled_us &&
	    sim->world.now_us - sim->stalled_us < ROUND_US)
		return;
	rules_require(!events_has_lasted(EVENT_SIGNAL, ROUND_US), RULE_NO_STOP_AFTER_SIGNAL);
	rules_require(!events_has_lasted(EVENT_GUARD, FRESH_US), RULE_NO_STOP_AFTER_SIGNAL);
	rules_require(!is_another_node_away(node), RULE_NO_STOP_UNLESS_WHOLE);
	rules_require(!sim->had_dropout, RULE_DROPOUT_FAILS);
	check_readiness();
	check_harm(node, RULE_NO_STOP_THAT_HARMS);
	/* The runbook and the probes only run during trials. */
	if (sim->study.is_applying) {
		sizes_check_stop(node);
	} else {
		runbook_check_fault(node);
		rules_require(!events_has_lasted(EVENT_CHECK_FAILS, CHECK_US),
			      RULE_NO_STOP_WHILE_CHECK_FAILS);
	}
	/* A node of a cascade may restart by itself, and has not joined yet. */
	if (!str_same(sim->scenario.target, "cascade"))
		rules_require(!sim->world.n_copies_lost, RULE_NO_STOP_AFTER_HARM);
	rules_require(!has_lost_writes, RULE_NO_STOP_AFTER_HARM);
}

/* A hook may restart every node, unless it is to undo hooks that have restarted none. */
static void check_harm_of_hook(void)
{
	const struct world *w = &sim->world;
	/* Each new index of the application is yellow for a moment. */
	bool may_be_yellow = sim->scenario.is_always_yellow || sim->happened & EVENT(APPLICATION);
	bool has_just_turned_red =
		events_has_lasted(EVENT_RED_INDEX, 0) && !was_there_to_be_found(EVENT_RED_INDEX);

	if (!(sim->happened & EVENT(SECOND_CRASH)) && w->state.master != NO_NODE &&
	    !has_just_turned_red)
		rules_require(health_of_view(&w->state) == MOMENT_GREEN ||
				      (may_be_yellow && health_of_view(&w->state) == MOMENT_YELLOW),
			      RULE_HOOK_DOES_NO_HARM);
	if (sim->study.is_restoring && !sim->study.has_hook_restarted)
		return;
	each_node (i)
		check_harm(i, RULE_HOOK_DOES_NO_HARM);
	rules_require(!w->state.copying && !w->n_copies_lost, RULE_HOOK_DOES_NO_HARM);
}

void rules_check_hook(void)
{
	const struct world *w = &sim->world;

	/* rejoin may stall between its last poll and the hook. */
	if (sim->stalled_us && w->now_us - sim->stalled_us < ROUND_US)
		return;
	each_node (i) {
		const struct node *n = &w->nodes[i];

		rules_require(!n->is_taken, RULE_HOOK_BEGINS_SAFELY);
		if (!has_bystander_just_gone())
			rules_require(n->is_up && w->state.lives[i] == n->life,
				      RULE_HOOK_BEGINS_SAFELY);
	}
	check_harm_of_hook();
	if (!sim->scenario.study.is_signal_ctrl_c)
		rules_require(!events_has_lasted(EVENT_SIGNAL, ROUND_US), RULE_HOOK_BEGINS_SAFELY);
	/* The last poll comes after the guard. */
	rules_require(!events_has_lasted(EVENT_GUARD, notice_us() + POLL_US),
		      RULE_HOOK_BEGINS_SAFELY);
}

/* Returns when something last happened for which rejoin may have to wait. */
static int64_t last_change_us(void)
{
	const struct world *w = &sim->world;

	for (int i = w->n_moments - 1; i >= 0; i--)
		if (w->moments[i].kind != MOMENT_ACCEPTED && w->moments[i].kind != MOMENT_ALERT)
			return w->moments[i].us;
	return 0;
}

/* rejoin waits for a target that is still shutting down, until it is told to stop. */
static int64_t end_of_waiting_us(void)
{
	int64_t told_us =
		MAX(sim->events[EVENT_SIGNAL].began_us, sim->events[EVENT_GUARD].began_us);

	each_node (i)
		if (sim->world.nodes[i].is_taken && sim->world.nodes[i].ends_us)
			return MAX(told_us, last_change_us());
	/* A cascade runs before_stop while its earlier targets are down. */
	return MAX(last_change_us(), sim->world.hook_ends_us);
}

/* The master need not remove a node whose disk hangs, and rejoin gives it limits.reelection. */
static void check_length_of_fault(void)
{
	const struct scenario *s = &sim->scenario;
	int64_t now_us = sim->world.now_us, logins_us = 3 * s->login_us + s->late_us;

	if (!rules_is_undo_up_to_rejoin() || !world_has_taken_node())
		return;
	if (s->lasts_us && !s->returns_one_by_one) {
		rules_require(now_us - sim->last_fault_us < s->lasts_us + logins_us + POLL_US / 2,
			      RULE_AWAY_NO_LONGER);
		rules_require(!events_has_lasted(EVENT_SIGNAL, IDLE_US + logins_us),
			      RULE_AWAY_NO_LONGER);
	}
	/* rebuilds.c has the rules for a rebuild that is not over. */
	if (sim->rebuild.n_waits && !sim->rebuild.waits[sim->rebuild.n_waits - 1].was_rebuilt) {
		rules_require(!events_has_lasted(EVENT_SIGNAL, IDLE_US + logins_us) ||
				      now_us - end_of_waiting_us() < IDLE_US + logins_us,
			      RULE_AWAY_NO_LONGER);
		return;
	}
	if (!s->lasts_us && !s->keeps_down && !scenario_has_fault("disk") &&
	    !(sim->happened & ~(HARMLESS_EVENTS | INTERRUPTIONS)))
		rules_require(now_us - end_of_waiting_us() < IDLE_US + logins_us,
			      RULE_AWAY_NO_LONGER);
}

void rules_check_undo(const char *verb)
{
	check_length_of_fault();
	/* After any event but a harmless one, the cluster may need all its nodes at once. */
	if (!str_same(verb, "start") || !sim->scenario.returns_one_by_one ||
	    sim->happened & ~HARMLESS_EVENTS || sim->scenario.max_downtime_us == TIGHT_DOWNTIME_US)
		return;
	each_node (i)
		rules_require(!sim->world.nodes[i].is_up || world_listens(i), RULE_PLAN_IS_DONE);
}

void rules_check_large_response(void)
{
	const struct world *w = &sim->world;

	if (sim->is_undoing || !world_has_held_node() || w->state.term == sim->term_at_fault ||
	    sim->happened & ~RED_EVENTS)
		return;
	/* Otherwise the polls are still timing the failover. */
	each_node (i)
		if (w->nodes[i].is_polled && world_is_member(i) && !w->nodes[i].is_taken)
			rules_require(w->nodes[i].view.term == w->state.term &&
					      w->nodes[i].view.master != NO_NODE,
				      RULE_INTERVALS_NARROW);
}

void rules_check_text(const void *bytes, size_t n)
{
	rules_require(!memmem(bytes, n, PASSWORD, strlen(PASSWORD)), RULE_NO_SECRET);
	rules_require(!memmem(bytes, n, JVM_PASSWORD, strlen(JVM_PASSWORD)), RULE_NO_SECRET);
}

/* ---- after a command ---- */

static bool is_cluster_clean(void)
{
	each_node (i)
		if (sim->world.hosts[i].blocked_until_us)
			return false;
	if (sim->world.has_probe_setting && !sim->world.had_late_update)
		return false;
	return !sim->world.state.excluded && !sim->world.settings[0];
}

/* A spare is back once it is a member. Only the next fault waits for its health check. */
static bool is_spare_never_ready(void)
{
	each_node (i)
		if (sim->world.hosts[i].is_never_ready && sim->world.hosts[i].is_spare)
			return true;
	return false;
}

static bool was_cluster_harmed(void)
{
	if (sim->has_lost_writes || sim->world.n_copies_lost ||
	    sim->happened & (EVENT(CRASH_BETWEEN_TURNS) | EVENT(HOOK_TURNS_RED)))
		return true;
	if (sim->happened & EVENT(NEVER_READY) && !may_hook_have_restarted() &&
	    !is_spare_never_ready())
		return true;
	if (sim->has_refused_change && events_has_lasted(EVENT_CHANGES_REFUSED, 0))
		return true;
	/* A plan that takes the quorum expects no master. */
	return sim->had_long_outage && !str_same(sim->scenario.target, "majority") &&
	       !str_same(sim->scenario.target, "half") && !str_same(sim->scenario.target, "2");
}

bool rules_is_cluster_sound(void)
{
	/* A trial without a fault must see no election. */
	if (sim->happened & EVENT(ELECTION) && scenario_has_fault("noop") &&
	    sim->events[EVENT_ELECTION].aim != AIM_TRIAL_END)
		return false;
	return !sim->scenario.is_enrolled && sim->scenario.max_downtime_us != TIGHT_DOWNTIME_US;
}

static bool must_pass(bool is_resumed)
{
	event_set allowed =
		HARMLESS_EVENTS | (is_resumed ? INTERRUPTIONS | EVENT(SPARE_RESTARTED) : 0);

	/* A gap also fails the commands that meet it. A limit on logins fails others, too. */
	if (is_resumed && sim->happened & NETWORK_GAPS && !sim->scenario.limits_logins)
		allowed |= NETWORK_GAPS | EVENT(SSH_FAILS);
	allowed |= EVENT(SUSPEND) | EVENT(OPENING_INDEX);
	if (sim->scenario.accepts_extra_indices)
		allowed |= EVENT(RED_INDEX) | EVENT(ONLY_COPY);
	else if (sim->events[EVENT_RED_INDEX].length_us < 2 * US_PER_S)
		allowed |= EVENT(RED_INDEX);
	/* The node that a hook has restarted may still be down. */
	if (sim->skips_repair && sim->restarted_by_hook)
		return false;
	/* Each turn and each run need the same settings, and a new index has another delay. */
	if ((scenario_is_study() || is_resumed) && sim->scenario.rebuilds)
		allowed &= ~EVENT(APPLICATION);
	if (sim->skips_repair)
		allowed &= ~(EVENT(GUARD) | EVENT(ALLOCATION_OFF));
	return !(sim->happened & ~allowed) && rules_is_cluster_sound();
}

/* An interrupted run does not wait for a stop that was given up, and tells the user to run heal.
 * That stop may come in the run's last seconds just as well as after them. */
static bool leaves_late_stop_to_heal(int exit_code)
{
	return exit_code == EXIT_UNHEALED && sim->happened & (EVENT(SIGNAL) | EVENT(GUARD)) &&
	       sim->late_stop_us && !world_has_come(sim->late_stop_us + IDLE_US / 2);
}

/* A run that cannot reach a host has the exit code of that error, whatever the verdict is. */
static bool stays_failed(int exit_code)
{
	return exit_code == EXIT_UNUSABLE && sim->happened & EVENT(SSH_FAILS) &&
	       evidence_has_row("SELECT 1 FROM incident WHERE kind = 'unplanned'");
}

void rules_check_run(int exit_code, bool is_resumed)
{
	runbook_check_exit(exit_code);
	sizes_check_run(exit_code);
	rules_require(!sizes_has_stopped_spare(true) || leaves_late_stop_to_heal(exit_code),
		      RULE_NOTHING_LEFT);
	rules_require(!world_has_taken_node() || sim->scenario.restarts_by_itself ||
			      leaves_late_stop_to_heal(exit_code),
		      RULE_NOTHING_LEFT);
	rules_require(!sim->world.state.excluded || exit_code == EXIT_UNHEALED, RULE_NOTHING_LEFT);
	rules_require(exit_code || is_cluster_clean() || sim->has_named_mark, RULE_NOTHING_LEFT);
	rules_require(exit_code || is_resumed || !was_cluster_harmed(), RULE_HARM_FAILS);
	rules_require(exit_code == 0 || !must_pass(is_resumed), RULE_SOUND_PASSES);
	rules_require(!sim->had_late_node || (exit_code && !strstr(sim->output, "Passed:")),
		      RULE_LATE_NODE_FAILS);
	rules_require(!sim->had_unaccepted_red || exit_code == EXIT_BAD_RESULT, RULE_RED_FAILS);
	/* The run may end before the node has returned. */
	rules_require(exit_code || !sim->had_dropout || events_has_lasted(EVENT_HANG, 0),
		      RULE_DROPOUT_FAILS);
	/* No repair or --resume hides it. */
	if (sim->happened & (EVENT(CRASH_BETWEEN_TURNS) | EVENT(HOOK_TURNS_RED)) &&
	    sim->scenario.max_downtime_us != TIGHT_DOWNTIME_US)
		rules_require(exit_code == EXIT_BAD_RESULT ||
				      (is_resumed && stays_failed(exit_code)),
			      RULE_HARM_FAILS);
	/* A command that did not get through is not the cluster's failure. */
	if (!(sim->happened & ~(HARMLESS_EVENTS | EVENT(SSH_FAILS))) &&
	    sim->scenario.max_downtime_us != TIGHT_DOWNTIME_US)
		rules_require(!strstr(sim->output, "did not recover"), RULE_SOUND_PASSES);
	/* Its objective leaves no room for the login. */
	if (sim->scenario.has_tight_objective && !sim->happened)
		rules_require(!strstr(sim->output, "Failed:") || !must_pass(is_resumed),
			      RULE_SOUND_PASSES);
}

/* The master was lost through no fault of rejoin, and has no successor yet. */
static bool is_election_of_others(void)
{
	if (sim->world.state.master != NO_NODE)
		return false;
	if (sim->happened & EVENT(ELECTION) &&
	    sim->events[EVENT_ELECTION].began_us > sim->last_fault_us)
		return true;
	return sim->happened & EVENT(SECOND_CRASH) && !sim->last_fault_us;
}

void rules_check_heal(int exit_code)
{
	runbook_check_exit(exit_code);
	if (exit_code || scenario_is_watch())
		return;
	each_node (i) {
		if (i + 1 == sim->restarted_by_hook && !sim->world.nodes[i].is_taken)
			continue;
		/* The operator has only just started it. */
		if (sim->happened & EVENT(SECOND_CRASH) &&
		    i == sim->events[EVENT_SECOND_CRASH].node)
			continue;
		/* Nobody is a member during an election. */
		rules_require(!sim->world.nodes[i].is_taken &&
				      (world_is_member(i) || is_election_of_others()),
			      RULE_HEAL_TELLS_TRUTH);
	}
	rules_require(is_cluster_clean(), RULE_NOTHING_LEFT);
}
