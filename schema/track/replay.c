/* Plays a trial again: feeds its answers to a track in their order and, at the right moments,
 * everything else: faults, ends of processes, returns, health. */
#include "schema/track/derive.h"
#include <stdlib.h>
#include <string.h>

enum event_kind {
	EVENT_ROUND_END, /* sorts before the event that ends the round */
	EVENT_FAULT,
	EVENT_PROCESS_END,
	EVENT_START,
	EVENT_NOOP_END,
	EVENT_HEALTH,
};

/* Everything but the answers to state polls. */
struct event {
	int64_t at_us;
	enum event_kind kind;
	size_t i; /* index of the round, step or health poll */
};

struct play {
	const struct trial_rows *rows;
	struct derived *to;
	VEC(struct event) events;
	size_t next_event;
	int round_of[TRACK_MAX_NODES]; /* by ordinal; -1: it was no victim */
	size_t n_rounds, n_begun;

	/* what the steps say */
	bool noop, stay_alive;
	int64_t fault_done_us;
	const struct trial_step_row *undo; /* the first step that undoes another; NULL: none */
};

/* The step was intended but never carried out: the cluster changed, or the collector died. */
static bool was_never_issued(const struct trial_step_row *step)
{
	return step->issued_us == TRACK_NEVER;
}

/* ---- what the steps say ---- */

static void read_steps(struct play *p)
{
	bool exclusion_failed = false;

	p->fault_done_us = TRACK_NEVER;
	vec_for (step, &p->rows->steps) {
		p->noop = p->noop || (step->role == STEP_NOTHING && !was_never_issued(step));
		if (step->undoes) {
			if (!p->undo && step->role != STEP_VOTE)
				p->undo = step;
			continue;
		}
		if (!step->failed)
			p->fault_done_us = track_max(p->fault_done_us, step->done_us);
		else if (step->role == STEP_VOTE)
			exclusion_failed = true;
		if (!was_never_issued(step) && (step->role == STEP_SILENCES || step->failed))
			p->stay_alive = true;
	}
	if (exclusion_failed) {
		p->fault_done_us = TRACK_NEVER;
		p->stay_alive = false;
	}
}

static void read_rounds(struct play *p)
{
	const struct trial_rows *rows = p->rows;

	for (int i = 0; i < TRACK_MAX_NODES; i++)
		p->round_of[i] = -1;
	for (size_t r = 0; r < rows->rounds.n; r++)
		for (size_t i = 0; i < rows->n_nodes; i++)
			if (rows->rounds.v[r].is_victim[i])
				p->round_of[i] = (int)r;
	p->n_rounds = p->noop ? 1 : rows->rounds.n;
}

/* Returns the first step of a round that was carried out; NULL: none. */
static const struct trial_step_row *first_of_round(const struct play *p, int round)
{
	vec_for (step, &p->rows->steps)
		if (!step->undoes && !was_never_issued(step) &&
		    (p->noop || p->round_of[step->node] == round))
			return step;
	return NULL;
}

/* Returns when a round ended. The collector looks at it for the last time just before it stores the
 * next intent, for a further loss or the healing. TRACK_NEVER: there is none. */
static int64_t end_of_round_us(const struct play *p, int round)
{
	const struct trial_step_row *last = NULL;

	vec_for (step, &p->rows->steps)
		if (!step->undoes && !was_never_issued(step) && p->round_of[step->node] == round)
			last = step;
	return last && last + 1 < p->rows->steps.v + p->rows->steps.n ? last[1].intent_us
								      : TRACK_NEVER;
}

/* Returns when the process of a step had ended. If the times are those of the call, nobody saw more
 * than its return, so that counts. */
static struct interval end_seen(const struct trial_step_row *step)
{
	bool is_call = step->gone.lo_us == step->issued_us && step->gone.hi_us == step->done_us;

	return is_call ? (struct interval){step->done_us, step->done_us} : step->gone;
}

static void read_incidents(const struct trial_rows *rows, struct track_steps *steps)
{
	steps->moved = rows->has[INCIDENT_MOVED];
	steps->proxied = rows->has[INCIDENT_PROXY];
	steps->came_back = rows->has[INCIDENT_CAME_BACK];
	vec_for (step, &rows->steps)
		if (step->role == STEP_ENDS && !rows->has[INCIDENT_END_EARLY])
			steps->came_back_from =
				interval_last(steps->came_back_from, end_seen(step));
}

