#include "report/aggregate/timeline.h"
#include "report/out/column.h"
#include "schema/derive/watch_judge.h"
#include "schema/sql.h"
#include "schema/track/gaps.h"
#include <inttypes.h>
#include <math.h>
#include <string.h>

struct timeline_loader {
	struct timeline *timeline;
	struct store *store;
	int64_t zero_us;
};

static double column_s(const struct timeline_loader *l, const struct store_row *row, int column)
{
	return store_is_null(row, column) ? NAN
					  : (double)(store_int(row, column) - l->zero_us) / 1e6;
}

/* A number for each master, so that it has the same colour in every span: its index in nodes, or
 * nodes.n plus its index in others. SIZE_MAX: name is NULL. */
static size_t timeline_place(const struct timeline *timeline, const char *name)
{
	size_t place = 0;

	if (!name)
		return SIZE_MAX;
	for (size_t i = 0; i < timeline->nodes.n; i++, place++)
		if (strcmp(timeline->nodes.v[i].name, name) == 0)
			return place;
	for (size_t i = 0; i < timeline->others.n; i++, place++)
		if (strcmp(timeline->others.v[i], name) == 0)
			return place;
	return place;
}

static const char *intern(struct timeline *t, const char *name)
{
	const char *clean = keep(text_clean(name));
	size_t place = timeline_place(t, clean);

	if (place == t->nodes.n + t->others.n)
		keep_push(&t->others, clean);
	return place < t->nodes.n ? t->nodes.v[place].name : t->others.v[place - t->nodes.n];
}

static bool is_same(const struct timeline_span *a, const struct timeline_span *b)
{
	return a->state == b->state && a->master == b->master &&
	       (a->state != TIMELINE_MASTER || a->term == b->term);
}

/* From at on, the node shows this state. master is NULL if it names none. */
static void change(struct timeline *t, struct timeline_node *node, struct timeline_edge at,
		   bool is_silent, const char *master, int64_t term)
{
	struct timeline_span span = {
		.state = is_silent ? TIMELINE_SILENT
			 : master  ? TIMELINE_MASTER
				   : TIMELINE_NONE,
		.master = master ? intern(t, master) : NULL,
		.term = term,
	};
	size_t n = node->spans.n;

	if (n && is_same(&node->spans.v[n - 1], &span))
		return;
	if (!n)
		at.lo_s = at.hi_s = t->from_s;
	span.from = at;
	span.from_s = (at.lo_s + at.hi_s) / 2;
	if (n) {
		node->spans.v[n - 1].to = at;
		node->spans.v[n - 1].to_s = span.from_s;
	}
	keep_push(&node->spans, span);
}

static void load_trial(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_TRIAL, err, STORE_INT(t->trial->id)) {
		t->has_fault = !store_is_null(row, TIMELINE_TRIAL_OUTAGE_US);
		l->zero_us = store_int(row, t->has_fault ? TIMELINE_TRIAL_OUTAGE_US
							 : TIMELINE_TRIAL_BASE_US);
		t->has_outage = t->has_fault;
		t->start_utc_us = store_int(row, TIMELINE_TRIAL_START_UTC_US);
		t->from_s = column_s(l, row, TIMELINE_TRIAL_BASE_US);
		t->to_s =
			column_s(l, row,
				 store_is_null(row, TIMELINE_TRIAL_END_US) ? TIMELINE_TRIAL_BASE_US
									   : TIMELINE_TRIAL_END_US);
	}
}

static void load_nodes(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_NODES, err, STORE_INT(t->trial->id))
		keep_push(&t->nodes,
			  (struct timeline_node){
				  .ordinal = store_int(row, TIMELINE_NODES_ORDINAL),
				  .name = text_column(row, TIMELINE_NODES_NAME),
				  .master_eligible = store_int(row, TIMELINE_NODES_MASTER_ELIGIBLE),
				  .is_victim = store_int(row, TIMELINE_NODES_IS_VICTIM),
			  });
}

/* Returns the node whose ordinal is in the first column. NULL: the cluster has none. */
static struct timeline_node *node_of(const struct timeline *t, const struct store_row *row)
{
	struct timeline_node *node;

	vec_each (node, &t->nodes)
		if (node->ordinal == store_int(row, 0))
			return node;
	return NULL;
}

static void load_samples(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_SAMPLES, err, STORE_INT(t->trial->id)) {
		struct timeline_node *node = node_of(t, row);
		struct timeline_edge at = {column_s(l, row, TIMELINE_SAMPLES_TOOK_US),
					   column_s(l, row, TIMELINE_SAMPLES_DONE_US)};

		if (!node)
			continue;
		change(t, node, at, store_int(row, TIMELINE_SAMPLES_OUTCOME) != 0,
		       store_text(row, TIMELINE_SAMPLES_MASTER_NAME),
		       store_int_or(row, TIMELINE_SAMPLES_TERM, -1));
		t->has_samples = true;
		t->to_s = fmax(t->to_s, at.hi_s);
	}
}

