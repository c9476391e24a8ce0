/* A node that returns after a rebuild deletes its copies, and the cluster then moves shards to it,
 * a few at a time. Health is green meanwhile. The node itself is asked what it receives, because
 * the list of recoveries needs a privilege on all indices. */
#include "collector/trial/amounts.h"
#include "collector/trial/data_node.h"
#include "collector/trial/progress.h"
#include "collector/trial/result.h"
#include "collector/trial/steps.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/format/quantity.h"
#include "schema/sql.h"

#define OWN_SHARDS_PATH "/_nodes/_local" STORAGE_SHARD_STATS
#define MOVES_PATH "/_cluster/health?local=true&filter_path=relocating_shards,initializing_shards"

#define LOOK_US US_PER_S
#define LIST_US (10 * US_PER_S)
/* The master may only decide on a move when it has read the disks again, which it does every 30 s.
 * This also outlasts the nodes' cache of shard sizes. */
#define LATE_MOVE_US (35 * US_PER_S)
/* A recording holds 9.5 hours of one trial. These count from its beginning, and leave time for the
 * rebuild and for the other phases. */
#define MAX_BEFORE_FAULT_US (2 * 3600 * US_PER_S)
#define MAX_AFTER_FAULT_US (8 * 3600 * US_PER_S)

struct way_back {
	struct trial *t;
	int node;
	size_t n_expected; /* With fewer copies than this, the node may well get more. */
	/* Moves between other nodes can hold up those to this one, so they get this long. */
	int64_t other_moves_us;
	int64_t deadline_us;

	size_t n_copies;      /* that are active on the node */
	json_t *incoming;     /* has the key "INDEX/SHARD/BYTES" for each copy that it receives */
	int64_t progress_us;  /* when such a key was last new */
	int64_t receiving_us; /* when the node may last have received a copy */
	int64_t moving_us;    /* the same for any node */
};

/* ---- one look -------------------------------------------------------------------------------- */

/* One copy that grows is enough, because another may be replaying operations. */
static void note_incoming(struct way_back *w, const struct storage *own)
{
	json_t *incoming = json_object();

	if (!own->incoming.n)
		w->progress_us = clock_us();
	vec_for (copy, &own->incoming) {
		mem_auto char *key =
			mem_printf("%s/%d/%.0f", copy->index, copy->shard, copy->bytes);

		if (!json_object_get(w->incoming, key))
			w->progress_us = clock_us();
		json_set_new(incoming, key, json_true());
	}
	json_decref(w->incoming);
	w->incoming = incoming;
}

static void show_progress(const struct way_back *w, const struct storage *own)
{
	struct trial *t = w->t;
	double active_bytes = own->nodes.v[0].bytes, bytes = active_bytes;
	mem_auto char *log_line = mem_printf(
		"waiting for shards to move back to %s: %zu so far (%s)",
		trial_node(t, w->node)->name, own->copies.n, quantity_size(active_bytes).s);
	str_auto struct str status = STR_INIT;

	vec_for (copy, &own->incoming)
		bytes += copy->bytes;
	str_addf(&status, "waiting for shards to move back: %s so far", quantity_size(bytes).s);
	/* The master decides how much moves back, but it is usually about as much as before. */
	if (t->has_fault && t->choice->inputs.storage.is_complete)
		str_addf(&status, "; the node held %s", quantity_size(t->choice->node->bytes).s);
	progress_wait(t, status.s, log_line);
}

/* Returns false if the node does not tell. */
static bool look_at_node(struct way_back *w)
{
	json_auto_t *response = data_node_ask(w->t, w->node, OWN_SHARDS_PATH, NULL);
	struct storage own;
	bool has_told;

	storage_init(&own, response, NULL, NULL);
	has_told = own.nodes.n == 1;
	if (has_told) {
		w->n_copies = own.copies.n;
		note_incoming(w, &own);
	}
	if (has_told && own.incoming.n) {
		w->receiving_us = w->moving_us = clock_us();
		show_progress(w, &own);
	}
	storage_done(&own);
	return has_told;
}

/* Returns false if the cluster does not respond. */
static bool look_at_moves(struct way_back *w)
{
	json_auto_t *health = data_node_ask(w->t, trial_node_to_ask(w->t), MOVES_PATH, NULL);
	bool may_move = !health || json_integer_value(json_at(health, "relocating_shards")) ||
			json_integer_value(json_at(health, "initializing_shards"));

	if (may_move)
		w->moving_us = clock_us();
	if (look_at_node(w))
		return true;
	if (may_move)
		w->receiving_us = clock_us();
	else
		w->progress_us = clock_us();
	return health != NULL;
}

/* ---- the wait -------------------------------------------------------------------------------- */

