#include "collector/drill/check_connect.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/identify.h"
#include "collector/cluster/locate.h"
#include "collector/cluster/user_env.h"
#include "collector/drill/dry_run.h"
#include "collector/drill/hooks.h"
#include "collector/drill/rights.h"

/* Without a drill, it does not matter how many of the nodes that respond are master-eligible. */
static int identify_nodes(const struct session *s, struct err *err)
{
	locate_nodes(s->plan, s->loop, s->http);
	if (plan_watches_only(s->plan))
		return identify_hosts(s->plan, 0, s->loop, s->http, err);
	return identify_clusters(s->plan, s->loop, s->http, err);
}

static void check_guard(const struct session *s, ready_lines *lines)
{
	struct hooks *hooks = hooks_new(s);
	struct err err = ERR_INIT;

	if (hooks_ask_guard(hooks, &err))
		ready_say(lines, READY_WRONG, "hooks.guard failed: %s", err.text);
	else if (s->plan->hooks.guard)
		ready_say(lines, READY_OK, "hooks.guard passed");
	hooks_free(hooks);
}

static void check_guard_and_clusters(struct session *s, ready_lines *lines, struct err *ret_refusal)
{
	struct err err = ERR_INIT;

	if (driver_ops_by_name(s->plan->driver)->owns_nodes) {
		check_guard(s, lines);
		dry_run_ask(s, lines);
		return;
	}
	if (credentials_apply(s->plan, s->http, ret_refusal) || identify_nodes(s, ret_refusal)) {
		ready_say(lines, READY_WRONG, "%s", ret_refusal->text);
		return;
	}
	if (driver_new(s->plan, s->loop, NULL, &s->driver, &err) ||
	    user_env_bind_all(s->plan, s->driver, &err)) {
		ready_say(lines, READY_WRONG, "%s", err.text);
		goto out;
	}
	check_guard(s, lines);
	ready_check(s, 0, lines);
	vec_for (cluster, &s->plan->clusters)
		if (cluster->hosts.n && plan_cluster_is_present(s->plan, cluster) &&
		    !loop_interrupted(s->loop))
			rights_check(s, cluster, lines);
	dry_run_ask(s, lines);
out:
	if (s->driver)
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
