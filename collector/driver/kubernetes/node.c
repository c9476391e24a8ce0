#include "collector/driver/follow.h"
#include "collector/driver/kubernetes/kubernetes.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include <string.h>

#define LOOK_US (200 * US_PER_MS)
#define BOOT_LOOK_US US_PER_S /* No time is measured. */
#define ASK_LIMIT_US (15 * US_PER_S)
/* How long Kubernetes may take to replace a pod, besides the time that the pod has to end. */
#define REPLACE_LIMIT_US (60 * US_PER_S)
/* How long the API server works on a request: the default of its --request-timeout. */
#define DOUBT_US (60 * US_PER_S)
/* How far the clocks of this machine and the pod's may differ. */
#define CLOCK_ERROR_US (10 * US_PER_S)
enum { OK = 200, NOT_FOUND = 404, CONFLICT = 409, SERVER_ERROR = 500 };

/* Once the JVM is dead, so is the container, and with it the script. */
static const char *const scripts[N_ACTIONS] = {
	[ACTION_KILL] = "kill -KILL " KUBE_JVMS " && sleep 60; exit 1",
	[ACTION_PAUSE] = "kill -STOP " KUBE_JVMS,
	[ACTION_RESUME] = "kill -CONT " KUBE_JVMS,
};

static struct driver *driver_of(const struct kube_node *node)
{
	return &node->kube->base;
}

static void report_action(struct kube_node *node, enum action action, int64_t issued_us,
			  int64_t done_us, const char *error, bool may_come)
{
	driver_acted(driver_of(node), node->index,
		     &(struct driver_event){.action = action,
					    .may_come = may_come,
					    .issued_us = issued_us,
					    .done_us = done_us,
					    .was_needless = action == ACTION_START,
					    .error = error});
}

/* ---- looking --------------------------------------------------------------------------------- */

static bool is_awaited(const struct kube_node *node)
{
	return node->awaits_end || node->awaits_start || node->awaits_address;
}

static void report_end(struct kube_node *node, int64_t done_us)
{
	node->awaits_end = false;
	node->is_booting = true;
	node->doubt_until_us = 0;
	driver_of(node)->nodes.v[node->index].gone = (struct interval){node->issued_us, done_us};
	driver_report_gone(driver_of(node), node->index);
}

/* pod is what is called like the node's pod now. Takes it over. */
static void follow_pod(struct kube_node *node, struct kube_pod *pod, int64_t done_us)
{
	bool is_new = !str_same(pod->uid, node->pod.uid);
	bool has_restarted = !node->is_deleted && pod->restarts > node->pod.restarts;

	if (node->awaits_end && node->is_deleted && !is_new && pod->exit_code == DRIVER_EXIT_KILLED)
		driver_of(node)->nodes.v[node->index].stop_killed_us = done_us;
	if (node->awaits_end && (is_new || has_restarted || !pod->is_running))
		report_end(node, done_us);
	if (pod->is_going) /* the request has come after all */
		node->doubt_until_us = 0;
	if (node->doubt_until_us && done_us > node->doubt_until_us) { /* it no longer will */
		node->doubt_until_us = 0;
		node->awaits_end = node->awaits_address = false;
	}
	if (node->awaits_end)
		return;
	if (is_new)
		node->expected_restarts = 0;
	kube_pod_done(&node->pod);
	node->pod = *pod;
	*pod = (struct kube_pod){0};
	if (node->pod.is_going)
		return;
	if (node->awaits_start) {
		node->awaits_start = false;
		report_action(node, node->action, node->start_us, done_us, NULL, false);
	}
	if (node->awaits_address && node->pod.is_running && node->pod.addresses.n) {
		node->awaits_address = false;
		follow_report(driver_of(node), node->index, node->followed_address,
			      &node->pod.addresses, node->looked_us);
	}
}

static bool have_same_address(const struct kube_pod *a, const struct kube_pod *b)
{
	return a->addresses.n && b->addresses.n && str_same(a->addresses.v[0], b->addresses.v[0]);
}

bool kube_node_adopt(struct kube_node *node, const json_t *json)
{
	struct driver *driver = driver_of(node);
	struct kube_pod pod;
	bool is_expected;

	kube_pod_read(json, &pod);
	is_expected = str_same(pod.uid, node->pod.uid) || is_awaited(node) ||
		      plan_hooks_may_restart(driver->plan);
	if (is_expected) {
		node->awaits_address |= !have_same_address(&pod, &node->pod);
		driver->nodes.v[node->index].has_hook = pod.has_hook;
		follow_pod(node, &pod, clock_us());
	}
	kube_pod_done(&pod);
	return is_expected;
}

