/* What the master does with shard copies. See routing.h. */
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#define SHORTEST_RECOVERY_US (130 * US_PER_MS)
enum { RECOVERIES_PER_NODE = 2, STEPS_PER_INDEX = 4 };

static int count(node_set nodes)
{
	return __builtin_popcount(nodes);
}

static void demand_room(bool has_room, const char *limit)
{
	if (has_room)
		return;
	dprintf(STDERR_FILENO, "simulate: raise %s\n", limit);
	abort();
}

/* ---- questions ---- */

const struct routed_index *routing_index_of(const struct shard *shard)
{
	return &sim->routing.indices[shard->index];
}

static struct shard *shard_of(const struct recovery *recovery)
{
	return &sim->routing.shards[recovery->shard];
}

const struct recovery *routing_recovery_to(const struct shard *shard, int node)
{
	if (!(shard->receiving & NODE_BIT(node)))
		return NULL;
	each_recovery (recovery)
		if (shard_of(recovery) == shard && recovery->node == node)
			return recovery;
	return NULL;
}

double routing_done_bytes(const struct recovery *recovery)
{
	double passed_us = (double)(sim->world.now_us - sim->routing.ticked_us);

	return MIN(recovery->bytes, recovery->done_bytes + recovery->bytes_per_us * passed_us);
}

double routing_reserved_bytes(int node)
{
	double bytes = 0;

	each_recovery (recovery)
		if (recovery->node == node)
			bytes += recovery->bytes - routing_done_bytes(recovery);
	return bytes;
}

static double assigned_bytes(int node)
{
	double bytes = 0;

	each_routed_shard (shard)
		if ((shard->started | shard->receiving) & NODE_BIT(node))
			bytes += routing_index_of(shard)->shard_bytes;
	return bytes;
}

double routing_held_bytes(int node)
{
	return assigned_bytes(node) - routing_reserved_bytes(node);
}

double routing_due_share(int node)
{
	const struct routed_node *n = &sim->routing.nodes[node];

	return (n->other_bytes + assigned_bytes(node)) / n->total_bytes;
}

static node_set data_members(void)
{
	node_set nodes = 0;

	each_node (i)
		if (sim->routing.nodes[i].life && world_holds_data(i))
			nodes |= NODE_BIT(i);
	return nodes;
}

bool routing_is_delayed(const struct shard *shard)
{
	return shard->n_missing && shard->started && shard->stale &&
	       !world_has_come(shard->left_us + routing_index_of(shard)->delay_us);
}

/* ---- deciders ---- */

static int count_copies_of_index(int index, int node)
{
	int n = 0;

	each_routed_shard (shard)
		n += shard->index == index && (shard->started | shard->receiving) & NODE_BIT(node);
	return n;
}

static bool has_room(const struct shard *shard, int node)
{
	const struct routing *r = &sim->routing;
	double share = routing_due_share(node);
	double more = routing_index_of(shard)->shard_bytes / r->nodes[node].total_bytes;

	return !r->has_watermarks || (share <= r->low_share && share + more <= r->high_share);
}

const char *routing_decider(const struct shard *shard, int node)
{
	const struct routed_index *index = routing_index_of(shard);

	if (shard->has_failed)
		return "max_retry";
	if (!sim->routing.may_allocate || world_has_allocation_off())
		return "enable";
	if ((shard->started | shard->receiving) & NODE_BIT(node))
		return "same_shard";
	if (!(index->in_filter & NODE_BIT(node)))
		return "filter";
	if (!(index->in_tier & NODE_BIT(node)))
		return "data_tier";
	if (index->most_per_node > 0 &&
	    count_copies_of_index(shard->index, node) >= index->most_per_node)
		return "shards_limit";
	return has_room(shard, node) ? NULL : "disk_threshold";
}

/* Returns the emptiest of these nodes that may take a copy; NO_NODE: none may. */
static int choose_node(const struct shard *shard, node_set nodes)
{
	int best = NO_NODE;

	each_node (i) {
		if (!(nodes & NODE_BIT(i)) || routing_decider(shard, i))
			continue;
		if (best == NO_NODE || assigned_bytes(i) < assigned_bytes(best))
			best = i;
	}
	return best;
}

bool routing_has_node_for(const struct shard *shard)
{
	return choose_node(shard, data_members()) != NO_NODE;
}

