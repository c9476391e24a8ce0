#include "collector/capacity/rebuild.h"
#include "collector/capacity/limits.h"
#include "lib/clock.h"
#include "lib/rng.h"
#include "lib/str.h"
#include <math.h>
#include <sys/param.h>

struct node_state {
	bool is_lost, may_receive, may_send, lacks_room;
	double shard_bytes; /* including the copies that were placed so far */
	uint64_t mark;	    /* The sum of these random numbers identifies a set of nodes. */
};

struct disk_state {
	double added_bytes;
	double room_bytes; /* that is left below its limit; it can be negative */
	bool may_receive;
	bool lacks_room; /* A lost copy has taken it beyond that limit. */
};

/* A copy, and the time that its allowed nodes need for it together. */
struct transfer {
	uint64_t node_set;
	double seconds;
};

struct estimator {
	const struct allocation *allocation;
	const struct storage *storage;
	const struct rebuild_loss *loss;
	struct allowed allowed;
	struct limits limits;

	struct node_state *nodes;
	struct disk_state *disks;
	bool *uses_policy; /* A rebuilt copy has it. */
	VEC(struct transfer) transfers;
	double received_bytes;
	double sent_bytes; /* of the copies that cannot come from a repository */

	struct rebuild result;
};

/* ---- the nodes and disks before the loss ----------------------------------------------------- */

static bool is_limit_known(const struct allocation *allocation, const struct disk *disk)
{
	return allocation->watermarks == WATERMARKS_DISABLED ||
	       watermark_has_low(allocation->watermarks, disk);
}

/* Without a known limit, a copy lacks room only if it exceeds the disk. */
static double room_of_disk(const struct allocation *allocation, const struct disk *disk)
{
	if (watermark_has_low(allocation->watermarks, disk))
		return disk->free_bytes - disk->low.free_bytes;
	if (allocation->watermarks == WATERMARKS_DISABLED)
		return disk->free_bytes - disk->total_bytes * (100 - REBUILD_MAX_PERCENT) / 100;
	return disk->free_bytes;
}

static void init_states(struct estimator *e)
{
	struct rng rng;

	rng_seed(&rng, 0, 0);
	for (size_t i = 0; i < e->storage->nodes.n; i++) {
		struct node_state *node = &e->nodes[i];

		node->shard_bytes = e->storage->nodes.v[i].bytes;
		node->mark = rng_next(&rng);
		if (!e->allowed.is_down[i])
			continue;
		if (i == e->loss->node || allocation_is_peer(e->allocation, e->loss->node, i)) {
			node->is_lost = true;
			vec_push(&e->result.lost, i);
			e->result.held_bytes += node->shard_bytes;
		}
	}
	for (size_t i = 0; i < e->storage->disks.n; i++)
		e->disks[i].room_bytes = room_of_disk(e->allocation, &e->storage->disks.v[i]);
}

/* Returns NULL if the node has not reported its disks. */
static struct disk_state *find_roomiest_disk(const struct estimator *e, size_t node)
{
	struct disk_state *best = NULL;

	vec_for (i, &e->storage->nodes.v[node].disks)
		if (!best || e->disks[*i].room_bytes > best->room_bytes)
			best = &e->disks[*i];
	return best;
}

/* Returns the disk that got the bytes, or NULL. */
static struct disk_state *add_to_disk(struct estimator *e, size_t node, double bytes)
{
	struct disk_state *disk = find_roomiest_disk(e, node);

	if (disk) {
		disk->added_bytes += bytes;
		disk->room_bytes -= bytes;
	}
	return disk;
}

/* Like the master, this reserves what the running recoveries still have to copy. */
static void reserve_for_recoveries(struct estimator *e)
{
	vec_for (incoming, &e->storage->incoming) {
		const struct storage_copy *source =
			storage_find_copy(e->storage, incoming->index, incoming->shard);

		if (!source || e->allowed.is_down[incoming->node])
			continue;
		e->nodes[incoming->node].shard_bytes += source->bytes;
		add_to_disk(e, incoming->node, fmax(0, source->bytes - incoming->bytes));
	}
}

/* ---- placing one copy ------------------------------------------------------------------------ */

static void count_copy(struct rebuild_copies *copies, const struct storage_copy *copy)
{
	if (!copies->n)
		copies->index = copy->index;
	copies->n++;
	copies->bytes += copy->bytes;
}

static double excess_bytes(const struct estimator *e, size_t node, double added_bytes)
{
	const struct disk_state *disk = find_roomiest_disk(e, node);

	return disk ? MAX(0, added_bytes - disk->room_bytes) : 0;
}

