/* Undoes what was done to nodes that are not the collector's own. heal_cluster tells the story:
 * undo each open step, see whether the faults of those that failed are gone anyway, wait until the
 * nodes stay, record that, and clear up. */
#include "collector/cluster/claim.h"
#include "collector/cluster/credentials.h"
#include "collector/cluster/handover.h"
#include "collector/cluster/identify.h"
#include "collector/cluster/write_probe.h"
#include "collector/heal/heal.h"
#include "collector/heal/presence.h"
#include "collector/plan/value.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "schema/sql.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TELL_US (2 * US_PER_S) /* a shorter wait is not worth a line */
#define PERIOD_US (250 * US_PER_MS)
#define STEADY_US (5 * US_PER_S)
#define AGAIN_US (15 * US_PER_S)
/* A stop that has not ended its node after this time no longer will. */
#define LATE_US (600 * US_PER_S)

struct open_step {
	int64_t step_id;
	int node;
	enum action action;
	bool may_come; /* it may still end the node, as far as the recording knows */
	bool undone;   /* its undo has worked, or its fault was found gone */
	char *error;   /* why its undo has failed; NULL: it has worked */
};

/* A cluster of the plan that the session may have changed. */
struct touched_cluster {
	int64_t cluster_id;
	int index; /* in plan */
};

struct healer {
	struct loop *loop;
	struct store *store;
	struct http *http;
	struct plan *plan;
	struct driver *driver; /* the plan's; NULL until a step needs it */
	bool is_driver_open;
	/* Knows only the nodes' names and URLs, so that they can be asked if the driver fails. */
	struct driver *nodes;
	int64_t session_id;
	VEC(struct touched_cluster) clusters;
	int cluster; /* index in plan of the one being healed */
	VEC(struct open_step) steps;
	bool any_step, mark_is_gone; /* of any cluster */
	int waits_for;		     /* the node that the user was told of last; -1: none */
	struct str left;	     /* what could not be done, in words */
	struct str *done_options;    /* see struct heal_result */
	bool action_is_over;
	char action_error[1024]; /* "": it has worked */
};

/* ---- open steps ----------------------------------------------------------------------------- */

static int take_step(struct healer *h, const struct store_row *row, struct err *err)
{
	struct open_step step;

	if ((uint64_t)store_int(row, OPEN_STEPS_ORDINAL) >= h->plan->clusters.v[h->cluster].hosts.n)
		return err_set(err, ERR_ENV, "node %s is not in the recorded plan",
			       store_text(row, OPEN_STEPS_NAME));
	step = (struct open_step){.step_id = store_int(row, OPEN_STEPS_STEP_ID),
				  .node = (int)store_int(row, OPEN_STEPS_ORDINAL),
				  .action = action_by_name(store_text(row, OPEN_STEPS_ACTION)),
				  .may_come = store_int(row, OPEN_STEPS_MAY_COME)};
	if (step.action == N_ACTIONS || action_undoes(step.action))
		return err_set(err, ERR_ENV, "this version cannot undo a step \"%s\"",
			       store_text(row, OPEN_STEPS_ACTION));
	/* the first of the node's steps comes last */
	h->plan->clusters.v[h->cluster].hosts.v[step.node].acted_utc_us =
		store_int(row, OPEN_STEPS_INTENT_UTC_US);
	vec_push(&h->steps, step);
	return 0;
}

static int read_cluster(struct healer *h, int64_t cluster_id, struct err *err)
{
	struct plan_cluster *cluster = &h->plan->clusters.v[h->cluster];

	store_for (row, h->store, SQL_NODES_OF_CLUSTER, err, STORE_INT(cluster_id)) {
		size_t i = (size_t)store_int(row, NODES_OF_CLUSTER_ORDINAL);

		if (i >= cluster->hosts.n)
			continue;
		free(cluster->hosts.v[i].name);
		cluster->hosts.v[i].name = mem_strdup(store_text(row, NODES_OF_CLUSTER_NAME));
		cluster->hosts.v[i].master_eligible =
			store_int(row, NODES_OF_CLUSTER_MASTER_ELIGIBLE);
	}
	store_for (row, h->store, SQL_OPEN_STEPS, err, STORE_INT(h->session_id),
		   STORE_INT(cluster_id))
		take_step(h, row, err);
	return err->code;
}

