/* Trials whose rows are written by hand, and what is known to have happened in them. */
#include "lib/clock.h"
#include "schema/derive/derive.h"
#include "tests/unit/state.h"
#include "tests/unit/unit.h"
#include <string.h>

enum { MS = 1000, MAX = 5 };
static const unsigned ALL = ~0u; /* nodes, whatever their number */

static const char *const names[MAX] = {"n0", "n1", "n2", "n3", "n4"};
static const int64_t base_us = INT64_C(5000000000);

/* n0 is the master at first. Every poll takes 2 ms. */
struct rows {
	struct snapshot_set *set;
	struct trial_rows trial;
	struct derived d;
};

static struct rows make(size_t n)
{
	struct rows r = {.set = snapshot_set_new(),
			 .trial = {.n_nodes = n,
				   .base_us = base_us,
				   .fault = "stop",
				   .outcome = "",
				   .is_local = true,
				   .version = VERSION_LATEST}};

	memcpy(r.trial.names, names, sizeof names);
	return r;
}

static void done(struct rows *r)
{
	derived_done(&r->d);
	vec_done(&r->trial.samples);
	vec_done(&r->trial.healths);
	vec_done(&r->trial.steps);
	vec_done(&r->trial.rounds);
	vec_done(&r->trial.elections);
	vec_done(&r->trial.writes);
	vec_done(&r->trial.changes);
	vec_done(&r->trial.applied);
	snapshot_set_free(r->set);
}

/* master -1: none. listed, anew: a bit for each node, anew: with another ephemeral id. All vote. */
static const struct snapshot *view(struct rows *r, int master, unsigned listed, unsigned anew)
{
	const struct state state = {(int)r->trial.n_nodes, master, master + 2, listed, anew, ALL};

	return state_make(r->set, &state);
}

/* The same with a term of its own. */
static const struct snapshot *office(struct rows *r, int master, int term)
{
	const struct state state = {(int)r->trial.n_nodes, master, term, ~1u, 0, ALL};

	return state_make(r->set, &state);
}

/* v NULL: refused. */
static void poll(struct rows *r, int node, int64_t at_ms, const struct snapshot *v)
{
	vec_push(&r->trial.samples, (struct sample_row){.done_us = (at_ms + 2) * MS,
							.late_us = 100,
							.took_us = 2000,
							.node = (uint8_t)node,
							.outcome = v ? SAMPLE_OK : SAMPLE_NET_ERROR,
							.view = v});
}

static void polls(struct rows *r, int first, int64_t at_ms, const struct snapshot *v)
{
	for (int i = first; i < (int)r->trial.n_nodes; i++)
		poll(r, i, at_ms, v);
}

static int64_t at(int64_t ms)
{
	return base_us + ms * MS;
}

static void health(struct rows *r, int node, int64_t sent_ms, int64_t done_ms, enum health status)
{
	vec_push(&r->trial.healths, (struct health_row){done_ms * MS, (done_ms - sent_ms) * MS,
							(uint8_t)node, (uint8_t)status});
}

static struct trial_step_row *step(struct rows *r, int node, enum step_role role, int64_t intent_ms)
{
	const struct trial_step_row new = {.node = node,
					   .role = role,
					   .intent_us = at(intent_ms),
					   .issued_us = at(intent_ms + 1),
					   .done_us = at(intent_ms + 4),
					   .undone_us = TRACK_NEVER,
					   .gone = {TRACK_NEVER, TRACK_NEVER}};

	vec_push(&r->trial.steps, new);
	return &r->trial.steps.v[r->trial.steps.n - 1];
}

static struct trial_step_row *undo(struct rows *r, int node, enum step_role role, int64_t intent_ms)
{
	struct trial_step_row *s = step(r, node, role, intent_ms);

	s->undoes = true;
	return s;
}

static void round_takes(struct rows *r, int node)
{
	struct trial_round new = {.reelection = INTERVAL_NEVER};

	new.is_victim[node] = true;
	vec_push(&r->trial.rounds, new);
}

static void run(struct rows *r)
{
	derived_done(&r->d);
	derive(&r->trial, &r->d);
}

static const struct metric_value *find(const struct rows *r, enum metric metric, enum origin origin)
{
	const struct metric_value *v;

	vec_each (v, &r->d.metrics)
		if (v->metric == metric && v->origin == origin && v->observer == -1)
			return v;
	return NULL;
}

static void expect(const struct rows *r, enum metric metric, enum origin origin, int64_t lo_ms,
		   int64_t hi_ms, int censored)
{
	const struct metric_value *v = find(r, metric, origin);

	assert_non_null(v);
	assert_int_equal(v->lo_us, lo_ms * MS);
	assert_int_equal(v->hi_us, hi_ms * MS);
	assert_int_equal(v->censored, censored);
}

#define FAULT ORIGIN_FAULT_ISSUED
#define START ORIGIN_START_ISSUED

/* n0 is stopped at 100 ms and started at 201 ms; n1 is master from 140 ms on. */
static void stop_n0(struct rows *r)
{
	const struct snapshot *before = view(r, 0, 7, 0), *none = view(r, -1, 6, 0),
			      *after = view(r, 1, 6, 0);
	struct trial_step_row *stop;

	round_takes(r, 0);
	stop = step(r, 0, STEP_ENDS, 99);
	stop->gone = (struct interval){at(116), at(117)};
	undo(r, 0, STEP_RETURNS, 200);
	for (int i = 0; i < 3; i++)
		health(r, i, 4, 4, HEALTH_GREEN);
	polls(r, 0, 0, before);
	polls(r, 0, 110, before);
	poll(r, 0, 115, NULL);
	poll(r, 1, 120, none);
	poll(r, 2, 120, before);
	polls(r, 1, 130, none);
	poll(r, 1, 140, after);
	poll(r, 2, 140, none);
	poll(r, 2, 150, after);
	polls(r, 1, 205, after);
}