static void load_changes(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_CHANGES, err, STORE_INT(t->trial->id)) {
		struct timeline_node *node = node_of(t, row);
		struct timeline_edge at = {column_s(l, row, TIMELINE_CHANGES_LO_US),
					   column_s(l, row, TIMELINE_CHANGES_HI_US)};

		if (!node)
			continue;
		if (!node->spans.n)
			change(t, node, at, false, store_text(row, TIMELINE_CHANGES_OLD_MASTER),
			       -1);
		change(t, node, at, false, store_text(row, TIMELINE_CHANGES_NEW_MASTER),
		       store_int_or(row, TIMELINE_CHANGES_TERM, -1));
	}
}

static void load_steps(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_STEPS, err, STORE_INT(t->trial->id)) {
		struct timeline_node *node = node_of(t, row);

		if (!node)
			continue;
		keep_push(&t->steps,
			  (struct timeline_step){
				  .node = (size_t)(node - t->nodes.v),
				  .action = text_column(row, TIMELINE_STEPS_ACTION),
				  .error = text_column(row, TIMELINE_STEPS_ERROR),
				  .issued_s = column_s(l, row, TIMELINE_STEPS_ISSUED_US),
				  .done_s = column_s(l, row, TIMELINE_STEPS_DONE_US),
				  .gone_lo_s = column_s(l, row, TIMELINE_STEPS_GONE_LO_US),
				  .gone_hi_s = column_s(l, row, TIMELINE_STEPS_GONE_HI_US),
				  .undone_s = column_s(l, row, TIMELINE_STEPS_UNDONE_US),
			  });
	}
}

static void load_healths(struct timeline_loader *l, struct err *err)
{
	struct timeline *t = l->timeline;

	store_for (row, l->store, SQL_TIMELINE_HEALTHS, err, STORE_INT(t->trial->id)) {
		struct timeline_node *node = node_of(t, row);

		if (!node)
			continue;
		keep_push(&node->healths,
			  (struct timeline_health){
				  .at = {column_s(l, row, TIMELINE_HEALTHS_LO_US),
					 column_s(l, row, TIMELINE_HEALTHS_HI_US)},
				  .status = text_column(row, TIMELINE_HEALTHS_STATUS),
			  });
	}
}

/* Extends each node's last span to the end. Without samples, a node without a change showed the old
 * master all the time. */
static void close_spans(struct timeline *t)
{
	struct timeline_node *node;

	vec_each (node, &t->nodes) {
		struct timeline_span *last;

		if (!node->spans.n && t->trial->old_master && !t->has_samples)
			change(t, node, (struct timeline_edge){0, 0}, false, t->trial->old_master,
			       -1);
		if (!node->spans.n)
			continue;
		last = &node->spans.v[node->spans.n - 1];
		last->to = (struct timeline_edge){t->to_s, t->to_s};
		last->to_s = t->to_s;
	}
}

int timeline_load(struct store *store, const struct model_trial *trial, struct timeline *ret,
		  struct err *err)
{
	struct timeline_loader l = {.timeline = ret, .store = store};

	*ret = (struct timeline){.trial = trial};
	load_trial(&l, err);
	load_nodes(&l, err);
	load_samples(&l, err);
	if (!ret->has_samples)
		load_changes(&l, err);
	load_steps(&l, err);
	load_healths(&l, err);
	if (!err->code)
		close_spans(ret);
	return err->code;
}

bool timeline_is_gone(const struct timeline_node *node, const struct timeline_span *span)
{
	return node->is_victim || span->to_s - span->from_s >= (double)WATCH_SILENCE_US / 1e6;
}

struct timeline_edge timeline_first_sign(const struct timeline *timeline)
{
	struct timeline_edge first = {INFINITY, INFINITY};
	const struct timeline_node *node;

	vec_each (node, &timeline->nodes) {
		const struct timeline_span *span, *said = node->spans.v;

		vec_each (span, &node->spans) {
			bool is_silent = span->state == TIMELINE_SILENT;
			bool is_sign = is_silent ? timeline_is_gone(node, span)
						 : span->master != said->master ||
							   span->term != said->term;

			if (is_sign && span != node->spans.v && span->from.hi_s < first.hi_s)
				first = span->from;
			said = is_silent ? said : span;
		}
	}
	return first;
}

static struct interval in_us(struct timeline_edge edge)
{
	return (struct interval){(int64_t)(edge.lo_s * 1e6), (int64_t)(edge.hi_s * 1e6)};
}

static void add_namings(const struct timeline *t, size_t node, naming_changes *to)
{
	vec_for (span, &t->nodes.v[node].spans) {
		size_t master = timeline_place(t, span->master);
		bool is_silent = span->state == TIMELINE_SILENT;

		if (is_silent && !timeline_is_gone(&t->nodes.v[node], span))
			continue;
		vec_push(to,
			 (struct naming_change){.node = (int)node,
						.at = in_us(span->from),
						.is_silent = is_silent,
						.master = !span->master		? -1
							  : master < t->nodes.n ? (int)master
										: TRACK_MAX_NODES,
						.term = span->term});
	}
}

struct timeline_edge timeline_longest_gap(const struct timeline *timeline)
{
	struct timeline_edge from = timeline_first_sign(timeline);
	const struct master_gap *longest = NULL;
	naming_changes changes = {0};
	master_gaps gaps = {0};

