#include "collector/capacity/rebuild.h"
#include "lib/clock.h"
#include "lib/str.h"
#include <math.h>
#include <sys/param.h>

enum node_state { NODE_UNRELATED, NODE_PEER, NODE_DOWN };

struct estimator {
	const struct allocation *allocation;
	const struct rebuild_loss *loss;
	enum node_state *states; /* by node */
	rebuild_nodes peers;	 /* that stay up */

	VEC(const struct storage_copy *) rebuilt;
	double sent_bytes; /* of the copies that no other node than a peer can send */
	bool may_use_repository;

	struct rebuild result;
};

/* ---- the peers ------------------------------------------------------------------------------- */

static void find_peers(struct estimator *e)
{
	vec_for (node, &e->loss->down)
		e->states[*node] = NODE_DOWN;
	for (size_t i = 0; i < e->allocation->storage->nodes.n; i++) {
		if (!allocation_is_peer(e->allocation, e->loss->node, i))
			continue;
		if (e->states[i] == NODE_DOWN) {
			vec_push(&e->result.lost, i);
		} else {
			e->states[i] = NODE_PEER;
			vec_push(&e->peers, i);
		}
	}
}

/* ---- the copies that need a rebuild ---------------------------------------------------------- */

/* Where the other copies of a lost copy's shard are. */
struct other_copies {
	size_t n_on_peers, n_elsewhere;
	size_t n_lost_before; /* These are lost too, and are placed first. */
};

static struct other_copies count_other_copies(const struct estimator *e,
					      const struct storage_copy *copy)
{
	struct other_copies others = {0};

	vec_for (other, &copy->of_shard) {
		if (e->states[other->node] == NODE_PEER)
			others.n_on_peers++;
		else if (e->states[other->node] == NODE_UNRELATED)
			others.n_elsewhere++;
		else if (other < copy)
			others.n_lost_before++;
	}
	return others;
}

static void count_copy(struct rebuild_copies *copies, const struct storage_copy *copy)
{
	if (!copies->n)
		copies->index = copy->index;
	copies->n++;
}

static void note_rule(struct rebuild *rebuild, const char *rule)
{
	vec_for (known, &rebuild->other_rules)
		if (str_same(*known, rule))
			return;
	vec_push(&rebuild->other_rules, rule);
}

static void add_lost_copy(struct estimator *e, const struct storage_copy *copy)
{
	const struct allocation_index *index = allocation_index_of(e->allocation, copy);
	struct other_copies others = count_other_copies(e, copy);
	size_t n_left = others.n_on_peers + others.n_elsewhere;

	if (index->is_frozen || index->delay_us > e->loss->down_us)
		return;
	if (!n_left && !index->is_snapshot) {
		count_copy(&e->result.without_source, copy);
		return;
	}
	if (others.n_on_peers + others.n_lost_before >= e->peers.n) {
		bool is_dropped =
			index->least_copies && n_left + others.n_lost_before >= index->least_copies;

		if (!is_dropped)
			count_copy(&e->result.without_node, copy);
		return;
	}
	vec_push(&e->rebuilt, copy);
	count_copy(&e->result.rebuilt, copy);
	e->result.bytes += copy->bytes;
	e->result.shortest_delay_us = MIN(e->result.shortest_delay_us, index->delay_us);
	e->result.longest_delay_us = MAX(e->result.longest_delay_us, index->delay_us);
	if (index->may_use_repository)
		e->may_use_repository = true;
	if (!others.n_elsewhere)
		e->sent_bytes += copy->bytes;
	vec_for (rule, &index->other_rules)
		note_rule(&e->result, *rule);
}

/* ---- the receivers' disks -------------------------------------------------------------------- */

static struct watermark limit_of_disk(const struct allocation *allocation, const struct disk *disk)
{
	if (allocation->watermarks == WATERMARKS_UNKNOWN)
		return (struct watermark){.free_bytes = -1};
	if (allocation->watermarks == WATERMARKS_ENABLED)
		return disk->low;
	return (struct watermark){.free_bytes =
					  disk->total_bytes * (100 - REBUILD_MAX_PERCENT) / 100};
}

