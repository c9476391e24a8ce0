/* Compares each time in the recording with the moment at which it really ended. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define NEVER (INT64_MAX / 2)
#define KIND(name) (1U << MOMENT_##name)
/* With these, masters and members come and go more than once, also between two polls. */
#define UNSTEADY_EVENTS                                                                            \
	(EVENT(DEAF_NODE) | EVENT(BLINK) | EVENT(SECOND_CRASH) | EVENT(OUTAGE) |                   \
	 EVENT(BOOT_CRASH) | COMMAND_TROUBLES)

/* One row of the table metric, with the instants of its trial. */
struct stored_time {
	const char *metric;
	int observer;
	int64_t lo_us, hi_us; /* hi_us NEVER: "at least" */
	int64_t base_us, end_us, fault_us, start_us;
	int64_t origin_us;  /* fault_us or start_us; 0: the metric has its own */
	int64_t stopped_us; /* It counts from the end of a process, which was over by then; or 0. */
	bool is_late;	    /* It counts from a stop that was delayed. */
	bool is_of_arrival; /* It counts from when a command has reached its node. */
	int victim;	    /* NO_NODE: there are several, or none */
};

/* ---- moments ---- */

/* Which master the victim shows does not count. */
static bool counts(const struct stored_time *time, const struct moment *moment, unsigned kinds)
{
	if (moment->kind <= MOMENT_MASTER_SHOWN && moment->node == time->victim)
		return false;
	return kinds & 1U << moment->kind;
}

static int64_t first_us(const struct stored_time *time, unsigned kinds, int64_t from_us)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments; i++)
		if (counts(time, &w->moments[i], kinds) && w->moments[i].us >= from_us)
			return w->moments[i].us;
	return NEVER;
}

/* Returns from_us if there is none. */
static int64_t last_us(const struct stored_time *time, unsigned kinds, int64_t from_us,
		       int64_t until_us)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= until_us; i++)
		if (counts(time, &w->moments[i], kinds) && w->moments[i].us > from_us)
			from_us = w->moments[i].us;
	return from_us;
}

static bool has_moment(unsigned kinds, int64_t from_us, int64_t until_us)
{
	const struct stored_time of_any_node = {.victim = NO_NODE};

	return first_us(&of_any_node, kinds, from_us - SLACK_US) <= until_us + SLACK_US;
}

static bool contains(const struct stored_time *time, int64_t true_us)
{
	return true_us >= time->lo_us - SLACK_US &&
	       (time->hi_us == NEVER || true_us <= time->hi_us + SLACK_US);
}

/* ---- the times of a plain trial ---- */

static bool is_unsteady(const struct stored_time *time)
{
	int64_t election_us = sim->events[EVENT_ELECTION].began_us;

	return sim->happened & UNSTEADY_EVENTS ||
	       (election_us > time->fault_us - POLL_US && election_us < time->end_us);
}

/* One node was lost, and nothing else has changed the cluster. So it is clear which moment is
 * meant. In other trials, any of the right kind will do. */
static bool is_plain(const struct stored_time *time)
{
	if (time->victim == NO_NODE || is_unsteady(time))
		return false;
	return !time->stopped_us && !time->is_late;
}

static bool ends_with_first(const struct stored_time *time, unsigned kinds)
{
	for (unsigned kind = 1; kind <= kinds; kind <<= 1)
		if (kinds & kind &&
		    contains(time, first_us(time, kind, time->origin_us) - time->origin_us))
			return true;
	return false;
}

/* An alert may fire and resolve between two questions. It may also fire while its node is still
 * shutting down, which makes the time an "at most". */
static bool ends_with_alert(const struct stored_time *time, unsigned kinds)
{
	if (time->lo_us == 0 && has_moment(kinds, time->base_us, time->origin_us))
		return true;

	return time->hi_us == NEVER || ends_with_first(time, kinds);
}

