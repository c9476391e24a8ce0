#include "collector/cluster/api/response.h"
#include "collector/trial/data_node.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <math.h>

#define EXPLAIN_PATH                                                                               \
	"/_cluster/allocation/explain?filter_path=can_allocate,allocate_explanation,"              \
	"node_allocation_decisions.node_name,node_allocation_decisions.deciders"
enum { MAX_EXPLAINED = 10 }; /* at one look */

/* ---- the routing table ----------------------------------------------------------------------- */

/* Any shard of the victim's indices counts, because one may have moved there after the choice. */
static const struct storage_copy *find_copy_before(const struct trial *t, const char *index,
						   int shard)
{
	vec_for (copy, &t->choice->node->copies)
		if (str_same((*copy)->index, index))
			return storage_find_copy(&t->choice->inputs.storage, index, shard);
	return NULL;
}

static const char *find_receiver_id(const json_t *copies)
{
	const json_t *copy;
	size_t i;

	json_array_foreach (copies, i, copy)
		if (str_same(json_text_at(copy, "state"), "INITIALIZING"))
			return json_text_at(copy, "node");
	return NULL;
}

static void add_shard(const struct trial *t, struct rebuild_shards *shards, const char *index,
		      const char *number, const json_t *copies)
{
	json_auto_t *counted = response_counted_copies(copies);
	struct shard_counts counts = copies_count(copies);
	struct missing_copy missing = {.index = index,
				       .shard = (int)strtol(number, NULL, 10),
				       .is_primary = !copies_count(counted).n_active,
				       .is_initializing = counts.n_initializing > 0,
				       .receiver_id = find_receiver_id(copies)};
	const struct storage_copy *lost;

	if (counts.n_initializing || counts.n_relocating)
		shards->is_copying = true;
	if (counts.n_active == counts.n)
		return;
	lost = find_copy_before(t, index, missing.shard);
	/* The application may have added a replica. */
	if (!lost || counts.n_active >= (int64_t)lost->of_shard.n) {
		vec_push(&shards->others, missing);
		return;
	}
	vec_push(&shards->lost, missing);
	shards->lost_bytes += lost->bytes;
}

bool rebuild_shards_read(struct trial *t, struct rebuild_shards *shards)
{
	json_t *routing = data_node_ask(t, trial_node_to_ask(t), ROUTING_PATH, NULL);
	const char *name, *number;
	json_t *index, *copies;

	if (!routing)
		return false;
	json_decref(shards->routing);
	shards->routing = routing;
	shards->lost.n = shards->others.n = 0;
	shards->lost_bytes = 0;
	shards->is_copying = false;
	json_object_foreach (response_routed_indices(routing), name, index) {
		json_object_foreach (json_object_get(index, "shards"), number, copies) {
			add_shard(t, shards, name, number, copies);
		}
	}
	return true;
}

/* Returns the size that the lost copies which this node is receiving had before the fault. */
static double sum_incoming_bytes(const struct trial *t, const struct rebuild_shards *shards,
				 const struct storage_node *node)
{
	double bytes = 0;

	vec_for (missing, &shards->lost)
		if (missing->receiver_id && str_same(missing->receiver_id, node->id))
			bytes += find_copy_before(t, missing->index, missing->shard)->bytes;
	return bytes;
}

double rebuild_shards_lacking_bytes(const struct trial *t, const struct rebuild_shards *shards,
				    const double *reserved_bytes)
{
	const struct storage *storage = &t->choice->inputs.storage;
	double bytes = shards->lost_bytes;

	for (size_t i = 0; i < storage->nodes.n; i++) {
		double incoming_bytes = sum_incoming_bytes(t, shards, &storage->nodes.v[i]);

		/* A recovery reserves nothing before it has listed its files, nor after it has
		 * copied them. */
		if (incoming_bytes > 0 && reserved_bytes[i] == 0)
			return NAN;
		/* The node may also have reserved space for other shards. */
		bytes -= fmax(0, incoming_bytes - reserved_bytes[i]);
	}
	return fmax(0, bytes);
}

static const struct storage_copy *find_incoming(const struct storage *storage,
						const struct missing_copy *missing)
{
	vec_for (copy, &storage->incoming)
		if (copy->shard == missing->shard && str_same(copy->index, missing->index))
			return copy;
	return NULL;
}