static void add_disk(struct rebuild_receivers *receivers, const struct disk *disk,
		     struct watermark limit)
{
	struct watermark *sum = &receivers->low;

	if (!receivers->n_disks)
		sum->fixed_size = limit.fixed_size;
	else if (!str_same(sum->fixed_size, limit.fixed_size))
		sum->fixed_size = NULL;
	receivers->n_disks++;
	receivers->total_bytes += disk->total_bytes;
	receivers->used_bytes += disk->total_bytes - disk->free_bytes;
	if (sum->free_bytes < 0 || limit.free_bytes < 0) {
		sum->free_bytes = -1;
		receivers->lacking_bytes = 0;
		return;
	}
	sum->free_bytes += limit.free_bytes;
	/* A disk that is already beyond its limit takes no room from the others. */
	receivers->lacking_bytes -=
		fmin(receivers->lacking_bytes, fmax(0, disk->free_bytes - limit.free_bytes));
}

/* A file system counts once. If a lost node shares it, that node's files stay on it. */
static void fill_disks(const struct allocation *allocation, struct rebuild_receivers *receivers)
{
	const struct storage *storage = allocation->storage;
	mem_auto const size_t **first_node = mem_alloc(storage->disks.n * sizeof *first_node);

	receivers->used_bytes = receivers->lacking_bytes = receivers->bytes;
	vec_for (node, &receivers->nodes) {
		vec_for (i, &storage->nodes.v[*node].disks) {
			const struct disk *disk = &storage->disks.v[*i];

			if (!first_node[*i]) {
				first_node[*i] = node;
				add_disk(receivers, disk, limit_of_disk(allocation, disk));
			}
			if (first_node[*i] != node)
				receivers->share_disks = true;
		}
	}
}

/* ---- awareness ------------------------------------------------------------------------------- */

static bool is_in_own_zone(const struct estimator *e, const char *attribute, size_t node)
{
	return str_same(allocation_attribute(e->allocation, node, attribute),
			allocation_attribute(e->allocation, e->loss->node, attribute));
}

static size_t count_zones(const struct estimator *e, const char *attribute)
{
	json_auto_t *zones = json_object();

	vec_for (peer, &e->peers) {
		const char *zone = allocation_attribute(e->allocation, *peer, attribute);

		if (zone)
			json_object_set_new(zones, zone, json_true());
	}
	return json_object_size(zones);
}

/* No zone gets more than its share of a shard's copies, rounded up. */
static bool are_other_zones_full(const struct estimator *e, const char *attribute, size_t n_zones,
				 const struct storage_copy *copy)
{
	size_t n_outside = 0, most_per_zone = (copy->of_shard.n + n_zones - 1) / n_zones;

	vec_for (other, &copy->of_shard)
		if (!is_in_own_zone(e, attribute, other->node))
			n_outside++;
	return n_outside >= (n_zones - 1) * most_per_zone;
}

/* Returns the peers in the lost node's zone, with the copies that cannot leave that zone. */
static struct rebuild_receivers find_zone_receivers(const struct estimator *e,
						    const char *attribute)
{
	struct rebuild_receivers zone = {.attribute = attribute};
	size_t n_zones = count_zones(e, attribute);

	if (n_zones < 2 || !allocation_attribute(e->allocation, e->loss->node, attribute))
		return zone;
	vec_for (peer, &e->peers)
		if (is_in_own_zone(e, attribute, *peer))
			vec_push(&zone.nodes, *peer);
	vec_for (copy, &e->rebuilt)
		if (is_in_own_zone(e, attribute, (*copy)->node) &&
		    are_other_zones_full(e, attribute, n_zones, *copy))
			zone.bytes += (*copy)->bytes;
	fill_disks(e->allocation, &zone);
	return zone;
}

