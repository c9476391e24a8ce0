#include "collector/capacity/storage.h"
#include "collector/cluster/api/response.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <math.h>
#include <string.h>

/* Nodes read a shared file system at slightly different moments. This is a share of its size. */
#define FREE_SPACE_TOLERANCE 0.001

/* ---- shard copies ---------------------------------------------------------------------------- */

static void add_copy(struct storage *storage, size_t node, const char *index, const char *shard,
		     const json_t *stats)
{
	const json_t *routing = json_object_get(stats, "routing");
	const json_t *size = json_at(stats, "store.size_in_bytes");
	struct storage_copy copy = {.shard = (int)strtol(shard, NULL, 10),
				    .is_primary = json_is_true(json_object_get(routing, "primary")),
				    .node = node,
				    .bytes = json_number_value(size)};

	if (response_is_probe_index(index))
		return;
	copy.index = mem_strdup(index);
	if (!response_is_copy_active(routing)) {
		vec_push(&storage->incoming, copy);
		return;
	}
	if (!json_is_number(size))
		storage->is_complete = false;
	vec_push(&storage->copies, copy);
}

static void add_routed_copies(struct storage *storage, const json_t *infos, const char *index,
			      const char *shard, const json_t *copies)
{
	json_t *copy;
	size_t i;

	json_array_foreach (copies, i, copy) {
		const json_t *info = json_object_get(infos, json_text_or_empty(copy, "node"));
		const struct storage_node *node =
			storage_node_named(storage, json_text_at(info, "name"));
		json_auto_t *stats = json_build("{s:O}", "routing", copy);

		if (node)
			add_copy(storage, (size_t)(node - storage->nodes.v), index, shard, stats);
	}
}

static void add_copies_of_node(struct storage *storage, size_t node, const json_t *stats)
{
	json_t *indices = json_at(stats, "indices.shards"), *entries, *entry, *copy;
	const char *index, *shard;
	size_t i;

	json_object_foreach (indices, index, entries) {
		json_array_foreach (entries, i, entry) {
			json_object_foreach (entry, shard, copy) {
				add_copy(storage, node, index, shard, copy);
			}
		}
	}
}

static int compare_shards(const void *one, const void *other)
{
	const struct storage_copy *a = one, *b = other;
	int order = strcmp(a->index, b->index);

	return order ? order : (a->shard > b->shard) - (a->shard < b->shard);
}

static void link_copies(struct storage *storage)
{
	struct storage_copy *copies = storage->copies.v;

	vec_sort(&storage->copies, compare_shards);
	for (size_t first = 0, end = 0; first < storage->copies.n; first = end) {
		while (end < storage->copies.n && compare_shards(&copies[first], &copies[end]) == 0)
			end++;
		for (size_t i = first; i < end; i++) {
			struct storage_node *node = &storage->nodes.v[copies[i].node];

			copies[i].of_shard.v = &copies[first];
			copies[i].of_shard.n = end - first;
			vec_push(&node->copies, &copies[i]);
			node->bytes += copies[i].bytes;
		}
	}
}

static void link_incoming(struct storage *storage)
{
	vec_for (incoming, &storage->incoming) {
		const struct storage_copy *any =
			storage_find_copy(storage, incoming->index, incoming->shard);

		if (!any)
			continue;
		vec_for (copy, &any->of_shard)
			storage->copies.v[copy - storage->copies.v].incoming = incoming;
	}
}

/* ---- file systems ---------------------------------------------------------------------------- */

struct folder {
	struct disk disk;
	struct storage_node *node;
	double shard_bytes; /* A node's shards count as spread evenly over its data directories. */
	double file_bytes;  /* The blocks that are reserved for root hold no shards. */
	bool is_grouped;
};
typedef VEC(struct folder) folder_list;

static int emptiest_first(const void *one, const void *other)
{
	const struct folder *a = one, *b = other;

	return (a->disk.free_bytes < b->disk.free_bytes) -
	       (a->disk.free_bytes > b->disk.free_bytes);
}

static void list_folders(struct storage_node *node, const json_t *stats, const json_t *settings,
			 folder_list *folders)
{
	const json_t *data = json_at(stats, "fs.data"), *reported;
	struct disk emptiest = watermark_emptiest_disk(settings, stats);
	size_t i;

	node->has_virtual_disk = emptiest.is_virtual;
	if (!emptiest.total_bytes)
		return;
	json_array_foreach (data, i, reported) {
		const json_t *unused = json_object_get(reported, "free_in_bytes");
		struct folder folder = {.disk = watermark_read_disk(settings, reported),
					.node = node};

		folder.shard_bytes = node->bytes / (double)json_array_size(data);
		folder.file_bytes = folder.disk.total_bytes -
				    fmax(folder.disk.free_bytes, json_number_value(unused));
		vec_push(folders, folder);
	}
}