static node_set unthrottled_members(void)
{
	int n_incoming[MAX_ROUTED_NODES] = {0};
	node_set nodes = data_members();

	each_recovery (recovery)
		if (++n_incoming[recovery->node] == RECOVERIES_PER_NODE)
			nodes &= ~NODE_BIT(recovery->node);
	return nodes;
}

/* ---- recoveries ---- */

static void begin_recovery(struct shard *shard, int node, int moves_from)
{
	struct routing *r = &sim->routing;
	bool reuses_files = shard->stale & NODE_BIT(node);

	demand_room(r->n_recoveries < MAX_RECOVERIES, "MAX_RECOVERIES");
	r->recoveries[r->n_recoveries++] =
		(struct recovery){.shard = (int)(shard - r->shards),
				  .node = node,
				  .moves_from = moves_from,
				  .bytes = reuses_files ? 0 : routing_index_of(shard)->shard_bytes,
				  .begun_us = sim->world.now_us};
	shard->receiving |= NODE_BIT(node);
	shard->stale &= ~NODE_BIT(node);
	shard->copied &= ~NODE_BIT(node);
	shard->copied |= reuses_files ? 0 : NODE_BIT(node);
	shard->begun_ms[node] = (int)(sim->world.now_us / US_PER_MS);
	if (r->nodes[node].n_owed && routing_index_of(shard)->shard_bytes > 0)
		r->nodes[node].n_owed--;
	r->n_events++;
}

/* The last recovery takes its place. */
static void remove_recovery(struct recovery *recovery)
{
	struct routing *r = &sim->routing;

	shard_of(recovery)->receiving &= ~NODE_BIT(recovery->node);
	*recovery = r->recoveries[--r->n_recoveries];
	r->n_events++;
}

static void remove_copy(struct shard *shard, int node)
{
	struct routing *r = &sim->routing;

	for (int i = r->n_recoveries - 1; i >= 0; i--) {
		struct recovery *recovery = &r->recoveries[i];

		if (shard_of(recovery) != shard)
			continue;
		if (recovery->node == node || recovery->moves_from == node ||
		    shard->primary == node)
			remove_recovery(recovery);
	}
	shard->started &= ~NODE_BIT(node);
	if (shard->primary == node && shard->started)
		shard->primary = __builtin_ctz(shard->started);
	r->n_events++;
}

static void finish_recovery(struct recovery *recovery)
{
	struct shard *shard = shard_of(recovery);

	shard->started |= NODE_BIT(recovery->node);
	if (recovery->moves_from != NO_NODE) {
		shard->started &= ~NODE_BIT(recovery->moves_from);
		if (shard->primary == recovery->moves_from)
			shard->primary = recovery->node;
		each_node (i)
			sim->routing.nodes[i].move_us =
				sim->world.now_us + sim->scenario.move_gap_us;
		world_note("moved to", recovery->node);
	}
	remove_recovery(recovery);
}

static void advance_recoveries(void)
{
	struct routing *r = &sim->routing;

	for (int i = r->n_recoveries - 1; i >= 0; i--) {
		struct recovery *recovery = &r->recoveries[i];

		recovery->done_bytes = routing_done_bytes(recovery);
		if (recovery->done_bytes >= recovery->bytes &&
		    world_has_come(recovery->begun_us + SHORTEST_RECOVERY_US))
			finish_recovery(recovery);
	}
	r->ticked_us = sim->world.now_us;
}

static bool has_stalled(const struct recovery *recovery)
{
	return recovery->moves_from != NO_NODE && sim->scenario.stall_us &&
	       world_has_come(recovery->begun_us + sim->scenario.stall_us);
}

/* A node has one rate for all that it sends and receives. */
static void share_rates(void)
{
	int n_streams[MAX_ROUTED_NODES] = {0};

	each_recovery (recovery) {
		n_streams[recovery->node]++;
		n_streams[shard_of(recovery)->primary]++;
	}
	each_recovery (recovery) {
		int n = MAX(n_streams[recovery->node], n_streams[shard_of(recovery)->primary]);
		double bytes_per_us = sim->routing.bytes_per_s / n / US_PER_S;
		int64_t left_us =
			(int64_t)((recovery->bytes - recovery->done_bytes) / bytes_per_us);

		recovery->bytes_per_us = has_stalled(recovery) ? 0 : bytes_per_us;
		if (!has_stalled(recovery))
			world_has_come(MAX(sim->world.now_us + left_us + 1,
					   recovery->begun_us + SHORTEST_RECOVERY_US));
	}
}

