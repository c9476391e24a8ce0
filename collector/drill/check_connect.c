#include "collector/drill/check_connect.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/identify.h"
#include "collector/cluster/locate.h"
#include "collector/drill/dry_run.h"
#include "collector/drill/hooks.h"
#include "lib/clock.h"
#include "lib/format/json.h"

#define LIMIT_US (10 * US_PER_S)

enum right_use { TO_READ, TO_DRILL, TO_HAND_OVER };

/* The actions that rejoin asks of a cluster. Any role that grants them will do, however narrow. */
static const struct right {
	const char *action;
	enum right_use use;
	const char *privilege; /* what to add to a role that lacks the action */
	const char *purpose;
} rights[] = {
	{"cluster:monitor/state", TO_READ, "monitor", "to read the cluster state"},
	{"cluster:monitor/health", TO_READ, "monitor", "to read the cluster's health"},
	{"cluster:monitor/nodes/info", TO_READ, "monitor", "to list the nodes"},
	{"cluster:monitor/nodes/stats", TO_READ, "monitor", "to read the nodes' statistics"},
	{"cluster:admin/settings/update", TO_DRILL, "cluster:admin/settings/update",
	 "to mark the cluster during a drill"},
	{"cluster:admin/voting_config/add_exclusions", TO_HAND_OVER,
	 "cluster:admin/voting_config/*", "for the fault handover"},
	{"cluster:admin/voting_config/clear_exclusions", TO_HAND_OVER,
	 "cluster:admin/voting_config/*", "for the fault handover"},
};
enum { N_RIGHTS = sizeof rights / sizeof *rights };

static bool is_needed(const struct plan *plan, const struct right *right)
{
	if (right->use == TO_HAND_OVER) {
		vec_for (arm, &plan->arms)
			if (arm->fault == FAULT_HANDOVER)
				return true;
		return false;
	}
	return right->use == TO_READ || !plan_watches_only(plan);
}

/* Only Elasticsearch with security reports what credentials may do; other clusters get no line. */
static void check_rights(const struct session *s, const struct plan_cluster *cluster,
			 ready_lines *lines)
{
	json_t *actions = json_array();
	json_auto_t *json = NULL;
	const json_t *granted;
	const char *lacking = NULL;
	mem_auto char *body = NULL;

	for (size_t i = 0; i < N_RIGHTS; i++)
		if (is_needed(s->plan, &rights[i]))
			json_array_append_new(actions, json_string(rights[i].action));
	body = json_compact(json_pack("{s:o}", "cluster", actions));
	ask(s->loop, s->http, cluster->hosts.v[0].url, "/_security/user/_has_privileges", body,
	    LIMIT_US, &json, &(struct err)ERR_INIT);
	granted = json_object_get(json, "cluster");
	for (size_t i = 0; i < N_RIGHTS; i++) {
		if (!json_is_false(json_object_get(granted, rights[i].action)) ||
		    str_same(lacking, rights[i].privilege))
			continue;
		lacking = rights[i].privilege;
		ready_say(lines, READY_WRONG,
			  "these credentials lack the privilege '%s', which rejoin needs %s",
			  lacking, rights[i].purpose);
	}
	if (!lacking && json_object_size(granted) && !plan_watches_only(s->plan))
		ready_say(lines, READY_OK,
			  "these credentials have the cluster privileges that the drill needs");
}

/* Without a drill, it does not matter how many of the nodes that respond are master-eligible. */
static int identify_nodes(const struct session *s, struct err *err)
{
	locate_nodes(s->plan, s->loop, s->http);
	if (plan_watches_only(s->plan))
		return identify_hosts(s->plan, 0, s->loop, s->http, err);
	return identify_clusters(s->plan, s->loop, s->http, err);
}

static void check_guard_and_clusters(struct session *s, ready_lines *lines, struct err *ret_refusal)
{
	struct hooks *hooks = hooks_new(s);
	struct err err = ERR_INIT, guard_err = ERR_INIT;

	if (hooks_ask_guard(hooks, &guard_err))
		ready_say(lines, READY_WRONG, "hooks.guard says no: %s", guard_err.text);
	else if (s->plan->hooks.guard)
		ready_say(lines, READY_OK, "hooks.guard says yes");
	hooks_free(hooks);
	if (driver_ops_by_name(s->plan->driver)->owns_nodes) {
		dry_run_ask(s, lines);
		return;
	}
	if (credentials_apply(s->plan, s->http, ret_refusal) || identify_nodes(s, ret_refusal)) {
		ready_say(lines, READY_WRONG, "%s", ret_refusal->text);
		return;
	}
	if (driver_new(s->plan, s->loop, NULL, &s->driver, &err)) {
		ready_say(lines, READY_WRONG, "%s", err.text);
		return;
	}
	ready_check(s, 0, lines);
	vec_for (cluster, &s->plan->clusters)
		if (cluster->hosts.n && !loop_interrupted(s->loop))
			check_rights(s, cluster, lines);
	dry_run_ask(s, lines);
	s->driver->ops->free(s->driver);
}

int check_connect(struct plan *plan, ready_lines *ret_lines, struct err *ret_refusal,
		  struct err *err)
{
	struct session s = {.plan = plan};

	if (loop_open(&s.loop, err) == 0 && loop_catch_signals(s.loop, err) == 0 &&
	    http_open(s.loop, &s.http, err) == 0)
		check_guard_and_clusters(&s, ret_lines, ret_refusal);
	if (!err->code && loop_interrupted(s.loop))
		err_set(err, ERR_INTERRUPTED, "interrupted");
	http_close(s.http);
	loop_close(s.loop);
	return err->code;
}
