/* Watermarks alone do not protect the disks: they may be disabled, and some versions count a
 * missing replica as 0 bytes. Below, a node is an index into the storage of trial->choice. */
#include "collector/trial/data_node.h"
#include "lib/cli/log.h"
#include "lib/format/json.h"
#include "lib/format/quantity.h"
#include <math.h>
#include <string.h>

#define DISKS_PATH STORAGE_DISKS_PATH "&timeout=4s"
#define RESERVED_PATH                                                                              \
	"/_nodes/stats/indices/store?timeout=4s&filter_path=nodes.*.name,"                         \
	"nodes.*.indices.store.reserved_in_bytes"
enum { MAX_UNREAD = 3 };

struct node_disks {
	struct disk fullest; /* of its data directories; total_bytes 0: not reported */
	double used_bytes;   /* in all of them */
};

static double used_share(const struct disk *disk)
{
	return disk->total_bytes ? (disk->total_bytes - disk->free_bytes) / disk->total_bytes : -1;
}

static struct node_disks read_node(const struct data_choice *choice, const json_t *response,
				   size_t node)
{
	const json_t *stats = json_object_get(json_object_get(response, "nodes"),
					      choice->inputs.storage.nodes.v[node].id);
	struct node_disks disks = {0};
	const json_t *folder;
	size_t i;

	json_array_foreach (json_at(stats, "fs.data"), i, folder) {
		struct disk disk = watermark_read_disk(choice->inputs.settings, folder);

		disks.used_bytes += disk.total_bytes - disk.free_bytes;
		if (used_share(&disk) > used_share(&disks.fullest))
			disks.fullest = disk;
	}
	return disks;
}

static bool share_disk(const struct storage *storage, size_t one, size_t other)
{
	const struct storage_node *a = &storage->nodes.v[one], *b = &storage->nodes.v[other];

	return a == b || (a->disks.n && b->disks.n && a->disks.v[0] == b->disks.v[0]);
}

static bool is_affected(const struct data_choice *choice, size_t node)
{
	size_t victim = (size_t)(choice->node - choice->inputs.storage.nodes.v);

	/* The copies of an index that is changing its tier go to nodes outside the peers. */
	vec_for (receiver, &choice->rebuild.receivers.nodes)
		if (*receiver == node)
			return true;
	return node != victim && allocation_is_peer(&choice->inputs.allocation, victim, node);
}

/* ---- the figures ----------------------------------------------------------------------------- */

/* Returns -1 if a receiver has not reported its disks. */
static int64_t sum_used_bytes(const struct data_choice *choice, const json_t *response)
{
	const rebuild_nodes *receivers = &choice->rebuild.receivers.nodes;
	double sum = 0;

	vec_for (node, receivers) {
		struct node_disks disks = read_node(choice, response, *node);
		const size_t *first = receivers->v;

		if (!disks.fullest.total_bytes)
			return -1;
		while (!share_disk(&choice->inputs.storage, *first, *node))
			first++;
		if (first == node)
			sum += disks.used_bytes;
	}
	return (int64_t)sum;
}

static double fullest_share(const struct store_set_rebuild_progress *row)
{
	return row->fullest_node
		       ? (double)row->fullest_used_bytes / (double)row->fullest_total_bytes
		       : -1;
}

static bool is_beyond_high_watermark(const struct data_choice *choice, const struct disk *disk)
{
	return choice->inputs.allocation.watermarks != WATERMARKS_DISABLED && disk->total_bytes &&
	       disk->free_bytes < disk->high.free_bytes;
}

/* A rebuild can finish with such a disk, so this fails nothing. */
static void note_high_watermark(struct trial *t, const json_t *response)
{
	const struct data_choice *choice = t->choice;
	vec_auto VEC(const char *) names = {0};
	str_auto struct str text = STR_INIT;

	for (size_t i = 0; i < choice->inputs.storage.nodes.n; i++) {
		struct disk disk = read_node(choice, response, i).fullest;

		if (is_affected(choice, i) && is_beyond_high_watermark(choice, &disk))
			vec_push(&names, choice->inputs.storage.nodes.v[i].name);
	}
	if (!names.n)
		return;
	t->rebuild.has_warned_of_watermark = true;
	str_add(&text, "the disk usage of ");
	ready_add_list(&text, names.v, names.n);
	str_add(&text, " exceeded the high watermark");
	trial_incident(t, INCIDENT_HIGH_WATERMARK, 1, -1, "%s", text.s);
	log_status("%s", "");
	log_warn("%s", text.s);
}

/* The fullest disk of all readings counts, because a response can lack a node. */
static void note_figures(struct trial *t, const json_t *response)
{
	const struct data_choice *choice = t->choice;
	struct store_set_rebuild_progress *row = &t->rebuild.row;
	double before = fullest_share(row);

	if (!response)
		return;
	if (!t->rebuild.has_warned_of_watermark)
		note_high_watermark(t, response);
	for (size_t i = 0; i < choice->inputs.storage.nodes.n; i++) {
		struct disk disk = read_node(choice, response, i).fullest;

		if (used_share(&disk) <= fullest_share(row) || !is_affected(choice, i))
			continue;
		row->fullest_node = choice->inputs.storage.nodes.v[i].name;
		row->fullest_used_bytes = (int64_t)(disk.total_bytes - disk.free_bytes);
		row->fullest_total_bytes = (int64_t)disk.total_bytes;
	}
	/* After the restart, shards leave these disks again. */
	if (t->state == TRIAL_WATCH || fullest_share(row) > before)
		row->used_bytes =
			data_choice_knows_space(choice) ? sum_used_bytes(choice, response) : -1;
}

