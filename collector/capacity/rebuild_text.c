#include "collector/capacity/rebuild.h"
#include "lib/format/quantity.h"
#include "lib/str.h"
#include <math.h>

#define BYTES_PER_MIB (1024.0 * 1024)
enum { MAX_NAMES = 4 }; /* in a sentence */

/* ---- the nodes ------------------------------------------------------------------------------- */

static void add_names(struct str *text, const struct allocation *allocation,
		      const rebuild_nodes *nodes)
{
	vec_auto VEC(const char *) names = {0};

	vec_for (node, nodes)
		vec_push(&names, allocation->storage->nodes.v[*node].name);
	str_add_list(text, names.v, names.n, MAX_NAMES);
}

char *rebuild_name_lost(const struct allocation *allocation, const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	add_names(&text, allocation, &rebuild->lost);
	return str_take(&text);
}

/* ---- the disks ------------------------------------------------------------------------------- */

/* Amazon sets sizes such as 14.736757278442383gb, so they are rounded. */
static char *describe_low_watermark(const struct disk *disk)
{
	char *unit;
	double number;

	if (!disk->low.fixed_size)
		return mem_printf("%.3g%%", 100 * (1 - disk->low.free_bytes / disk->total_bytes));
	number = strtod(disk->low.fixed_size, &unit);
	return mem_printf("%.15g%s free", round(100 * number) / 100, unit);
}

static const struct disk *disk_of_node(const struct storage *storage, size_t node)
{
	return &storage->disks.v[storage->nodes.v[node].disks.v[0]];
}

/* Adds nothing if the nodes' watermarks differ, as when only the large disks have a headroom. */
static void add_common_watermark(struct str *text, const struct storage *storage,
				 const rebuild_nodes *nodes)
{
	mem_auto char *first = describe_low_watermark(disk_of_node(storage, nodes->v[0]));

	vec_for (node, nodes) {
		mem_auto char *own = describe_low_watermark(disk_of_node(storage, *node));

		if (!str_same(own, first))
			return;
	}
	str_addf(text, " (%s)", first);
}

static void add_needed_space(struct str *text, const struct allocation *allocation,
			     const struct rebuild *rebuild)
{
	const rebuild_nodes *nodes = &rebuild->receivers.lacking_nodes;

	add_names(text, allocation, nodes);
	str_addf(text, " %s %s more", nodes->n == 1 ? "needs" : "need",
		 quantity_size_rounded_up(rebuild->receivers.lacking_bytes).s);
	if (watermark_has_low(allocation->watermarks,
			      disk_of_node(allocation->storage, nodes->v[0]))) {
		str_add(text, " to stay below the low watermark");
		add_common_watermark(text, allocation->storage, nodes);
	} else if (allocation->watermarks == WATERMARKS_DISABLED) {
		str_addf(text, " to stay below %d%% disk usage", REBUILD_MAX_PERCENT);
	} else {
		str_add(text, " to hold the copies");
	}
}

static const char *consequence_of_no_room(const struct allocation *allocation)
{
	if (allocation->watermarks == WATERMARKS_DISABLED)
		return ", so the rebuild can fill a disk";
	return ", so the rebuild can get stuck";
}

static void add_fullest_disk(struct str *text, const struct allocation *allocation,
			     const struct rebuild_disk *fullest)
{
	mem_auto char *watermark = describe_low_watermark(fullest->disk);

	str_addf(text, "the fullest remaining disk, on %s, would be about %.0f%% full",
		 allocation->storage->nodes.v[fullest->node].name, fullest->used_percent);
	if (watermark_has_low(allocation->watermarks, fullest->disk))
		str_addf(text, " (low watermark: %s)", watermark);
}

char *rebuild_describe_space(const struct allocation *allocation, const struct rebuild *rebuild)
{
	struct quantity held = quantity_size(rebuild->held_bytes);
	struct quantity rebuilt = quantity_size(rebuild->rebuilt.bytes);
	struct str text = STR_INIT;

	add_names(&text, allocation, &rebuild->lost);
	str_addf(&text, " %s %s", rebuild->lost.n == 1 ? "holds" : "hold", held.s);
	if (!rebuild->rebuilt.n)
		return str_take(&text);
	if (!str_same(held.s, rebuilt.s))
		str_addf(&text, ", with %s to rebuild", rebuilt.s);
	if (!rebuild->without_room.n && !rebuild->fullest.disk)
		return str_take(&text);
	str_add(&text, "; ");
	if (rebuild->without_room.n)
		add_needed_space(&text, allocation, rebuild);
	else
		add_fullest_disk(&text, allocation, &rebuild->fullest);
	return str_take(&text);
}