/* Once the fault is undone, rejoin also sends updates that it does not time. */
static bool ends_with_update(const struct stored_time *time, unsigned kinds)
{
	if (time->hi_us != NEVER && first_us(time, kinds, time->origin_us) > time->start_us)
		return has_moment(kinds, time->origin_us + time->lo_us,
				  time->origin_us + time->hi_us);
	return ends_with_first(time, kinds);
}

/* The survivors have all shown the new master. */
static bool ends_with_last_master(const struct stored_time *time, unsigned unused)
{
	int64_t shown_us = last_us(time, KIND(MASTER_SHOWN), time->fault_us, time->start_us);

	return time->hi_us == NEVER || contains(time, shown_us - time->fault_us);
}

static bool is_spread(const struct stored_time *time, unsigned unused)
{
	int64_t shown_us = last_us(time, KIND(MASTER_SHOWN), time->fault_us, time->start_us);

	return time->hi_us == NEVER ||
	       contains(time, shown_us - first_us(time, KIND(MASTER_SHOWN), time->fault_us));
}

/* rejoin does not promise to see green health that is over again by the next poll. */
static bool ends_with_rebuild(const struct stored_time *time, unsigned kinds)
{
	int64_t green_us = first_us(time, kinds, time->origin_us);

	/* The bound of a rebuild that was given up is that of the slowest node. */
	if (green_us != NEVER && time->hi_us == NEVER)
		green_us += sim->scenario.most_lag_us;
	while (green_us != NEVER && !contains(time, green_us - time->origin_us)) {
		if (!has_moment(KIND(YELLOW) | KIND(RED), green_us, green_us + 2 * POLL_US))
			return false;
		green_us = first_us(time, kinds, green_us + 1);
	}
	return green_us != NEVER || time->hi_us == NEVER;
}

static bool is_time_without_master(const struct stored_time *time, unsigned unused)
{
	const struct world *w = &sim->world;
	int64_t lost_us = 0, sum_us = 0;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= time->start_us; i++) {
		const struct moment *moment = &w->moments[i];

		if (moment->node != time->observer || moment->us < time->fault_us)
			continue;
		if (moment->kind == MOMENT_MASTER_LOST)
			lost_us = moment->us;
		if (moment->kind == MOMENT_MASTER_SHOWN && lost_us) {
			sum_us += moment->us - lost_us;
			lost_us = 0;
		}
	}
	return contains(time, lost_us ? NEVER : sum_us);
}

/* ---- all times ---- */

/* With what each time ends, as docs/metrics.md defines it. A node that was only silent may never
 * have left, and is then back with the undo. Survivors also agree once the last dissenter is
 * silent. */
static const struct definition {
	const char *metric;
	unsigned ends;
	bool (*holds_if_plain)(const struct stored_time *time, unsigned ends); /* may be NULL */
} definitions[] = {
	{"detection", KIND(MASTER_LOST), ends_with_first},
	{"reelection", KIND(MASTER_SHOWN), ends_with_first},
	{"agreement", KIND(MASTER_SHOWN) | KIND(SILENT), ends_with_last_master},
	{"lasting", KIND(MASTER_SHOWN) | KIND(SILENT), ends_with_last_master},
	{"spread", 0, is_spread},
	{"masterless", 0, is_time_without_master},
	{"usable", KIND(ACCEPTED), ends_with_update},
	{"shutdown", KIND(EXIT), ends_with_first},
	{"first_alert", KIND(ALERT), ends_with_alert},
	{"boot", KIND(ANSWERS) | KIND(UNDO), ends_with_first},
	{"recovery", KIND(MASTER_SHOWN) | KIND(VICTIM_SHOWS) | KIND(UNDO), NULL},
	{"node_away", KIND(LISTED) | KIND(UNDO), ends_with_first},
	{"rebuild", KIND(REBUILT), ends_with_rebuild},
	{"rejoin", KIND(LISTED) | KIND(UNDO), ends_with_first},
	{"rejoin_all", KIND(LISTED) | KIND(MASTER_SHOWN) | KIND(UNDO), NULL},
	{"redundancy", KIND(STATE_SHOWN) | KIND(MASTER_SHOWN) | KIND(UNDO), NULL},
};

