/* Waits until all nodes are present and healthy. A rolling restart could otherwise cost the
 * quorum. */
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/mark.h"
#include "collector/cluster/locate.h"
#include "collector/cluster/observe/watched.h"
#include "collector/variant/impl.h"
#include "lib/clock.h"

/* After this time, a node that does not respond is looked for at other addresses. */
#define POLLING_US (10 * US_PER_S)
#define ASK_AGAIN_US US_PER_S

void presence_begin_polls(const struct variation *v, size_t n_stopped,
			  struct polled_nodes *ret_polled)
{
	const struct session *s = v->session;
	int index = s->plan->varies == VARIES_SIZE ? s->plan->found_variant : s->plan->variant;
	const struct plan_cluster *cluster = &s->plan->clusters.v[index];

	*ret_polled = (struct polled_nodes){
		.hosts = {.ops = &driver_none_ops, .plan = s->plan, .loop = s->loop},
		.session = *s,
		.n_voters = plan_voters(cluster->master_eligible - (int)n_stopped)};
	vec_for (host, &cluster->hosts)
		if (!plan_is_stopped(s->plan, host->name, n_stopped))
			driver_add_host(&ret_polled->hosts, host);
	ret_polled->session.driver = &ret_polled->hosts;
	ret_polled->session.cluster = index;
	cluster_observe(&ret_polled->session);
	observe_begin(ret_polled->session.observe, clock_us());
}

bool presence_is_whole(const struct polled_nodes *polled, enum health least_health, char *why,
		       size_t size)
{
	return track_is_whole(observe_track(polled->session.observe), (size_t)polled->n_voters,
			      least_health, why, size);
}

void presence_end_polls(struct polled_nodes *polled)
{
	observe_end(polled->session.observe);
	observe_free(polled->session.observe);
	driver_drop_nodes(&polled->hosts);
}

bool presence_is_healthy(const struct polled_nodes *polled, char *why, size_t size)
{
	bool may_be_yellow = plan_accepts_yellow(polled->session.plan);

	return presence_is_whole(polled, may_be_yellow ? HEALTH_YELLOW : HEALTH_GREEN, why, size);
}

static bool is_seen_healthy(void *polled)
{
	return presence_is_healthy(polled, NULL, 0);
}

enum loop_end presence_wait(struct polled_nodes *polled, int64_t deadline_us)
{
	return loop_wait(polled->session.loop, is_seen_healthy, polled, deadline_us, true);
}

/* The polls know nothing of a large cluster's other nodes that were gone before they began. */
static int check_node_count(const struct variation *v, const struct driver *hosts, struct err *err)
{
	int n_expected = v->n_nodes - (int)spares_count_down(v);
	json_auto_t *health = NULL;
	json_int_t n_nodes;

	if (ask_any(v->session->http, hosts, "GET", "/_cluster/health?filter_path=number_of_nodes",
		    NULL, POLLING_US, true, &health, err))
		return err->code;
	n_nodes = json_integer_value(json_object_get(health, "number_of_nodes"));
	if (n_nodes < n_expected)
		return err_set(err, ERR_ENV, "only %d of its %d nodes are present", (int)n_nodes,
			       n_expected);
	return 0;
}

static int poll_nodes(const struct variation *v, int64_t deadline_us, struct err *err)
{
	const struct session *s = v->session;
	struct polled_nodes polled;
	char why[256];

	presence_begin_polls(v, spares_count_down(v), &polled);
	if (presence_wait(&polled, deadline_us) == LOOP_INTERRUPTED)
		err_set(err, ERR_INTERRUPTED, "interrupted");
	else if (!presence_is_healthy(&polled, why, sizeof why))
		err_set(err, ERR_ENV, "%s", why);
	else if (!str_same(cluster_view(&polled.session)->cluster_uuid, v->uuid))
		err_set(err, ERR_ENV, "its uuid is no longer %s", v->uuid);
	if (!err->code && watched_is_large((size_t)v->n_nodes))
		check_node_count(v, &polled.hosts, err);
	/* Somebody may have removed our lock, and begun another drill. */
	if (!err->code)
		mark_check(s->http, &polled.hosts, s->study_uuid, err);
	presence_end_polls(&polled);
	return err->code;
}

static int fail_unready(const struct variation *v, struct err *err)
{
	err_wrap(err, "the cluster was not ready within limits.gate");
	if (v->session->plan->hooks.apply)
		err_advise(err, "no hook may run until you have brought back all nodes and shards");
	return err->code;
}

int presence_await_all(const struct variation *v, struct err *err)
{
	const struct session *s = v->session;
	int64_t deadline_us = clock_us() + s->plan->limit.gate_us;

	for (;;) {
		/* Between two sizes, this would wait for the spares that have just been stopped. */
		if (spares_count_down(v) <= plan_n_stopped(s->plan, s->plan->variant))
			locate_nodes(s->plan, s->loop, s->http);
		if (poll_nodes(v, track_min(deadline_us, clock_us() + POLLING_US), err) != ERR_ENV)
			return err->code;
		/* The last attempt needs time for a response from each node. */
		if (clock_us() + 2 * ASK_AGAIN_US >= deadline_us)
			return fail_unready(v, err);
		*err = (struct err)ERR_INIT;
		loop_wait(s->loop, NULL, NULL, clock_us() + ASK_AGAIN_US, true);
	}
}