char *rebuild_describe_virtual_disks(const struct allocation *allocation,
				     const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	str_add(&text, "the free space on ");
	add_names(&text, allocation, &rebuild->receivers.virtual_disk_nodes);
	str_add(&text, " is not known, because " WATERMARK_VIRTUAL_DISK);
	return str_take(&text);
}

/* ---- details --------------------------------------------------------------------------------- */

/* As the setting is written, where mb means MiB. */
static void add_rate(struct str *text, double bytes_per_s)
{
	if (bytes_per_s < BYTES_PER_MIB)
		str_addf(text, "%.4gkb", bytes_per_s / 1024);
	else
		str_addf(text, "%.6gmb", bytes_per_s / BYTES_PER_MIB);
}

void rebuild_add_rates(const struct rebuild *rebuild, struct str *text)
{
	add_rate(text, rebuild->least_rate);
	if (rebuild->most_rate > rebuild->least_rate) {
		str_add(text, " to ");
		add_rate(text, rebuild->most_rate);
	}
}

static char *describe_time(const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	if (!isfinite(rebuild->most_rate))
		return mem_printf("the time cannot be estimated, because the recovery rate is %s",
				  isnan(rebuild->most_rate) ? "not known" : "unlimited");
	str_addf(&text, "rebuilding takes at least %s",
		 quantity_time_rounded_down(rebuild->least_s).s);
	if (rebuild->delay_us)
		str_addf(&text, ", including a delay of %s", quantity_time(rebuild->delay_us).s);
	str_add(&text, " (recovery rate: ");
	rebuild_add_rates(rebuild, &text);
	str_add(&text, ")");
	return str_take(&text);
}

static char *describe_stuck(struct rebuild_copies copies, const char *cause)
{
	if (copies.n == 1)
		return mem_printf("a shard copy of index %s cannot be rebuilt, because %s",
				  copies.index, cause);
	return mem_printf(
		"%zu shard copies cannot be rebuilt (for example in index %s), because %s",
		copies.n, copies.index, cause);
}

static char *describe_data_loss(const struct allocation *allocation, const struct rebuild *rebuild)
{
	const struct rebuild_copies *copies = &rebuild->without_source;
	struct quantity size = quantity_size(copies->bytes);
	const char *amount = allocation->storage->is_complete ? size.s : "data";
	mem_auto char *names = rebuild_name_lost(allocation, rebuild);

	if (copies->n == 1)
		return mem_printf("%s would be lost with %s, which holds the only copy of a shard "
				  "of index %s",
				  amount, names, copies->index);
	return mem_printf("%s would be lost with %s, which holds the only copy of %zu shards (for "
			  "example in index %s)",
			  amount, names, copies->n, copies->index);
}

const char *rebuild_describe_obstacle(enum obstacle obstacle)
{
	static const char *const causes[] = {
		[OBSTACLE_TIER] = "no node is left in the index's tier",
		[OBSTACLE_FILTER] = "no remaining node passes the index's allocation filters",
		[OBSTACLE_SAME_SHARD] = "every suitable node already has a copy",
		[OBSTACLE_AWARENESS] = "allocation awareness rules out the remaining nodes",
		[OBSTACLE_SAME_HOST] = ALLOCATION_SAME_HOST " rules out the remaining nodes",
		[OBSTACLE_INDEX_LIMIT] = "the remaining nodes would exceed " ALLOCATION_INDEX_LIMIT,
		[OBSTACLE_CLUSTER_LIMIT] =
			"the remaining nodes would exceed " ALLOCATION_CLUSTER_LIMIT,
	};

	return causes[obstacle];
}

static char *describe_lack_of_master(const struct allocation *allocation,
				     const struct rebuild *rebuild)
{
	mem_auto char *name = rebuild_name_lost(allocation, rebuild);

	if (rebuild->quorum == QUORUM_NO_CANDIDATE)
		return mem_printf("the cluster would have no master without %s, because no other "
				  "node can be elected",
				  name);
	return mem_printf("the cluster would have no master without %s, because the quorum needs "
			  "its vote, which an empty replacement does not have",
			  name);
}

