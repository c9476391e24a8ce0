/* All instants in this file count from the trial's base_us, as those of the polls do. */
#include "schema/derive/health_times.h"

/* A response is late if it follows the last one after more than two periods and this time. */
enum { JITTER_US = 200000 };

/* What one survivor's responses say about a span of time. */
enum evidence { SURELY_WORSE, MAYBE_WORSE, SURELY_AS_BEFORE, N_EVIDENCE };

struct span_edge {
	int64_t at_us;
	enum evidence evidence;
	int change; /* 1 where the span begins, and -1 where it ends */
};

struct polled_node {
	bool is_victim;
	enum health before; /* in its last response before the fault */
	int64_t n_polls, first_sent_us, second_sent_us, last_sent_us, longest_gap_us;

	/* A run is a series of equal responses without a failed or late poll in between. */
	const struct health_row *run_first, *run_last; /* NULL: it has not responded yet */
	int64_t run_earliest_us;		       /* The run's health cannot be older. */
	bool has_failed;			       /* A poll has failed since run_last. */
};

struct health_reader {
	struct polled_node nodes[TRACK_MAX_NODES];
	int64_t fault_us, end_us;
	int64_t least_period_us; /* The polls of a long rebuild become this slow on purpose. */
	enum health before;
	VEC(struct span_edge) edges;
};

static int64_t sent_us(const struct health_row *poll)
{
	return poll->done_us - poll->took_us;
}

static void find_fault(struct health_reader *r, const struct trial_rows *rows)
{
	vec_for (step, &rows->steps) {
		if (step->undoes || step->role == STEP_NOTHING || step->issued_us == TRACK_NEVER)
			continue;
		r->nodes[step->node].is_victim = true;
		r->fault_us = track_first(r->fault_us, step->issued_us - rows->base_us);
	}
}

/* Finds the health before the fault, the last response, and how often each node was polled. */
static void survey_polls(struct health_reader *r, const health_rows *polls)
{
	vec_for (poll, polls) {
		struct polled_node *node = &r->nodes[poll->node];

		if (!node->n_polls++)
			node->first_sent_us = sent_us(poll);
		else
			node->longest_gap_us =
				track_max(node->longest_gap_us, sent_us(poll) - node->last_sent_us);
		if (node->n_polls == 2)
			node->second_sent_us = sent_us(poll);
		node->last_sent_us = sent_us(poll);
		if (node->is_victim || poll->status == HEALTH_NONE)
			continue;
		if (poll->done_us <= r->fault_us)
			node->before = poll->status;
		r->end_us = track_max(r->end_us, sent_us(poll));
	}
	/* If the nodes disagree, the best health counts, so that doubt never shortens the time. */
	for (int i = 0; i < TRACK_MAX_NODES; i++)
		if (r->nodes[i].before > r->before)
			r->before = r->nodes[i].before;
}

static void add_span(struct health_reader *r, enum evidence evidence, int64_t from_us,
		     int64_t until_us)
{
	from_us = track_max(from_us, r->fault_us);
	if (from_us >= until_us)
		return;
	vec_push(&r->edges, (struct span_edge){from_us, evidence, 1});
	vec_push(&r->edges, (struct span_edge){until_us, evidence, -1});
}

/* The run's health cannot have lasted beyond latest_us. */
static void end_run(struct health_reader *r, const struct polled_node *node, int64_t latest_us)
{
	bool is_worse = node->run_last->status < r->before;

	add_span(r, is_worse ? SURELY_WORSE : SURELY_AS_BEFORE, node->run_first->done_us,
		 sent_us(node->run_last));
	if (is_worse)
		add_span(r, MAYBE_WORSE, node->run_earliest_us, latest_us);
}

/* The period is measured, because it depends on the plan and on the size of the cluster. A stall
 * must not pass for the period, so the mean leaves out the longest gap, and the first gap limits
 * it. */
static int64_t period_us(const struct polled_node *node)
{
	int64_t sum_us = node->last_sent_us - node->first_sent_us - node->longest_gap_us;

	if (node->n_polls < 3)
		return 0;
	return track_min(sum_us / (node->n_polls - 2), node->second_sent_us - node->first_sent_us);
}

static bool continues_run(const struct health_reader *r, const struct health_row *poll)
{
	const struct polled_node *node = &r->nodes[poll->node];
	int64_t usual_us = track_max(period_us(node), r->least_period_us);

	if (!node->run_last || node->has_failed || poll->status != node->run_last->status)
		return false;
	return poll->done_us - sent_us(node->run_last) <= 2 * usual_us + JITTER_US;
}

static void add_poll(struct health_reader *r, const struct health_row *poll)
{
	struct polled_node *node = &r->nodes[poll->node];

	if (poll->status == HEALTH_NONE) {
		node->has_failed = true;
		return;
	}
	if (!continues_run(r, poll)) {
		if (node->run_last) {
			end_run(r, node, poll->done_us);
			node->run_earliest_us = sent_us(node->run_last);
		}
		node->run_first = poll;
	}
	node->run_last = poll;
	node->has_failed = false;
}

/* True if some survivor responded to its last poll, and none of those reported worse health. */
static bool was_restored(const struct health_reader *r)
{
	bool has_response = false;

	for (int i = 0; i < TRACK_MAX_NODES; i++) {
		const struct polled_node *node = &r->nodes[i];

		if (!node->run_last || node->has_failed)
			continue;
		if (node->run_last->status < r->before)
			return false;
		has_response = true;
	}
	return has_response;
}

static int by_instant(const void *a, const void *b)
{
	const struct span_edge *x = a, *y = b;

	return (x->at_us > y->at_us) - (x->at_us < y->at_us);
}

/* The edges must be sorted. */
static struct interval total_length(const struct health_reader *r)
{
	struct interval length = {0, 0};
	int n_open[N_EVIDENCE] = {0};
	int64_t at_us = r->fault_us;

	vec_for (edge, &r->edges) {
		if (n_open[SURELY_WORSE])
			length.lo_us += edge->at_us - at_us;
		if (n_open[MAYBE_WORSE] || !n_open[SURELY_AS_BEFORE])
			length.hi_us += edge->at_us - at_us;
		n_open[edge->evidence] += edge->change;
		at_us = edge->at_us;
	}
	length.hi_us += track_max(r->end_us - at_us, 0);
	return length;
}

bool health_times_not_green(const struct trial_rows *rows, struct metric_value *ret_value)
{
	struct health_reader r = {.fault_us = TRACK_NEVER, .end_us = TRACK_NEVER};
	struct interval length;

	if (rows->awaits_rebuild)
		r.least_period_us = SLOW_POLL_US;
	find_fault(&r, rows);
	survey_polls(&r, &rows->healths);
	if (r.before <= HEALTH_RED || r.end_us <= r.fault_us)
		return false;
	vec_for (poll, &rows->healths)
		if (!r.nodes[poll->node].is_victim)
			add_poll(&r, poll);
	for (int i = 0; i < TRACK_MAX_NODES; i++)
		if (r.nodes[i].run_last)
			end_run(&r, &r.nodes[i], r.end_us);
	vec_sort(&r.edges, by_instant);
	length = total_length(&r);
	vec_done(&r.edges);

	if (!was_restored(&r))
		length.hi_us = TRACK_NEVER;
	if (length.hi_us == 0)
		*ret_value = metric_value_between(METRIC_NOT_GREEN, ORIGIN_OWN, 0, 0);
	else
		*ret_value = metric_value_of_length(METRIC_NOT_GREEN, ORIGIN_OWN, length);
	return true;
}
