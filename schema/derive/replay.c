#include "schema/derive/derive.h"
#include "schema/derive/onset.h"
#include "schema/types/fault.h"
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

struct replay {
	const struct trial_rows *rows;
	struct derived *to;
	VEC(struct event) events;
	size_t next_event;
	int round_of[TRACK_MAX_NODES]; /* by ordinal; -1: it was no victim */
	size_t n_rounds, n_begun;
	struct onset_round first_round, round; /* the latter is the last that has begun */

	/* what the steps say */
	bool noop, stay_alive;
	int64_t fault_done_us, undo_done_us; /* of the last step */
	const struct trial_step_row *undo;   /* the first step that undoes another; NULL: none */
};

/* The step was intended but never carried out: the cluster changed, or the collector died. */
static bool was_never_issued(const struct trial_step_row *step)
{
	return step->issued_us == TRACK_NEVER;
}

/* Tells whether the step is part of the fault, and was carried out. */
static bool is_issued_fault(const struct trial_step_row *step)
{
	return !step->undoes && !was_never_issued(step);
}

/* ---- what the steps say ---- */

static void read_steps(struct replay *r)
{
	bool exclusion_failed = false;

	r->fault_done_us = TRACK_NEVER;
	vec_for (step, &r->rows->steps) {
		if (step->role == STEP_NOTHING && !was_never_issued(step))
			r->noop = true;
		if (step->undoes) {
			/* A vote that is given back brings no node back, so it is not the start. */
			if (step->role == STEP_VOTE)
				continue;
			if (!r->undo)
				r->undo = step;
			r->undo_done_us = track_max(r->undo_done_us, step->done_us);
			continue;
		}
		if (step->failed && !was_never_issued(step))
			track_steps(r->to->track)->fault_failed = true;
		if (!step->failed)
			r->fault_done_us = track_max(r->fault_done_us, step->done_us);
		else if (step->role == STEP_VOTE)
			exclusion_failed = true;
		/* A stop that has failed may leave its process alive, as a pause does. */
		if (!was_never_issued(step) && (step->role == STEP_SILENCES || step->failed))
			r->stay_alive = true;
	}
	/* A handover whose first step has failed was never done, and left no node to return. */
	if (exclusion_failed) {
		r->fault_done_us = TRACK_NEVER;
		r->stay_alive = false;
	}
}

static void read_rounds(struct replay *r)
{
	const struct trial_rows *rows = r->rows;

	for (int i = 0; i < TRACK_MAX_NODES; i++)
		r->round_of[i] = -1;
	for (size_t round = 0; round < rows->rounds.n; round++)
		for (size_t i = 0; i < rows->n_nodes; i++)
			if (rows->rounds.v[round].is_victim[i])
				r->round_of[i] = (int)round;
	r->n_rounds = r->noop ? 1 : rows->rounds.n;
}

/* Returns the first step of a round that was carried out; NULL: none. */
static const struct trial_step_row *first_step_of_round(const struct replay *r, int round)
{
	vec_for (step, &r->rows->steps)
		if (is_issued_fault(step) && (r->noop || r->round_of[step->node] == round))
			return step;
	return NULL;
}

/* Returns when a round ended. The collector looks at it for the last time just before it stores the
 * next intent, for a further loss or the healing. TRACK_NEVER: there is none. */
static int64_t end_of_round_us(const struct replay *r, int round)
{
	const struct trial_step_row *last = NULL;

	vec_for (step, &r->rows->steps)
		if (is_issued_fault(step) && r->round_of[step->node] == round)
			last = step;
	if (!last || last == &r->rows->steps.v[r->rows->steps.n - 1])
		return TRACK_NEVER;
	return last[1].intent_us;
}

/* Returns when the process of a step had ended. If nobody saw that, the call's return counts. */
static struct interval process_end_seen(const struct trial_rows *rows,
					const struct trial_step_row *step)
{
	if (!step_row_assumes_exit(step))
		return step->gone;
	return (struct interval){stall_earliest_end_us(rows, step->issued_us, step->done_us),
				 step->done_us};
}

