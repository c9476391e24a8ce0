#include "collector/trial/checks/contact.h"
#include "collector/cluster/observe/patience.h"
#include "collector/trial/result.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/quantity.h"

/* The connections to the nodes do not all break, or return, at the same instant. */
#define BREAKING_US (500 * US_PER_MS)
#define RETURNING_US PATIENCE_US

/* ---- questions ------------------------------------------------------------------------------- */

static int64_t last_contact_us(const struct trial *t)
{
	int64_t last_us = TRACK_NEVER;

	for (int i = 0; i < trial_n_nodes(t); i++)
		last_us = track_max(last_us, track_answered_us(trial_track(t), i));
	return last_us;
}

bool contact_is_lost(const struct trial *t)
{
	if (!t->session->plan->awaits_rebuild)
		return false;
	for (int i = 0; i < trial_n_nodes(t); i++) {
		const struct observe_failure *failure = observe_failure(t->session->observe, i);

		if (!failure->n || observe_is_denial(failure))
			return false;
	}
	return true;
}

bool contact_may_explain_silence(const struct trial *t, int node)
{
	const struct observe_failure *failure = observe_failure(t->session->observe, node);

	if (!t->session->plan->awaits_rebuild)
		return false;
	if (contact_is_lost(t) || last_contact_us(t) < failure->first_us + BREAKING_US)
		return true;
	return failure->last_us < t->contact.restored_us + RETURNING_US;
}

bool contact_may_explain_failure(const struct trial *t, int64_t first_us, int64_t last_us)
{
	vec_for (gap, &t->contact.gaps) {
		if (first_us < gap->lo_us - BREAKING_US)
			continue;
		if (!interval_was_seen(*gap) || last_us <= gap->hi_us + RETURNING_US)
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

/* ---- a gap ----------------------------------------------------------------------------------- */

void contact_give_up(struct trial *t, const char *when)
{
	t->contact.is_given_up = true;
	result_give_up(t, OUTCOME_INSTRUMENT_ERROR, "rejoin reached no node %s", when);
}

static void begin_gap(struct trial *t)
{
	const char *name = trial_node(t, t->victim)->name;

	vec_push(&t->contact.gaps, ((struct interval){last_contact_us(t), TRACK_NEVER}));
	log_status("%s", "");
	if (t->state >= TRIAL_HEAL) {
		log_warn("no node responds; check the network and the cluster");
		return;
	}
	log_warn("no node responds, so rejoin will start %s; check the network and the cluster",
		 name);
	if (t->rebuild.state < REBUILD_FINISHED)
		contact_give_up(t, "while it waited for the rebuild");
}

static void end_gap(struct trial *t, struct interval *gap, bool has_contact)
{
	const struct session *s = t->session;
	struct quantity length =
		quantity_time_rounded_down((double)(clock_us() - gap->lo_us) / US_PER_S + 0.5);
	mem_auto char *text = mem_printf("rejoin reached no node for %s %s",
					 has_contact ? "about" : "the last", length.s);

	gap->hi_us = clock_us();
	store_add_incident(s->store, s->study_id, t->trial_id, INCIDENT_NO_CONTACT, 1, text,
			   gap->lo_us, &t->err);
	log_status("%s", "");
	log_info("%s", text);
}

static void note_contact(struct trial *t)
{
	if (!t->contact.lost_us)
		return;
	t->contact.lost_us = 0;
	t->contact.restored_us = clock_us();
	t->contact.stale_until_us = clock_us() + RETURNING_US;
	if (open_gap(t))
		end_gap(t, open_gap(t), true);
}

void contact_look(struct trial *t, bool is_any_node_lost)
{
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

/* True if writes have paused for longer than this, but only while there was no contact. */
static bool have_only_gaps_delayed_writes(const struct trial *t, double limit_s)
{
	int64_t period_us = t->session->plan->write_probe_us, last_us = trial_loss(t)->issued_us;
	bool was_delayed = false;

	vec_for (write, write_probe_writes(t->session->write_probe)) {
		int64_t done_us = t->base_us + write->due_us + write->late_us + write->took_us;

		if (write->outcome != SAMPLE_OK || done_us < last_us)
			continue;
		if ((double)(done_us - last_us) > limit_s * US_PER_S) {
			if (!contact_may_explain_failure(t, last_us + period_us,
							 done_us - period_us))
				return false;
			was_delayed = true;
		}
		last_us = done_us;
	}
	return was_delayed;
}

void contact_end(struct trial *t)
{
	if (open_gap(t))
		end_gap(t, open_gap(t), false);
	if (!t->contact.gaps.n || !t->write_probe_begun)
		return;
	vec_for (requirement, &t->session->plan->record.require)
		if (have_only_gaps_delayed_writes(
			    t, plan_time_allowed_s(*requirement, METRIC_WRITE_GAP)))
			contact_give_up(t, "for longer than the plan allows between two writes");
}