/* ---- indices ---- */

struct routed_index *routing_find_index(const char *name)
{
	for (int i = 0; i < MAX_INDICES; i++)
		if (str_same(sim->routing.indices[i].name, name))
			return &sim->routing.indices[i];
	return NULL;
}

struct routed_index *routing_add_index(const char *name)
{
	struct routed_index *index = routing_find_index("");

	demand_room(index != NULL, "MAX_INDICES");
	snprintf(index->name, sizeof index->name, "%s", name);
	return index;
}

void routing_add_shard(const struct routed_index *index, int number, int primary, node_set nodes)
{
	struct routing *r = &sim->routing;
	/* A node that has left has taken its copy along. */
	node_set gone = data_members() ? nodes & ~data_members() : 0;

	demand_room(r->n_shards < MAX_SHARDS, "MAX_SHARDS");
	r->shards[r->n_shards++] = (struct shard){.index = (int)(index - r->indices),
						  .number = number,
						  .primary = primary,
						  .started = nodes & ~gone,
						  .stale = gone};
	r->n_events++;
}

void routing_delete_index(const char *name)
{
	struct routing *r = &sim->routing;
	struct routed_index *index = routing_find_index(name);

	if (!index)
		return;
	for (int at = r->n_shards - 1; at >= 0; at--) {
		struct shard *shard = &r->shards[at];

		if (routing_index_of(shard) != index)
			continue;
		each_node (i)
			remove_copy(shard, i);
		each_recovery (recovery)
			recovery->shard -= recovery->shard > at;
		memmove(shard, shard + 1, (size_t)(--r->n_shards - at) * sizeof *shard);
	}
	*index = (struct routed_index){0};
}

/* The application rolls its logs over, as in shards.c. */
static void roll_logs_over(int step)
{
	int number = (step + STEPS_PER_INDEX - 1) / STEPS_PER_INDEX;
	int *last = &sim->routing.n_rollovers;
	char line[40];

	if (number == *last)
		return;
	snprintf(line, sizeof line, "logs-%d deleted", *last);
	layout_describe_index(line);
	snprintf(line, sizeof line, "logs-%d 0 ?,?", number);
	if (number)
		layout_describe_index(line);
	*last = number;
}

/* ---- allocation ---- */

static void remove_member(int node)
{
	each_routed_shard (shard) {
		if (!((shard->started | shard->receiving) & NODE_BIT(node)))
			continue;
		if (shard->started & NODE_BIT(node)) {
			shard->stale |= NODE_BIT(node);
			shard->left_us = sim->world.now_us;
		}
		sim->routing.nodes[node].n_owed += routing_index_of(shard)->shard_bytes > 0;
		remove_copy(shard, node);
	}
	world_note("removed", node);
}

static void apply_members(const struct view *state)
{
	each_node (i) {
		struct routed_node *node = &sim->routing.nodes[i];

		if (node->life == state->lives[i])
			continue;
		if (node->life)
			remove_member(i);
		node->life = state->lives[i];
		node->move_us = sim->world.now_us + sim->scenario.first_move_us;
	}
}

static int count_missing(const struct shard *shard, node_set members)
{
	const struct routed_index *index = routing_index_of(shard);
	int n_wanted = count(members & index->in_filter & index->in_tier);
	int n_assigned = count(shard->started);

	each_recovery (recovery)
		n_assigned += shard_of(recovery) == shard && recovery->moves_from == NO_NODE;
	return MAX(index->least_copies, MIN(n_wanted, index->most_copies)) - n_assigned;
}

static void drop_replica(struct shard *shard)
{
	node_set replicas = shard->receiving;

	if (!replicas && shard->started)
		replicas = shard->started & ~NODE_BIT(shard->primary);
	if (replicas)
		remove_copy(shard, __builtin_ctz(replicas));
}

/* A new shard begins empty on any node. Any other needs a node that has its files. */
static void assign_primary(struct shard *shard, node_set members)
{
	int node = shard->stale ? NO_NODE : choose_node(shard, members);

	if (shard->stale & members)
		node = __builtin_ctz(shard->stale & members);
	if (node == NO_NODE)
		return;
	shard->primary = node;
	shard->started = NODE_BIT(node);
	shard->stale &= ~NODE_BIT(node);
	sim->routing.n_events++;
}