static void a_stopped_master(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	polls(&r, 0, 310, view(&r, 1, 7, 1));
	health(&r, 1, 110, 112, HEALTH_GREEN);
	health(&r, 1, 120, 125, HEALTH_YELLOW);
	health(&r, 1, 300, 302, HEALTH_YELLOW);
	health(&r, 1, 320, 330, HEALTH_GREEN);
	run(&r);
	assert_true(r.d.has_fault);
	assert_int_equal(r.d.old_master, 0);
	assert_int_equal(r.d.term_before, 2);
	assert_string_equal(r.d.old_ephemeral_id, "e0-0");
	assert_int_equal(r.d.new_master, 1);
	assert_int_equal(r.d.term_after, 3);
	expect(&r, METRIC_DETECTION, FAULT, 10, 22, 0);
	expect(&r, METRIC_REELECTION, FAULT, 30, 42, 0);
	expect(&r, METRIC_AGREEMENT, FAULT, 40, 52, 0);
	expect(&r, METRIC_REELECTION, ORIGIN_FAULT_DONE, 27, 39, 0);
	expect(&r, METRIC_REELECTION, ORIGIN_PROCESS_GONE, 13, 26, 0);
	expect(&r, METRIC_SHUTDOWN, FAULT, 16, 17, 0);
	expect(&r, METRIC_REJOIN, START, 4, 111, 0);
	expect(&r, METRIC_REDUNDANCY, START, 99, 129, 0);
	assert_int_equal(r.d.reelections.n, 1);
	assert_int_equal(r.d.reelections.v[0].lo_us, 30 * MS);
	assert_int_equal(r.d.reelections.v[0].hi_us, 42 * MS);
	assert_int_equal(r.d.changes->n, 5);
	done(&r);
}

/* It may have shown the new master at any time since the fault. */
static void a_survivor_that_never_answered_before(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *before = view(&r, 0, 7, 0), *after = view(&r, 1, 6, 0);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_ENDS, 99)->gone = (struct interval){at(116), at(117)};
	undo(&r, 0, STEP_RETURNS, 200);
	poll(&r, 0, 0, before);
	poll(&r, 1, 0, before);
	poll(&r, 1, 110, before);
	poll(&r, 2, 120, after);
	poll(&r, 1, 130, after);
	polls(&r, 1, 205, after);
	run(&r);
	assert_int_equal(r.d.reelections.n, 1);
	assert_int_equal(r.d.reelections.v[0].lo_us, 0);
	assert_int_equal(r.d.reelections.v[0].hi_us, 22 * MS);
	done(&r);
}

/* n0 is back as a new process at 160 ms, before rejoin starts it at 201 ms. */
static void a_node_that_came_back_by_itself(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	r.trial.samples.n -= 2; /* what the survivors showed at 205 ms */
	r.trial.has[INCIDENT_CAME_BACK] = true;
	poll(&r, 0, 155, NULL);
	polls(&r, 0, 160, view(&r, 1, 7, 1));
	polls(&r, 0, 210, view(&r, 1, 7, 1));
	run(&r);
	/* its process ended between 116 and 117 ms */
	expect(&r, METRIC_BOOT, START, 155 - 117, 162 - 116, 0);
	expect(&r, METRIC_REJOIN, START, 140 - 117, 162 - 116, 0);
	expect(&r, METRIC_REDUNDANCY, START, 150 - 117, 162 - 116, 0);
	expect(&r, METRIC_SHUTDOWN, FAULT, 16, 17, 0);
	expect(&r, METRIC_LASTING, FAULT, 40, 52, 0);
	assert_int_equal(r.d.counts.joins, 1);
	assert_int_equal(r.d.counts.drops, 0);
	/* of a pod only the end of the call that deleted it is known */
	r.trial.steps.v[0].done_us = at(113);
	r.trial.steps.v[0].gone = (struct interval){at(100), at(113)};
	run(&r);
	/* The polls have a gap, so the call may have ended at once, unseen by the collector. */
	expect(&r, METRIC_BOOT, START, 155 - 113, 162 - 100, 0);
	expect(&r, METRIC_SHUTDOWN, FAULT, 0, 13, -1);
	r.trial.version = 10400;
	run(&r);
	expect(&r, METRIC_BOOT, START, 155 - 113, 162 - 113, 0);
	r.trial.version = VERSION_LATEST;
	/* a call that waits for the new pod says nothing of the old one */
	r.trial.steps.v[0].done_us = at(170);
	r.trial.steps.v[0].gone = (struct interval){at(100), at(170)};
	run(&r);
	assert_null(find(&r, METRIC_BOOT, START));
	assert_null(find(&r, METRIC_REJOIN, START));
	assert_non_null(find(&r, METRIC_NODE_AWAY, FAULT));
	done(&r);
}

/* status said at 111 ms that n0 had ended, but it answered at 112 ms. */
static void an_end_that_was_reported_too_early(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	polls(&r, 0, 9000, view(&r, 1, 7, 1));
	r.trial.steps.v[0].gone = (struct interval){at(101), at(109)};
	run(&r);
	assert_true(find(&r, METRIC_DUAL_MASTER, ORIGIN_OWN)->hi_us > 8000 * MS);
	r.trial.has[INCIDENT_END_EARLY] = true;
	run(&r);
	expect(&r, METRIC_DUAL_MASTER, ORIGIN_OWN, 0, 2, -1);
	assert_null(find(&r, METRIC_SHUTDOWN, FAULT));
	assert_null(find(&r, METRIC_LASTING, ORIGIN_PROCESS_GONE));
	expect(&r, METRIC_LASTING, FAULT, 40, 52, 0);
	expect(&r, METRIC_REJOIN, START, 4, 8801, 0);
	/* if it came back by itself, its return counts from its silence, between 110 and 117 ms */
	r.trial.has[INCIDENT_CAME_BACK] = true;
	run(&r);
	expect(&r, METRIC_REJOIN, START, 205 - 117, 9002 - 110, 0);
	expect(&r, METRIC_BOOT, START, 0, 9002 - 110, -1);
	assert_int_equal(r.d.counts.joins, 1);
	done(&r);
}