/* ---- undoing -------------------------------------------------------------------------------- */

static void on_event(void *arg, const struct driver_event *event)
{
	struct healer *h = arg;
	if (event->kind != DRIVER_ACTED)
		return;
	h->action_is_over = true;
	snprintf(h->action_error, sizeof h->action_error, "%s", event->error ? event->error : "");
}

static bool action_is_over(void *arg)
{
	return ((struct healer *)arg)->action_is_over;
}

static void print_awaited_node(struct healer *h, int node)
{
	if (h->waits_for != node)
		log_info("waiting for %s", h->nodes->nodes.v[node].name);
	h->waits_for = node;
}

/* Sets action_error. Every action has its driver's time limit, so heal sets none. */
static void undo_step(struct healer *h, const struct open_step *step)
{
	struct err err = ERR_INIT;
	enum loop_end end;

	h->action_is_over = false;
	if (step->action == ACTION_EXCLUDE)
		handover_clear(h->http, h->nodes, &err);
	else
		driver_act(h->driver, step->node, action_rows[step->action].undo, &err);
	if (err.code || step->action == ACTION_EXCLUDE) {
		snprintf(h->action_error, sizeof h->action_error, "%s", err.text);
		return;
	}
	end = loop_wait(h->loop, action_is_over, h, clock_us() + TELL_US, true);
	if (end == LOOP_DEADLINE) {
		print_awaited_node(h, step->node);
		end = loop_wait(h->loop, action_is_over, h, 0, true);
	}
	if (end != LOOP_DONE)
		snprintf(h->action_error, sizeof h->action_error, "interrupted");
}

/* advice says what the operator should do. */
static void add_left_step(struct healer *h, const struct open_step *step, const char *why,
			  const char *advice)
{
	const char *name = h->nodes->nodes.v[step->node].name;
	str_auto struct str option = STR_INIT;

	str_addf(&h->left, "%snode %s (%s): %s: %s", h->left.n ? "; " : "", name,
		 action_rows[step->action].name, why, advice);
	str_add(&option, " --done ");
	str_add_quoted(&option, name, strlen(name));
	if (step->action != ACTION_EXCLUDE &&
	    !(h->done_options->n && str_ends(h->done_options->s, option.s)))
		str_add(h->done_options, option.s);
}

static int open_driver(struct healer *h, struct err *err)
{
	identify_processes(h->plan, h->cluster, h->loop, h->http);
	if (!h->driver && driver_new(h->plan, h->loop, NULL, &h->driver, err))
		return err->code;
	if (h->driver->ops->open(h->driver, h->cluster, err))
		return err->code;
	h->is_driver_open = true;
	h->driver->on_event = on_event;
	h->driver->arg = h;
	/* all these nodes were on the same side of the cut */
	vec_for (step, &h->steps)
		h->driver->nodes.v[step->node].cut_off = true;
	return 0;
}

static void undo_all(struct healer *h)
{
	struct err open_err = ERR_INIT;
	struct open_step *step;

	open_driver(h, &open_err);
	vec_each (step, &h->steps) {
		if (open_err.code && step->action != ACTION_EXCLUDE) {
			step->error = mem_strdup(open_err.text);
			continue;
		}
		undo_step(h, step);
		step->undone = !h->action_error[0];
		if (!step->undone)
			step->error = mem_strdup(h->action_error);
	}
}

/* ---- faults that are gone already ----------------------------------------------------------- */