static bool is_boot_watched(const struct kube_node *node)
{
	return node->is_booting && driver_of(node)->nodes.v[node->index].is_awaited;
}

/* Compares the pod with the last look. Right after a kill, its status may still be that of the old
 * container. */
static bool has_new_container_exited(const struct kube_node *node, const struct kube_pod *pod)
{
	if (!str_same(pod->uid, node->pod.uid) || pod->is_going)
		return false;
	if (pod->restarts > node->expected_restarts)
		return true;
	return node->pod.restarts == node->expected_restarts && node->pod.is_running &&
	       !pod->is_running;
}

static void on_look(void *arg, const struct http_answer *answer)
{
	struct kube_node *node = arg;
	int64_t limit_us = node->start_us + node->pod.grace_us + REPLACE_LIMIT_US;
	json_auto_t *json =
		answer->status == OK ? json_loadb(answer->body, answer->n, 0, NULL) : NULL;
	struct kube_pod pod = {0};

	if (node->doubt_until_us) /* the pod's time to end has not begun */
		limit_us += DOUBT_US;
	/* Kubernetes needs no request to replace a pod, but its API must work. */
	if (node->awaits_start && (json || answer->status == NOT_FOUND))
		driver_note_start(driver_of(node), node->index, answer->done_us);
	kube_pod_read(json, &pod);
	if (is_boot_watched(node) && has_new_container_exited(node, &pod)) {
		node->is_booting = false;
		driver_report_new_process_gone(driver_of(node), node->index,
					       (struct interval){node->issued_us, answer->done_us});
	}
	if (pod.uid)
		follow_pod(node, &pod, answer->done_us);
	else if (answer->status == NOT_FOUND && node->awaits_end)
		report_end(node, answer->done_us);
	if (!http_may_pass(answer->status))
		node->looked_us = answer->done_us;
	kube_pod_done(&pod);
	if (node->awaits_start && answer->done_us > limit_us) {
		str_auto struct str why = STR_INIT;

		node->awaits_start = false;
		str_addf(&why, "kubernetes: pod %s/%s was not replaced in time",
			 node->pod.namespace, node->pod.name);
		report_action(node, node->action, node->start_us, answer->done_us, why.s, false);
	}
	if (is_awaited(node))
		loop_timer_set(driver_of(node)->loop, &node->timer, clock_us() + LOOK_US);
	else if (is_boot_watched(node))
		loop_timer_set(driver_of(node)->loop, &node->timer, clock_us() + BOOT_LOOK_US);
}

static void send_look(void *arg)
{
	struct kube_node *node = arg;
	mem_auto char *path = kube_pod_path(&node->pod);

	/* A pod that others replace after the trial must not be taken for the expected one. */
	if (!is_awaited(node) && !is_boot_watched(node))
		return;
	if (node->look_call && http_busy(node->look_call))
		return;
	http_call_free(node->look_call);
	node->look_call =
		kube_call(node->kube->api, "GET", path, NULL, ASK_LIMIT_US, on_look, node);
	http_send(node->look_call);
}

static void look_now(struct kube_node *node)
{
	node->timer.fn = send_look;
	node->timer.arg = node;
	loop_timer_set(driver_of(node)->loop, &node->timer, clock_us());
}

/* ---- acting ---------------------------------------------------------------------------------- */

/* The pod's log goes with it, so its last words must be read while it ends. */
static void on_log_end(void *arg, const struct http_answer *answer)
{
	struct kube_node *node = arg;

	str_clear(&node->last_words);
	if (answer->status == OK || answer->too_long)
		str_add_n(&node->last_words, answer->body, answer->n);
}

static void follow_log(struct kube_node *node)
{
	http_call_free(node->log_call);
	node->log_call =
		kube_follow_log(node->kube->api, &node->pod, node->mark_utc_us, on_log_end, node);
	http_send(node->log_call);
}

static void await_end(struct kube_node *node, int64_t issued_us)
{
	node->issued_us = issued_us;
	node->awaits_end = node->awaits_address = true;
	node->doubt_until_us = 0;
	look_now(node);
}