/* The servers even out the bytes of shards, not percentages, so a small disk fills up first. If the
 * copy fits nowhere, it goes to the node that comes closest. */
static size_t choose_node(const struct estimator *e, const rebuild_nodes *nodes, double bytes)
{
	/* Without watermarks, the servers do not avoid a full disk. */
	bool heeds_disks = e->allocation->watermarks != WATERMARKS_DISABLED;
	double best_excess = INFINITY, best_bytes = INFINITY;
	size_t best = 0;

	vec_for (node, nodes) {
		double excess = heeds_disks ? excess_bytes(e, *node, bytes) : 0;
		double shard_bytes = e->nodes[*node].shard_bytes;

		if (excess < best_excess || (excess == best_excess && shard_bytes < best_bytes)) {
			best = *node;
			best_excess = excess;
			best_bytes = shard_bytes;
		}
	}
	return best;
}

static void put_copy(struct estimator *e, const struct storage_copy *copy, size_t node)
{
	struct disk_state *disk = add_to_disk(e, node, copy->bytes);

	e->nodes[node].shard_bytes += copy->bytes;
	if (disk && disk->room_bytes < 0 && copy->bytes > 0) {
		disk->lacks_room = true;
		count_copy(&e->result.without_room, copy);
		e->nodes[node].lacks_room = true;
	}
}

/* Notes what is true of a rebuilt copy, whichever of these nodes gets it. */
static void note_transfer(struct estimator *e, const struct storage_copy *copy,
			  const rebuild_nodes *nodes)
{
	const struct allocation_index *index = allocation_index_of(e->allocation, copy);
	/* A recovery that is already running may finish at any moment. */
	double bytes = copy->incoming ? 0 : copy->bytes;
	uint64_t node_set = 0;
	double rate = 0;

	vec_for (node, nodes) {
		e->nodes[*node].may_receive = true;
		node_set += e->nodes[*node].mark;
		rate += e->allocation->nodes[*node].rate_bytes_per_s;
	}
	vec_push(&e->transfers, (struct transfer){node_set, bytes / rate});
	e->received_bytes += bytes;
	e->uses_policy[index->policy] = true;
	e->result.shortest_delay_us = MIN(e->result.shortest_delay_us, index->delay_us);
	e->result.longest_delay_us = MAX(e->result.longest_delay_us, index->delay_us);
	if (index->may_use_repository)
		return;
	e->sent_bytes += bytes;
	vec_for (other, &copy->of_shard)
		if (!e->allowed.is_down[other->node])
			e->nodes[other->node].may_send = true;
}

/* ---- placing all copies ---------------------------------------------------------------------- */

/* The estimate leaves out search replicas, which only move among search nodes. */
static bool is_lost_copy(const struct estimator *e, const struct storage_copy *copy)
{
	return e->nodes[copy->node].is_lost && allocation_counts_copy(e->allocation, copy);
}

/* The target of a running move has its room reserved, so it stands in for the lost copy. */
static bool is_moving_to_any(const struct estimator *e, const struct storage_copy *copy,
			     const rebuild_nodes *nodes)
{
	if (!copy->incoming)
		return false;
	/* This shard lacked a copy before the loss, so the incoming one is needed as well. */
	if (e->allocation->n_wanted[copy - e->storage->copies.v] >
	    allocation_count_active(e->allocation, copy))
		return false;
	vec_for (node, nodes)
		if (*node == copy->incoming->node)
			return true;
	return false;
}

static bool has_source(const struct estimator *e, const struct storage_copy *copy,
		       const rebuild_nodes *holders)
{
	return holders->n || allocation_index_of(e->allocation, copy)->is_snapshot;
}

/* Tells the limits which nodes the other rules allow for the lost copies of one shard. */
static void add_shard_to_limits(struct estimator *e, const struct storage_copy *first)
{
	vec_auto rebuild_nodes holders = {0}, nodes = {0};
	size_t n_wanted = allowed_count_wanted(&e->allowed, first), n_lost = 0;

	allowed_list_holders(&e->allowed, first, &holders);
	if (!has_source(e, first, &holders) || holders.n >= n_wanted)
		return;
	if (allowed_list_nodes(&e->allowed, first, &holders, &nodes) != OBSTACLE_NONE)
		return;
	vec_for (copy, &first->of_shard)
		n_lost += is_lost_copy(e, copy);
	n_lost = MIN(n_lost, n_wanted - holders.n);
	limits_add_shard(&e->limits, first, MIN(n_lost, nodes.n), &holders, &nodes);
}