/* What is "at most" may have happened just before its origin, since the last poll that was
 * answered in time. */
static int64_t least_us(const struct stored_time *time)
{
	int64_t late_us = sim->events[EVENT_LATE_ANSWERS].began_us - time->origin_us;

	if (time->lo_us)
		return time->lo_us;
	if (sim->happened & EVENT(LATE_ANSWERS) && late_us < 0 &&
	    late_us + sim->events[EVENT_LATE_ANSWERS].length_us > 0)
		return late_us - POLL_US;
	return -POLL_US;
}

/* True if the interval holds from any moment of these kinds in its trial. */
static bool holds_from_moment(const struct stored_time *time, unsigned origins, unsigned ends)
{
	const struct world *w = &sim->world;

	for (int i = 0; i < w->n_moments && w->moments[i].us <= time->end_us; i++)
		if (origins & 1U << w->moments[i].kind && w->moments[i].us >= time->base_us &&
		    has_moment(ends, w->moments[i].us + least_us(time),
			       w->moments[i].us + time->hi_us))
			return true;
	return false;
}

/* To rejoin, a node is silent while its polls time out. A watch then takes it for away, and the
 * victim of a partition, which has answered all along, gets an "at most" for its boot. */
static bool is_of_late_answers(const struct stored_time *time)
{
	const struct event_state *late = &sim->events[EVENT_LATE_ANSWERS];

	if (scenario_is_watch())
		return sim->happened & (EVENT(LATE_ANSWERS) | EVENT(USER_LOOKUP)) &&
		       late->began_us < time->end_us &&
		       late->began_us + late->length_us > time->base_us;
	return sim->happened & (EVENT(LATE_ANSWERS) | EVENT(USER_LOOKUP) | EVENT(DEAF_NODE)) &&
	       str_same(time->metric, "boot") && time->lo_us == 0;
}

/* A command that did nothing has caused no fault. Its node went on answering, so rejoin takes the
 * return of the command for the moment of the fault. */
static bool holds_from_idle_command(const struct stored_time *time, unsigned ends)
{
	int64_t idle_us = sim->idle_fault_us;

	if (!time->is_of_arrival || idle_us < time->base_us || idle_us > time->end_us)
		return false;
	/* If the network fails just then, nothing contradicts the command, and the trial is
	 * inconclusive. */
	if (sim->happened & NETWORK_GAPS && str_same(time->metric, "shutdown"))
		return true;
	return time->hi_us != NEVER &&
	       has_moment(ends, idle_us + time->lo_us, idle_us + POLL_US + time->hi_us);
}

/* Another node may crash before the command returns, but a single victim counts from its own exit.
 */
static int64_t victim_exit_us(const struct stored_time *time)
{
	const struct world *w = &sim->world;
	int64_t exit_us = time->base_us;

	for (const struct moment *m = w->moments; m < w->moments + w->n_moments; m++)
		if (m->kind == MOMENT_EXIT && m->us <= time->stopped_us &&
		    (time->victim == NO_NODE || m->node == time->victim))
			exit_us = MAX(exit_us, m->us);
	return exit_us;
}