static bool have_moves_ended(const struct way_back *w, int64_t looked_us)
{
	int64_t quiet_us = w->n_copies < w->n_expected ? LATE_MOVE_US : AMOUNTS_QUIET_US;

	if (looked_us - w->moving_us >= quiet_us)
		return true;
	return looked_us - w->receiving_us >= track_max(quiet_us, w->other_moves_us);
}

/* A recovery receives no files while it replays operations. */
static bool is_worth_waiting(const struct way_back *w)
{
	const struct plan_limits *limit = &w->t->session->plan->limit;
	int64_t patience_us = track_max(LATE_MOVE_US, track_max(limit->gate_us, limit->rejoin_us));
	/* No progress can be seen without contact. */
	int64_t since_us = track_max(w->progress_us, w->t->contact.stale_until_us);

	return clock_us() - since_us < patience_us && clock_us() < w->deadline_us;
}

static bool is_upset(void *trial)
{
	return data_node_is_upset(trial);
}

/* Returns true once the moves have ended. */
static bool await_moves(struct way_back *w)
{
	struct trial *t = w->t;
	int64_t begun_us = clock_us(), listed_us = begun_us;
	bool have_ended = false;

	w->progress_us = w->receiving_us = w->moving_us = begun_us;
	while (!data_node_is_upset(t)) {
		int64_t looked_us = clock_us();
		bool has_response = look_at_moves(w);

		have_ended = have_moves_ended(w, looked_us);
		if (have_ended || !is_worth_waiting(w))
			break;
		/* The list only has the last recovery of a copy, which may move again. */
		if (t->has_fault && has_response && clock_us() - listed_us >= LIST_US) {
			amounts_read_recoveries(t);
			listed_us = clock_us();
		}
		data_node_adjust_polls(t, begun_us);
		trial_wait(t, is_upset, clock_us() + LOOK_US);
	}
	observe_set_slow(t->session->observe, false);
	json_decref(w->incoming);
	return have_ended;
}

int64_t way_back_await(struct trial *t)
{
	int64_t begun_us = clock_us();
	struct way_back w = {
		.t = t, .node = t->victim, .deadline_us = t->base_us + MAX_AFTER_FAULT_US};

	t->rebuild.has_awaited_moves = true;
	if (!steps_are_all_undone(t) || t->silent_node >= 0 || t->runbook.is_left_to_heal)
		return 0;
	w.n_expected = t->choice->node->copies.n;
	w.other_moves_us = track_max(t->session->plan->limit.gate_us, t->rebuild.took_us);
	t->rebuild.have_moves_ended = await_moves(&w);
	if (!t->rebuild.have_moves_ended && !data_node_is_upset(t)) {
		t->is_still_moving = true;
		log_status("%s", "");
		log_warn(
			"rejoin has stopped waiting for shards to move back to %s, because %s; the "
			"measured rebuild stands, and --resume waits again before any further "
			"trial",
			trial_node(t, t->victim)->name,
			clock_us() < w.deadline_us ? "it saw no progress"
						   : "a trial cannot be much longer");
	}
	return clock_us() - begun_us;
}

bool way_back_await_earlier(struct trial *t)
{
	const struct session *s = t->session;
	int64_t node = -1;
	struct way_back w = {.t = t,
			     .other_moves_us = s->plan->limit.gate_us,
			     .deadline_us = t->base_us + MAX_BEFORE_FAULT_US};
	bool have_ended;

	if (!s->plan->awaits_rebuild || t->has_awaited_earlier_moves)
		return true;
	t->has_awaited_earlier_moves = true;
	store_for (row, s->store, SQL_LAST_NODE_KEPT_DOWN, &t->err,
		   STORE_INT(s->clusters[s->cluster].cluster_id)) {
		node = store_int(row, LAST_NODE_KEPT_DOWN_ORDINAL);
		w.n_expected = (size_t)store_int(row, LAST_NODE_KEPT_DOWN_SHARDS);
	}
	/* hooks.apply may have restarted any node, and then shards move back to it, too. */
	if (node < 0 && plan_may_restart_all(s->plan) && !t->err.code)
		node = trial_node_to_ask(t);
	if (node < 0 || node >= trial_n_nodes(t))
		return !t->err.code;
	w.node = (int)node;
	have_ended = await_moves(&w);
	t->gate_deadline_us = clock_us() + s->plan->limit.gate_us;
	if (t->interrupted)
		result_give_up(t, OUTCOME_ABORTED, "interrupted");
	else if (!have_ended)
		result_refuse_fault(t, AMOUNTS_STILL_MOVING);
	return !trial_is_over(t);
}

bool way_back_may_close_gate(const struct trial *t)
{
	if (!t->session->plan->awaits_rebuild || t->has_awaited_earlier_moves)
		return false;
	return cluster_is_whole_at(t->session, HEALTH_YELLOW, NULL, 0);
}