/* Places the lost copies of one shard. There are several only if several nodes are down. */
static void place_shard(struct estimator *e, const struct storage_copy *first)
{
	vec_auto rebuild_nodes holders = {0}, for_first = {0}, for_later = {0}, nodes = {0};

	allowed_list_holders(&e->allowed, first, &holders);
	vec_for (copy, &first->of_shard) {
		rebuild_nodes *allowed = copy == first ? &for_first : &for_later;
		enum obstacle obstacle;
		size_t node;

		if (!is_lost_copy(e, copy))
			continue;
		if (!has_source(e, copy, &holders)) {
			count_copy(&e->result.without_source, copy);
			continue;
		}
		/* With auto_expand_replicas, the cluster drops the remaining copies. */
		if (holders.n >= allowed_count_wanted(&e->allowed, copy))
			return;
		obstacle = allowed_list_nodes(&e->allowed, copy, &holders, allowed);
		if (obstacle == OBSTACLE_NONE)
			obstacle = limits_list_nodes(&e->limits, copy, &holders, allowed, &nodes);
		if (obstacle != OBSTACLE_NONE) {
			if (!e->result.without_node.n)
				e->result.obstacle = obstacle;
			e->result.stays_red |= !holders.n;
			count_copy(&e->result.without_node, copy);
			continue;
		}
		/* The other lists of nodes depend on a choice, but the minimum time must not. */
		note_transfer(e, copy, &for_first);
		count_copy(&e->result.rebuilt, copy);
		if (is_moving_to_any(e, copy, &nodes)) {
			node = copy->incoming->node;
		} else {
			node = choose_node(e, &nodes, copy->bytes);
			put_copy(e, copy, node);
		}
		limits_count_copy(&e->limits, copy, node);
		vec_push(&holders, node);
	}
}

static bool is_first_lost_copy(const struct estimator *e, const struct storage_copy *copy)
{
	for (const struct storage_copy *other = copy->of_shard.v; other < copy; other++)
		if (is_lost_copy(e, other))
			return false;
	return is_lost_copy(e, copy);
}

static int largest_first(const void *one, const void *other)
{
	const struct storage_copy *a = *(const struct storage_copy *const *)one;
	const struct storage_copy *b = *(const struct storage_copy *const *)other;

	if (a->bytes != b->bytes)
		return a->bytes > b->bytes ? -1 : 1;
	return (a > b) - (a < b);
}

static void place_lost_copies(struct estimator *e)
{
	vec_auto VEC(const struct storage_copy *) shards = {0};

	vec_for (node, &e->result.lost) {
		vec_for (copy, &e->storage->nodes.v[*node].copies) {
			const struct allocation_index *index =
				allocation_index_of(e->allocation, *copy);

			if (index->is_frozen || index->delay_us > e->loss->down_us)
				continue;
			if (is_first_lost_copy(e, *copy))
				vec_push(&shards, *copy);
		}
	}
	vec_sort(&shards, largest_first);
	vec_for (first, &shards)
		if (limits_apply_to(&e->limits, *first))
			add_shard_to_limits(e, *first);
	limits_judge(&e->limits);
	vec_for (first, &shards)
		place_shard(e, *first);
}

/* ---- the disks afterwards -------------------------------------------------------------------- */

static double used_bytes_of(const struct estimator *e, size_t disk)
{
	const struct disk *before = &e->storage->disks.v[disk];

	return before->total_bytes - before->free_bytes + e->disks[disk].added_bytes;
}

static void list_receivers(struct estimator *e)
{
	for (size_t i = 0; i < e->storage->nodes.n; i++) {
		if (e->nodes[i].may_receive)
			vec_push(&e->result.receivers.nodes, i);
		if (e->nodes[i].lacks_room)
			vec_push(&e->result.receivers.lacking_nodes, i);
	}
}

/* A file system counts once. If a lost node shares it, that node's files stay on it. */
static void sum_disks(struct estimator *e)
{
	struct rebuild_receivers *receivers = &e->result.receivers;
	mem_auto const size_t **first_node = mem_alloc(e->storage->disks.n * sizeof *first_node);

	vec_for (node, &receivers->nodes) {
		vec_for (i, &e->storage->nodes.v[*node].disks) {
			if (first_node[*i]) {
				receivers->share_disks |= first_node[*i] != node;
				continue;
			}
			first_node[*i] = node;
			e->disks[*i].may_receive = true;
			receivers->n_disks++;
			receivers->total_bytes += e->storage->disks.v[*i].total_bytes;
			receivers->used_bytes += used_bytes_of(e, *i);
			if (e->disks[*i].lacks_room)
				receivers->lacking_bytes -= e->disks[*i].room_bytes;
		}
	}
}

