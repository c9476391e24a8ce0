/* The indices of a cluster state. Every shard has a primary that is in use, and one replica.
 *
 * shop has a shard for each node, which holds its replica. The application rolls logs over, again
 * and again: it creates an index, lets it start, and later deletes the one before.
 *
 * Only shop has documents. After a restart, its replica is reused on n1, n3 and so on, and copied
 * to the other nodes. */
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/sim/sim.h"
#include <stdio.h>

enum { STEPS_PER_INDEX = 4, SHARD_DOCUMENTS = 1000, SHARD_BYTES = 1000000 };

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

static bool has_replica(const struct view *view, int node)
{
	if (view->held_back && view->held_back & VOTER_BIT(node))
		return false;
	return view->lives[node] && node >= view->n_copies_lost;
}

static void each_shard(const struct view *view, shard_fn *fn, void *arg)
{
	each_node (i)
		fn("shop", i, has_replica(view, i) ? COPY_STARTED : COPY_UNASSIGNED, arg);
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
	if ((events_has_lasted(EVENT_ALLOCATION_OFF, 0) || sim->world.is_allocation_disabled) &&
	    replica == COPY_STARTED)
		str_addf(body, ",\"node\":\"id%d\"", shard + 1);
	str_add(body, "}]");
}

void shards_add_routing(const struct view *view, struct str *body)
{
	str_add(body, "{\"routing_table\":{\"indices\":{");
	each_shard(view, add_shard, body);
	str_add(body, "}}}}}");
}

/* ---- what the nodes hold, and how they got it ---- */

static int node_of_primary(int shard)
{
	return (shard + 1) % sim->scenario.n_nodes;
}

static void add_copy(json_t *nodes, int node, const char *index, int shard, bool is_primary)
{
	bool is_shop = str_same(index, "shop");
	json_t *indices, *shards;
	char id[16], number[16];

	snprintf(id, sizeof id, "id%d", node + 1);
	snprintf(number, sizeof number, "%d", shard);
	indices = json_object_get(json_object_get(nodes, id), "indices");
	if (!indices)
		return;
	if (!json_object_get(indices, "shards"))
		json_object_set_new(indices, "shards", json_object());
	shards = json_object_get(indices, "shards");
	if (!json_object_get(shards, index))
		json_object_set_new(shards, index, json_array());
	json_array_append_new(json_object_get(shards, index),
			      json_pack("{s:{s:{s:s, s:b}, s:{s:i}, s:{s:i}}}", number, "routing",
					"state", "STARTED", "primary", is_primary, "docs", "count",
					is_shop ? SHARD_DOCUMENTS : 0, "store", "size_in_bytes",
					is_shop ? SHARD_BYTES : 0));
}

static void add_copies(const char *index, int shard, enum copy replica, void *nodes)
{
	add_copy(nodes, node_of_primary(shard), index, shard, true);
	if (replica == COPY_STARTED)
		add_copy(nodes, shard, index, shard, false);
}

void shards_add_stats(const struct view *view, struct str *body)
{
	json_t *nodes = json_object();
	mem_auto char *text = NULL;

	each_node (i) {
		char id[16];

		snprintf(id, sizeof id, "id%d", i + 1);
		if (view->lives[i])
			json_object_set_new(nodes, id,
					    json_pack("{s:o, s:{s:{s:i}}}", "name",
						      json_sprintf("n%d", i + 1), "indices", "docs",
						      "count", 2 * SHARD_DOCUMENTS));
	}
	each_shard(view, add_copies, nodes);
	text = json_compact(json_pack("{s:{s:i}, s:o}", "_nodes", "failed", 0, "nodes", nodes));
	str_add(body, text);
}

struct recovery_list {
	const struct view *view;
	struct str *body;
};

#define RECOVERY                                                                                   \
	"%s{\"i\":\"%s\",\"s\":\"%d\",\"tnode\":\"n%d\",\"start_millis\":\"%d\",\"ty\":\"%s\","    \
	"\"st\":\"%s\",\"br\":\"%d\",\"b\":\"%d\",\"tb\":\"%d\"}"

/* Each process recovers its replica once, so its number serves as the start time. */
static void add_recoveries(const char *index, int shard, enum copy replica, void *arg)
{
	const struct recovery_list *list = arg;
	bool is_shop = str_same(index, "shop");
	int n_bytes = is_shop && shard % 2 ? SHARD_BYTES : 0;

	str_addf(list->body, RECOVERY, str_ends(list->body->s, "[") ? "" : ",", index, shard,
		 node_of_primary(shard) + 1, 0, "empty_store", "done", 0, 0, 0);
	if (replica != COPY_UNASSIGNED)
		str_addf(list->body, RECOVERY, ",", index, shard, shard + 1,
			 is_shop ? list->view->lives[shard] : 0, "peer",
			 replica == COPY_STARTED ? "done" : "index", n_bytes, n_bytes, n_bytes);
}

void shards_add_recoveries(const struct view *view, struct str *body)
{
	str_add(body, "[");
	each_shard(view, add_recoveries, &(struct recovery_list){view, body});
	str_add(body, "]");
}
