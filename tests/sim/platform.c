/* What Docker and Kubernetes have in common: addresses, probes, logs and bad moments. */
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define NETWORK "203.0.113."	      /* It is reserved for examples, so no machine has it. */
#define CRASH_LOOP_US (30 * US_PER_S) /* A supervisor slows down after repeated crashes. */
enum { N_ADDRESSES_OF_NODE = 15, TOO_MANY_REQUESTS = 429, UNAVAILABLE = 503 };

int64_t platform_note_exit(int node)
{
	struct host *host = &sim->world.hosts[node];

	host->exited_us = sim->world.now_us;
	if (host->is_misconfigured)
		return CRASH_LOOP_US;
	return SUPERVISOR_US + (host->is_deleted ? 0 : sim->scenario.back_off_us);
}

/* A container in a pod keeps the pod's address. */
void platform_note_start(int node)
{
	struct host *host = &sim->world.hosts[node];
	bool stays_in_pod = sim->scenario.platform == PLATFORM_KUBERNETES && !host->is_deleted;

	host->is_off = false;
	if (!host->exited_us)
		return;
	if (sim->scenario.moves_nodes && !stays_in_pod)
		host->n_moves++;
	host->n_pods += host->is_deleted;
	host->n_restarts = stays_in_pod ? host->n_restarts + 1 : 0;
	host->is_deleted = false;
	if (platform_was_ready(node) && events_take(EVENT_NEVER_READY))
		host->is_never_ready = true;
}

/* ---- addresses ---- */

const char *platform_address(int node)
{
	static char text[32];
	int block = sim->world.hosts[node].n_moves % N_ADDRESSES_OF_NODE;

	snprintf(text, sizeof text, NETWORK "%d", 1 + node + MAX_PLATFORM_NODES * block);
	return text;
}

int platform_node_at(const char *address, bool *ret_is_there)
{
	int node = (atoi(address + strlen(NETWORK)) - 1) % MAX_PLATFORM_NODES;

	*ret_is_there = str_same(address, platform_address(node));
	return node;
}

/* ---- probes ---- */

bool platform_was_ready(int node)
{
	const struct scenario *s = &sim->scenario;

	if (s->has_only_broken_probes)
		return false;
	return s->probing_us && !(s->has_broken_probe && node == s->n_nodes - 1);
}

bool platform_is_ready(int node)
{
	const struct world *w = &sim->world;
	const struct node *n = &w->nodes[node];
	int64_t probing_us = sim->scenario.probing_us;

	if (!n->is_up || n->is_paused || w->hosts[node].is_deleted)
		return false;
	if (!probing_us)
		return true;
	if (!platform_was_ready(node) || w->hosts[node].is_never_ready)
		return false;
	return w->now_us >= n->ready_us + probing_us &&
	       w->now_us >= w->hosts[node].resumed_us + probing_us;
}

/* ---- logs ---- */

const char *platform_time(int64_t us)
{
	static char text[32];

	return clock_utc_text(BOOT_UTC_US + us, text);
}

void platform_add_log(int node, struct str *text)
{
	const char *now = platform_time(sim->world.now_us);

	str_addf(text,
		 "[%.19s,%.3s][INFO ][o.e.n.Node] [n%d] JVM arguments [-Xms1g, "
		 "-Djavax.net.ssl.trustStorePassword=" JVM_PASSWORD ", -Xmx1g]\n",
		 now, now + 20, node + 1);
}

/* ---- requests ---- */

int platform_failure(bool is_read)
{
	static const int statuses[] = {UNAVAILABLE, STATUS_REFUSED, TOO_MANY_REQUESTS};
	int status = statuses[sim->scenario.seed / N_PLATFORMS % 3];

	if (events_take_ssh_failure())
		return status == TOO_MANY_REQUESTS ? STATUS_REFUSED : status;
	return is_read && events_has_lasted(EVENT_API_UNREADABLE, 0) ? status : 0;
}

/* Half of the requests that hang have done their work. */
bool platform_take_request(const char *verb, int node, bool *ret_hangs)
{
	commands_note_decision(verb, node);
	*ret_hangs = events_take(EVENT_COMMAND_HANGS);
	if (!*ret_hangs || scenario_random_below(2))
		return true;
	world_note("nothing is done to", node);
	return false;
}