static void read_incidents(const struct trial_rows *rows, struct track_steps *steps)
{
	steps->moved = rows->has[INCIDENT_MOVED] || rows->has[INCIDENT_NO_RESPONSE];
	steps->proxied = rows->has[INCIDENT_PROXY];
	steps->came_back = rows->has[INCIDENT_CAME_BACK];
	steps->is_start_in_doubt =
		rows->has[INCIDENT_UNDO_REPEATED] || rows->has[INCIDENT_UNDO_NOT_SEEN];
	/* The driver reported an end while the process still answered, so its times are useless. */
	if (rows->has[INCIDENT_END_EARLY])
		return;
	vec_for (step, &rows->steps)
		if (step->role == STEP_ENDS)
			steps->came_back_from =
				interval_last(steps->came_back_from, process_end_seen(rows, step));
}

/* ---- events ---- */

static void add_event(struct replay *r, int64_t at_us, enum event_kind kind, size_t i)
{
	vec_push(&r->events, (struct event){at_us, kind, i});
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

static void add_round_events(struct replay *r, size_t round)
{
	const struct trial_step_row *first = first_step_of_round(r, (int)round);
	int64_t end_us = end_of_round_us(r, (int)round);

	if (!first)
		return;
	add_event(r, first->issued_us, EVENT_FAULT, round);
	if (end_us != TRACK_NEVER)
		add_event(r, end_us, EVENT_ROUND_END, round);
}

static void add_step_events(struct replay *r, size_t i)
{
	const struct trial_step_row *step = &r->rows->steps.v[i];

	/* What ends after a start is the new process, and no part of the fault. */
	if (interval_was_seen(step->gone) && step->role != STEP_RETURNS)
		add_event(r, step->gone.hi_us, EVENT_PROCESS_END, i);
	if (step->role == STEP_NOTHING && is_issued_fault(step) && step->undone_us != TRACK_NEVER)
		add_event(r, step->undone_us, EVENT_NOOP_END, i);
}

static void collect_events(struct replay *r)
{
	const struct trial_rows *rows = r->rows;

	for (size_t round = 0; round < r->n_rounds; round++)
		add_round_events(r, round);
	for (size_t i = 0; i < rows->steps.n; i++)
		add_step_events(r, i);
	if (r->undo && !was_never_issued(r->undo))
		add_event(r, r->undo->issued_us, EVENT_START, 0);
	for (size_t i = 0; i < rows->healths.n; i++)
		add_event(r, rows->base_us + rows->healths.v[i].done_us, EVENT_HEALTH, i);
	vec_sort(&r->events, by_instant);
}

/* ---- what each event does ---- */

/* A trial names one victim: the master if it is among them, or else the first. -1: none. */
static int main_victim(const struct replay *r, const bool *is_victim, int master)
{
	if (master >= 0 && is_victim[master])
		return master;
	for (size_t i = 0; i < r->rows->n_nodes; i++)
		if (is_victim[i])
			return (int)i;
	return -1;
}

static void note_state_before(struct replay *r, const bool *is_victim)
{
	struct derived *to = r->to;
	int target, master = track_master(to->track);
	const struct snapshot *view = master < 0 ? NULL : track_view(to->track, master);

	to->old_master = master;
	to->term_before = view ? view->term : -1;
	to->victim = main_victim(r, is_victim, master);
	/* A noop has no victim, but its step names a node. */
	target = r->noop ? first_step_of_round(r, 0)->node : to->victim;
	if (target >= 0)
		to->old_ephemeral_id = snapshot_process(view, r->rows->names[target]);
}

/* Returns when a round took effect, as far as the samples until now show. */
static struct onset find_onset(const struct replay *r, const struct onset_round *round)
{
	struct interval at;

	if (r->rows->version >= SINCE_OBSERVED_ONSET)
		return onset_of_round(round);
	at = onset_by_older_rules(round, r->to->old_master);
	return (struct onset){.arrival = at, .outage = at};
}

/* Notes how long the current round took to a new master. */
static void end_round(struct replay *r)
{
	struct interval shown, begin;
	struct onset onset;

	if (r->noop)
		return;
	/* No round has begun, or it has ended already. */
	if (r->n_begun == r->to->reelections.n)
		return;
	onset = find_onset(r, &r->round);
	vec_push(&r->to->onsets, onset);
	begin = onset.outage;
	shown = track_reelection(r->to->track);
	if (interval_was_seen(shown))
		shown = (struct interval){track_max(begin.hi_us, shown.lo_us) - begin.hi_us,
					  track_max(begin.lo_us, shown.hi_us) - begin.lo_us};
	vec_push(&r->to->reelections, shown);
}

/* Tells the track what kind of trial this is, once its first round begins. */
static void note_first_fault(struct replay *r, size_t round, const bool *is_victim)
{
	struct track_steps *steps = track_steps(r->to->track);

	note_state_before(r, is_victim);
	steps->fault_issued_us = first_step_of_round(r, (int)round)->issued_us;
	steps->noop = r->noop;
	steps->stay_alive = !r->noop && r->stay_alive;
	steps->is_partition = fault_by_name(r->rows->fault) == FAULT_PARTITION &&
			      r->rows->version >= SINCE_PARTITION_SIDES;
	steps->awaits_rebuild =
		r->rows->awaits_rebuild && !r->rows->has[INCIDENT_OTHER_SHARDS_STUCK];
	steps->has_lost_contact = r->rows->has[INCIDENT_NO_CONTACT];
	steps->is_rebuild_given_up = r->rows->has[INCIDENT_NOT_REBUILT];
	steps->brief = r->rows->is_brief;
	steps->none_lasted = outcome_by_name(r->rows->outcome) == OUTCOME_NO_REELECTION;
	r->to->has_fault = true;
}

static void describe_round(struct replay *r, int number)
{
	const struct track *track = r->to->track;
	int master = track_survivors_master(track);
	int64_t end_us = end_of_round_us(r, number);
	const struct snapshot *view = master < 0 ? NULL : track_view(track, master);

	r->round = (struct onset_round){.rows = r->rows,
					.track = track,
					.number = number,
					.issued_us = first_step_of_round(r, number)->issued_us,
					.end_us = end_us == TRACK_NEVER ? INT64_MAX : end_us,
					.master = master,
					.term = view ? view->term : -1};
	if (number == 0)
		r->first_round = r->round;
}

static void begin_round(struct replay *r, size_t round)
{
	bool is_victim[TRACK_MAX_NODES] = {false};

	end_round(r);
	if (!r->noop)
		for (size_t i = 0; i < r->rows->n_nodes; i++)
			is_victim[i] = r->round_of[i] >= 0 && r->round_of[i] <= (int)round;
	if (!r->to->has_fault)
		note_first_fault(r, round, is_victim);
	r->n_begun = round + 1;
	describe_round(r, (int)round);
	track_begin_fault(r->to->track, is_victim);
}

/* Tells whether the step is meant to end a process in a round that has begun. */
static bool is_end_expected(const struct replay *r, const struct trial_step_row *step)
{
	int round = r->round_of[step->node];

	if (was_never_issued(step) || step->failed)
		return false;
	return round >= 0 && (size_t)round < r->n_begun;
}

/* If the processes of all victims have ended by now, notes when the last one did. */
static void note_last_process_end(struct replay *r, int64_t now_us)
{
	struct interval *last = &track_steps(r->to->track)->process_gone, all = *last;

	vec_for (step, &r->rows->steps) {
		if (step->role != STEP_ENDS)
			continue;
		if (interval_was_seen(step->gone) && step->gone.hi_us <= now_us)
			all = interval_last(all, step->gone);
		else if (is_end_expected(r, step))
			return;
	}
	*last = all;
}

static void add_process_end(struct replay *r, const struct trial_step_row *step)
{
	struct interval end = step->gone;

	/* The process outlived its reported end, so that is only a lower bound. */
	if (r->rows->has[INCIDENT_END_EARLY])
		end = interval_not_until(step->gone.hi_us);
	if (r->rows->version >= SINCE_EXIT_FROM_POLLS && end.lo_us <= step->issued_us)
		track_steps(r->to->track)->is_end_from_call = true;
	track_add_process_end(r->to->track, step->node, end);
	if (interval_was_seen(end))
		note_last_process_end(r, end.hi_us);
}

static void add_health(struct replay *r, const struct health_row *h)
{
	int64_t done_us = r->rows->base_us + h->done_us;

	track_add_health(r->to->track, h->node, done_us - h->took_us, done_us,
			 (enum health)h->status);
}

static void apply_event(struct replay *r, const struct event *event)
{
	struct track *track = r->to->track;

	switch (event->kind) {
	case EVENT_FAULT:
		begin_round(r, event->i);
		break;
	case EVENT_PROCESS_END:
		add_process_end(r, &r->rows->steps.v[event->i]);
		break;
	case EVENT_HEALTH:
		add_health(r, &r->rows->healths.v[event->i]);
		break;
	case EVENT_ROUND_END:
		end_round(r);
		break;
	case EVENT_START:
		track_steps(track)->start_issued_us = event->at_us;
		if (r->rows->counts_from_arrival && fault_silences(r->rows->fault))
			track_steps(track)->undo_arrived_us = r->undo_done_us;
		break;
	case EVENT_NOOP_END:
		track_steps(track)->noop_end_us = event->at_us;
		break;
	}
}

/* ---- the whole trial ---- */

/* Applies all events before done_us; INT64_MAX: all that are left. */
static void apply_events_before(struct replay *r, int64_t done_us)
{
	while (r->next_event < r->events.n && r->events.v[r->next_event].at_us < done_us) {
		apply_event(r, &r->events.v[r->next_event]);
		r->next_event++;
	}
}

/* The times count from the fault's effect, and not from its call. A stop that was given up may have
 * come after its round, so this looks at the first round again. */
static void count_from_onset(struct replay *r)
{
	struct track_steps *steps = track_steps(r->to->track);
	struct onset onset = find_onset(r, &r->first_round);
	struct interval begin = onset.arrival;

	r->to->onsets.v[0] = onset;
	steps->outage_began = onset.outage;
	steps->fault_issued_us = begin.lo_us;
	steps->fault_slack_us = begin.hi_us - begin.lo_us;
	if (steps->fault_done_us == TRACK_NEVER)
		return;
	/* A command that was seen to return before its effect is only done with that effect. */
	if (steps->fault_done_us < begin.lo_us || r->rows->version < SINCE_OBSERVED_ONSET)
		steps->fault_done_us = track_max(steps->fault_done_us, begin.hi_us);
}

void replay_trial(const struct trial_rows *rows, struct derived *to)
{
	struct replay r = {.rows = rows, .to = to};

	read_incidents(rows, track_steps(to->track));
	read_steps(&r);
	read_rounds(&r);
	collect_events(&r);

	vec_for (s, &rows->samples) {
		apply_events_before(&r, rows->base_us + s->done_us);
		track_add_sample(to->track, rows->base_us, s);
	}
	apply_events_before(&r, INT64_MAX);
	end_round(&r);
	vec_done(&r.events);
	if (!to->has_fault)
		return;

	track_steps(to->track)->fault_done_us = r.fault_done_us;
	if (!r.noop && first_step_of_round(&r, 0))
		count_from_onset(&r);
}
