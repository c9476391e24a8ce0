#include "collector/cluster/observe/pacer.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <stdlib.h>

enum { MAX_NODES_WITHOUT_TURNS = 9, MAX_KEY_SURVIVORS = 4, MAX_KEY_VICTIMS = 3 };
enum { QUICK_TURNS_PER_SLOW = 4 };
#define HURRIED_TURN_US US_PER_MS
#define USUAL_PERIOD_US (20 * US_PER_MS)

struct paced_node {
	struct poll *poll;
	bool is_master_eligible;
	bool is_key; /* its poll runs by itself */
};

struct pacer {
	struct loop *loop;
	int64_t quick_turn_us;
	bool (*do_agree)(const struct track *track);
	VEC(struct paced_node) nodes;
	bool are_turns_disabled;

	const struct track *track;
	int64_t period_us;
	size_t n_key_nodes;
	struct loop_timer timer; /* due_us is the next turn */
	size_t last_turn;	 /* an ordinal */
	size_t n_hurried_turns;	 /* that are left since pacer_hurry */
};

/* ---- key nodes ---- */

static bool has_turns(const struct pacer *pacer)
{
	return pacer->nodes.n > MAX_NODES_WITHOUT_TURNS && !pacer->are_turns_disabled;
}

static void choose_key_nodes(const struct pacer *pacer, bool *ret_is_key)
{
	int n_survivors = 0, n_victims = 0;

	for (size_t i = 0; i < pacer->nodes.n; i++) {
		if (!has_turns(pacer))
			ret_is_key[i] = true;
		else if (!pacer->nodes.v[i].is_master_eligible)
			ret_is_key[i] = false;
		else if (track_is_victim(pacer->track, (int)i))
			ret_is_key[i] = n_victims++ < MAX_KEY_VICTIMS;
		else
			ret_is_key[i] = n_survivors++ < MAX_KEY_SURVIVORS;
	}
	/* Other victims get the places that are left. */
	for (size_t i = 0; i < pacer->nodes.n; i++)
		if (!ret_is_key[i] && track_is_victim(pacer->track, (int)i))
			ret_is_key[i] = n_victims++ < MAX_KEY_VICTIMS;
}

/* Starts the polls of nodes that have become key nodes, and stops those of former ones. The polls
 * are spread over the period, so that the nodes are not all asked at once. */
static void update_key_nodes(struct pacer *pacer, int64_t first_us)
{
	bool is_key[TRACK_MAX_NODES];
	int64_t n_key_nodes = 0, place = 0;

	choose_key_nodes(pacer, is_key);
	for (size_t i = 0; i < pacer->nodes.n; i++)
		n_key_nodes += is_key[i];
	for (size_t i = 0; i < pacer->nodes.n; i++) {
		struct paced_node *node = &pacer->nodes.v[i];

		if (is_key[i] && !node->is_key)
			poll_pace(node->poll, first_us + pacer->period_us * place++ / n_key_nodes,
				  pacer->period_us);
		else if (!is_key[i] && node->is_key)
			poll_stop(node->poll);
		node->is_key = is_key[i];
	}
	pacer->n_key_nodes = (size_t)n_key_nodes;
}

bool pacer_is_key_node(const struct pacer *pacer, int node)
{
	return pacer->nodes.v[node].is_key;
}

/* ---- turns ---- */

static int64_t time_to_next_turn_us(const struct pacer *pacer)
{
	int64_t turn_us = pacer->quick_turn_us;
	int64_t n_turns = (int64_t)(pacer->nodes.n - pacer->n_key_nodes);

	if (pacer->n_hurried_turns > 0)
		turn_us = HURRIED_TURN_US;
	else if (pacer->do_agree(pacer->track))
		turn_us *= QUICK_TURNS_PER_SLOW;
	/* A plan that polls faster than usual asks for narrower intervals, at a higher cost. */
	if (pacer->period_us < USUAL_PERIOD_US)
		turn_us = turn_us * pacer->period_us / USUAL_PERIOD_US;
	/* NOLINTNEXTLINE(*DivideZero): there are turns only if some nodes are not key nodes */
	return track_max(turn_us, pacer->period_us / n_turns);
}

static void on_turn(void *arg)
{
	struct pacer *pacer = arg;
	int64_t due_us = pacer->timer.due_us, now_us = clock_us(), turn_us;

	/* The track may have got victims since the last turn. */
	update_key_nodes(pacer, now_us);
	do
		pacer->last_turn = (pacer->last_turn + 1) % pacer->nodes.n;
	while (pacer->nodes.v[pacer->last_turn].is_key);
	poll_once(pacer->nodes.v[pacer->last_turn].poll, due_us);
	if (pacer->n_hurried_turns > 0)
		pacer->n_hurried_turns--;

	/* After a delay, the round goes on where it was, so there is no burst and no node is left
	 * out. */
	turn_us = time_to_next_turn_us(pacer);
	if (due_us + turn_us <= now_us)
		due_us = now_us;
	loop_timer_set(pacer->loop, &pacer->timer, due_us + turn_us);
}

/* ---- all polls ---- */

struct pacer *pacer_new(struct loop *loop, int64_t quick_turn_us,
			bool (*do_agree)(const struct track *track))
{
	struct pacer *pacer = mem_alloc(sizeof *pacer);

	pacer->loop = loop;
	pacer->quick_turn_us = quick_turn_us;
	pacer->do_agree = do_agree;
	pacer->timer = (struct loop_timer){.fn = on_turn, .arg = pacer};
	return pacer;
}

void pacer_free(struct pacer *pacer)
{
	if (!pacer)
		return;
	loop_timer_stop(pacer->loop, &pacer->timer);
	vec_done(&pacer->nodes);
	free(pacer);
}

void pacer_add(struct pacer *pacer, struct poll *poll, bool is_master_eligible)
{
	vec_push(&pacer->nodes,
		 (struct paced_node){.poll = poll, .is_master_eligible = is_master_eligible});
}

void pacer_disable_turns(struct pacer *pacer)
{
	pacer->are_turns_disabled = true;
}

void pacer_start(struct pacer *pacer, const struct track *track, int64_t first_us,
		 int64_t period_us)
{
	pacer_stop(pacer);
	pacer->track = track;
	pacer->period_us = period_us;
	update_key_nodes(pacer, first_us);
	if (has_turns(pacer))
		loop_timer_set(pacer->loop, &pacer->timer, first_us);
}

void pacer_hurry(struct pacer *pacer)
{
	pacer->n_hurried_turns = pacer->nodes.n - pacer->n_key_nodes;
}

void pacer_stop(struct pacer *pacer)
{
	loop_timer_stop(pacer->loop, &pacer->timer);
	for (size_t i = 0; i < pacer->nodes.n; i++) {
		poll_stop(pacer->nodes.v[i].poll);
		pacer->nodes.v[i].is_key = false;
	}
}