static bool does_time_hold(const struct stored_time *time, const struct definition *definition)
{
	unsigned ends = definition->ends;

	if (is_of_late_answers(time))
		return true;
	if (holds_from_idle_command(time, ends))
		return true;
	if (is_plain(time) && definition->holds_if_plain)
		return definition->holds_if_plain(time, ends);
	if (!ends || time->hi_us == NEVER)
		return true;
	/* A watch counts from the first sign, and takes a silent node for one that is away. */
	if (scenario_is_watch())
		return holds_from_moment(time, KIND(EXIT) | KIND(SILENT) | KIND(MASTER_LOST),
					 ends | KIND(ANSWERS));
	/* Of a node that restarts by itself, only the driver tells that it has ended.
	 */
	if (time->stopped_us)
		return has_moment(ends, victim_exit_us(time) + time->lo_us,
				  time->stopped_us + time->hi_us);
	if (time->is_of_arrival &&
	    holds_from_moment(time, KIND(FAULT) | KIND(DRAINED) | KIND(SILENT) | KIND(MASTER_LOST),
			      ends))
		return true;
	/* After a delayed stop, times count from the node's last answer. */
	if (time->is_late && holds_from_moment(time, KIND(EXIT) | KIND(SILENT), ends))
		return true;
	/* What is "at most" may then have happened during the delay. */
	if (time->is_late && !time->lo_us &&
	    has_moment(ends, time->fault_us, first_us(time, KIND(EXIT), time->fault_us)))
		return true;
	return has_moment(ends, time->origin_us + least_us(time), time->origin_us + time->hi_us);
}

/* ---- the recording ---- */

enum {
	METRIC,
	OBSERVER,
	LO,
	HI,
	BASE,
	END,
	FAULT,
	START,
	ORIGIN,
	STOPPED,
	IS_LATE,
	VICTIM,
	IS_OF_FAULT
};
static const char times_sql[] =
	"WITH steps AS (SELECT trial_id, "
	"  (SELECT issued_us FROM step s WHERE s.trial_id = step.trial_id AND issued_us "
	"    ORDER BY step_id) AS fault_us, "
	"  (SELECT issued_us FROM step s WHERE s.trial_id = step.trial_id AND role = 'returns' "
	"    ORDER BY step_id) AS start_us, "
	"  max(max(done_us, coalesce(gone_hi_us, 0))) FILTER (WHERE role = 'ends') "
	"    AS stopped_us, "
	"  iif(count(DISTINCT node_id) = 1, substr(name, 2), 0) AS victim, "
	"  max(role = 'nothing') AS is_noop FROM step JOIN node USING (node_id) GROUP BY 1), "
	"late AS (SELECT trial_id FROM incident WHERE kind = 'stop_delayed'), "
	"back AS (SELECT trial_id FROM incident WHERE kind = 'came_back_by_itself') "
	"SELECT metric, substr(observer, 2), lo_us, hi_us, base_us, end_us, fault_us, start_us, "
	"  CASE origin WHEN 'fault_issued' THEN fault_us WHEN 'start_issued' THEN start_us END, "
	"  iif(origin = 'start_issued' AND trial_id IN back, stopped_us, 0), "
	"  origin = 'fault_issued' AND trial_id IN late, steps.victim, "
	"  origin = 'fault_issued' AND fault_us "
	"FROM metric JOIN trial USING (trial_id) "
	"LEFT JOIN steps USING (trial_id) "
	"WHERE origin IN ('fault_issued', 'start_issued', '') AND is_noop IS NOT 1";

static int64_t instant_at(sqlite3_stmt *row, int column)
{
	if (sqlite3_column_type(row, column) == SQLITE_NULL)
		return NEVER;
	return sqlite3_column_int64(row, column);
}

static bool is_of_election(const struct stored_time *time)
{
	static const char *const metrics[] = {"detection", "reelection", "agreement",
					      "lasting",   "usable",	 NULL};

	return str_find(metrics, time->metric) >= 0;
}

/* Each end of a time lies between two polls. A node may show an event late, and in a large cluster
 * the nodes take turns to be polled. Without updates, the polls cannot see how long a master works
 * without its port, or when it is cut off. */