/* The user was warned before the drill of a disk that is never reported. */
static void count_unread_disks(struct trial *t, const json_t *response, int *n_unread)
{
	const struct data_choice *choice = t->choice;
	vec_auto VEC(const char *) names = {0};
	str_auto struct str text = STR_INIT;

	for (size_t i = 0; i < choice->inputs.storage.nodes.n; i++) {
		if (!is_affected(choice, i) ||
		    !read_node(choice, choice->inputs.disks, i).fullest.total_bytes)
			continue;
		if (!read_node(choice, response, i).fullest.total_bytes &&
		    ++n_unread[i] == MAX_UNREAD)
			vec_push(&names, choice->inputs.storage.nodes.v[i].name);
	}
	if (!names.n)
		return;
	str_add(&text, "rejoin repeatedly could not read the disk usage of ");
	ready_add_list(&text, names.v, names.n);
	trial_incident(t, INCIDENT_DISK_UNREAD, 1, -1,
		       "%s, so a disk may have been fuller than reported", text.s);
	log_status("%s", "");
	log_warn("%s, so it may miss a disk that fills up; check the free space there, or press "
		 "Ctrl-C",
		 text.s);
}

/* ---- the danger ------------------------------------------------------------------------------ */

/* Returns what the running recoveries of each node still lack. The caller frees the array. */
static double *ask_for_lacking_bytes(struct trial *t)
{
	const struct storage *storage = &t->choice->inputs.storage;
	json_auto_t *response = data_node_ask(t, trial_node_to_ask(t), RESERVED_PATH, NULL);
	const json_t *nodes = json_object_get(response, "nodes");
	double *lacking = mem_alloc(storage->nodes.n * sizeof *lacking);

	for (size_t i = 0; i < storage->nodes.n; i++) {
		const json_t *stats = json_object_get(nodes, storage->nodes.v[i].id);

		lacking[i] = fmax(
			0, json_number_value(json_at(stats, "indices.store.reserved_in_bytes")));
	}
	return lacking;
}

static bool has_flood_stage(const struct data_choice *choice, const struct disk *disk)
{
	return choice->inputs.allocation.watermarks == WATERMARKS_ENABLED &&
	       disk->flood.free_bytes >= 0;
}

static bool would_be_full(const struct data_choice *choice, const struct disk *disk,
			  double added_bytes)
{
	double reserve_bytes = disk->total_bytes * (100 - REBUILD_MAX_PERCENT) / 100;

	if (has_flood_stage(choice, disk))
		reserve_bytes = disk->flood.free_bytes;
	return disk->total_bytes && disk->free_bytes - added_bytes <= reserve_bytes;
}

/* A recovery can begin and end between two looks, so a peer that has filled up counts too. */
static bool may_be_receiving(const struct data_choice *choice, size_t node, double lacking_bytes)
{
	struct disk before = read_node(choice, choice->inputs.disks, node).fullest;

	return lacking_bytes > 0 ||
	       (is_affected(choice, node) && !would_be_full(choice, &before, 0));
}

static char *describe_danger(const struct data_choice *choice, size_t node, const struct disk *disk,
			     double lacking_bytes)
{
	struct str text = STR_INIT;

	str_addf(&text, "the disk of %s %s ", choice->inputs.storage.nodes.v[node].name,
		 would_be_full(choice, disk, 0) ? "has reached" : "would reach");
	if (has_flood_stage(choice, disk))
		str_add(&text, "the flood stage");
	else
		str_addf(&text, "%d%%", REBUILD_MAX_PERCENT);
	str_addf(&text, " (%.0f%% of %s in use", 100 * used_share(disk),
		 quantity_size(disk->total_bytes).s);
	if (lacking_bytes > 0)
		str_addf(&text, ", and %s still to be copied", quantity_size(lacking_bytes).s);
	str_add(&text, ")");
	return str_take(&text);
}

/* The disks are read first, so that no byte counts both as received and as lacking. */
char *rebuild_disks_read(struct trial *t, int *n_unread, double *ret_reserved_bytes)
{
	const struct data_choice *choice = t->choice;
	json_auto_t *response = data_node_ask(t, trial_node_to_ask(t), DISKS_PATH, NULL);
	mem_auto double *lacking = NULL;

	if (!data_node_is_upset(t))
		count_unread_disks(t, response, n_unread);
	if (!response)
		return NULL;
	note_figures(t, response);
	lacking = ask_for_lacking_bytes(t);
	memcpy(ret_reserved_bytes, lacking, choice->inputs.storage.nodes.n * sizeof *lacking);
	for (size_t node = 0; node < choice->inputs.storage.nodes.n; node++) {
		struct disk disk = read_node(choice, response, node).fullest;
		double sum = 0;

		if (!may_be_receiving(choice, node, lacking[node]))
			continue;
		for (size_t other = 0; other < choice->inputs.storage.nodes.n; other++)
			if (share_disk(&choice->inputs.storage, node, other))
				sum += lacking[other];
		if (would_be_full(choice, &disk, sum))
			return describe_danger(choice, node, &disk, sum);
	}
	return NULL;
}

void rebuild_disks_note_peak(struct trial *t)
{
	json_auto_t *response = data_node_ask(t, trial_node_to_ask(t), DISKS_PATH, NULL);

	note_figures(t, response);
	store_set_rebuild_progress(t->session->store, &t->rebuild.row, &t->err);
}