static bool shares_receiving_disk(const struct estimator *e, size_t node)
{
	vec_for (own, &e->storage->nodes.v[node].disks)
		if (e->disks[*own].may_receive)
			return true;
	return false;
}

static void list_disk_sharers(struct estimator *e)
{
	for (size_t i = 0; i < e->storage->nodes.n; i++)
		if (e->allocation->nodes[i].tiers && !e->nodes[i].may_receive &&
		    shares_receiving_disk(e, i))
			vec_push(&e->result.receivers.disk_sharers, i);
}

/* A master that counts shards can fill one disk first, and then find no room for a large copy. */
static bool is_margin_too_small(const struct estimator *e, size_t disk)
{
	const struct disk *before = &e->storage->disks.v[disk];

	if (e->allocation->balances_bytes || !watermark_has_low(e->allocation->watermarks, before))
		return false;
	/* The margin is rounded, because the percentages are printed so. */
	return rint(100 * e->disks[disk].room_bytes / before->total_bytes) <= REBUILD_MARGIN_POINTS;
}

static void note_fullest_disk(struct estimator *e, const rebuild_nodes *nodes)
{
	struct rebuild_disk *fullest = &e->result.fullest;

	vec_for (node, nodes) {
		vec_for (i, &e->storage->nodes.v[*node].disks) {
			const struct disk *disk = &e->storage->disks.v[*i];
			double percent = 100 * used_bytes_of(e, *i) / disk->total_bytes;

			if (!fullest->disk || percent > fullest->used_percent)
				*fullest = (struct rebuild_disk){disk, *node, percent};
			e->result.has_small_margin |= is_margin_too_small(e, *i);
		}
	}
}

static void find_fullest_disk(struct estimator *e)
{
	for (size_t i = 0; i < e->allocation->policies.n; i++)
		if (e->uses_policy[i])
			note_fullest_disk(e, allowed_list_suitable(&e->allowed, i));
}

/* ---- what the estimate leaves out ------------------------------------------------------------ */

static void note_doubt(struct rebuild *rebuild, enum rebuild_doubt doubt)
{
	rebuild->doubt = MAX(rebuild->doubt, doubt);
}

static void note_rule(struct rebuild *rebuild, const char *rule)
{
	if (!vec_has_text(&rebuild->other_rules, rule))
		vec_push(&rebuild->other_rules, rule);
}

static void note_pending_copies(struct estimator *e, const rebuild_nodes *nodes)
{
	vec_for (node, nodes) {
		if (e->allocation->nodes[*node].pending_index) {
			e->result.pending_index = e->allocation->nodes[*node].pending_index;
			note_doubt(&e->result, DOUBT_PENDING_COPIES);
		}
	}
}

static void note_other_rules(struct estimator *e, const allocation_rules *rules, size_t policy)
{
	const rebuild_nodes *suitable = allowed_list_suitable(&e->allowed, policy);

	vec_for (rule, rules) {
		vec_for (node, suitable) {
			if (!rule->may_exclude[*node])
				continue;
			note_rule(&e->result, rule->name);
			note_doubt(&e->result, DOUBT_RULES);
			break;
		}
	}
}

/* If one limit leaves a copy without a node, it is certain that the loss does not fit. */
static void note_limits(struct estimator *e)
{
	enum limit_effect worst = LIMIT_IS_IDLE;

	for (enum limit limit = 0; limit < N_LIMITS; limit++) {
		worst = MAX(worst, e->limits.effects[limit]);
		if (e->limits.effects[limit] == LIMIT_MAY_BIND)
			note_rule(&e->result, limits_names[limit]);
	}
	if (worst == LIMIT_MAY_BIND)
		note_doubt(&e->result, DOUBT_RULES);
}

static void find_doubts(struct estimator *e)
{
	const struct allocation *allocation = e->allocation;

	note_limits(e);
	for (size_t i = 0; i < allocation->policies.n; i++) {
		if (!e->uses_policy[i])
			continue;
		note_other_rules(e, &allocation->policies.v[i].other_rules, i);
		note_other_rules(e, &allocation->other_rules, i);
	}
	vec_for (node, &e->result.receivers.nodes) {
		if (!e->storage->nodes.v[*node].disks.n)
			note_doubt(&e->result, DOUBT_DISKS);
		if (e->storage->nodes.v[*node].has_virtual_disk)
			vec_push(&e->result.receivers.virtual_disk_nodes, *node);
		vec_for (i, &e->storage->nodes.v[*node].disks)
			if (!is_limit_known(allocation, &e->storage->disks.v[*i]))
				note_doubt(&e->result, DOUBT_WATERMARK);
	}
}