	if (!timeline->trial->values[METRIC_GAPS].present)
		return from;
	for (size_t i = 0; i < timeline->nodes.n && i < TRACK_MAX_NODES; i++)
		add_namings(timeline, i, &changes);
	gaps_find(&changes, (int64_t)(timeline->to_s * 1e6), &gaps);
	longest = gaps_longest(&gaps);
	if (longest)
		from = (struct timeline_edge){(double)longest->lost.lo_us / 1e6,
					      (double)longest->lost.hi_us / 1e6};
	vec_done(&changes);
	vec_done(&gaps);
	return from;
}

static void move_edge(struct timeline_edge *edge, double zero_s)
{
	edge->lo_s -= zero_s;
	edge->hi_s -= zero_s;
}

void timeline_count_from_symptom(struct timeline *timeline)
{
	struct timeline_edge sign = timeline_longest_gap(timeline);
	double zero_s = (sign.lo_s + sign.hi_s) / 2;
	struct timeline_node *node;
	struct timeline_span *span;
	struct timeline_health *health;
	struct timeline_step *step;

	if (timeline->has_fault || !isfinite(zero_s))
		return;
	timeline->has_outage = true;
	timeline->from_s -= zero_s;
	timeline->to_s -= zero_s;
	/* If rejoin was killed, the fault has no time, but its undo has. */
	vec_each (step, &timeline->steps) {
		step->issued_s -= zero_s;
		step->done_s -= zero_s;
		step->gone_lo_s -= zero_s;
		step->gone_hi_s -= zero_s;
		step->undone_s -= zero_s;
	}
	vec_each (node, &timeline->nodes) {
		vec_each (span, &node->spans) {
			move_edge(&span->from, zero_s);
			move_edge(&span->to, zero_s);
			span->from_s -= zero_s;
			span->to_s -= zero_s;
		}
		vec_each (health, &node->healths)
			move_edge(&health->at, zero_s);
	}
}

/* A node that has missed a poll, or has restarted, names the same master in a new span. */
static bool names_same_master(const struct timeline_span *a, const struct timeline_span *b)
{
	return a->term >= 0 && is_same(a, b);
}

static bool is_before_fault(const struct timeline_node *node, const struct timeline_span *span)
{
	return span == node->spans.v || span->from_s <= 0;
}

enum timeline_look timeline_look(const struct timeline *timeline, const struct timeline_node *node,
				 size_t i)
{
	const struct timeline_span *span = &node->spans.v[i];

	if (span->state != TIMELINE_MASTER)
		return span->state == TIMELINE_NONE ? LOOK_NONE : LOOK_AWAY;
	if (!timeline->has_outage || is_before_fault(node, span))
		return LOOK_OLD;
	for (const struct timeline_span *old = node->spans.v; is_before_fault(node, old); old++)
		if (names_same_master(old, span))
			return LOOK_OLD;
	for (size_t k = i + 1; k < node->spans.n; k++)
		if (node->spans.v[k].state == TIMELINE_MASTER &&
		    !names_same_master(span, &node->spans.v[k]))
			return LOOK_PASSING;
	return LOOK_NEW;
}

const char *timeline_word(const struct timeline_span *span)
{
	if (span->master)
		return span->master;
	return span->state == TIMELINE_NONE ? "no master" : "no response";
}

/* Chooses the median of the trials that did not time out; of two, the shorter. */
static bool choose_median(const struct model *model, const struct group *group,
			  struct timeline_choice *ret)
{
	vec_auto group_trials trials = {0};
	size_t n = 0;

	group_rank(model, group, model_subject(model), &trials);
	while (n < trials.n && !trials.v[n].censored)
		n++;
	ret->n_beyond = trials.n - n;
	if (n)
		ret->trial = &model->trials.v[trials.v[(n - 1) / 2].place];
	return n > 0;
}

static const struct model_trial *first_measured(const struct model *model, bool warmups)
{
	const struct model_trial *trial;

	vec_each (trial, &model->trials)
		if (outcome_is_measured(trial->outcome) && (warmups || !trial->warmup))
			return trial;
	return NULL;
}

int timeline_choose(const struct model *model, const struct grouping *grouping, int64_t id,
		    struct timeline_choice *ret, struct err *err)
{
	const struct model_trial *trial;

	*ret = (struct timeline_choice){.why = TIMELINE_ASKED};
	if (id) {
		vec_each (trial, &model->trials)
			if (trial->id == id)
				ret->trial = trial;
		return ret->trial
			       ? 0
			       : err_set(err, ERR_USAGE, "--trial: there is no trial %" PRId64, id);
	}
	ret->why = TIMELINE_MEDIAN;
	for (ret->group = 0; ret->group < grouping->groups.n; ret->group++)
		if (choose_median(model, &grouping->groups.v[ret->group], ret))
			return 0;
	ret->why = TIMELINE_FIRST;
	ret->trial = first_measured(model, grouping->include_warmup);
	if (!ret->trial) {
		ret->why = TIMELINE_WARMUP;
		ret->trial = first_measured(model, true);
	}
	return 0;
}
