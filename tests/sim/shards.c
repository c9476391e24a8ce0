/* The indices of a cluster state. Every shard has a primary that is in use, and one replica. Only
 * the index solo, of EVENT_ONLY_COPY, has none, and orders, of EVENT_RED_INDEX and
 * EVENT_OPENING_INDEX, has not even a primary.
 *
 * shop has a shard for each node, which holds its replica. The application rolls logs over, again
 * and again: it creates an index, lets it start, and later deletes the one before.
 *
 * Only shop has documents. After a restart, its replica is reused on n1, n3 and so on, and copied
 * to the other nodes. In a script, that can take copy_us, and another shard can take move_us to
 * move to the restarted node. */
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdio.h>
#include <sys/param.h>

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

/* A spare must be able to leave without any change of health. */
bool shards_are_on(int node)
{
	return !scenario_has_sizes() || world_holds_data(node);
}

static int next_node_with_shards(int node)
{
	do
		node = (node + 1) % sim->scenario.n_nodes;
	while (!shards_are_on(node));
	return node;
}

static int64_t since_boot_us(int node)
{
	return sim->world.now_us - sim->world.nodes[node].ready_us;
}

/* Returns how long this process of the node needs for its replica; 0: no time. */
static int64_t copy_us_of(int node, int life)
{
	if (life < 2)
		return 0;
	return life == sim->world.hosts[node].slow_life ? sim->scenario.study.copy_us
							: sim->scenario.copy_us;
}

/* A real master needs another cluster state to begin the next turn. */
static void advance_queue(struct view *state)
{
	const struct event_state *opening = &sim->events[EVENT_OPENING_INDEX];
	int64_t turn_us = opening->length_us / (sim->scenario.n_queued + 1);
	int64_t began_us = opening->began_us;

	state->n_queued = state->n_initializing_orders ? sim->scenario.n_queued : 0;
	for (; state->n_queued && world_has_come(began_us + turn_us); began_us += turn_us)
		state->n_queued--;
	state->is_between_turns = state->n_queued && !world_has_come(began_us + 700 * US_PER_MS);
}

void shards_tick(struct view *state)
{
	int only_node = sim->events[EVENT_ONLY_COPY].node;

	state->only_copy = events_has_lasted(EVENT_ONLY_COPY, 0) ? VOTER_BIT(only_node) : 0;
	state->n_unassigned_orders = events_has_lasted(EVENT_RED_INDEX, 0);
	state->n_initializing_orders = events_has_lasted(EVENT_OPENING_INDEX, 0);
	advance_queue(state);
	state->n_red_by_hook = !world_has_come(sim->study.hook.red_until_us);
	if (!sim->scenario.copy_us && !sim->scenario.study.copy_us)
		return;
	state->copying = 0;
	each_node (i) {
		int64_t copy_us = copy_us_of(i, state->lives[i]);

		if (copy_us && !world_has_come(sim->world.nodes[i].ready_us + copy_us))
			state->copying |= VOTER_BIT(i);
	}
}

static enum copy replica_on(const struct view *view, int node)
{
	if (view->held_back && view->held_back & VOTER_BIT(node))
		return COPY_UNASSIGNED;
	if (!view->lives[node] ||
	    (view->n_copies_lost && node < next_node_with_shards(NO_NODE) + view->n_copies_lost))
		return COPY_UNASSIGNED;
	if (script && view->lives[node] > 1 && layout_refuses_replica(node))
		return COPY_UNASSIGNED;
	if (view->copying && view->copying & VOTER_BIT(node))
		return COPY_INITIALIZING;
	return COPY_STARTED;
}