static char *describe_lack_of_nodes(const struct allocation *allocation,
				    const struct rebuild *rebuild)
{
	mem_auto char *cause =
		describe_stuck(rebuild->without_node, rebuild_describe_obstacle(rebuild->obstacle));

	/* A new node brings back neither lost data nor a lost vote. */
	if (!rebuild->is_permanent || rebuild->without_source.n || rebuild->quorum != QUORUM_KEPT)
		return mem_strdup(cause);
	if (allocation->has_unassigned_copies && !rebuild->stays_red)
		return mem_printf("%s; other copies are already unassigned, so replacing the node "
				  "may not restore green health",
				  cause);
	return mem_printf("%s; the cluster stays %s until the node is replaced", cause,
			  rebuild->stays_red ? "red" : "yellow");
}

static char *describe_omissions(const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	str_add(&text, "these figures are a best case, because they ignore ");
	str_add_list(&text, rebuild->other_rules.v, rebuild->other_rules.n, MAX_NAMES);
	if (rebuild->pending_index)
		str_addf(&text,
			 "%sunassigned or initializing copies that need room too (for example in "
			 "index %s)",
			 rebuild->other_rules.n ? ", and " : "", rebuild->pending_index);
	return str_take(&text);
}

char *rebuild_describe_open_shards(const struct allocation *allocation,
				   const struct rebuild *rebuild)
{
	mem_auto char *name = rebuild_name_lost(allocation, rebuild);

	return mem_printf("the cluster has %zu open shards, and " ALLOCATION_MAX_SHARDS
			  " allows only %.0f without %s, so no index could be created",
			  rebuild->open_shards.n, rebuild->open_shards.limit, name);
}

/* ---- sentences that both forms have ---------------------------------------------------------- */

static void add_sentence(rebuild_sentences *sentences, char *text)
{
	vec_push(sentences, text);
}

static void add_shared_disks(const struct allocation *allocation, const struct rebuild *rebuild,
			     rebuild_sentences *sentences)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;
	struct str text = STR_INIT;

	if (receivers->share_disks && receivers->n_disks == 1) {
		str_addf(&text,
			 "the receiving nodes appear to share one disk, which would get all %s",
			 quantity_size(rebuild->rebuilt.bytes).s);
	} else if (receivers->share_disks) {
		str_addf(&text, "the receiving nodes appear to share %zu disks",
			 receivers->n_disks);
	} else if (receivers->disk_sharers.n) {
		str_add(&text, "a receiving node appears to share its disk with ");
		add_names(&text, allocation, &receivers->disk_sharers);
	} else {
		return;
	}
	add_sentence(sentences, str_take(&text));
}

static void add_small_margin(const struct rebuild *rebuild, rebuild_sentences *sentences)
{
	if (!rebuild->has_small_margin || rebuild->without_room.n)
		return;
	add_sentence(
		sentences,
		mem_printf("the rebuild can still get stuck, because a disk would be at most %d "
			   "points below the low watermark, and this cluster balances shards by "
			   "number instead of size",
			   REBUILD_MARGIN_POINTS));
}

/* Of the missing figures, it names those that matter most. */
static void add_missing_figures(const struct allocation *allocation, const struct rebuild *rebuild,
				rebuild_sentences *sentences)
{
	if (rebuild->doubt == DOUBT_SIZES)
		add_sentence(sentences, mem_strdup("some nodes did not report their shard sizes"));
	else if (rebuild->receivers.virtual_disk_nodes.n)
		add_sentence(sentences, rebuild_describe_virtual_disks(allocation, rebuild));
	else if (rebuild->doubt == DOUBT_DISKS)
		add_sentence(sentences, mem_strdup("some nodes did not report their disks"));
	else if (rebuild->doubt == DOUBT_WATERMARK)
		add_sentence(sentences,
			     mem_strdup("the cluster does not report its low watermark"));
}

static void add_doubts(const struct allocation *allocation, const struct rebuild *rebuild,
		       rebuild_sentences *sentences)
{
	add_missing_figures(allocation, rebuild, sentences);
	if (rebuild->other_rules.n || rebuild->pending_index)
		add_sentence(sentences, describe_omissions(rebuild));
	if (rebuild->quorum == QUORUM_UNKNOWN)
		add_sentence(sentences, mem_strdup("the cluster does not report its voters, so the "
						   "quorum may need this node's vote"));
}

/* ---- the lines of a check -------------------------------------------------------------------- */