/* An undo fails if there is nothing to undo, as 'iptables -D' and 'fsfreeze -u' do. */
static bool fault_is_gone(const struct healer *h, const struct open_step *step)
{
	str_auto struct str why = STR_INIT;

	if (step->action == ACTION_EXCLUDE || loop_interrupted(h->loop))
		return false;
	/* A node that cannot vote applies changes without waiting for its disk. */
	if (step->action == ACTION_FREEZE && !h->nodes->nodes.v[step->node].master_eligible)
		return false;
	/* A cluster takes a while to notice that a node is cut off, or that its disk hangs. Until
	 * then, the node looks like a member, but no change reaches it. */
	if (action_rows[step->action].role == STEP_SILENCES &&
	    !claim_reaches_all(h->http, h->nodes, h->store, h->session_id))
		return false;
	return presence_of(h->http, h->nodes, step->node, &why) == PRESENCE_MEMBER;
}

/* Returns false if there is no node to wait for. */
static bool settle_failed_undos(struct healer *h)
{
	bool is_any_undone = false;
	struct open_step *step;

	vec_each (step, &h->steps) {
		if (!step->undone)
			step->undone = fault_is_gone(h, step);
		if (step->undone)
			is_any_undone = true;
		else
			add_left_step(h, step, step->error, action_rows[step->action].by_hand);
	}
	return is_any_undone;
}

/* ---- waiting for the nodes ------------------------------------------------------------------ */

/* How long ago the drill acted on the node for the first time. */
static int64_t since_us(const struct healer *h, int node)
{
	return clock_anchor_read().utc_us -
	       h->plan->clusters.v[h->cluster].hosts.v[node].acted_utc_us;
}

static bool is_new_process(const struct healer *h, int node)
{
	return presence_is_younger(h->http, h->nodes, node, since_us(h, node));
}

/* True if the stop of this step was under way, and may still end the node. */
static bool may_still_end_node(const struct healer *h, const struct open_step *step)
{
	if (!step->may_come)
		return false;
	/* This driver's start waits for the old stop, so one that has worked rules it out. */
	if (!step->error && h->driver->ops->start_awaits & 1U << step->action)
		return false;
	return since_us(h, step->node) < LATE_US && !is_new_process(h, step->node);
}

enum node_state { MISSING, MAY_END, BACK };

struct judgement {
	enum node_state state;
	/* Unless the state is BACK: */
	int node;
	struct str why;
	const char *advice; /* NULL: undo the step by hand */
};

/* Looks at the node of an undone step, and fills `judged` unless that is back. */
static void judge_node(const struct healer *h, int node, struct judgement *judged)
{
	enum presence presence = presence_of(h->http, h->nodes, node, &judged->why);

	if (presence == PRESENCE_MEMBER)
		return;
	if (presence == PRESENCE_SILENT && is_new_process(h, node))
		return; /* it is back at another address */
	judged->state = MISSING;
	judged->node = node;
	if (presence == PRESENCE_LOCKED)
		judged->advice = "run heal with the present ones; see 'rejoin heal --help'";
	if (presence == PRESENCE_OUTSIDE)
		judged->advice = "see its log and the other nodes";
}

static void judge_nodes(const struct healer *h, struct judgement *judged)
{
	judged->state = BACK;
	judged->advice = NULL;
	vec_for (step, &h->steps)
		if (step->undone && judged->state == BACK)
			judge_node(h, step->node, judged);
	vec_for (step, &h->steps) {
		if (!step->undone || judged->state != BACK || !may_still_end_node(h, step))
			continue;
		judged->state = MAY_END;
		judged->node = step->node;
		str_clear(&judged->why);
		str_add(&judged->why, "it may still end, because a stop was under way; if it does");
	}
}

/* Repeats what was undone. A stop that was under way when the collector died (a command, a call of
 * the container engine) may end the node after it was started again. Errors do not matter: what
 * stays missing is reported. */
static void undo_again(struct healer *h)
{
	vec_for (step, &h->steps)
		if (h->is_driver_open && step->undone && step->action != ACTION_EXCLUDE)
			undo_step(h, step);
}