/* n0 answered for the last time between 110 and 117 ms. */
static void the_time_of_a_delayed_stop_counts_from_the_last_answer(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	run(&r);
	expect(&r, METRIC_LASTING, FAULT, 40, 52, 0);
	r.trial.version = 10600;
	r.trial.has[INCIDENT_DELAYED] = true;
	run(&r);
	expect(&r, METRIC_LASTING, FAULT, 140 - 117, 152 - 110, 0);
	assert_int_equal(r.d.reelections.n, 1);
	assert_true(r.d.reelections.v[0].hi_us < 52 * MS);
	done(&r);
}

static void a_survivor_that_goes_away(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	polls(&r, 2, 240, view(&r, 1, 7, 1));
	run(&r);
	for (int i = 0; i < 3; i++)
		assert_false(track_went_away(r.d.track, i));
	/* silence alone may be a slow network */
	poll(&r, 2, 250, NULL);
	run(&r);
	assert_false(track_went_away(r.d.track, 2));
	polls(&r, 1, 260, view(&r, 1, 3, 1));
	poll(&r, 2, 270, NULL);
	run(&r);
	assert_true(track_went_away(r.d.track, 2));
	assert_false(track_went_away(r.d.track, 0));
	/* or it was back before anybody missed it */
	r.trial.samples.n -= 3;
	polls(&r, 1, 260, view(&r, 1, 7, 5));
	run(&r);
	assert_true(track_went_away(r.d.track, 2));
	done(&r);
}

static void a_slow_survivor_has_not_dropped_out(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	/* The victim boots, and lists only itself. */
	poll(&r, 0, 300, view(&r, -1, 1, 1));
	poll(&r, 2, 310, NULL);
	run(&r);
	assert_false(track_dropped_out(r.d.track, 2));
	assert_true(track_went_away(r.d.track, 2)); /* as older recordings have it */
	done(&r);
}

static void a_survivor_that_answers_drops_out_only_if_it_stays_out(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	poll(&r, 1, 300, view(&r, 1, 3, 1));
	poll(&r, 2, 310, view(&r, -1, 7, 1));
	polls(&r, 1, 700, view(&r, 1, 7, 1));
	polls(&r, 1, 5000, view(&r, 1, 7, 1));
	run(&r);
	assert_false(track_dropped_out(r.d.track, 2));
	poll(&r, 1, 6000, view(&r, 1, 3, 1));
	poll(&r, 2, 9100, view(&r, -1, 7, 1));
	run(&r);
	assert_true(track_dropped_out(r.d.track, 2));
	done(&r);
}

static void a_survivor_does_not_stay_out_while_there_is_no_master(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	/* A master is elected without n2, and steps down before n2 has joined. */
	poll(&r, 2, 290, view(&r, -1, 7, 1));
	poll(&r, 1, 300, view(&r, 1, 3, 1));
	poll(&r, 1, 500, view(&r, -1, 3, 1));
	poll(&r, 2, 4000, view(&r, -1, 7, 1));
	run(&r);
	assert_false(track_dropped_out(r.d.track, 2));
	assert_true(track_went_away(r.d.track, 2)); /* as older recordings have it */

	/* It has the full time to join the next one. */
	poll(&r, 1, 5000, view(&r, 0, 3, 1));
	poll(&r, 2, 7999, view(&r, -1, 7, 1));
	run(&r);
	assert_false(track_dropped_out(r.d.track, 2));
	poll(&r, 2, 8000, view(&r, -1, 7, 1));
	run(&r);
	assert_true(track_dropped_out(r.d.track, 2));
	done(&r);
}

static void the_longest_outage_after_the_recovery_is_a_metric(void **unused)
{
	struct rows r = make(3);
	struct interval length;

	(void)unused;
	stop_n0(&r);
	polls(&r, 0, 1000, view(&r, 1, 7, 1));
	run(&r);
	assert_false(track_later_outage(r.d.track, TRACK_NEVER, &length));
	polls(&r, 0, 1100, view(&r, -1, 7, 1));
	polls(&r, 0, 7000, view(&r, -1, 7, 1));
	run(&r);
	expect(&r, METRIC_LATER_OUTAGE, ORIGIN_OWN, 7000 - 1102, 0, 1);
	polls(&r, 0, 7100, view(&r, 2, 7, 1));
	polls(&r, 0, 8000, view(&r, -1, 7, 1));
	polls(&r, 0, 8100, view(&r, 1, 7, 1));
	run(&r);
	expect(&r, METRIC_LATER_OUTAGE, ORIGIN_OWN, 7000 - 1102, 7102 - 1000, 0);
	done(&r);
}

/* Only its own answers could tell when it had booted and showed the master. */
static void a_node_that_is_back_at_another_address(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	poll(&r, 0, 300, NULL);
	polls(&r, 1, 310, view(&r, 1, 7, 1));
	r.trial.has[INCIDENT_MOVED] = true;
	run(&r);
	expect(&r, METRIC_REJOIN, START, 4, 111, 0);
	assert_non_null(find(&r, METRIC_NODE_AWAY, FAULT));
	assert_null(find(&r, METRIC_BOOT, START));
	assert_null(find(&r, METRIC_REJOIN_ALL, START));
	assert_null(find(&r, METRIC_REDUNDANCY, START));
	/* behind a proxy only its first answer is hidden */
	r.trial.has[INCIDENT_MOVED] = false;
	r.trial.has[INCIDENT_PROXY] = true;
	polls(&r, 0, 320, view(&r, 1, 7, 1));
	run(&r);
	assert_null(find(&r, METRIC_BOOT, START));
	assert_non_null(find(&r, METRIC_REDUNDANCY, START));
	done(&r);
}