/* If only some copies must stay in the zone, either group of receivers can be the bottleneck. */
static bool is_bottleneck(const struct rebuild_receivers *zone,
			  const struct rebuild_receivers *other)
{
	if (!zone->nodes.n)
		return false;
	if (zone->lacking_bytes != other->lacking_bytes)
		return zone->lacking_bytes > other->lacking_bytes;
	return zone->bytes / (double)zone->nodes.n > other->bytes / (double)other->nodes.n;
}

static void find_receivers(struct estimator *e)
{
	struct rebuild_receivers *receivers = &e->result.receivers;

	receivers->bytes = e->result.bytes;
	vec_for (peer, &e->peers)
		vec_push(&receivers->nodes, *peer);
	fill_disks(e->allocation, receivers);
	vec_for (attribute, &e->allocation->awareness) {
		struct rebuild_receivers zone = find_zone_receivers(e, *attribute);

		if (is_bottleneck(&zone, receivers)) {
			vec_done(&receivers->nodes);
			*receivers = zone;
		} else {
			vec_done(&zone.nodes);
		}
	}
}

/* ---- the least time -------------------------------------------------------------------------- */

static double sum_rates(const struct allocation *allocation, const rebuild_nodes *nodes)
{
	double sum = 0;

	vec_for (node, nodes)
		sum += allocation->nodes[*node].rate_bytes_per_s;
	return sum;
}

static void find_least_time(struct estimator *e)
{
	struct rebuild *r = &e->result;
	double peers_rate = sum_rates(e->allocation, &e->peers);
	/* What a node sends and what it receives count against the same limit. */
	double peers_bytes = r->bytes + (e->may_use_repository ? 0 : e->sent_bytes);
	double receiving_s = r->receivers.bytes / sum_rates(e->allocation, &r->receivers.nodes);

	r->least_rate = r->most_rate = NAN;
	if (isnan(peers_rate))
		return;
	vec_for (peer, &e->peers) {
		r->least_rate = fmin(r->least_rate, e->allocation->nodes[*peer].rate_bytes_per_s);
		r->most_rate = fmax(r->most_rate, e->allocation->nodes[*peer].rate_bytes_per_s);
	}
	r->delay_us = r->shortest_delay_us;
	r->copying_s = fmax(receiving_s, peers_bytes / peers_rate);
	r->least_s = (double)r->delay_us / US_PER_S + r->copying_s;
	if (r->least_s < (double)r->longest_delay_us / US_PER_S) {
		r->delay_us = r->longest_delay_us;
		r->least_s = (double)r->delay_us / US_PER_S;
	}
}

/* ---- the estimate ---------------------------------------------------------------------------- */

struct rebuild rebuild_estimate(const struct allocation *allocation,
				const struct rebuild_loss *loss)
{
	const struct storage *storage = allocation->storage;
	mem_auto enum node_state *states = mem_alloc(storage->nodes.n * sizeof *states);
	struct estimator e = {.allocation = allocation,
			      .loss = loss,
			      .states = states,
			      .result.shortest_delay_us = INT64_MAX};

	find_peers(&e);
	vec_for (node, &e.result.lost) {
		e.result.held_bytes += storage->nodes.v[*node].bytes;
		vec_for (copy, &storage->nodes.v[*node].copies)
			add_lost_copy(&e, *copy);
	}
	if (e.rebuilt.n) {
		find_receivers(&e);
		find_least_time(&e);
		vec_for (rule, &allocation->other_rules)
			note_rule(&e.result, *rule);
	}
	vec_done(&e.peers);
	vec_done(&e.rebuilt);
	return e.result;
}

void rebuild_done(struct rebuild *rebuild)
{
	vec_done(&rebuild->lost);
	vec_done(&rebuild->receivers.nodes);
	vec_done(&rebuild->other_rules);
}

bool rebuild_is_needed(const struct rebuild *rebuild)
{
	return rebuild->rebuilt.n || rebuild->without_node.n || rebuild->without_source.n;
}

double rebuild_used_percent(const struct rebuild *rebuild)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;

	return receivers->n_disks ? 100 * receivers->used_bytes / receivers->total_bytes : 0;
}