/* ---- events ---- */

static void add_event(struct play *p, int64_t at_us, enum event_kind kind, size_t i)
{
	vec_push(&p->events, (struct event){at_us, kind, i});
}

static int by_instant(const void *a, const void *b)
{
	const struct event *x = a, *y = b;

	if (x->at_us != y->at_us)
		return x->at_us < y->at_us ? -1 : 1;
	if (x->kind != y->kind)
		return (int)x->kind - (int)y->kind;
	return (x->i > y->i) - (x->i < y->i);
}

static void collect_events(struct play *p)
{
	const struct trial_rows *rows = p->rows;
	const struct trial_step_row *first;

	read_steps(p);
	read_rounds(p);
	for (size_t r = 0; r < p->n_rounds; r++) {
		if ((first = first_of_round(p, (int)r)))
			add_event(p, first->issued_us, EVENT_FAULT, r);
		if (first && end_of_round_us(p, (int)r) != TRACK_NEVER)
			add_event(p, end_of_round_us(p, (int)r), EVENT_ROUND_END, r);
	}
	for (size_t i = 0; i < rows->steps.n; i++) {
		const struct trial_step_row *step = &rows->steps.v[i];

		if (interval_was_seen(step->gone) && step->role != STEP_RETURNS)
			add_event(p, step->gone.hi_us, EVENT_PROCESS_END, i);
		if (p->noop && step->role == STEP_NOTHING && !step->undoes &&
		    !was_never_issued(step) && step->undone_us != TRACK_NEVER)
			add_event(p, step->undone_us, EVENT_NOOP_END, i);
	}
	if (p->undo && !was_never_issued(p->undo))
		add_event(p, p->undo->issued_us, EVENT_START, 0);
	for (size_t i = 0; i < rows->healths.n; i++)
		add_event(p, rows->base_us + rows->healths.v[i].done_us, EVENT_HEALTH, i);
	vec_sort(&p->events, by_instant);
}

static void note_state_before(struct play *p, const bool *is_victim)
{
	struct derived *to = p->to;
	const struct trial_rows *rows = p->rows;
	int victim = -1, master = track_master(to->track);
	const struct snapshot *view = master < 0 ? NULL : track_view(to->track, master);

	to->old_master = master;
	to->term_before = view ? view->term : -1;
	for (size_t i = 0; i < rows->n_nodes && victim < 0; i++)
		if (is_victim[i])
			victim = (int)i;
	if (master >= 0 && is_victim[master])
		victim = master;
	to->victim = victim;
	if (p->noop && rows->steps.n)
		victim = first_of_round(p, 0)->node;
	if (victim >= 0)
		to->old_ephemeral_id = snapshot_process(view, rows->names[victim]);
}

/* Returns when the times of a round begin: with its first step, or when the first of its nodes
 * stopped answering, if the stop was delayed. */
static struct interval begin_of_round(const struct play *p, int round)
{
	int64_t issued_us = first_of_round(p, round)->issued_us;
	struct interval begin = {issued_us, issued_us}, served;

	for (int i = 0; p->rows->has[INCIDENT_DELAYED] && i < (int)p->rows->n_nodes; i++) {
		served = track_served_until(p->to->track, i);
		if (p->round_of[i] == round && interval_was_seen(served) &&
		    served.lo_us > issued_us &&
		    (begin.lo_us == issued_us || served.lo_us < begin.lo_us))
			begin = served;
	}
	return begin;
}

/* Notes how long the current round took to a new master. */
static void end_round(struct play *p)
{
	struct interval shown, begin;

	if (p->n_begun == p->to->reelections.n || p->noop)
		return;
	begin = begin_of_round(p, (int)p->n_begun - 1);
	shown = track_reelection(p->to->track);
	if (interval_was_seen(shown))
		shown = (struct interval){track_max(begin.hi_us, shown.lo_us) - begin.hi_us,
					  track_max(begin.lo_us, shown.hi_us) - begin.lo_us};
	vec_push(&p->to->reelections, shown);
}