/* The trial has no loss if something else was stopped. */
static void what_hit_something_else_is_no_fault(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	r.trial.rounds.n = 0;
	run(&r);
	assert_false(r.d.has_fault);
	assert_int_equal(r.d.metrics.n, 0);
	assert_int_equal(r.d.victim, -1);
	done(&r);
}

static void redundancy_that_never_came(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	polls(&r, 1, 400, view(&r, 1, 6, 0));
	run(&r);
	expect(&r, METRIC_REDUNDANCY, START, 199, 0, 1);
	done(&r);

	r = make(3);
	stop_n0(&r);
	polls(&r, 0, 310, view(&r, 1, 7, 1));
	health(&r, 2, 110, 125, HEALTH_YELLOW);
	health(&r, 2, 500, 502, HEALTH_YELLOW);
	run(&r);
	expect(&r, METRIC_REDUNDANCY, START, 299, 0, 1);
	done(&r);
}

/* n1 wins, steps down before everybody had noticed, and n2 comes to stay. */
static void the_first_new_master_does_not_last(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_ENDS, 99)->gone = (struct interval){at(100), at(101)};
	undo(&r, 0, STEP_RETURNS, 900);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	polls(&r, 1, 110, office(&r, -1, 2));
	polls(&r, 1, 200, office(&r, 1, 5)); /* agreed, in term 5 */
	polls(&r, 1, 300, office(&r, -1, 5));
	poll(&r, 1, 400, office(&r, 2, 9));
	poll(&r, 2, 420, office(&r, 2, 9));
	polls(&r, 1, 890, office(&r, 2, 9));
	polls(&r, 1, 950, office(&r, 1, 11)); /* the work of the return */
	for (int i = 0; i < 3; i++)
		r.trial.has_log[i] = i > 0;
	vec_push(&r.trial.elections, (struct trial_election){5, false});
	vec_push(&r.trial.elections, (struct trial_election){5, true});
	vec_push(&r.trial.elections,
		 (struct trial_election){7, false}); /* who won it never showed */
	vec_push(&r.trial.elections, (struct trial_election){9, false});
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 10, 102, 0);
	expect(&r, METRIC_AGREEMENT, FAULT, 10, 102, 0);
	expect(&r, METRIC_LASTING, FAULT, 200, 322, 0);
	assert_int_equal(r.d.new_master, 2);
	assert_int_equal(r.d.term_after, 9);
	assert_int_equal(r.d.counts.masters, 2);
	assert_int_equal(r.d.counts.masters_after, 1);
	assert_int_equal(r.d.deposed, 1);
	/* of n1: from 0..112 to 110..202, and from 200..302 to 300..402 */
	for (size_t i = 0; i < r.d.metrics.n; i++) {
		const struct metric_value *v = &r.d.metrics.v[i];

		if (v->metric != METRIC_MASTERLESS || v->observer != 1)
			continue;
		assert_int_equal(v->lo_us, 0);
		assert_int_equal(v->hi_us, (102 + 202) * MS);
	}
	r.trial.has_log[2] = false;
	run(&r);
	assert_int_equal(r.d.deposed, -1);
	r.trial.outcome = "no_reelection"; /* nobody saw that n2 stayed */
	run(&r);
	expect(&r, METRIC_LASTING, FAULT, 200, 0, 1);
	done(&r);
}

/* The survivors part again: at the start there is no master that all show. */
static void no_master_lasts(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_ENDS, 99)->gone = (struct interval){at(100), at(101)};
	undo(&r, 0, STEP_RETURNS, 400);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	polls(&r, 1, 200, office(&r, 1, 5));
	polls(&r, 1, 300, office(&r, -1, 5));
	polls(&r, 1, 450, office(&r, 2, 7));
	run(&r);
	expect(&r, METRIC_AGREEMENT, FAULT, 0, 102, -1);
	expect(&r, METRIC_LASTING, FAULT, 200, 0, 1);
	done(&r);
}

/* Who comes back joins once and stays. */
static void the_returning_node_is_dropped_again(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	polls(&r, 0, 310, view(&r, 1, 7, 1));
	run(&r);
	assert_int_equal(r.d.counts.joins, 1);
	assert_int_equal(r.d.counts.drops, 0);
	polls(&r, 1, 400, view(&r, 1, 6, 0));
	polls(&r, 1, 500, view(&r, 1, 7, 1));
	run(&r);
	assert_int_equal(r.d.counts.joins, 2);
	assert_int_equal(r.d.counts.drops, 1);
	assert_int_equal(r.d.counts.masters_after, 0);
	done(&r);
}

/* Each round counts from its own loss, and ends with the intent of what follows. */
static void losses_one_after_another(void **unused)
{
	struct rows r = make(5);
	const struct snapshot *before = view(&r, 0, 31, 0), *first = view(&r, 1, 30, 0),
			      *second = view(&r, 2, 28, 0);

	(void)unused;
	round_takes(&r, 0);
	round_takes(&r, 1);
	step(&r, 0, STEP_ENDS, 99)->gone = (struct interval){at(100), at(101)};
	step(&r, 1, STEP_ENDS, 200)->gone = (struct interval){at(201), at(202)};
	undo(&r, 0, STEP_RETURNS, 300);
	undo(&r, 1, STEP_RETURNS, 300);
	polls(&r, 0, 0, before);
	polls(&r, 1, 110, before);
	poll(&r, 1, 120, first);
	poll(&r, 2, 120, first);
	poll(&r, 4, 120, first);
	/* n3 comes to know when the round is over: its last answer of it was that of 110 ms */
	poll(&r, 3, 199, before);
	polls(&r, 2, 215, first);
	poll(&r, 2, 220, second);
	poll(&r, 4, 222, second);
	poll(&r, 3, 224, second);
	run(&r);
	assert_int_equal(r.d.reelections.n, 2);
	assert_int_equal(r.d.reelections.v[0].lo_us, 10 * MS);
	assert_int_equal(r.d.reelections.v[0].hi_us, 22 * MS);
	assert_int_equal(r.d.reelections.v[1].lo_us, 14 * MS);
	assert_int_equal(r.d.reelections.v[1].hi_us, 21 * MS);
	assert_int_equal(r.d.old_master, 0);
	assert_int_equal(r.d.new_master, 2);
	assert_null(find(&r, METRIC_REELECTION, FAULT));
	done(&r);
}