static void each_shard(const struct view *view, shard_fn *fn, void *arg)
{
	each_node (i)
		if (shards_are_on(i))
			fn("shop", i, replica_on(view, i), arg);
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

static bool is_solo_red(const struct view *view)
{
	each_node (i)
		if (view->only_copy && view->only_copy & VOTER_BIT(i) && !view->lives[i])
			return true;
	return false;
}

static bool is_orders_red(const struct view *view)
{
	return view->n_unassigned_orders || view->n_initializing_orders;
}

bool shards_are_red(const struct view *view)
{
	return is_solo_red(view) || is_orders_red(view) || view->shards.n_red ||
	       view->n_red_by_hook;
}

static void set_index_health(json_t *indices, const char *name, bool is_red, int n_initializing)
{
	const json_t *before = json_object_get(indices, name);

	is_red |= str_same(json_text_at(before, "status"), "red");
	n_initializing += (int)json_integer_value(json_object_get(before, "initializing_shards"));
	json_set_new(indices, name,
		     json_build("{s:s, s:i}", "status", is_red ? "red" : "yellow",
				"initializing_shards", n_initializing));
}

/* rejoin only asks which indices are red, so all others are called yellow. */
void shards_add_index_health(const struct view *view, struct str *body)
{
	json_t *indices = json_object();

	if (sim->scenario.rebuilds) {
		each_routed_shard (shard)
			set_index_health(indices, routing_index_of(shard)->name, !shard->started,
					 !shard->started && shard->receiving);
	} else {
		set_index_health(indices, "shop", view->n_red_by_hook, 0);
	}
	if (view->only_copy)
		set_index_health(indices, "solo", is_solo_red(view), 0);
	if (is_orders_red(view))
		set_index_health(indices, "orders", true,
				 view->n_queued ? 0 : view->n_initializing_orders);
	for (int i = 1; i <= view->n_queued; i++) {
		mem_auto char *name = mem_printf("orders-%d", i);

		set_index_health(indices, name, true,
				 i == view->n_queued && !view->is_between_turns);
	}
	mem_auto char *text = json_compact(indices);

	str_addf(body, "\"indices\":%s", text);
}

void shards_count(const struct view *view, int *n_of)
{
	if (!sim->scenario.rebuilds)
		each_shard(view, count_shard, n_of);
	if (view->only_copy)
		n_of[is_solo_red(view) ? COPY_UNASSIGNED : COPY_STARTED]++;
	n_of[COPY_STARTED] += view->shards.n_started;
	n_of[COPY_INITIALIZING] += view->shards.n_initializing + view->n_initializing_orders;
	n_of[COPY_UNASSIGNED] +=
		view->shards.n_unassigned + view->n_unassigned_orders + view->n_queued;
}

static void add_shard(const char *index, int shard, enum copy replica, void *body)
{
	static const char *const states[N_COPY_STATES] = {"STARTED", "INITIALIZING", "UNASSIGNED"};
	int first = str_same(index, "shop") ? next_node_with_shards(NO_NODE) : 0;

	if (shard == first)
		str_addf(body, "%s\"%s\":{\"shards\":{", str_same(index, "shop") ? "" : "}},",
			 index);
	str_addf(body, "%s\"%d\":[{\"state\":\"STARTED\"},{\"state\":\"%s\"",
		 shard == first ? "" : ",", shard, states[replica]);
	/* Only then does it matter where the replicas are. */
	if (world_has_allocation_off() && replica == COPY_STARTED)
		str_addf(body, ",\"node\":\"id%d\"", shard + 1);
	str_add(body, "}]");
}

void shards_add_routing(const struct view *view, struct str *body)
{
	str_add(body, "{\"routing_table\":{\"indices\":{");
	each_shard(view, add_shard, body);
	each_node (i)
		if (view->only_copy && view->only_copy & VOTER_BIT(i))
			str_addf(body,
				 view->lives[i] ? "}},\"solo\":{\"shards\":{\"0\":[{\"state\":"
						  "\"STARTED\",\"node\":\"id%d\"}]"
						: "}},\"solo\":{\"shards\":{\"0\":[{\"state\":"
						  "\"UNASSIGNED\"}]",
				 i + 1);
	if (is_orders_red(view))
		str_addf(body, "}},\"orders\":{\"shards\":{\"0\":[{\"state\":\"%s\"}]",
			 view->n_unassigned_orders ? "UNASSIGNED" : "INITIALIZING");
	str_add(body, "}}}}}");
}

void shards_add_explanation(struct str *body)
{
	str_add(body, "{\"current_state\":\"started\",\"can_remain_on_current_node\":");
	if (!sim->world.has_filter) {
		str_add(body, "\"yes\"}");
		return;
	}
	str_add(body,
		"\"no\",\"can_remain_decisions\":[{\"decider\":\"filter\",\"decision\":\"NO\","
		"\"explanation\":\"node does not match index setting "
		"[index.routing.allocation.require] filters [_name:\\\"nowhere\\\"]\"}],"
		"\"can_move_to_other_node\":\"no\","
		"\"node_allocation_decisions\":[{\"node_decision\":\"no\"}]}");
}

/* ---- what the nodes hold, and how they got it ---- */

/* Each node has a primary and a replica of shop. */
void shards_add_sizes(struct str *body)
{
	str_add(body, "{\"nodes\":{");
	each_node (i)
		str_addf(body, "%s\"id%d\":{\"indices\":{\"store\":{\"size_in_bytes\":%d}}}",
			 i ? "," : "", i + 1, shards_are_on(i) ? 2 * SHARD_BYTES : 0);
	str_add(body, "}}");
}

static int node_of_primary(int shard)
{
	return next_node_with_shards(shard);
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
						      "count",
						      shards_are_on(i) ? 2 * SHARD_DOCUMENTS : 0));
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