static void begin_round(struct play *p, size_t round)
{
	const struct trial_rows *rows = p->rows;
	struct track_steps *steps = track_steps(p->to->track);
	bool is_victim[TRACK_MAX_NODES] = {false};

	end_round(p);
	for (size_t i = 0; i < rows->n_nodes && !p->noop; i++)
		is_victim[i] = p->round_of[i] >= 0 && p->round_of[i] <= (int)round;
	if (!p->to->has_fault)
		note_state_before(p, is_victim);
	p->n_begun = round + 1;
	track_begin_fault(p->to->track, p->noop ? NULL : is_victim);
	if (!p->to->has_fault)
		steps->fault_issued_us = first_of_round(p, (int)round)->issued_us;
	steps->noop = p->noop;
	steps->stay_alive = !p->noop && p->stay_alive;
	steps->brief = rows->is_brief;
	steps->none_lasted = strcmp(rows->outcome, "no_reelection") == 0;
	p->to->has_fault = true;
}

/* If the processes of all victims have ended by now, notes when the last one did. */
static void note_last_process_end(struct play *p, int64_t now_us)
{
	struct interval *last = &track_steps(p->to->track)->process_gone, all = *last;

	vec_for (step, &p->rows->steps) {
		int round = p->round_of[step->node];

		if (step->role != STEP_ENDS)
			continue;
		if (interval_was_seen(step->gone) && step->gone.hi_us <= now_us) {
			all = interval_last(all, step->gone);
		} else if (!was_never_issued(step) && !step->failed && round >= 0 &&
			   (size_t)round < p->n_begun) {
			return;
		}
	}
	*last = all;
}

static void add_process_end(struct play *p, const struct trial_step_row *step)
{
	struct interval end = step->gone;

	if (p->rows->has[INCIDENT_END_EARLY])
		end = (struct interval){step->gone.hi_us, TRACK_NEVER};
	track_add_process_end(p->to->track, step->node, end);
	if (interval_was_seen(end))
		note_last_process_end(p, end.hi_us);
}

static void poll_health(struct play *p, const struct health_row *h)
{
	int64_t done_us = p->rows->base_us + h->done_us;

	track_add_health(p->to->track, h->node, done_us - h->took_us, done_us,
			 (enum health)h->status);
}

static void apply(struct play *p, const struct event *event)
{
	struct track *track = p->to->track;

	switch (event->kind) {
	case EVENT_FAULT:
		begin_round(p, event->i);
		break;
	case EVENT_PROCESS_END:
		add_process_end(p, &p->rows->steps.v[event->i]);
		break;
	case EVENT_HEALTH:
		poll_health(p, &p->rows->healths.v[event->i]);
		break;
	case EVENT_ROUND_END:
		end_round(p);
		break;
	case EVENT_START:
		track_steps(track)->start_issued_us = event->at_us;
		break;
	case EVENT_NOOP_END:
		track_steps(track)->noop_end_us = event->at_us;
		break;
	}
}

/* Applies all events before done_us; INT64_MAX: all that are left. */
static void apply_until(struct play *p, int64_t done_us)
{
	while (p->next_event < p->events.n && p->events.v[p->next_event].at_us < done_us)
		apply(p, &p->events.v[p->next_event++]);
}

/* The times of a stop that was delayed count from when it reached the node. */
static void delay_fault(struct play *p)
{
	struct track_steps *steps = track_steps(p->to->track);
	struct interval begin = begin_of_round(p, 0);

	steps->fault_issued_us = begin.lo_us;
	steps->fault_slack_us = begin.hi_us - begin.lo_us;
	if (steps->fault_done_us != TRACK_NEVER)
		steps->fault_done_us = track_max(steps->fault_done_us, begin.hi_us);
}

void derive_play(const struct trial_rows *rows, struct derived *to)
{
	struct play p = {.rows = rows, .to = to};

	read_incidents(rows, track_steps(to->track));
	collect_events(&p);
	vec_for (s, &rows->samples) {
		apply_until(&p, rows->base_us + s->done_us);
		track_add_sample(to->track, rows->base_us, s);
	}
	apply_until(&p, INT64_MAX);
	end_round(&p);
	if (to->has_fault)
		track_steps(to->track)->fault_done_us = p.fault_done_us;
	if (to->has_fault && rows->has[INCIDENT_DELAYED] && first_of_round(&p, 0))
		delay_fault(&p);
	vec_done(&p.events);
}
