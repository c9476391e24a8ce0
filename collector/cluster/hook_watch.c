#include "collector/cluster/hook_watch.h"
#include "lib/clock.h"

/* It is enough for red health to last, and for a slow response about the indices. */
#define DECISION_US (15 * US_PER_S)

void hook_watch_begin(struct hook_watch *watch, const struct session *s, int cluster,
		      struct client client)
{
	struct observe *observe = cluster_observe(s->plan, cluster, client);
	int64_t base_us = clock_us();

	watch->session = s;
	observe_begin(observe, base_us);
	observe_pace(observe, PACE_REJOIN);
	red_monitor_begin(&watch->red, observe, base_us);
}

static bool is_decided(void *red)
{
	return !red_monitor_is_undecided(red);
}

char *hook_watch_end(struct hook_watch *watch, const char *key)
{
	struct red_monitor *red = &watch->red;
	str_auto struct str detail = STR_INIT;

	if (!watch->session)
		return NULL;
	/* A hook need not wait for the node that it has restarted. */
	if (!is_decided(red))
		loop_wait(watch->session->loop, is_decided, red, clock_us() + DECISION_US, true);
	red_monitor_end(red);
	red_monitor_describe(red, key, &detail);
	if (red->is_unplanned)
		str_add(&detail,
			"; make the hook wait for green health after each restart, or list "
			"the indices in may_turn_red");
	red_monitor_done(red);
	observe_end(red->observe);
	observe_free(red->observe);
	if (detail.n)
		cluster_add_incident(watch->session, 0, INCIDENT_HEALTH_RED, detail.s);
	return red->is_unplanned ? str_take(&detail) : NULL;
}