static bool is_narrow(const struct stored_time *time)
{
	const struct scenario *s = &sim->scenario;
	bool keeps_port = scenario_has_fault("partition") || scenario_has_fault("disk");

	if (sim->happened || !is_plain(time) || time->hi_us == NEVER)
		return true;
	/* It covers the polls of all survivors. */
	if (str_same(time->metric, "rebuild"))
		return s->n_nodes > 9 || time->hi_us - time->lo_us <= 3 * POLL_US + s->most_lag_us;
	if (!is_of_election(time))
		return true;
	if (s->n_nodes > 9 || (s->forbids_updates && (s->drain_us || keeps_port)))
		return true;
	/* The master may have stopped working with the last update that it accepted, or with the
	 * call. */
	if (s->update_us)
		return time->hi_us - time->lo_us <= 3 * POLL_US + s->most_lag_us + 2 * s->update_us;
	/* While a command runs, the first update is only sent after half a second. */
	return time->hi_us - time->lo_us <=
	       POLL_US + s->most_lag_us + (keeps_port ? US_PER_S / 2 : 0);
}

/* Where the polls cannot show whether a master works, one that leaves updates waiting has stopped
 * working, even if its fault comes later. */
static bool has_refused_before_fault(const struct stored_time *time)
{
	bool keeps_port = scenario_has_fault("partition") || scenario_has_fault("disk");
	int64_t began_us = MAX(sim->events[EVENT_CHANGES_REFUSED].began_us, time->fault_us);

	if (sim->refused_change_us < time->fault_us)
		return false;
	return has_moment(KIND(DRAINED) | (keeps_port ? KIND(FAULT) : 0), began_us, time->end_us);
}

/* The time that a command needs to reach its node is no part of a failover. But if the survivors
 * lose their master before, as in a handover, the fault had begun with the call. */
static void count_from_arrival(struct stored_time *time)
{
	int64_t arrival_us = first_us(time, KIND(FAULT), time->fault_us), drained_us;

	time->is_of_arrival = true;
	if (has_refused_before_fault(time))
		time->lo_us = 0;
	if (time->victim == NO_NODE || is_unsteady(time))
		return;
	if (arrival_us > time->end_us ||
	    first_us(time, KIND(ELECTION), time->fault_us) < arrival_us)
		return;
	/* A master that finishes its requests works until it exits. By docs/metrics.md, all of a
	 * quick shutdown counts as outage. */
	drained_us = first_us(time, KIND(DRAINED), arrival_us);
	if (is_of_election(time) && drained_us <= time->end_us &&
	    sim->scenario.drain_us >= 500 * US_PER_MS)
		arrival_us = drained_us;
	time->origin_us = time->fault_us = arrival_us;
	time->is_late = false;
}

static void check_time(sqlite3_stmt *row, void *unused)
{
	struct stored_time time = {.metric = evidence_text_at(row, METRIC),
				   .observer = sqlite3_column_int(row, OBSERVER) - 1,
				   .lo_us = instant_at(row, LO),
				   .hi_us = instant_at(row, HI),
				   .base_us = instant_at(row, BASE),
				   .end_us = instant_at(row, END),
				   .fault_us = instant_at(row, FAULT),
				   .start_us = instant_at(row, START),
				   .origin_us = sqlite3_column_int64(row, ORIGIN),
				   .stopped_us = sqlite3_column_int64(row, STOPPED),
				   .is_late = sqlite3_column_int(row, IS_LATE),
				   .victim = sqlite3_column_int(row, VICTIM) - 1};

	if (sqlite3_column_int(row, IS_OF_FAULT))
		count_from_arrival(&time);
	rules_require(is_narrow(&time), RULE_INTERVALS_NARROW);
	for (size_t i = 0; i < sizeof definitions / sizeof *definitions; i++) {
		if (!str_same(definitions[i].metric, time.metric) ||
		    does_time_hold(&time, &definitions[i]))
			continue;
		if (sim->tells_story)
			printf("%s of the trial from %s us on: %s to %s us\n", time.metric,
			       evidence_text_at(row, BASE), evidence_text_at(row, LO),
			       evidence_text_at(row, HI));
		rules_require(false, RULE_INTERVALS_HOLD);
	}
}

void intervals_check(sqlite3 *db)
{
	evidence_each_row(db, times_sql, check_time, NULL);
	health_check(db);
}