/* ---- the minimum time ------------------------------------------------------------------------ */

static int by_node_set(const void *one, const void *other)
{
	const struct transfer *a = one, *b = other;

	return (a->node_set > b->node_set) - (a->node_set < b->node_set);
}

/* Copies with the same allowed nodes share the rates of these nodes. */
static double time_slowest_set_s(struct estimator *e)
{
	double slowest_s = 0, sum_s = 0;

	vec_sort(&e->transfers, by_node_set);
	for (size_t i = 0; i < e->transfers.n; i++) {
		if (i && e->transfers.v[i].node_set != e->transfers.v[i - 1].node_set)
			sum_s = 0;
		sum_s += e->transfers.v[i].seconds;
		slowest_s = fmax(slowest_s, sum_s);
	}
	return slowest_s;
}

static void find_minimum_time(struct estimator *e)
{
	struct rebuild *r = &e->result;
	double receivers_rate = 0, total_rate = 0;

	r->least_rate = INFINITY;
	for (size_t i = 0; i < e->storage->nodes.n; i++) {
		double rate = e->allocation->nodes[i].rate_bytes_per_s;

		if (!e->nodes[i].may_receive && !e->nodes[i].may_send)
			continue;
		if (e->nodes[i].may_receive)
			receivers_rate += rate;
		total_rate += rate;
		r->least_rate = fmin(r->least_rate, rate);
		r->most_rate = fmax(r->most_rate, rate);
	}
	if (isnan(total_rate)) {
		r->least_rate = r->most_rate = NAN;
		return;
	}
	r->copying_s = fmax(time_slowest_set_s(e), e->received_bytes / receivers_rate);
	/* What a node sends and what it receives count against the same limit. */
	r->copying_s = fmax(r->copying_s, (e->received_bytes + e->sent_bytes) / total_rate);
	r->delay_us = r->shortest_delay_us;
	r->least_s = (double)r->delay_us / US_PER_S + r->copying_s;
	if (r->least_s < (double)r->longest_delay_us / US_PER_S) {
		r->delay_us = r->longest_delay_us;
		r->least_s = (double)r->delay_us / US_PER_S;
	}
}

/* ---- the cluster without the node ------------------------------------------------------------ */

static void judge_quorum(struct estimator *e)
{
	if (json_object_size(json_object_get(e->allocation->state, "nodes")) == 1)
		return;
	e->result.quorum = allocation_quorum_without(e->allocation, e->loss->node);
	if (e->result.quorum == QUORUM_UNKNOWN)
		note_doubt(&e->result, DOUBT_VOTERS);
}

/* Returns how many open copies auto_expand_replicas lets the cluster drop. */
static size_t count_dropped_copies(struct estimator *e)
{
	size_t n = 0;

	vec_for (copy, &e->storage->nodes.v[e->loss->node].copies) {
		const struct allocation_index *index = allocation_index_of(e->allocation, *copy);

		if (!index->is_closed && !index->is_frozen)
			n += e->allocation->n_wanted[*copy - e->storage->copies.v] -
			     allowed_count_wanted(&e->allowed, *copy);
	}
	return n;
}

static void judge_open_shards(struct estimator *e)
{
	struct rebuild_open_shards *open = &e->result.open_shards;
	size_t n_before = e->allocation->n_open_copies, n_dropped = count_dropped_copies(e);
	size_t n_nodes = 0;

	for (size_t i = 0; i < e->storage->nodes.n; i++)
		n_nodes += e->allocation->nodes[i].tiers && !e->allowed.is_down[i];
	open->n = n_before - MIN(n_before, n_dropped);
	open->limit = e->allocation->max_shards_per_node * (double)n_nodes;
	/* A new index needs at least one more shard. Without a data node, no limit applies. */
	open->is_reached = n_nodes && (double)open->n >= open->limit;
}

/* ---- the estimate ---------------------------------------------------------------------------- */