/* An answer after the round's end would have narrowed it. */
static void a_round_ends_with_the_next_intent(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *before = view(&r, 0, 7, 0);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_ENDS, 99);
	undo(&r, 0, STEP_RETURNS, 200)->issued_us = at(250);
	polls(&r, 0, 90, before);
	poll(&r, 1, 110, before);
	poll(&r, 1, 120, view(&r, 1, 6, 0));
	/* until then n2 may have shown the new master from 90 ms on */
	poll(&r, 2, 210, before);
	run(&r);
	assert_int_equal(r.d.reelections.n, 1);
	assert_int_equal(r.d.reelections.v[0].lo_us, 0);
	assert_int_equal(r.d.reelections.v[0].hi_us, 22 * MS);
	expect(&r, METRIC_REELECTION, FAULT, 10, 22, 0);
	done(&r);
}

static void nothing_done_gives_floors(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *whole = view(&r, 0, 7, 0);

	(void)unused;
	step(&r, 0, STEP_NOTHING, 99)->undone_us = at(500);
	undo(&r, 0, STEP_NOTHING, 299);
	for (int i = 0; i < 3; i++)
		health(&r, i, 4, 4, HEALTH_GREEN);
	for (int ms = 0; ms < 550; ms += ms == 240 ? 40 : 20)
		polls(&r, 0, ms, whole);
	health(&r, 1, 350, 360, HEALTH_GREEN);
	health(&r, 1, 450, 490, HEALTH_GREEN);
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 0, 42, -1);
	expect(&r, METRIC_REJOIN, START, 0, 22, -1);
	expect(&r, METRIC_REDUNDANCY, START, 0, 356, -1);
	assert_int_equal(r.d.reelections.n, 0);
	assert_int_equal(r.d.new_master, 0);
	done(&r);
}

static void what_was_not_done_is_nothing(void **unused)
{
	struct rows r = make(3);
	struct trial_step_row *s;

	(void)unused;
	s = step(&r, 0, STEP_ENDS, 99);
	s->issued_us = s->done_us = TRACK_NEVER;
	s->failed = true;
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	run(&r);
	assert_false(r.d.has_fault);
	assert_int_equal(r.d.metrics.n, 0);
	done(&r);
}

/* Nobody says what was done: n0 was lost at 113 ms, n1 master at 139 ms. */
static void a_loss_that_was_only_watched(void **unused)
{
	struct rows r = make(3);
	const struct metric_value *v;

	(void)unused;
	stop_n0(&r);
	r.trial.steps.n = r.trial.rounds.n = 0;
	r.trial.fault = "watched";
	for (int ms = 210; ms < 400; ms += 10) {
		poll(&r, 0, ms, NULL);
		polls(&r, 1, ms, view(&r, 1, 6, 0));
	}
	run(&r);
	assert_true(r.d.has_fault);
	v = find(&r, METRIC_REELECTION, FAULT);
	assert_non_null(v);
	assert_true(v->lo_us <= 26 * MS && v->hi_us >= 26 * MS && v->hi_us < 50 * MS);
	assert_int_equal(r.d.new_master, -1);
	done(&r);
}

/* n1 is away from 1 s to 5 s. n0, the master, ends at 8 s, and n2 takes over at 8.5 s. n2 ends at
 * 12 s, and n0 takes over at 13 s. */
static void masters_that_end_one_after_another(void **unused)
{
	struct rows r = make(3);
	const struct metric_value *v;

	(void)unused;
	r.trial.fault = "watched";
	for (int ms = 0; ms < 20000; ms += 100) {
		const struct snapshot *now = ms < 8000	  ? office(&r, 0, 5)
					     : ms < 8500  ? office(&r, -1, 5)
					     : ms < 12000 ? office(&r, 2, 6)
					     : ms < 13000 ? office(&r, -1, 6)
							  : office(&r, 0, 7);

		poll(&r, 0, ms, ms >= 8000 && ms < 11000 ? NULL : now);
		poll(&r, 1, ms, ms >= 1000 && ms < 5000 ? NULL : now);
		poll(&r, 2, ms, ms >= 12000 && ms < 16000 ? NULL : now);
	}
	run(&r);
	v = find(&r, METRIC_LASTING, FAULT);
	assert_non_null(v);
	assert_in_range(v->lo_us, 850 * MS, 1000 * MS);
	assert_in_range(v->hi_us, 1000 * MS, 1150 * MS);
	v = find(&r, METRIC_GAPS, ORIGIN_OWN);
	assert_non_null(v);
	assert_in_range(v->lo_us, 1250 * MS, 1500 * MS);
	assert_in_range(v->hi_us, 1500 * MS, 1750 * MS);
	v = find(&r, METRIC_NODE_AWAY, FAULT); /* n1 and n2, 4 s each */
	assert_non_null(v);
	assert_in_range(v->lo_us, 3850 * MS, 4000 * MS);
	assert_in_range(v->hi_us, 4000 * MS, 4150 * MS);
	r.trial.version = 10100;
	run(&r);
	assert_null(find(&r, METRIC_GAPS, ORIGIN_OWN));
	done(&r);
}

