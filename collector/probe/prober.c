#include "collector/probe/prober.h"
#include "lib/clock.h"
#include "lib/format/secret.h"
#include "lib/format/text.h"
#include "lib/mem.h"
#include <string.h>

enum { MAX_DETAIL_BYTES = 300 };

/* ---- asking ---------------------------------------------------------------------------------- */

static int find_free_lane(const struct prober *p)
{
	for (int lane = 0; lane < p->probe.n_lanes; lane++)
		if (!p->is_busy[lane])
			return lane;
	return -1;
}

static void send_question(struct prober *p, int lane)
{
	p->n_sent++;
	p->last_sent_us = clock_us();
	p->is_busy[lane] = true;
	vec_push(&p->questions, (struct prober_question){.lane = lane, .sent_us = p->last_sent_us});
	p->ops->ask(&p->probe, lane);
}

static void on_slot(void *arg)
{
	struct prober *p = arg;
	int64_t every_us = p->probe.spec->every_us;
	/* Of the slots that passed while the loop was busy, only the newest can still be used. */
	int64_t n_slots = (clock_us() - p->timer.due_us) / every_us + 1;
	int lane = find_free_lane(p);

	p->n_due += n_slots;
	loop_timer_set(p->probe.loop, &p->timer, p->timer.due_us + n_slots * every_us);
	if (lane >= 0)
		send_question(p, lane);
}

void prober_begin(struct prober *p)
{
	intervals_done(&p->intervals);
	p->begun_us = clock_us();
	p->n_due = p->n_sent = 0;
	p->last_sent_us = TRACK_NEVER;
	p->slowest_us = -1;
	if (p->probe.spec->every_us)
		loop_timer_set(p->probe.loop, &p->timer, p->begun_us);
}

void prober_ask_since(struct prober *p, int64_t since_us)
{
	int lane = find_free_lane(p);

	if (p->last_sent_us >= since_us || lane < 0)
		return;
	p->n_due++;
	send_question(p, lane);
}

/* ---- answers --------------------------------------------------------------------------------- */

void probe_add_alert(struct probe *probe, const char *name, const char *labels)
{
	intervals_add_alert(&((struct prober *)probe)->intervals, name, labels);
}

/* The caller frees the text. */
static char *clean_detail(const char *detail)
{
	str_auto struct str masked = STR_INIT;
	struct str clean = STR_INIT;

	if (!detail || !detail[0])
		return NULL;
	/* Mask before the cut, which could otherwise leave the first half of a secret. */
	str_add(&masked, detail);
	secret_mask_message(&masked);
	text_clean_line(masked.s, masked.n, MAX_DETAIL_BYTES, &clean);
	return str_take(&clean);
}

/* Moves answers into the intervals, up to the first question that is still under way. */
static void take_answers_in_order(struct prober *p)
{
	size_t n = 0;

	for (; n < p->questions.n && p->questions.v[n].lane < 0; n++) {
		const struct prober_question *question = &p->questions.v[n];
		struct interval span = {question->sent_us, question->done_us};

		if (p->probe.is_dated_when_asked)
			span = interval_point(question->sent_us);
		intervals_add_answer(&p->intervals, question->state, span, question->detail);
		free(question->detail);
	}
	p->questions.n -= n;
	memmove(p->questions.v, p->questions.v + n, p->questions.n * sizeof *p->questions.v);
}

void probe_answer(struct probe *probe, int lane, enum probe_state state, const char *detail)
{
	struct prober *p = (struct prober *)probe;
	struct prober_question *question = p->questions.v;

	while (question->lane != lane)
		question++;
	question->lane = -1;
	question->done_us = clock_us();
	question->state = state;
	question->detail = clean_detail(detail);
	p->is_busy[lane] = false;
	p->slowest_us = track_max(p->slowest_us, question->done_us - question->sent_us);
	take_answers_in_order(p);
}

bool prober_knows_since(const struct prober *p, int64_t since_us)
{
	return p->intervals.n_answers && p->intervals.last_us >= since_us;
}

/* ---- ending ---------------------------------------------------------------------------------- */

void prober_stop(struct prober *p)
{
	loop_timer_stop(p->probe.loop, &p->timer);
}

bool prober_is_idle(const struct prober *p)
{
	return p->questions.n == 0;
}

void prober_end(struct prober *p)
{
	prober_stop(p);
	for (int lane = 0; lane < p->probe.n_lanes; lane++) {
		if (!p->is_busy[lane])
			continue;
		p->ops->cancel(&p->probe, lane);
		probe_answer(&p->probe, lane, PROBE_UNKNOWN, "cancelled because the trial ended");
	}
}

/* ---- opening and closing --------------------------------------------------------------------- */

int prober_open(struct prober *p, const struct probe_ops *ops, const struct probe *probe,
		struct err *err)
{
	*p = (struct prober){.probe = *probe,
			     .ops = ops,
			     .timer = {.fn = on_slot, .arg = p},
			     .last_sent_us = TRACK_NEVER,
			     .slowest_us = -1};
	return ops->open(&p->probe, err);
}

void prober_close(struct prober *p)
{
	if (!p->ops)
		return;
	prober_end(p);
	p->ops->close(&p->probe);
	intervals_done(&p->intervals);
	vec_done(&p->questions);
	*p = (struct prober){0};
}

/* ---- storing --------------------------------------------------------------------------------- */

char *prober_subject(const struct plan_probe *spec, const char *own_index)
{
	const char *monitoring = spec->prometheus ? spec->prometheus : spec->alertmanager;

	if (spec->kind == PROBE_SEARCH)
		return mem_strdup(spec->index ? spec->index : own_index);
	if (spec->kind == PROBE_ALERTS)
		return mem_strndup(monitoring, strcspn(monitoring, "?#"));
	return secret_without_credentials(spec->url ? spec->url : spec->command);
}

static void store_row(const struct prober *p, size_t i, struct store *store, int64_t trial_id,
		      struct err *err)
{
	const struct intervals_row *row = &p->intervals.rows.v[i];
	struct store_probe_interval stored = {.trial_id = trial_id,
					      .probe = p->probe.spec->name,
					      .number = (int64_t)i + 1,
					      .state = probe_state_names[row->times.state],
					      .detail = row->detail,
					      .n_answers = row->n_answers,
					      .begin_lo_us = row->times.begin.lo_us,
					      .begin_hi_us = row->times.begin.hi_us,
					      .end_lo_us = row->times.end.lo_us,
					      .end_hi_us = row->times.end.hi_us};

	if (row->times.state == PROBE_FIRING) {
		stored.alert = p->intervals.alerts.v[row->alert].name;
		stored.labels = p->intervals.alerts.v[row->alert].labels;
	}
	store_add_probe_interval(store, &stored, err);
}

int prober_store(const struct prober *p, struct store *store, int64_t trial_id, struct err *err)
{
	const struct plan_probe *spec = p->probe.spec;
	mem_auto char *subject = prober_subject(spec, p->probe.own_index);
	const struct store_probe row = {.trial_id = trial_id,
					.name = spec->name,
					.kind = probe_kind_names[spec->kind],
					.subject = subject,
					.required = spec->required,
					.period_us = spec->every_us,
					.end_us = p->intervals.n_answers ? p->intervals.last_us
									 : p->begun_us,
					.due = p->n_due,
					.sent = p->n_sent,
					.skipped = p->n_due - p->n_sent,
					.slowest_us = p->slowest_us};

	store_add_probe(store, &row, err);
	for (size_t i = 0; i < p->intervals.rows.n && !err->code; i++)
		store_row(p, i, store, trial_id, err);
	return err->code;
}