static void allocate(struct shard *shard, node_set members)
{
	if (!shard->started)
		assign_primary(shard, members);
	while (count_missing(shard, members) < 0)
		drop_replica(shard);
	shard->n_missing = count_missing(shard, members);
	while (shard->started && shard->n_missing) {
		int node = choose_node(shard, shard->stale & members);

		if (node == NO_NODE && !routing_is_delayed(shard))
			node = choose_node(shard, unthrottled_members());
		if (node == NO_NODE)
			return;
		begin_recovery(shard, node, NO_NODE);
		shard->n_missing--;
	}
	/* A node deletes its files of a shard that has all its copies. */
	if (!shard->n_missing)
		shard->stale &= ~members;
}

static void fail_lost_copies(int n_lost)
{
	each_routed_shard (shard) {
		bool fails = shard - sim->routing.shards < n_lost;

		if (fails && !shard->has_failed)
			drop_replica(shard);
		shard->has_failed = fails;
	}
}

/* ---- rebalancing ---- */

/* Moves a copy from the fullest of the sources that has one for this node. */
static bool begin_move(int node, node_set sources)
{
	double bytes[MAX_ROUTED_NODES];
	struct shard *best = NULL;
	int from = NO_NODE;

	each_node (i)
		bytes[i] = assigned_bytes(i);
	each_routed_shard (shard) {
		each_node (i) {
			if (!(shard->started & sources & NODE_BIT(i)) ||
			    (best && bytes[i] <= bytes[from]))
				continue;
			if (routing_index_of(shard)->shard_bytes > 0 &&
			    !routing_decider(shard, node)) {
				best = shard;
				from = i;
			}
		}
	}
	if (best)
		begin_recovery(best, node, from);
	return best != NULL;
}

static bool begin_detour(node_set nodes)
{
	each_node (i)
		if (nodes & NODE_BIT(i) && begin_move(i, nodes))
			return true;
	return false;
}

static void rebalance(node_set members)
{
	struct routing *r = &sim->routing;

	if (!r->may_rebalance || !r->may_allocate || world_has_allocation_off())
		return;
	each_routed_shard (shard)
		if (shard->n_missing)
			return;
	each_node (i) {
		struct routed_node *node = &r->nodes[i];

		if (r->n_recoveries || !node->life || !node->n_owed ||
		    !world_has_come(node->move_us))
			continue;
		if (r->is_detour_next && begin_detour(members & ~NODE_BIT(i))) {
			r->is_detour_next = false;
			return;
		}
		if (!begin_move(i, members))
			node->n_owed = 0;
		r->is_detour_next = sim->scenario.has_detours && node->n_owed;
	}
}

/* ---- the cluster state ---- */

static struct shard_health count_copies(void)
{
	struct shard_health counts = {.n_events = sim->routing.n_events};

	each_routed_shard (shard) {
		counts.n_started += count(shard->started);
		counts.n_unassigned += shard->n_missing;
		counts.n_delayed += routing_is_delayed(shard);
		counts.n_red += !shard->started;
	}
	each_recovery (recovery) {
		counts.n_initializing += recovery->moves_from == NO_NODE;
		counts.n_relocating += recovery->moves_from != NO_NODE;
	}
	return counts;
}

static const char *colour_of(const struct shard_health *counts)
{
	if (counts->n_red)
		return "red";
	return counts->n_unassigned || counts->n_initializing ? "yellow" : "green";
}

void routing_tick(struct view *state)
{
	const char *colour = colour_of(&state->shards);
	int64_t churn_us = sim->scenario.churn_us;
	node_set members;

	advance_recoveries();
	apply_members(state);
	members = data_members();
	roll_logs_over(state->application_step);
	fail_lost_copies(state->n_copies_lost);
	each_routed_shard (shard)
		allocate(shard, members);
	rebalance(members);
	share_rates();
	state->shards = count_copies();
	if (churn_us) {
		state->shards.n_events += (int)(sim->world.now_us / churn_us);
		world_has_come((sim->world.now_us / churn_us + 1) * churn_us);
	}
	if (!str_same(colour, colour_of(&state->shards)))
		world_note(colour_of(&state->shards), NO_NODE);
}