static void works_again_allows_for_late_polls_and_a_delayed_stop(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_n0(&r);
	r.trial.version = 10200;
	vec_push(&r.trial.changes, (struct change_row){at(143), at(160), 1, false});
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 60, 0, 1);
	r.trial.changes.v[0].acked = true;
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 60, 60, 0);

	/* n1 may have had its master at 130 ms, so it could have been asked 13 ms earlier. */
	r.trial.version = SINCE_LATE_POLLS;
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 47, 60, 0);
	r.trial.changes.v[0] = (struct change_row){at(125), at(135), 2, false};
	vec_push(&r.trial.changes, (struct change_row){at(143), at(160), 1, true});
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 52, 60, 0);

	/* The stop reached n0 between 110 and 117 ms. */
	r.trial.has[INCIDENT_DELAYED] = true;
	r.trial.changes.n = 1;
	r.trial.changes.v[0] = (struct change_row){at(111), at(115), 1, true};
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 0, 5, -1);
	done(&r);
}

static void works_again_allows_for_a_collector_that_stood_still(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *after = view(&r, 1, ~1u, 0);

	polls(&r, 0, 90, view(&r, 0, ALL, 0));
	step(&r, 0, STEP_ENDS, 99);
	round_takes(&r, 0);
	polls(&r, 1, 120, after);
	polls(&r, 1, 130, after);
	polls(&r, 1, 140, after);
	/* After the stall, these are read before the response, which may have come long ago. */
	polls(&r, 1, 2140, after);
	vec_push(&r.trial.changes, (struct change_row){at(123), at(2143), 1, true});
	r.trial.version = 10400;
	run(&r);
	/* The request may have been 23 ms late, because it waited for a poll. */
	expect(&r, METRIC_USABLE, FAULT, 2043 - 23, 2043, 0);
	r.trial.version = SINCE_COLLECTOR_STALLS;
	run(&r);
	expect(&r, METRIC_USABLE, FAULT, 40 - 23, 2043, 0);
	done(&r);
}

static void an_update_that_waited_in_vain_shows_an_outage(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *after = view(&r, 1, ~1u, 0);

	polls(&r, 0, 90, view(&r, 0, ALL, 0));
	step(&r, 0, STEP_ENDS, 99);
	round_takes(&r, 0);
	for (int ms = 120; ms < 1000; ms += 10)
		polls(&r, 1, ms, after);
	vec_push(&r.trial.changes, (struct change_row){at(123), at(905), 1, false});
	vec_push(&r.trial.changes, (struct change_row){at(905), at(955), 2, true});
	run(&r);
	assert_in_range(find(&r, METRIC_USABLE, FAULT)->lo_us, 800 * MS, 855 * MS);
	r.trial.version = 10600;
	run(&r);
	assert_in_range(find(&r, METRIC_USABLE, FAULT)->lo_us, 0, 100 * MS);
	done(&r);
}

static void acknowledged_write(struct rows *r, int64_t due_ms)
{
	vec_push(&r->trial.writes, (struct write_row){.due_us = due_ms * MS, .took_us = MS});
}

static void a_write_gap_without_a_fault_is_a_floor(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	step(&r, 0, STEP_NOTHING, 99);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	r.trial.write_period_us = 10 * MS;
	r.trial.write_end_us = at(105);
	acknowledged_write(&r, 90);
	run(&r);
	assert_null(find(&r, METRIC_WRITE_GAP, ORIGIN_OWN));
	acknowledged_write(&r, 140);
	r.trial.write_end_us = at(145);
	run(&r);
	expect(&r, METRIC_WRITE_GAP, ORIGIN_OWN, 0, 51, -1);
	done(&r);
}

static void applied(struct rows *r, int node, int from, int to, int term, int64_t ms)
{
	vec_push(&r->trial.applied,
		 (struct trial_applied){node, from, to, term, {at(ms), at(ms + 1)}});
}

static void an_election_in_logs(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.fault = "logged";
	applied(&r, 1, 0, -1, 2, 100);
	applied(&r, 1, -1, 2, 3, 150);
	applied(&r, 2, 0, -1, 2, 170);
	applied(&r, 2, -1, 2, 3, 170);
	run(&r);
	assert_int_equal(r.d.old_master, 0);
	assert_int_equal(r.d.term_before, 2);
	assert_int_equal(r.d.new_master, 2);
	assert_int_equal(r.d.term_after, 3);
	assert_int_equal(r.d.changes->n, 3);
	assert_string_equal(r.d.changes->v[2].to->master_id, "n2");
	expect(&r, METRIC_LASTING, FAULT, 49, 51, 0);
	r.trial.compares_clocks = true;
	run(&r);
	expect(&r, METRIC_LASTING, FAULT, 69, 71, 0);
	applied(&r, 2, -1, -1, -1, 300);
	run(&r);
	expect(&r, METRIC_LASTING, FAULT, 199, 0, 1);
	done(&r);
}

static void a_short_pause_has_an_election_only_if_the_master_is_replaced(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.is_brief = true;
	round_takes(&r, 0);
	step(&r, 0, STEP_SILENCES, 99);
	undo(&r, 0, STEP_RETURNS, 200);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	polls(&r, 1, 110, view(&r, -1, 7, 0));
	run(&r);
	assert_null(find(&r, METRIC_DETECTION, FAULT));
	poll(&r, 1, 150, view(&r, 1, 6, 0));
	polls(&r, 1, 210, view(&r, 1, 6, 0));
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 10, 52, 0);
	assert_null(find(&r, METRIC_AGREEMENT, FAULT));

	/* Of any other fault, an agreement after the start has timed out. */
	r.trial.is_brief = false;
	run(&r);
	expect(&r, METRIC_AGREEMENT, FAULT, 10, 0, 1);
	done(&r);
}

