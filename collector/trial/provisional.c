#include "collector/trial/provisional.h"
#include "collector/trial/checks/failure.h"
#include "collector/trial/probing.h"
#include "lib/clock.h"
#include "schema/sql.h"

#define PERIOD_US (100 * US_PER_MS)

/* A requirement such as failed<=1 does not count a trial that was killed. So the incident is left
 * out if the requirement would have tolerated one more failure. */
static bool is_tolerated(const struct trial *t, enum gate_count count)
{
	return !t->slot->warmup &&
	       plan_tolerates(t->session->plan, count, t->provisional.n_failed_before + 1);
}

/* Adds the failure that would fail the drill if the trial ended now, and returns its kind of
 * incident. Adds nothing if there is none. */
static enum incident describe_failure(const struct trial *t, struct str *what)
{
	enum outcome outcome = failure_describe_so_far(t, what);

	if (what->n && !is_tolerated(t, outcome == OUTCOME_DISTURBED ? GATE_FAILED : GATE_CENSORED))
		return INCIDENT_UNPLANNED;
	str_clear(what);
	if (t->anomaly.kind && !t->misfire) {
		str_add(what, t->anomaly.what);
		return INCIDENT_UNPLANNED;
	}
	if (t->left_worse.n) {
		str_add(what, t->left_worse.s);
		return INCIDENT_LEFT_WORSE;
	}
	probing_describe_failures(t, what);
	return INCIDENT_PROBE_FAILED;
}

void provisional_remove(struct trial *t)
{
	if (t->provisional.is_stored)
		store_remove_incident(t->session->store, t->trial_id, t->provisional.kind, &t->err);
	t->provisional.is_stored = false;
}

void provisional_update(struct trial *t)
{
	str_auto struct str what = STR_INIT;
	enum incident kind = describe_failure(t, &what);

	if (what.n && t->provisional.is_stored && kind == t->provisional.kind)
		return;
	/* The new incident comes first, so that the recording is never without one. */
	if (what.n)
		trial_incident(t, kind, 1, -1, "%s", what.s);
	provisional_remove(t);
	t->provisional.is_stored = what.n > 0;
	t->provisional.kind = kind;
}

static void on_timer(void *arg)
{
	struct trial *t = arg;

	provisional_update(t);
	loop_timer_set(t->session->loop, &t->provisional.timer, clock_us() + PERIOD_US);
}

void provisional_begin(struct trial *t)
{
	const struct session *s = t->session;

	if (t->provisional.timer.fn)
		return;
	if (s->plan->record.require.n)
		store_query_int(s->store, SQL_FAILURES_OF_ARM, &STORE_INT(s->arm_ids[t->slot->arm]),
				1, &t->provisional.n_failed_before, &t->err);
	t->provisional.timer = (struct loop_timer){.fn = on_timer, .arg = t};
	loop_timer_set(s->loop, &t->provisional.timer, clock_us() + PERIOD_US);
}

void provisional_end(struct trial *t)
{
	loop_timer_stop(t->session->loop, &t->provisional.timer);
}