/* Says once for whom heal waits, and how long that may take. */
static void print_wait(struct healer *h, enum node_state state, int node)
{
	const char *name = h->nodes->nodes.v[node].name;
	const int64_t minute_us = 60 * US_PER_S;
	str_auto struct str limit = STR_INIT;

	if (state == MISSING) {
		print_awaited_node(h, node);
		return;
	}
	plan_value_add_duration(&limit,
				((LATE_US - since_us(h, node)) / minute_us + 1) * minute_us);
	log_info("waiting for %s: a stop was under way, and may still end it within %s", name,
		 limit.s);
}

/* Waits until the nodes of the undone steps are members for STEADY_US without a break, and no stop
 * can end them any more. Returns false if that does not happen within limits.rejoin, or after a
 * signal. `judged` then says why. */
static bool wait_until_nodes_stay(struct healer *h, struct judgement *judged)
{
	/* the limit is for coming back, so STEADY_US is added */
	int64_t limit_us = h->plan->limit.rejoin_us + STEADY_US;
	int64_t now_us = clock_us(), end_us = now_us + limit_us, again_us = now_us + AGAIN_US;
	int64_t changed_us = now_us; /* when `is` became what it is */
	enum node_state is = MISSING, was;
	bool is_told = false;

	do {
		was = is;
		judge_nodes(h, judged);
		is = judged->state;
		now_us = clock_us();
		if (is != was) {
			changed_us = now_us;
			is_told = false;
		}
		if (is == BACK && now_us - changed_us >= STEADY_US)
			return true;
		if (is == MAY_END) /* once it has ended, it needs its time to come back */
			end_us = now_us + limit_us;
		if (is != BACK && !is_told && now_us - changed_us >= TELL_US) {
			print_wait(h, is, judged->node);
			is_told = true;
		}
		if (is == MISSING && (was != MISSING || now_us >= again_us)) {
			undo_again(h);
			again_us = clock_us() + AGAIN_US;
		}
	} while (clock_us() < end_us &&
		 loop_wait(h->loop, NULL, NULL, clock_us() + PERIOD_US, true) != LOOP_INTERRUPTED);
	if (is == BACK) {
		str_clear(&judged->why);
		str_add(&judged->why, loop_interrupted(h->loop)
					      ? "interrupted before all nodes were known to stay"
					      : "it came back too late to see whether it stays");
	}
	return false;
}

/* ---- recording ------------------------------------------------------------------------------ */

static int record_undone_step(struct healer *h, const struct open_step *step, struct err *err)
{
	const struct driver_node *node = &h->nodes->nodes.v[step->node];
	struct store_undo_step undo = {.step_id = step->step_id, .undone_us = clock_us()};
	str_auto struct str why = STR_INIT;

	out_line("session %" PRId64 ": node %s: %s %s", h->session_id, node->name,
		 action_rows[step->action].name, step->error ? "was undone already" : "undone");
	if (presence_of(h->http, h->nodes, step->node, &why) == PRESENCE_SILENT)
		log_warn("node %s is back in its cluster, but does not answer at %s; in the plan, "
			 "give an address that outlives a restart",
			 node->name, node->http_url);
	if (step->error)
		return by_hand_record_found(h->store, h->session_id, step->step_id, step->error,
					    err);
	if (store_begin(h->store, err) == 0)
		store_undo_step(h->store, &undo, err);
	return store_end_transaction(h->store, err);
}

static void warn_of_other_nodes(const struct healer *h, int healed_node)
{
	str_auto struct str missing = STR_INIT;

	presence_add_missing(h->http, h->nodes, healed_node, &missing);
	if (missing.n)
		log_warn(
			"not in the cluster, although this session has left nothing to undo there: "
			"%s",
			missing.s);
}

/* A step is undone once its node is back. Until then, heal retries it. */
static void record_undone_steps(struct healer *h, struct err *err)
{
	struct judgement judged = {0};
	bool are_back = wait_until_nodes_stay(h, &judged);

	vec_for (step, &h->steps) {
		if (!step->undone || err->code)
			continue;
		if (are_back)
			record_undone_step(h, step, err);
		else
			add_left_step(h, step, judged.why.s,
				      judged.advice ? judged.advice
						    : action_rows[step->action].by_hand);
	}
	if (!h->left.n)
		warn_of_other_nodes(h, h->steps.v[0].node);
	str_done(&judged.why);
}