/* Equal device names prove nothing, because the nodes may be on different hosts. */
static bool may_be_same_disk(const struct disk *a, const struct disk *b)
{
	const char *a_device, *b_device;

	if (a->total_bytes != b->total_bytes)
		return false;
	if (fabs(a->free_bytes - b->free_bytes) > FREE_SPACE_TOLERANCE * a->total_bytes)
		return false;
	a_device = strstr(a->mount, "(/dev/");
	b_device = strstr(b->mount, "(/dev/");
	return !a_device || !b_device || str_same(a_device, b_device);
}

/* Adds the disk of the folder `first`, and those of the later folders that look the same. */
static void add_similar_disks(struct storage *storage, folder_list *folders, size_t first)
{
	vec_auto VEC(struct folder *) group = {0};
	double shard_bytes = 0, file_bytes = 0;
	struct folder *folder;

	vec_each_from (folder, folders, first) {
		if (folder->is_grouped || !may_be_same_disk(&folders->v[first].disk, &folder->disk))
			continue;
		folder->is_grouped = true;
		shard_bytes += folder->shard_bytes;
		file_bytes = fmax(file_bytes, folder->file_bytes);
		vec_push(&group, folder);
	}
	/* Separate disks of a balanced cluster look the same too, but each has only its own shards.
	 */
	for (size_t i = 0; i < group.n; i++) {
		if (i == 0 || file_bytes < shard_bytes)
			vec_push(&storage->disks, group.v[i]->disk);
		vec_push(&group.v[i]->node->disks, storage->disks.n - 1);
	}
}

static void add_disks(struct storage *storage, const json_t *stats_by_id, const json_t *settings)
{
	vec_auto folder_list folders = {0};
	struct storage_node *node;

	vec_each (node, &storage->nodes)
		list_folders(node, json_object_get(stats_by_id, node->id), settings, &folders);
	vec_sort(&folders, emptiest_first);
	for (size_t i = 0; i < folders.n; i++)
		if (!folders.v[i].is_grouped)
			add_similar_disks(storage, &folders, i);
}

/* ---- the nodes ------------------------------------------------------------------------------- */

void storage_init(struct storage *storage, const json_t *shards, const json_t *disks,
		  const json_t *settings)
{
	json_t *nodes = json_object_get(shards, "nodes"), *stats;
	const char *id;

	*storage = (struct storage){0};
	storage->is_complete = nodes && !json_integer_value(json_at(shards, "_nodes.failed"));
	json_object_foreach (nodes, id, stats) {
		vec_push(
			&storage->nodes,
			(struct storage_node){.name = mem_strdup(json_text_or_empty(stats, "name")),
					      .id = mem_strdup(id)});
	}
	vec_sort(&storage->nodes, str_order);
	for (size_t i = 0; i < storage->nodes.n; i++)
		add_copies_of_node(storage, i, json_object_get(nodes, storage->nodes.v[i].id));
	link_copies(storage);
	link_incoming(storage);
	add_disks(storage, json_object_get(disks, "nodes"), settings);
}

void storage_init_without_sizes(struct storage *storage, const json_t *nodes, const json_t *routing,
				const json_t *disks)
{
	struct storage_node *node;
	const char *name, *shard;
	json_t *index, *copies;

	storage_init(storage, nodes, NULL, NULL);
	storage->is_complete = false;
	vec_each (node, &storage->nodes) {
		const json_t *stats = json_object_get(json_object_get(disks, "nodes"), node->id);

		node->has_virtual_disk = watermark_emptiest_disk(NULL, stats).is_virtual;
	}
	json_object_foreach (response_routed_indices(routing), name, index) {
		json_object_foreach (json_object_get(index, "shards"), shard, copies) {
			add_routed_copies(storage, json_object_get(nodes, "nodes"), name, shard,
					  copies);
		}
	}
	link_copies(storage);
}

void storage_done(struct storage *storage)
{
	struct storage_node *node;

	vec_each (node, &storage->nodes) {
		free(node->name);
		free(node->id);
		vec_done(&node->copies);
		vec_done(&node->disks);
	}
	vec_done(&storage->nodes);
	vec_for (copy, &storage->copies)
		free(copy->index);
	vec_done(&storage->copies);
	vec_for (copy, &storage->incoming)
		free(copy->index);
	vec_done(&storage->incoming);
	vec_done(&storage->disks);
}

const struct storage_node *storage_node_named(const struct storage *storage, const char *name)
{
	if (!name || !storage->nodes.n)
		return NULL;
	return bsearch(&name, storage->nodes.v, storage->nodes.n, sizeof *storage->nodes.v,
		       str_order);
}

const struct storage_copy *storage_find_copy(const struct storage *storage, const char *index,
					     int shard)
{
	const struct storage_copy key = {.index = (char *)index, .shard = shard};

	if (!storage->copies.n)
		return NULL;
	return bsearch(&key, storage->copies.v, storage->copies.n, sizeof key, compare_shards);
}
