/* The indices of a cluster state. Every shard has a primary that is in use, and one replica.
 *
 * shop has a shard for each node, which holds its replica. The application rolls logs over, again
 * and again: it creates an index, lets it start, and later deletes the one before. */
#include "tests/sim/sim.h"
#include <stdio.h>

enum { STEPS_PER_INDEX = 4 };

typedef void shard_fn(const char *index, int shard, enum copy replica, void *arg);

static void each_shard_of_logs(const struct view *view, shard_fn *fn, void *arg)
{
	int number = (view->application_step - 1) / STEPS_PER_INDEX;
	int age = (view->application_step - 1) % STEPS_PER_INDEX;
	char name[32];

	snprintf(name, sizeof name, "logs-%d", number);
	if (number > 0 && age < STEPS_PER_INDEX - 1)
		fn(name, 0, COPY_STARTED, arg);
	snprintf(name, sizeof name, "logs-%d", number + 1);
	fn(name, 0, age ? COPY_STARTED : COPY_INITIALIZING, arg);
}

static void each_shard(const struct view *view, shard_fn *fn, void *arg)
{
	each_node (i)
		fn("shop", i,
		   view->lives[i] && i >= view->n_copies_lost ? COPY_STARTED : COPY_UNASSIGNED,
		   arg);
	if (sim->scenario.is_always_yellow)
		fn("wide", 0, COPY_UNASSIGNED, arg);
	if (view->application_step)
		each_shard_of_logs(view, fn, arg);
}

static void count_shard(const char *index, int shard, enum copy replica, void *arg)
{
	int *n_of = arg;

	n_of[COPY_STARTED]++;
	n_of[replica]++;
}

void shards_count(const struct view *view, int *n_of)
{
	each_shard(view, count_shard, n_of);
}

static void add_shard(const char *index, int shard, enum copy replica, void *body)
{
	static const char *const states[N_COPY_STATES] = {"STARTED", "INITIALIZING", "UNASSIGNED"};

	if (shard == 0)
		str_addf(body, "%s\"%s\":{\"shards\":{", str_same(index, "shop") ? "" : "}},",
			 index);
	str_addf(body, "%s\"%d\":[{\"state\":\"STARTED\"},{\"state\":\"%s\"", shard ? "," : "",
		 shard, states[replica]);
	/* Only then does it matter where the replicas are. */
	if (events_has_lasted(EVENT_ALLOCATION_OFF, 0) && replica == COPY_STARTED)
		str_addf(body, ",\"node\":\"id%d\"", shard + 1);
	str_add(body, "}]");
}

void shards_add_routing(const struct view *view, struct str *body)
{
	str_add(body, "{\"routing_table\":{\"indices\":{");
	each_shard(view, add_shard, body);
	str_add(body, "}}}}}");
}