static void add_details(const struct allocation *allocation, const struct rebuild *rebuild,
			rebuild_sentences *sentences)
{
	add_small_margin(rebuild, sentences);
	add_shared_disks(allocation, rebuild, sentences);
	if (allocation->watermarks == WATERMARKS_DISABLED)
		add_sentence(
			sentences,
			mem_strdup("the watermarks are disabled, so nothing protects the disks"));
	/* A rebuild that does not fit has no end to time, and without a master it never begins. */
	if (!rebuild->without_room.n && !quorum_is_lost(rebuild->quorum))
		add_sentence(sentences, describe_time(rebuild));
}

void rebuild_describe(const struct allocation *allocation, const struct rebuild *rebuild,
		      rebuild_sentences *ret_sentences)
{
	bool loses_data = rebuild->without_source.n && rebuild->is_permanent;
	bool loses_master = quorum_is_lost(rebuild->quorum);
	mem_auto char *space = rebuild_describe_space(allocation, rebuild);

	if (loses_data)
		add_sentence(ret_sentences, describe_data_loss(allocation, rebuild));
	if (loses_master)
		add_sentence(ret_sentences, describe_lack_of_master(allocation, rebuild));
	if (rebuild->without_room.n)
		add_sentence(ret_sentences,
			     mem_printf("%s%s", space, consequence_of_no_room(allocation)));
	else if (rebuild->rebuilt.n || (!loses_data && !loses_master))
		add_sentence(ret_sentences, mem_strdup(space));
	if (rebuild->rebuilt.n)
		add_details(allocation, rebuild, ret_sentences);
	add_doubts(allocation, rebuild, ret_sentences);
	if (rebuild->without_node.n)
		add_sentence(ret_sentences, describe_lack_of_nodes(allocation, rebuild));
	if (rebuild->without_source.n && !loses_data)
		add_sentence(ret_sentences, describe_stuck(rebuild->without_source,
							   "no other node has a replica"));
	if (rebuild->open_shards.is_reached)
		add_sentence(ret_sentences, rebuild_describe_open_shards(allocation, rebuild));
}

/* ---- the reason in a row --------------------------------------------------------------------- */

static void add_losses(const struct allocation *allocation, const struct rebuild *rebuild,
		       rebuild_results results, rebuild_sentences *sentences)
{
	if (results & 1U << RESULT_DATA_LOSS && rebuild_has_result(rebuild, RESULT_DATA_LOSS))
		add_sentence(sentences, describe_data_loss(allocation, rebuild));
	if (results & 1U << RESULT_NO_MASTER && rebuild_has_result(rebuild, RESULT_NO_MASTER))
		add_sentence(sentences, describe_lack_of_master(allocation, rebuild));
}

static char *describe_lack_of_room(const struct allocation *allocation,
				   const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	add_needed_space(&text, allocation, rebuild);
	str_add(&text, consequence_of_no_room(allocation));
	return str_take(&text);
}

static const char *describe_fit(const struct allocation *allocation, const struct rebuild *rebuild)
{
	if (!rebuild->rebuilt.n)
		return "there is nothing to rebuild";
	if (allocation->watermarks == WATERMARKS_DISABLED)
		return "the other nodes have room, but the watermarks are disabled";
	if (rebuild->without_source.n)
		return "the other nodes have room for the remaining copies";
	return "the other nodes have room";
}

char *rebuild_describe_reason(const struct allocation *allocation, const struct rebuild *rebuild,
			      rebuild_results accepted)
{
	rebuild_sentences sentences = {0};
	struct str text = STR_INIT;

	add_losses(allocation, rebuild, accepted, &sentences);
	add_losses(allocation, rebuild, ~accepted, &sentences);
	if (rebuild->without_room.n)
		add_sentence(&sentences, describe_lack_of_room(allocation, rebuild));
	if (rebuild_result(rebuild, accepted) == RESULT_FITS)
		add_sentence(&sentences, mem_strdup(describe_fit(allocation, rebuild)));
	add_doubts(allocation, rebuild, &sentences);
	if (rebuild->without_node.n)
		add_sentence(&sentences, describe_lack_of_nodes(allocation, rebuild));
	add_small_margin(rebuild, &sentences);
	add_shared_disks(allocation, rebuild, &sentences);
	if (rebuild->open_shards.is_reached)
		add_sentence(&sentences, rebuild_describe_open_shards(allocation, rebuild));
	vec_for (sentence, &sentences)
		str_addf(&text, "%s%s", text.n ? "; " : "", *sentence);
	vec_free(&sentences);
	return str_take(&text);
}
