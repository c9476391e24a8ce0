#include "collector/trial/data_node.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/observe/patience.h"
#include "collector/trial/result.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include <string.h>

#define LONG_WAIT_US (300 * US_PER_S)
/* A request can fail for a moment, and a shard that moves can be listed on both of its nodes. */
enum { N_ATTEMPTS = 3 };

/* Returns why the node may not be stopped, or NULL. The caller frees the text. */
static char *ask_and_pick(struct trial *t, int master, const char *name)
{
	struct err err = ERR_INIT;

	data_choice_free(t->choice);
	if (data_choice_ask(t->session, master, &t->choice, &err))
		return mem_strdup(err.text);
	return data_choice_pick(t->choice, name);
}

static void warn_of_moves(struct trial *t)
{
	if (t->rebuild.has_found_moves || (!t->choice->n_moving && !t->before.is_moving))
		return;
	t->rebuild.has_found_moves = true;
	log_status("%s", "");
	log_warn(DATA_NODE_ALREADY_MOVING, t->choice->node->name);
}

/* A local cluster did not exist yet when the drill was checked. */
static void warn_of_time(struct trial *t)
{
	ready_lines lines = {0};

	if (!trial_owns_nodes(t) || t->rebuild.has_warned_of_time)
		return;
	t->rebuild.has_warned_of_time = true;
	data_time_warn(t->choice, &lines);
	vec_for (line, &lines)
		log_warn("%s", line->text);
	ready_done(&lines);
}

/* If the cluster is no longer whole, a refusal may only follow from that, so the gate decides. */
static bool pick_or_refuse(struct trial *t, int master, const char *name)
{
	int64_t begun_us = clock_us();
	mem_auto char *refusal = ask_and_pick(t, master, name);

	for (int i = 1; i < N_ATTEMPTS && refusal; i++) {
		if (trial_wait(t, NULL, clock_us() + US_PER_S) == LOOP_INTERRUPTED)
			break;
		free(refusal);
		refusal = ask_and_pick(t, master, name);
	}
	if (!refusal)
		t->gate_deadline_us += clock_us() - begun_us;
	if (!refusal && t->session->plan->awaits_rebuild) {
		warn_of_moves(t);
		warn_of_time(t);
	}
	trial_note_signal(t);
	if (t->interrupted)
		result_give_up(t, OUTCOME_ABORTED, "interrupted");
	else if (refusal && trial_is_whole(t, NULL, 0))
		result_refuse_fault(t, refusal);
	return !refusal && !t->interrupted;
}

bool data_node_choose(struct trial *t, int master)
{
	if (t->arm->target != TARGET_DATA)
		return true;
	if (!pick_or_refuse(t, master, t->arm->node))
		return false;
	memset(t->is_chosen, 0, sizeof t->is_chosen);
	t->is_chosen[driver_find_node(t->session->driver, t->choice->node->name)] = true;
	return true;
}

bool data_node_check_again(struct trial *t)
{
	if (!t->session->plan->awaits_rebuild || trial_is_over(t))
		return true;
	return pick_or_refuse(t, t->old_master, trial_node(t, t->victim)->name);
}

/* ---- for the waits --------------------------------------------------------------------------- */

bool data_node_is_upset(const struct trial *t)
{
	return t->interrupted || t->misfire || t->anomaly.kind || t->contact.is_given_up ||
	       t->err.code;
}

json_t *data_node_ask(struct trial *t, int node, const char *path, const char *body)
{
	const struct session *s = t->session;
	int64_t timeout_us = track_max(s->plan->poll.timeout_us, PATIENCE_US);
	json_t *json = NULL;

	trial_note_signal(t);
	if (node < 0 || data_node_is_upset(t))
		return NULL;
	ask(s->loop, s->http, trial_node(t, node)->http_url, path, body, timeout_us, &json,
	    &(struct err)ERR_INIT);
	trial_note_signal(t);
	return json;
}

void data_node_adjust_polls(struct trial *t, int64_t begun_us)
{
	observe_set_slow(t->session->observe, clock_us() - begun_us > LONG_WAIT_US);
}