static void a_handover_whose_exclusion_failed_was_never_done(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_VOTE, 99)->failed = true;
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	polls(&r, 0, 110, view(&r, 0, 7, 0));
	run(&r);
	assert_non_null(find(&r, METRIC_REELECTION, FAULT));
	assert_null(find(&r, METRIC_REELECTION, ORIGIN_FAULT_DONE));
	assert_false(track_steps(r.d.track)->stay_alive);
	done(&r);
}

static void victims_are_back_although_a_survivor_is_silent(void **unused)
{
	struct rows r = make(3);
	const struct snapshot *back = view(&r, 1, 7, 1);

	(void)unused;
	stop_n0(&r);
	run(&r);
	assert_int_equal(track_node_with_new_master(r.d.track), 1);
	assert_int_equal(track_survivors_master(r.d.track), 1);
	assert_int_equal(track_agreed_since_us(r.d.track), at(152));
	assert_false(track_victims_back(r.d.track));
	poll(&r, 0, 300, back);
	poll(&r, 1, 300, back);
	run(&r);
	assert_false(track_victims_back(r.d.track));
	poll(&r, 2, 310, NULL);
	run(&r);
	assert_true(track_victims_back(r.d.track));
	assert_false(track_rejoined(r.d.track));
	assert_false(track_restarted_unasked(r.d.track, 0));
	done(&r);
}

static void a_watched_master_that_does_not_last_ends_no_gap(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.fault = "watched";
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	run(&r);
	assert_false(r.d.has_fault);

	/* n0 restarts between two polls, and n1 is master for only 100 ms. */
	polls(&r, 0, 100, view(&r, 0, 7, 0));
	poll(&r, 0, 200, view(&r, -1, 1, 1));
	polls(&r, 1, 200, view(&r, 1, 6, 0));
	polls(&r, 1, 300, view(&r, -1, 6, 0));
	polls(&r, 1, 400, view(&r, 2, 6, 0));
	run(&r);
	assert_int_equal(r.d.victim, 0);
	expect(&r, METRIC_LASTING, FAULT, 98, 302, 0);
	expect(&r, METRIC_GAPS, ORIGIN_OWN, 98, 302, 0);
	r.trial.has[INCIDENT_UNDER_WAY] = true;
	run(&r);
	assert_int_equal(r.d.metrics.n, 0);
	done(&r);
}

/* The follower n0 is stopped at 100 ms and started at 201 ms. n1 is master in term 3. */
static void stop_follower_n0(struct rows *r)
{
	const struct state whole = {(int)r->trial.n_nodes, 1, 3, ALL, 0, ALL};

	round_takes(r, 0);
	step(r, 0, STEP_ENDS, 99)->gone = (struct interval){at(104), at(105)};
	undo(r, 0, STEP_RETURNS, 200);
	polls(r, 0, 0, state_make(r->set, &whole));
	poll(r, 0, 108, NULL);
	polls(r, 1, 110, office(r, 1, 3));
}

static void a_surviving_master_that_wins_again_ends_the_election(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_follower_n0(&r);
	polls(&r, 1, 120, office(&r, -1, 3));
	polls(&r, 1, 130, office(&r, -1, 3));
	poll(&r, 1, 140, office(&r, 1, 4));
	poll(&r, 2, 140, office(&r, -1, 3));
	poll(&r, 2, 150, office(&r, 1, 4));
	polls(&r, 1, 205, office(&r, 1, 4));
	run(&r);
	expect(&r, METRIC_DETECTION, FAULT, 10, 22, 0);
	expect(&r, METRIC_REELECTION, FAULT, 30, 42, 0);
	expect(&r, METRIC_AGREEMENT, FAULT, 40, 52, 0);
	expect(&r, METRIC_LASTING, FAULT, 40, 52, 0);
	expect(&r, METRIC_SPREAD, ORIGIN_OWN, 0, 22, -1);
	assert_int_equal(r.d.new_master, 1);
	assert_int_equal(r.d.term_after, 4);
	assert_int_equal(r.d.counts.masters, 1);

	r.trial.version = 10300;
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 101, 0, 1);
	assert_int_equal(r.d.new_master, -1);
	done(&r);
}

static void a_watched_master_that_wins_again_ends_the_election(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.fault = "watched";
	polls(&r, 0, 100, office(&r, 1, 3));
	polls(&r, 0, 200, office(&r, -1, 3));
	polls(&r, 0, 300, office(&r, -1, 3));
	polls(&r, 0, 400, office(&r, 1, 4));
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 300 - 202, 402 - 100, 0);

	r.trial.version = 10300;
	run(&r);
	expect(&r, METRIC_REELECTION, FAULT, 400 - 202, 0, 1);
	done(&r);
}

static void a_new_term_of_a_master_that_nobody_lost_is_no_election(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_follower_n0(&r);
	polls(&r, 1, 120, office(&r, 1, 4));
	run(&r);
	assert_null(find(&r, METRIC_REELECTION, FAULT));
	assert_int_equal(r.d.new_master, -1);
	done(&r);
}

static void a_master_that_is_lost_after_a_followers_restart_is_a_later_outage(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	stop_follower_n0(&r);
	polls(&r, 1, 300, office(&r, 1, 3));
	polls(&r, 1, 310, office(&r, -1, 3));
	polls(&r, 1, 400, office(&r, -1, 3));
	polls(&r, 1, 410, office(&r, 2, 4));
	run(&r);
	assert_null(find(&r, METRIC_DETECTION, FAULT));
	assert_null(find(&r, METRIC_REELECTION, FAULT));
	assert_null(find(&r, METRIC_LASTING, FAULT));
	expect(&r, METRIC_LATER_OUTAGE, ORIGIN_OWN, 400 - 312, 412 - 300, 0);
	assert_int_equal(r.d.counts.masters_after, 1);

	r.trial.version = 10300;
	run(&r);
	expect(&r, METRIC_DETECTION, FAULT, 200, 212, 0);
	done(&r);
}

