#include "collector/trial/checks/contact.h"
#include "collector/trial/changes.h"
#include "collector/trial/result.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/quantity.h"
#include "schema/derive/derive.h"
#include <math.h>

/* The connections to the nodes do not all break at the same instant. */
#define BREAKING_US (500 * US_PER_MS)

/* ---- questions ------------------------------------------------------------------------------- */

static int64_t last_contact_us(const struct trial *t)
{
	int64_t last_us = TRACK_NEVER;

	for (int i = 0; i < trial_n_nodes(t); i++)
		last_us = track_max(last_us, track_answered_us(trial_track(t), i));
	return last_us;
}

static bool can_have_gaps(const struct trial *t)
{
	if (trial_owns_nodes(t))
		return false;
	/* If the fault takes every node, it explains their silence. */
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (!t->is_victim[i])
			return true;
	return false;
}

bool contact_is_lost(const struct trial *t)
{
	if (!can_have_gaps(t))
		return false;
	for (int i = 0; i < trial_n_nodes(t); i++) {
		const struct observe_failure *failure = observe_failure(t->session->observe, i);

		if (!failure->n || observe_is_denial(failure))
			return false;
	}
	return true;
}

bool contact_is_in_doubt(const struct trial *t)
{
	return contact_is_lost(t) || contact_may_explain_failure(t, clock_us(), clock_us());
}

/* True if this node's polls fail, and no other has responded since they began to. */
static bool has_failed_with_all_others(const struct trial *t, int node)
{
	const struct observe_failure *failure = observe_failure(t->session->observe, node);

	return failure->n && last_contact_us(t) < failure->first_us + BREAKING_US;
}

bool contact_may_explain_silence(const struct trial *t, int node)
{
	int64_t failed_us = observe_failure(t->session->observe, node)->last_us;

	if (!can_have_gaps(t))
		return false;
	if (contact_is_lost(t) || has_failed_with_all_others(t, node))
		return true;
	/* A gap may end before every node has failed a poll, so this node gets one more. */
	if (failed_us <= t->contact.unconfirmed_us[node])
		return true;
	return failed_us < t->contact.restored_us + CONTACT_RETURNING_US;
}

bool contact_may_explain_failure(const struct trial *t, int64_t first_us, int64_t last_us)
{
	vec_for (gap, &t->contact.gaps) {
		if (first_us < gap->lo_us - BREAKING_US)
			continue;
		if (!interval_was_seen(*gap) || last_us <= gap->hi_us + CONTACT_RETURNING_US)
			return true;
	}
	return false;
}

/* Returns NULL if there is none. */
static struct interval *open_gap(const struct trial *t)
{
	size_t n = t->contact.gaps.n;

	return n && !interval_was_seen(t->contact.gaps.v[n - 1]) ? &t->contact.gaps.v[n - 1] : NULL;
}

bool contact_is_in_gap(const struct trial *t)
{
	return open_gap(t) != NULL;
}

/* ---- a gap ----------------------------------------------------------------------------------- */

void contact_give_up(struct trial *t, const char *when)
{
	t->contact.is_given_up = true;
	result_give_up(t, OUTCOME_INSTRUMENT_ERROR, "rejoin reached no node %s", when);
}

/* Returns what the trial is measuring that it cannot measure without polls; NULL: nothing. */
static const char *hidden_measurement(const struct trial *t)
{
	if (!t->losses.n)
		return NULL;
	if (t->arm->lasts_us && changes_lack_acceptance(t))
		return "during the failover";
	if (t->state >= TRIAL_HEAL)
		return NULL;
	if (t->session->plan->awaits_rebuild && t->rebuild.state < REBUILD_FINISHED)
		return "while it waited for the rebuild";
	if (trial_takes_quorum(t) || trial_loss(t)->cut_off_go_on)
		return "while the remaining nodes lacked the quorum";
	/* The next round of a cascade is another failover. */
	if (changes_is_failover_being_timed(t) || t->arm->target == TARGET_CASCADE)
		return "during the failover";
	return NULL;
}

static void begin_gap(struct trial *t)
{
	const char *hidden = hidden_measurement(t);

	vec_push(&t->contact.gaps, ((struct interval){last_contact_us(t), TRACK_NEVER}));
	log_status("%s", "");
	log_warn("no node responds%s; check the network and the cluster",
		 hidden && t->state < TRIAL_HEAL ? ", so rejoin will undo the fault" : "");
	if (hidden)
		contact_give_up(t, hidden);
}