struct rebuild rebuild_estimate(const struct allocation *allocation,
				const struct rebuild_loss *loss)
{
	const struct storage *storage = allocation->storage;
	struct estimator e = {.allocation = allocation,
			      .storage = storage,
			      .loss = loss,
			      .nodes = mem_alloc(storage->nodes.n * sizeof *e.nodes),
			      .disks = mem_alloc(storage->disks.n * sizeof *e.disks),
			      .uses_policy = mem_alloc(allocation->policies.n * sizeof(bool)),
			      .result.is_permanent = loss->down_us == REBUILD_FOREVER,
			      .result.doubt = storage->is_complete ? DOUBT_NONE : DOUBT_SIZES,
			      .result.shortest_delay_us = INT64_MAX};

	allowed_init(&e.allowed, allocation, &loss->down);
	limits_init(&e.limits, allocation);
	init_states(&e);
	reserve_for_recoveries(&e);
	place_lost_copies(&e);
	if (e.result.rebuilt.n) {
		list_receivers(&e);
		sum_disks(&e);
		list_disk_sharers(&e);
		find_doubts(&e);
		if (e.result.doubt < DOUBT_DISKS)
			find_fullest_disk(&e);
		find_minimum_time(&e);
	}
	note_pending_copies(&e, &e.result.lost);
	note_pending_copies(&e, &e.result.receivers.nodes);
	if (e.result.is_permanent) {
		judge_quorum(&e);
		judge_open_shards(&e);
	}
	limits_done(&e.limits);
	allowed_done(&e.allowed);
	free(e.nodes);
	free(e.disks);
	free(e.uses_policy);
	vec_done(&e.transfers);
	return e.result;
}

struct rebuild rebuild_estimate_node(const struct allocation *allocation, size_t node)
{
	const struct rebuild_loss loss = {
		.node = node, .down = {.v = &node, .n = 1}, .down_us = REBUILD_FOREVER};

	return rebuild_estimate(allocation, &loss);
}

void rebuild_done(struct rebuild *rebuild)
{
	vec_done(&rebuild->lost);
	vec_done(&rebuild->receivers.nodes);
	vec_done(&rebuild->receivers.lacking_nodes);
	vec_done(&rebuild->receivers.disk_sharers);
	vec_done(&rebuild->receivers.virtual_disk_nodes);
	vec_done(&rebuild->other_rules);
}

bool rebuild_is_needed(const struct rebuild *rebuild)
{
	return rebuild->rebuilt.n || rebuild->without_node.n || rebuild->without_source.n;
}

bool rebuild_has_result(const struct rebuild *rebuild, enum rebuild_result result)
{
	switch (result) {
	case RESULT_DATA_LOSS:
		return rebuild->without_source.n > 0;
	case RESULT_NO_MASTER:
		return quorum_is_lost(rebuild->quorum);
	case RESULT_NO_ROOM:
		return rebuild->without_room.n > 0;
	case RESULT_UNKNOWN:
		return rebuild->doubt != DOUBT_NONE;
	case RESULT_NO_NODE:
		return rebuild->without_node.n > 0;
	case RESULT_FITS:
		break;
	}
	return false;
}

enum rebuild_result rebuild_result(const struct rebuild *rebuild, rebuild_results accepted)
{
	for (enum rebuild_result result = 0; result < RESULT_FITS; result++)
		if (rebuild_has_result(rebuild, result) && !(accepted & 1U << result))
			return result;
	return RESULT_FITS;
}

bool rebuild_is_failure(enum rebuild_result result)
{
	return result == RESULT_DATA_LOSS || result == RESULT_NO_MASTER || result == RESULT_NO_ROOM;
}

int rebuild_compare(const struct rebuild *a, const struct rebuild *b, rebuild_results accepted)
{
	bool accepts_data_loss = accepted & 1U << RESULT_DATA_LOSS;
	/* The first difference decides. A positive one means that b is worse. */
	const double differences[] = {
		(int)rebuild_result(a, accepted) - (int)rebuild_result(b, accepted),
		accepts_data_loss ? 0 : b->without_source.bytes - a->without_source.bytes,
		b->receivers.lacking_bytes - a->receivers.lacking_bytes,
		b->without_node.bytes - a->without_node.bytes,
		/* Disks count as equally full if they are printed so. */
		rint(b->fullest.used_percent) - rint(a->fullest.used_percent),
		b->held_bytes - a->held_bytes,
		(double)a->lost.v[0] - (double)b->lost.v[0],
	};

	for (size_t i = 0; i < sizeof differences / sizeof *differences; i++)
		if (differences[i] != 0)
			return differences[i] > 0 ? 1 : -1;
	return 0;
}