double rebuild_shards_ask_copied(struct trial *t, const struct rebuild_shards *shards)
{
	json_auto_t *response = data_node_ask(t, trial_node_to_ask(t), STORAGE_SHARDS_PATH, NULL);
	struct storage now;
	double bytes = 0;

	storage_init(&now, response, NULL, NULL);
	vec_for (missing, &shards->lost) {
		const struct storage_copy *copy = find_incoming(&now, missing);

		/* The shard may have grown since the fault. */
		if (copy)
			bytes += fmin(copy->bytes,
				      find_copy_before(t, copy->index, copy->shard)->bytes);
		else if (missing->is_initializing)
			bytes = NAN;
	}
	storage_done(&now);
	return bytes;
}

void rebuild_shards_done(struct rebuild_shards *shards)
{
	json_decref(shards->routing);
	vec_done(&shards->lost);
	vec_done(&shards->others);
}

/* ---- what the master says -------------------------------------------------------------------- */

static json_t *ask_about(struct trial *t, const struct missing_copy *copy)
{
	mem_auto char *body =
		json_compact(json_build("{s:s, s:i, s:b}", "index", copy->index, "shard",
					copy->shard, "primary", copy->is_primary));

	return data_node_ask(t, trial_node_to_ask(t), EXPLAIN_PATH, body);
}

/* Nodes that have the shard, or are in another tier, refuse every such copy. So the lower the
 * number, the less that node's reason tells. */
static int rank_refusing_node(const json_t *node)
{
	static const char *const usual[] = {"data_tier", "same_shard", "filter", "awareness", NULL};
	int rank = sizeof usual / sizeof *usual;
	const json_t *decision;
	size_t i;

	json_array_foreach (json_object_get(node, "deciders"), i, decision) {
		int found = str_find(usual, json_text_or_empty(decision, "decider"));

		if (found >= 0 && found < rank)
			rank = found;
	}
	return rank;
}

static void add_reason(struct str *text, const json_t *explanation)
{
	const char *summary = json_text_at(explanation, "allocate_explanation");
	const json_t *node, *best = NULL, *decision;
	size_t i;

	json_array_foreach (json_object_get(explanation, "node_allocation_decisions"), i, node)
		if (!best || rank_refusing_node(node) > rank_refusing_node(best))
			best = node;
	json_array_foreach (json_object_get(best, "deciders"), i, decision) {
		if (!str_same(json_text_at(decision, "decision"), "NO"))
			continue;
		str_addf(text, " (%s on %s: %s)", json_text_or_empty(decision, "decider"),
			 json_text_or_empty(best, "node_name"),
			 str_cut(json_text_or_empty(decision, "explanation"), 330));
		return;
	}
	if (summary)
		str_addf(text, " (%s)", str_cut(summary, 330));
}

char *rebuild_shards_find_refused(struct trial *t, struct rebuild_shards *shards,
				  const missing_copies *copies)
{
	size_t n_asked = 0;

	for (size_t i = 0; i < copies->n && n_asked < MAX_EXPLAINED; i++) {
		const struct missing_copy *copy = &copies->v[shards->n_explained++ % copies->n];
		json_auto_t *explanation = NULL;
		const char *verdict;
		struct str text = STR_INIT;

		if (copy->is_initializing)
			continue;
		n_asked++;
		explanation = ask_about(t, copy);
		verdict = json_text_at(explanation, "can_allocate");
		if (!explanation)
			break; /* Each further request might take as long to fail. */
		if (!str_same(verdict, "no") && !str_same(verdict, "no_valid_shard_copy"))
			continue;
		str_addf(&text, "the master cannot allocate a copy of shard %d of index %s",
			 copy->shard, copy->index);
		add_reason(&text, explanation);
		return str_take(&text);
	}
	return NULL;
}

char *rebuild_shards_find_red(struct trial *t, const missing_copies *copies, bool must_be_lost)
{
	const struct missing_copy *found = NULL;
	json_auto_t *explanation = NULL;
	struct str text = STR_INIT;

	/* The primary of a new index does not make health red while it initializes. */
	vec_for (copy, copies)
		if (copy->is_primary && (!found || found->is_initializing))
			found = copy;
	if (!found)
		return NULL;
	explanation = ask_about(t, found);
	if (must_be_lost &&
	    !str_same(json_text_at(explanation, "can_allocate"), "no_valid_shard_copy"))
		return NULL;
	str_addf(&text, "health is red, and shard %d of index %s has no active copy", found->shard,
		 found->index);
	add_reason(&text, explanation);
	return str_take(&text);
}