/* ---- one cluster ---------------------------------------------------------------------------- */

/* Removes the write probe's index. Nobody else would: a resumed session makes its own. */
static void remove_index(struct healer *h, struct err *err)
{
	struct err index_err = ERR_INIT;
	char *index = NULL;
	if (!h->plan->write_probe_us)
		return;
	if (write_probe_index_of(h->store, h->session_id, &index, err) == 0 && index &&
	    write_probe_remove_index_of(h->http, h->nodes, index, &index_err))
		str_addf(&h->left, "%s%s", h->left.n ? "; " : "", index_err.text);
	free(index);
}

static void heal_cluster(struct healer *h, int64_t cluster_id, struct err *err)
{
	struct err close_err = ERR_INIT, mark_err = ERR_INIT;

	if (read_cluster(h, cluster_id, err))
		return;
	if (!h->plan->clusters.v[h->cluster].hosts.v[0].name)
		return; /* the cluster was never opened */
	h->nodes->ops->open(h->nodes, h->cluster, err);
	h->waits_for = -1;
	if (h->steps.n) {
		h->any_step = true;
		undo_all(h);
		if (settle_failed_undos(h))
			record_undone_steps(h, err);
	}
	if (!err->code)
		remove_index(h, err);
	if (claim_release(h->http, h->nodes, h->store, h->session_id, &mark_err))
		str_addf(&h->left, "%sthe drill's mark: %s", h->left.n ? "; " : "", mark_err.text);
	else
		h->mark_is_gone = true;
	if (h->is_driver_open)
		h->driver->ops->close(h->driver, &close_err);
	h->is_driver_open = false;
	h->nodes->ops->close(h->nodes, &close_err);
}

static void take_cluster(struct healer *h, const struct store_row *row)
{
	int64_t cluster_id = store_int(row, CLUSTERS_OF_SESSION_CLUSTER_ID);
	const char *label = store_text(row, CLUSTERS_OF_SESSION_LABEL);

	for (size_t i = 0; i < h->plan->clusters.n; i++)
		if (strcmp(h->plan->clusters.v[i].label, label) == 0)
			vec_push(&h->clusters, (struct touched_cluster){cluster_id, (int)i});
}

int heal_steps(struct loop *loop, struct store *store, int64_t session_id, const char *study_uuid,
	       struct plan *plan, struct heal_result *ret_result, struct err *err)
{
	struct driver nodes = {.ops = &driver_none_ops, .plan = plan, .loop = loop};
	struct healer h = {.loop = loop,
			   .store = store,
			   .plan = plan,
			   .session_id = session_id,
			   .nodes = &nodes,
			   .done_options = &ret_result->done_options};

	/* the names of the index and the mark to remove are made from the uuid */
	if (strspn(study_uuid, "0123456789abcdef-") != strlen(study_uuid))
		return err_set(err, ERR_ENV, "the study's uuid is not valid: %s", study_uuid);
	store_for (row, store, SQL_CLUSTERS_OF_SESSION, err, STORE_INT(session_id))
		take_cluster(&h, row);
	if (!err->code && http_open(loop, &h.http, err) == 0)
		credentials_apply(plan, h.http, err);
	for (size_t i = 0; i < h.clusters.n && !err->code; i++) {
		h.cluster = h.clusters.v[i].index;
		heal_cluster(&h, h.clusters.v[i].cluster_id, err);
		vec_for (step, &h.steps)
			free(step->error);
		vec_done(&h.steps);
	}
	if (h.driver)
		h.driver->ops->free(h.driver);
	http_close(h.http);
	vec_done(&h.clusters);
	if (!err->code && h.left.n)
		err_set(err, ERR_UNHEALED, "%s", h.left.s);
	ret_result->had_only_mark = !err->code && h.mark_is_gone && !h.any_step;
	str_done(&h.left);
	return err->code;
}
