/* Waits until all nodes are present and healthy. A rolling restart could otherwise cost the
 * quorum. */
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/mark.h"
#include "collector/cluster/locate.h"
#include "collector/variant/impl.h"
#include "lib/clock.h"

/* After this time, a node that does not respond is looked for at other addresses. */
#define POLLING_US (10 * US_PER_S)
#define ASK_AGAIN_US US_PER_S

static bool is_whole(void *session)
{
	char why[256];

	return cluster_is_whole(session, why, sizeof why);
}

/* The polls know nothing of a large cluster's other nodes that were gone before they began. */
static int check_node_count(const struct variation *v, const struct driver *hosts, struct err *err)
{
	json_auto_t *health = NULL;
	json_int_t n_nodes;

	if (ask_any(v->session->http, hosts, "GET", "/_cluster/health?filter_path=number_of_nodes",
		    NULL, POLLING_US, true, &health, err))
		return err->code;
	n_nodes = json_integer_value(json_object_get(health, "number_of_nodes"));
	if (n_nodes < v->n_nodes)
		return err_set(err, ERR_ENV, "only %d of its %d nodes are present", (int)n_nodes,
			       v->n_nodes);
	return 0;
}

static int poll_nodes(const struct variation *v, int64_t deadline_us, struct err *err)
{
	const struct session *s = v->session;
	struct driver hosts = {.ops = &driver_none_ops, .plan = s->plan, .loop = s->loop};
	struct session polled = *s;
	char why[256];

	polled.driver = &hosts;
	polled.cluster = s->plan->variant;
	hosts.ops->open(&hosts, polled.cluster, err);
	cluster_observe(&polled);
	observe_begin(polled.observe, clock_us());
	if (loop_wait(s->loop, is_whole, &polled, deadline_us, true) == LOOP_INTERRUPTED)
		err_set(err, ERR_INTERRUPTED, "interrupted");
	else if (!cluster_is_whole(&polled, why, sizeof why))
		err_set(err, ERR_ENV, "%s", why);
	else if (!str_same(cluster_view(&polled)->cluster_uuid, v->uuid))
		err_set(err, ERR_ENV, "its uuid is no longer %s", v->uuid);
	observe_end(polled.observe);
	observe_free(polled.observe);
	if (!err->code && hosts.nodes.n < (size_t)v->n_nodes)
		check_node_count(v, &hosts, err);
	/* Somebody may have removed our lock, and begun another drill. */
	if (!err->code)
		mark_check(s->http, &hosts, s->study_uuid, err);
	hosts.ops->close(&hosts, err);
	return err->code;
}

int presence_await_all(const struct variation *v, struct err *err)
{
	const struct session *s = v->session;
	int64_t deadline_us = clock_us() + s->plan->limit.gate_us;

	for (;;) {
		locate_nodes(s->plan, s->loop, s->http);
		if (poll_nodes(v, track_min(deadline_us, clock_us() + POLLING_US), err) != ERR_ENV)
			return err->code;
		/* The last attempt needs time for a response from each node. */
		if (clock_us() + 2 * ASK_AGAIN_US >= deadline_us)
			return err_wrap(err, "the cluster was not ready within limits.gate");
		*err = (struct err)ERR_INIT;
		loop_wait(s->loop, NULL, NULL, clock_us() + ASK_AGAIN_US, true);
	}
}