static void end_gap(struct trial *t, struct interval *gap, bool has_contact)
{
	const struct session *s = t->session;
	struct quantity length =
		quantity_time_rounded_down((double)(clock_us() - gap->lo_us) / US_PER_S + 0.5);
	mem_auto char *text =
		has_contact
			? mem_printf("rejoin reached no node for about %s", length.s)
			: mem_printf(
				  "rejoin reached no node for the last %s, so " CONTACT_MAY_BE_DOWN,
				  length.s);

	gap->hi_us = clock_us();
	store_add_incident(s->store, s->study_id, t->trial_id, INCIDENT_NO_CONTACT, 1, text,
			   gap->lo_us, &t->err);
	log_status("%s", "");
	log_info("%s", text);
}

static void note_contact(struct trial *t)
{
	struct driver *driver = t->session->driver;

	if (!t->contact.lost_us)
		return;
	t->contact.lost_us = 0;
	t->contact.restored_us = clock_us();
	t->contact.stale_until_us = clock_us() + CONTACT_RETURNING_US;
	if (!open_gap(t))
		return;
	end_gap(t, open_gap(t), true);
	if (driver->ops->end_backoff)
		driver->ops->end_backoff(driver);
}

void contact_look(struct trial *t, bool is_any_node_lost)
{
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (has_failed_with_all_others(t, i))
			t->contact.unconfirmed_us[i] = clock_us();
	if (!contact_is_lost(t)) {
		note_contact(t);
		return;
	}
	if (!t->contact.lost_us)
		t->contact.lost_us = clock_us();
	/* Until then, the nodes may only be slow. */
	if (is_any_node_lost && !open_gap(t))
		begin_gap(t);
	if (clock_us() - t->contact.lost_us < t->session->plan->limit.gate_us)
		t->contact.stale_until_us = clock_us() + TRIAL_CATCH_UP_US;
	else if (open_gap(t))
		contact_give_up(t, "for longer than limits.gate");
}

/* ---- the end of the trial -------------------------------------------------------------------- */

/* A master that has kept its term throughout the gap has kept its quorum, too. */
static bool may_hide_election(const struct trial *t, const struct interval *gap)
{
	const struct snapshot *before = NULL;

	vec_for (sample, observe_samples(t->session->observe)) {
		if (!sample->view || t->is_victim[sample->node])
			continue;
		if (t->base_us + sample->done_us - sample->took_us <= gap->lo_us)
			before = sample->view;
		else
			return !before || !before->master_id || !sample->view->master_id ||
			       sample->view->term != before->term;
	}
	return false;
}

void contact_end(struct trial *t)
{
	if (open_gap(t)) {
		end_gap(t, open_gap(t), false);
		if (!t->interrupted)
			contact_give_up(t, "at the end of the trial");
		if (t->result.given_up_as && !t->result.failed_as && !t->anomaly.kind)
			result_add_to_reason(t, "; " CONTACT_MAY_BE_DOWN);
	}
	vec_for (gap, &t->contact.gaps)
		if (may_hide_election(t, gap))
			contact_give_up(t, "while the cluster may have had no master");
}

static bool is_undecided(const metric_values *times, enum metric metric, double limit_s)
{
	vec_for (time, times) {
		if (time->metric != metric || time->origin != metric_default_origin(metric))
			continue;
		if ((double)time->lo_us <= limit_s * US_PER_S)
			return time->censored == CENSORED_RIGHT ||
			       (double)time->hi_us >= limit_s * US_PER_S;
	}
	return false;
}

/* A refused connection does not show that a node is still booting, so a gap leaves no boot time. */
static bool is_hidden(const struct trial *t, const metric_values *times, enum metric metric,
		      double limit_s)
{
	if (metric == METRIC_BOOT && !trial_silences_victims(t))
		return true;
	return is_undecided(times, metric, limit_s);
}

void contact_judge_times(struct trial *t, const metric_values *times)
{
	const struct plan *plan = t->session->plan;

	if (!t->contact.gaps.n || !t->losses.n || trial_has_gone_wrong(t))
		return;
	if (is_undecided(times, METRIC_REJOIN, (double)plan->limit.rejoin_us / US_PER_S))
		contact_give_up(t, "when limits.rejoin expired");
	vec_for (requirement, &plan->record.require) {
		for (enum metric metric = 0; metric < N_TRIAL_METRICS; metric++) {
			double limit_s = plan_time_allowed_s(*requirement, metric);

			if (isnan(limit_s) || !is_hidden(t, times, metric, limit_s))
				continue;
			mem_auto char *when = mem_printf(
				"for a while, so '%s' could not be checked", *requirement);

			contact_give_up(t, when);
		}
	}
}