/* The request has failed, but may still end the node. */
static void await_doubtful_end(struct kube_node *node, int64_t issued_us)
{
	await_end(node, issued_us);
	node->doubt_until_us = issued_us + DOUBT_US;
}

void kube_node_recall(struct kube_node *node, const struct plan_host *host)
{
	bool is_old_process = node->pod.is_running &&
			      node->pod.started_utc_us < host->acted_utc_us - CLOCK_ERROR_US;

	if (is_old_process && clock_us() - host->acted_us < DOUBT_US)
		await_doubtful_end(node, host->acted_us);
}

static void send_delete(void *arg)
{
	struct kube_node *node = arg;

	/* The API has refused the last request, so nothing was done that a signal would come too
	 * late for. */
	if (node->n_deletes && loop_interrupted(driver_of(node)->loop)) {
		mem_auto char *error = mem_printf(
			"kubernetes: stop %s: interrupted while the API was busy", node->name);

		report_action(node, ACTION_STOP, clock_us(), clock_us(), error, false);
		return;
	}
	node->n_deletes++;
	http_send(node->delete_call);
}

static void on_deleted(void *arg, const struct http_answer *answer)
{
	struct kube_node *node = arg;
	int64_t retry_at_us = service_retry_at_us(answer, node->n_deletes);
	bool may_come = answer->result != HTTP_ANSWERED || answer->status >= SERVER_ERROR;
	str_auto struct str error = STR_INIT;

	if (retry_at_us) {
		node->retry_timer = (struct loop_timer){.fn = send_delete, .arg = node};
		loop_timer_set(driver_of(node)->loop, &node->retry_timer, retry_at_us);
		return;
	}
	if (may_come)
		await_doubtful_end(node, answer->sent_us);
	if (answer->status != OK) {
		str_addf(&error, "kubernetes: stop %s: ", node->name);
		service_explain(&node->kube->api->service, answer, &error);
		if (answer->status == CONFLICT)
			str_add(&error, "; it was replaced since the drill began");
	} else {
		await_end(node, answer->sent_us);
	}
	report_action(node, ACTION_STOP, answer->sent_us, answer->done_us, error.s, may_come);
}

/* The uid makes sure that this is the pod that was checked. */
static void delete_pod(struct kube_node *node)
{
	mem_auto char *path = kube_pod_path(&node->pod);
	mem_auto char *body =
		json_compact(json_build("{s:{s:s}}", "preconditions", "uid", node->pod.uid));

	follow_log(node);
	http_call_free(node->delete_call);
	node->delete_call =
		kube_call(node->kube->api, "DELETE", path, body, ASK_LIMIT_US, on_deleted, node);
	node->n_deletes = 0;
	send_delete(node);
}

static void on_killed(void *arg, struct subprocess_result *result)
{
	struct kube_node *node = arg;
	str_auto struct str error = STR_INIT;

	node->kubectl = NULL;
	if (result->end == SUBPROCESS_EXITED &&
	    result->code == DRIVER_EXIT_KILLED) { /* the container is gone */
		await_end(node, result->issued_us);
		report_end(node, result->done_us);
	} else {
		str_addf(&error, "kubernetes: kill %s: %s", node->name, result->why.s);
		if (subprocess_may_go_on(result))
			await_doubtful_end(node, result->issued_us);
	}
	report_action(node, ACTION_KILL, result->issued_us, result->done_us, error.s,
		      error.n && subprocess_may_go_on(result));
}

static void on_paused_or_resumed(void *arg, struct subprocess_result *result)
{
	struct kube_node *node = arg;
	str_auto struct str error = STR_INIT;

	node->kubectl = NULL;
	if (!subprocess_worked(result))
		str_addf(&error, "kubernetes: %s %s: %s", action_rows[node->action].name,
			 node->name, result->why.s);
	else if (node->action == ACTION_PAUSE)
		await_end(node, result->issued_us);
	else if (node->awaits_end) /* One more look sees whether the pod is being deleted. */
		node->doubt_until_us = result->done_us;
	report_action(node, node->action, result->issued_us, result->done_us, error.s,
		      error.n && subprocess_may_go_on(result));
}