static void add_slow_recovery(struct str *body, int shard, int node, int start, int64_t age_us,
			      int64_t length_us)
{
	int64_t worked_us = MIN(age_us, length_us);

	if (sim->scenario.stall_us)
		worked_us = MIN(worked_us, sim->scenario.stall_us);
	str_addf(body, RECOVERY, ",", "shop", shard, node + 1, start, "peer",
		 worked_us < length_us ? "index" : "done",
		 (int)(SHARD_BYTES * worked_us / length_us), SHARD_BYTES, SHARD_BYTES);
}

static void add_moves(const struct view *view, struct str *body)
{
	int64_t now_us = sim->world.now_us, move_us = sim->scenario.move_us;

	if (sim->scenario.always_moves) {
		add_slow_recovery(body, 1, 0, (int)(now_us / move_us), now_us % move_us, move_us);
		return;
	}
	each_node (i)
		if (view->lives[i] > 1)
			add_slow_recovery(body, node_of_primary(i), i, view->lives[i],
					  since_boot_us(i), move_us);
}

/* Each process recovers its replica once, so its number serves as the start time. */
static void add_recoveries(const char *index, int shard, enum copy replica, void *arg)
{
	const struct recovery_list *list = arg;
	bool is_shop = str_same(index, "shop");
	int n_bytes = is_shop && shard % 2 ? SHARD_BYTES : 0;

	str_addf(list->body, RECOVERY, str_ends(list->body->s, "[") ? "" : ",", index, shard,
		 node_of_primary(shard) + 1, 0, "empty_store", "done", 0, 0, 0);
	if (is_shop && copy_us_of(shard, list->view->lives[shard]))
		add_slow_recovery(list->body, shard, shard, list->view->lives[shard],
				  since_boot_us(shard),
				  copy_us_of(shard, list->view->lives[shard]));
	else if (replica != COPY_UNASSIGNED)
		str_addf(list->body, RECOVERY, ",", index, shard, shard + 1,
			 is_shop ? list->view->lives[shard] : 0, "peer",
			 replica == COPY_STARTED ? "done" : "index", n_bytes, n_bytes, n_bytes);
}

void shards_add_recoveries(const struct view *view, struct str *body)
{
	str_add(body, "[");
	each_shard(view, add_recoveries, &(struct recovery_list){view, body});
	if (sim->scenario.move_us)
		add_moves(view, body);
	str_add(body, "]");
}
