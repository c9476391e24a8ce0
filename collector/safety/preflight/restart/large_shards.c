/* large_shards: would each replica of a node fit on its disk again? The master adds the whole shard
 * to a disk, even if the files are already there, and allocates the replica only if the sum is
 * below the high watermark (DiskThresholdDecider.canAllocate). Unknown sizes refuse nothing. */
#include "collector/plan/blast_radius.h"
#include "collector/safety/preflight/restart/checker.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/format/quantity.h"
#include "schema/types/version.h"
#include <math.h>

/* From Elasticsearch 8.13.0 on, ExpectedShardSizeEstimator falls back on the primary's size. */
enum { FIRST_VERSION_WITH_PRIMARY_SIZE = 81300 };

struct large_copy {
	const struct storage_copy *copy;
	double bytes; /* that the master expects */
};
typedef VEC(struct large_copy) large_copies;

/* The search for other nodes that can take such copies. */
struct search {
	struct checker *checker;
	const struct storage *storage;
	VEC(struct disk) disks; /* those of the storage, with the copies that were placed so far */
	size_t least_copies;	/* A shard with fewer copies is not at risk. */
	int n_requests;
	int64_t deadline_us;
};

/* ---- which copies are too large -------------------------------------------------------------- */

static double sum_used_bytes(struct checker *checker, const struct checker_node *node)
{
	const json_t *stats = checker_part_of(checker_ask(checker, REQUEST_DISKS)->json, node);
	const json_t *folders = json_at(stats, "fs.data"), *folder;
	double bytes = 0;
	size_t i;

	json_array_foreach (folders, i, folder) {
		struct disk disk = watermark_read_disk(NULL, folder);

		bytes += disk.total_bytes - disk.free_bytes;
	}
	return bytes;
}

/* The size of every shard is costly to ask for, so cheaper figures rule out most nodes first. */
static bool may_have_large_shard(struct checker *checker, const struct checker_node *node)
{
	struct disk disk;
	const json_t *held;

	if (!node->may_be_hit || !shards_may_hold_replicas(node))
		return false;
	disk = shards_disk_of(checker, node);
	/* shards_check_disks reports these two cases. */
	if (disk.high.free_bytes < 0 || watermark_is_above_low(&disk))
		return false;
	if (sum_used_bytes(checker, node) <= watermark_room_below_high(&disk))
		return false;
	held = json_at(checker_part_of(checker_ask(checker, REQUEST_NODE_SIZES)->json, node),
		       "indices.store.size_in_bytes");
	return !json_is_number(held) || json_number_value(held) > watermark_room_below_high(&disk);
}

/* Other masters know the size of a missing replica only from a second replica, and count it as
 * empty without one. */
static bool may_master_use_primary_size(const struct checker *checker)
{
	if (checker_is_opensearch(checker))
		return false;
	vec_for (node, &checker->nodes) {
		int version = version_number(node->host ? node->host->process.version : NULL);

		if (node->info)
			version = version_number(json_text_at(node->info, "version"));
		if (!checker_is_master_eligible(node) || version == VERSION_LATEST)
			continue;
		if (version >= FIRST_VERSION_WITH_PRIMARY_SIZE)
			return true;
	}
	return false;
}

static int largest_first(const void *one, const void *other)
{
	const struct large_copy *a = one, *b = other;

	if (a->bytes != b->bytes)
		return a->bytes > b->bytes ? -1 : 1;
	return (a->copy > b->copy) - (a->copy < b->copy);
}

static void list_large_copies(const struct search *search, const struct storage_node *node,
			      double room_bytes, large_copies *ret_copies)
{
	vec_for (copy, &node->copies) {
		struct large_copy large = {.copy = *copy};

		/* The copies of a shard differ in size, and the master may go by any of them. */
		vec_for (other, &large.copy->of_shard)
			large.bytes = fmax(large.bytes, other->bytes);
		if (large.copy->of_shard.n >= search->least_copies && large.bytes > room_bytes)
			vec_push(ret_copies, large);
	}
	vec_sort(ret_copies, largest_first);
}