/* kubectl has looked whether it still reaches the pod that was checked. */
static void on_confirmed(void *arg, struct subprocess_result *result)
{
	struct kube_node *node = arg;
	struct err err = ERR_INIT;

	node->kubectl = NULL;
	if (subprocess_worked(result))
		kube_exec(node->kube->api, &node->pod, scripts[node->action],
			  node->action == ACTION_KILL ? on_killed : on_paused_or_resumed, node,
			  &node->kubectl, &err);
	else
		err_set(&err, ERR_ENV,
			"kubernetes: %s %s: kubectl can no longer reach the expected pod %s/%s "
			"(%s), so no signal was sent",
			action_rows[node->action].name, node->name, node->pod.namespace,
			node->pod.name, result->why.s);
	if (err.code)
		report_action(node, node->action, result->issued_us, result->done_us, err.text,
			      false);
}

static int send_signal(struct kube_node *node, struct err *err)
{
	return kube_confirm(node->kube->api, &node->pod, on_confirmed, node, &node->kubectl, err);
}

static int await_replacement(struct kube_node *node)
{
	node->awaits_start = true;
	node->start_us = clock_us();
	look_now(node);
	return 0;
}

int kube_check_stop(const struct kube_node *node, struct err *err)
{
	if (!kube_pod_is_renamed(&node->pod))
		return 0;
	return err_set(err, ERR_ENV,
		       "kubernetes: stop %s: pod %s/%s belongs to a %s, so it would come back "
		       "under a different name; use a StatefulSet, or use the 'kill' fault",
		       node->name, node->pod.namespace, node->pod.name, node->pod.owner_kind);
}

int kube_check_signal(const struct kube_node *node, enum action action, struct err *err)
{
	const struct kube_pod *pod = &node->pod;

	if (pod->is_container_guessed)
		err_set(err, ERR_ENV,
			"cannot tell which container in pod %s/%s runs the node; specify it with "
			"the annotation " KUBE_DEFAULT_CONTAINER,
			pod->namespace, pod->name);
	else if (pod->sees_all_processes)
		err_set(err, ERR_ENV,
			"pod %s/%s has hostPID, so the signal would reach other JVMs on its "
			"machine; use the 'stop' fault",
			pod->namespace, pod->name);
	else if (driver_of(node)->nodes.v[node->index].host->process.pid == 1)
		err_set(err, ERR_ENV,
			"the node runs as PID 1, which ignores this signal from inside its "
			"container; set shareProcessNamespace in the pod, or use the 'stop' fault");
	else if (action == ACTION_PAUSE && pod->is_killed_if_hung)
		err_set(err, ERR_ENV,
			"the liveness probe of pod %s/%s would restart the paused node; remove "
			"that probe, or make it a tcpSocket probe",
			pod->namespace, pod->name);
	else
		return 0;
	return err_wrap(err, "kubernetes: %s %s", action_rows[action].name, node->name);
}

int kube_begin(struct driver *driver, int index, enum action action, struct err *err)
{
	struct kube_node *node = &((struct kube *)driver)->nodes.v[index];

	if (node->why_not)
		return err_set(err, ERR_ENV, "%s", node->why_not);
	node->action = action;
	if (!action_undoes(action)) {
		node->is_booting = false;
		node->expected_restarts = node->pod.restarts + 1;
	}
	switch (action) {
	case ACTION_STOP:
		if (kube_check_stop(node, err))
			return err->code;
		node->is_deleted = true;
		delete_pod(node);
		return 0;
	case ACTION_KILL:
	case ACTION_PAUSE:
		if (kube_check_signal(node, action, err))
			return err->code;
		node->is_deleted = false;
		if (action == ACTION_KILL)
			follow_log(node);
		return send_signal(node, err);
	case ACTION_RESUME:
		if (node->kube->no_peer.code)
			return err_set(err, ERR_ENV, "%s", node->kube->no_peer.text);
		/* If the paused container has exited, there is nothing left to resume. */
		return node->is_booting ? await_replacement(node) : send_signal(node, err);
	case ACTION_START:
		return await_replacement(node);
	default:
		return err_set(err, ERR_ENV,
			       "kubernetes: %s %s: pods can only be stopped, killed and paused",
			       action_rows[action].name, node->name);
	}
}

void kube_node_done(struct kube_node *node)
{
	loop_timer_stop(driver_of(node)->loop, &node->timer);
	loop_timer_stop(driver_of(node)->loop, &node->retry_timer);
	http_call_free(node->look_call);
	http_call_free(node->delete_call);
	http_call_free(node->log_call);
	subprocess_abandon(node->kubectl);
	kube_pod_done(&node->pod);
	str_done(&node->last_words);
	free(node->why_not);
}