static void a_master_that_is_missed_only_after_its_restart_was_not_detected(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	round_takes(&r, 0);
	step(&r, 0, STEP_SILENCES, 99);
	undo(&r, 0, STEP_RETURNS, 200);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	polls(&r, 1, 300, view(&r, 0, 7, 0));
	polls(&r, 1, 310, view(&r, -1, 7, 0));
	run(&r);
	expect(&r, METRIC_DETECTION, FAULT, 101, 0, 1);
	expect(&r, METRIC_REELECTION, FAULT, 101, 0, 1);
	done(&r);
}

static void a_term_that_a_log_shows_as_applied_was_not_deposed(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.fault = "logged";
	r.trial.has_log[0] = r.trial.has_log[1] = r.trial.has_log[2] = true;
	applied(&r, 1, 0, -1, 2, 100);
	applied(&r, 1, -1, 2, 5, 150);
	vec_push(&r.trial.elections, (struct trial_election){.term = 3});
	vec_push(&r.trial.elections, (struct trial_election){.term = 4});
	vec_push(&r.trial.elections, (struct trial_election){.term = 4, .applied = true});
	run(&r);
	assert_int_equal(r.d.deposed, 1);
	done(&r);
}

static void a_shutdown_ends_with_the_last_process(void **unused)
{
	struct rows r = make(3);
	struct trial_step_row *second;

	(void)unused;
	round_takes(&r, 0);
	r.trial.rounds.v[0].is_victim[1] = true;
	step(&r, 0, STEP_ENDS, 99)->gone = (struct interval){at(116), at(117)};
	second = step(&r, 1, STEP_ENDS, 99);
	polls(&r, 0, 0, view(&r, 0, 7, 0));
	run(&r);
	assert_null(find(&r, METRIC_SHUTDOWN, FAULT));
	second->gone = (struct interval){at(130), at(131)};
	run(&r);
	expect(&r, METRIC_SHUTDOWN, FAULT, 30, 31, 0);
	done(&r);
}

static void a_boot_counts_from_the_silence_if_nobody_saw_the_end(void **unused)
{
	struct rows r = make(3);

	(void)unused;
	r.trial.has[INCIDENT_CAME_BACK] = r.trial.has[INCIDENT_END_EARLY] = true;
	stop_n0(&r);
	poll(&r, 0, 250, NULL);
	polls(&r, 0, 310, view(&r, 1, 7, 1));
	run(&r);
	expect(&r, METRIC_BOOT, START, 133, 202, 0);
	done(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stopped_master),
		cmocka_unit_test(a_survivor_that_never_answered_before),
		cmocka_unit_test(a_node_that_came_back_by_itself),
		cmocka_unit_test(an_end_that_was_reported_too_early),
		cmocka_unit_test(the_time_of_a_delayed_stop_counts_from_the_last_answer),
		cmocka_unit_test(a_survivor_that_goes_away),
		cmocka_unit_test(a_slow_survivor_has_not_dropped_out),
		cmocka_unit_test(a_survivor_that_answers_drops_out_only_if_it_stays_out),
		cmocka_unit_test(a_survivor_does_not_stay_out_while_there_is_no_master),
		cmocka_unit_test(the_longest_outage_after_the_recovery_is_a_metric),
		cmocka_unit_test(a_node_that_is_back_at_another_address),
		cmocka_unit_test(what_hit_something_else_is_no_fault),
		cmocka_unit_test(redundancy_that_never_came),
		cmocka_unit_test(the_first_new_master_does_not_last),
		cmocka_unit_test(no_master_lasts),
		cmocka_unit_test(the_returning_node_is_dropped_again),
		cmocka_unit_test(losses_one_after_another),
		cmocka_unit_test(a_round_ends_with_the_next_intent),
		cmocka_unit_test(nothing_done_gives_floors),
		cmocka_unit_test(what_was_not_done_is_nothing),
		cmocka_unit_test(a_loss_that_was_only_watched),
		cmocka_unit_test(masters_that_end_one_after_another),
		cmocka_unit_test(an_update_that_waited_in_vain_shows_an_outage),
		cmocka_unit_test(works_again_allows_for_a_collector_that_stood_still),
		cmocka_unit_test(works_again_allows_for_late_polls_and_a_delayed_stop),
		cmocka_unit_test(a_write_gap_without_a_fault_is_a_floor),
		cmocka_unit_test(an_election_in_logs),
		cmocka_unit_test(a_short_pause_has_an_election_only_if_the_master_is_replaced),
		cmocka_unit_test(a_handover_whose_exclusion_failed_was_never_done),
		cmocka_unit_test(victims_are_back_although_a_survivor_is_silent),
		cmocka_unit_test(a_watched_master_that_does_not_last_ends_no_gap),
		cmocka_unit_test(a_surviving_master_that_wins_again_ends_the_election),
		cmocka_unit_test(a_watched_master_that_wins_again_ends_the_election),
		cmocka_unit_test(a_new_term_of_a_master_that_nobody_lost_is_no_election),
		cmocka_unit_test(a_master_that_is_lost_after_a_followers_restart_is_a_later_outage),
		cmocka_unit_test(a_master_that_is_missed_only_after_its_restart_was_not_detected),
		cmocka_unit_test(a_term_that_a_log_shows_as_applied_was_not_deposed),
		cmocka_unit_test(a_shutdown_ends_with_the_last_process),
		cmocka_unit_test(a_boot_counts_from_the_silence_if_nobody_saw_the_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