/* ---- whether other nodes can take them ------------------------------------------------------- */

static struct disk *find_disk_with_most_room(const struct search *search, const plan_texts *names)
{
	struct disk *best = NULL;

	vec_for (name, names) {
		const struct storage_node *node = storage_node_named(search->storage, *name);
		struct disk *disk;

		if (!node || !node->disks.n)
			continue;
		disk = &search->disks.v[node->disks.v[0]];
		if (watermark_is_above_low(disk))
			continue;
		if (!best || watermark_room_below_high(disk) > watermark_room_below_high(best))
			best = disk;
	}
	return best;
}

/* The master explains each copy by itself, so the room that the others take is counted here.
 * Returns false unless a place was found. */
static bool place_elsewhere(struct search *search, const struct checker_node *node,
			    const struct large_copy *large)
{
	plan_texts names = {0};
	struct disk *disk;

	if (search->n_requests == EXPLAIN_MAX_REQUESTS || clock_us() > search->deadline_us)
		return false;
	search->n_requests++;
	explain_list_other_nodes(search->checker, node, large->copy, &names);
	disk = find_disk_with_most_room(search, &names);
	plan_texts_done(&names);
	if (!disk || watermark_room_below_high(disk) < large->bytes)
		return false;
	disk->free_bytes -= large->bytes;
	return true;
}

static void reset_disks(struct search *search)
{
	search->disks.n = 0;
	vec_for (disk, &search->storage->disks)
		vec_push(&search->disks, *disk);
}

/* ---- the check ------------------------------------------------------------------------------- */

static void check_node(struct search *search, const struct checker_node *node)
{
	struct checker *checker = search->checker;
	const struct storage_node *stored = storage_node_named(search->storage, node->name);
	struct disk disk = shards_disk_of(checker, node);
	double room_bytes = watermark_room_below_high(&disk);
	vec_auto large_copies copies = {0};
	struct checker_finding *finding;
	size_t n_placed = 0;

	if (stored)
		list_large_copies(search, stored, room_bytes, &copies);
	if (!copies.n)
		return;
	while (n_placed < copies.n && place_elsewhere(search, node, &copies.v[n_placed]))
		n_placed++;
	finding = checker_report(checker, FINDING_RISK, node,
				 "a shard of index %s (%s) is larger than the room below the high "
				 "disk watermark (%s)",
				 copies.v[0].copy->index, quantity_size(copies.v[0].bytes).s,
				 quantity_size(room_bytes).s);
	finding->remedy = mem_printf("free at least %s per node",
				     quantity_size_rounded_up(copies.v[0].bytes - room_bytes).s);
	if (n_placed == copies.n) {
		finding->consequence = "the cluster would rebuild that copy on another node after "
				       "a restart";
		finding->only_warns = true;
	}
}

void large_shards_check(struct checker *checker)
{
	const struct session *s = checker->session;
	bool takes_several = checker->n_down > 1 || blast_radius_takes_zones(s->plan, s->cluster);
	vec_auto VEC(const struct checker_node *) suspects = {0};
	struct search search = {.checker = checker};

	if (watermark_mode(checker_ask(checker, REQUEST_SETTINGS)->json) != WATERMARKS_ENABLED)
		return;
	vec_for (node, &checker->nodes)
		if (may_have_large_shard(checker, node))
			vec_push(&suspects, node);
	if (!suspects.n)
		return;
	search.storage = checker_fetch_storage(checker);
	/* An only copy stays the primary, which its node opens on any disk. */
	search.least_copies = may_master_use_primary_size(checker) ? 2 : 3;
	search.deadline_us = clock_us() + EXPLAIN_LIMIT_US;
	for (size_t i = 0; i < suspects.n; i++) {
		/* Nodes that go down together compete for the same room. */
		if (i == 0 || !takes_several)
			reset_disks(&search);
		check_node(&search, suspects.v[i]);
	}
	vec_done(&search.disks);
}
