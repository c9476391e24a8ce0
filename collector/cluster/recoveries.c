#include "collector/cluster/recoveries.h"
#include "collector/cluster/api/response.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <stdlib.h>
#include <string.h>

/* No shard has 64 TiB. With this limit, the sums of any response fit. */
#define MAX_AMOUNT (INT64_C(1) << 46)
/* Marks a row whose recovery had finished by the first list after the fault. */
#define EARLY "early"
#define AWAITED "awaited"

static bool is_amount(int64_t n)
{
	return n >= 0 && n < MAX_AMOUNT;
}

static void add_amount(int64_t *sum, int64_t n)
{
	if (__builtin_add_overflow(*sum, n, sum))
		*sum = INT64_MAX;
}

void recoveries_forget(struct recoveries *r)
{
	json_decref(r->old);
	json_decref(r->seen);
	json_decref(r->n_listed);
	r->old = r->seen = r->n_listed = NULL;
	r->was_moving = r->is_running = r->awaits_no_more = r->is_awaited_running = false;
	r->awaited_bytes = 0;
}

void recoveries_done(struct recoveries *r)
{
	recoveries_forget(r);
	json_decref(r->copies);
	*r = (struct recoveries){0};
}

/* ---- the copies before the fault ------------------------------------------------------------- */

static int64_t integer_at(const json_t *object, const char *path)
{
	const json_t *value = json_at(object, path);

	return json_is_integer(value) ? json_integer_value(value) : -1;
}

static bool add_copy(struct recoveries *r, const char *index, const char *shard, const char *node,
		     const json_t *copy)
{
	int64_t n_documents = integer_at(copy, "docs.count");
	int64_t size_bytes = integer_at(copy, "store.size_in_bytes");
	mem_auto char *place = NULL;

	if (str_same(json_text_at(copy, "routing.state"), "INITIALIZING"))
		return true;
	if (!is_amount(n_documents) || !is_amount(size_bytes))
		return false;
	place = mem_printf("%s/%s", shard, node);
	if (!json_object_get(r->copies, index))
		json_set_new(r->copies, index, json_object());
	json_set_new(json_object_get(r->copies, index), place, json_integer(size_bytes));
	r->n_copies++;
	add_amount(&r->held_bytes, size_bytes);
	if (json_is_true(json_at(copy, "routing.primary")))
		add_amount(&r->n_documents, n_documents);
	return true;
}

static bool add_copies_of_node(struct recoveries *r, const json_t *node)
{
	const char *name = json_text_at(node, "name"), *index, *shard;
	json_t *shards, *entry, *copy;
	size_t i;

	if (!name || !json_is_object(json_object_get(node, "indices")))
		return false;
	json_object_foreach (json_at(node, "indices.shards"), index, shards) {
		if (response_is_probe_index(index))
			continue;
		json_array_foreach (shards, i, entry) {
			json_object_foreach (entry, shard, copy)
				if (!add_copy(r, index, shard, name, copy))
					return false;
		}
	}
	return true;
}

bool recoveries_set_copies(struct recoveries *r, json_t *response)
{
	json_t *nodes = json_object_get(response, "nodes"), *node;
	const char *id;

	recoveries_done(r);
	if (integer_at(response, "_nodes.failed") != 0 || !json_object_size(nodes))
		return false;
	r->copies = json_object();
	json_object_foreach (nodes, id, node) {
		if (!add_copies_of_node(r, node)) {
			recoveries_done(r);
			return false;
		}
	}
	return true;
}

/* ---- a row of the list ----------------------------------------------------------------------- */

/* _cat has all numbers as text. Returns -1 if this is none. */
static int64_t bytes_at(const json_t *row, const char *column)
{
	const char *text = json_text_or_empty(row, column);

	if (!*text || text[strspn(text, "0123456789")])
		return -1;
	return strtoll(text, NULL, 10);
}

static bool is_row(const json_t *row)
{
	static const char *const texts[] = {"i", "s", "tnode", "start_millis", "ty", "st"};

	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		if (!json_is_string(json_object_get(row, texts[i])))
			return false;
	return is_amount(bytes_at(row, "br")) && is_amount(bytes_at(row, "b")) &&
	       is_amount(bytes_at(row, "tb"));
}

static char *key_of(const json_t *row)
{
	return mem_printf("%s/%s/%s/%s", json_text_at(row, "i"), json_text_at(row, "s"),
			  json_text_at(row, "start_millis"), json_text_at(row, "tnode"));
}

static char *shard_of(const json_t *row)
{
	return mem_printf("%s/%s", json_text_at(row, "i"), json_text_at(row, "s"));
}

static bool is_finished(const json_t *row)
{
	return str_same(json_text_at(row, "st"), "done");
}

/* A recovery that only replays operations lists no files. */
static bool needs_files(const json_t *row)
{
	return bytes_at(row, "b") > 0;
}

/* Returns the size that the copy had on this node before the fault; NULL: it was not there. */
static const json_t *size_before(const struct recoveries *r, const json_t *row)
{
	mem_auto char *place =
		mem_printf("%s/%s", json_text_at(row, "s"), json_text_at(row, "tnode"));

	return json_object_get(json_object_get(r->copies, json_text_at(row, "i")), place);
}

static bool row_counts(const struct recoveries *r, const json_t *row)
{
	const char *type = json_text_at(row, "ty");

	/* Both make a new shard, such as of an index that was deleted and created again. */
	if (str_same(type, "empty_store") || str_same(type, "local_shards"))
		return false;
	return json_object_get(r->copies, json_text_at(row, "i")) != NULL;
}

/* ---- lists ----------------------------------------------------------------------------------- */

static bool count_rows(struct recoveries *r, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_decref(r->n_listed);
	r->n_listed = json_object();
	json_array_foreach (list, i, row) {
		const char *index = json_text_at(row, "i");
		int64_t n;

		if (!is_row(row))
			return false;
		if (!json_object_get(r->copies, index))
			continue;
		n = json_integer_value(json_object_get(r->n_listed, index));
		json_set_new(r->n_listed, index, json_integer(n + 1));
	}
	return json_is_array(list);
}

bool recoveries_set_old(struct recoveries *r, const json_t *list)
{
	const json_t *row;
	size_t i;

	recoveries_forget(r);
	if (!count_rows(r, list))
		return false;
	r->old = json_object();
	json_array_foreach (list, i, row) {
		mem_auto char *key = key_of(row);

		json_set_new(r->old, key, json_boolean(is_finished(row)));
		r->was_moving |= row_counts(r, row) && !is_finished(row);
	}
	return true;
}

void recoveries_adopt_running(struct recoveries *r)
{
	const json_t *had_finished;
	const char *key;
	void *next;

	json_object_foreach_safe (r->old, next, key, had_finished) {
		if (json_is_false(had_finished))
			json_object_del(r->old, key);
	}
}

/* known is the same recovery in an earlier list, or NULL. */
static void note_if_awaited(struct recoveries *r, json_t *row, const json_t *known)
{
	bool is_awaited = !r->awaits_no_more || json_is_true(json_object_get(known, AWAITED));
	int64_t new_bytes = bytes_at(row, "br") - (known ? bytes_at(known, "br") : 0);

	json_set_new(row, AWAITED, json_boolean(is_awaited));
	if (!is_awaited)
		return;
	r->is_awaited_running |= !is_finished(row);
	if (new_bytes > 0)
		add_amount(&r->awaited_bytes, new_bytes);
}

bool recoveries_add(struct recoveries *r, const json_t *list)
{
	bool is_first = !r->seen;
	json_t *row;
	size_t i;

	if (!count_rows(r, list))
		return false;
	if (is_first)
		r->seen = json_object();
	r->is_running = r->is_awaited_running = false;
	json_array_foreach (list, i, row) {
		mem_auto char *key = key_of(row);
		const json_t *known = json_object_get(r->seen, key);
		json_t *copy;

		if (!row_counts(r, row) || json_object_get(r->old, key))
			continue;
		if (known && is_finished(known))
			continue;
		copy = json_copy(row);
		json_set_new(copy, EARLY, json_boolean(is_first && is_finished(row)));
		note_if_awaited(r, copy, known);
		json_set_new(r->seen, key, copy);
		r->is_running |= !is_finished(row);
	}
	return true;
}

/* ---- questions ------------------------------------------------------------------------------- */

const char *recoveries_unlisted_index(const struct recoveries *r)
{
	const char *index;
	const json_t *copies;

	json_object_foreach (r->copies, index, copies) {
		if (json_object_get(r->n_listed, index))
			continue;
		if (!response_is_system_index(index) || !json_object_size(r->n_listed))
			return index;
	}
	return NULL;
}

bool recoveries_lack_copies(const struct recoveries *r, const json_t *routed_indices)
{
	const char *index;
	const json_t *copies;

	json_object_foreach (r->copies, index, copies) {
		size_t n_listed = (size_t)json_integer_value(json_object_get(r->n_listed, index));

		if (routed_indices && !json_object_get(routed_indices, index))
			continue;
		if (!n_listed && response_is_system_index(index))
			continue;
		if (n_listed < json_object_size(copies))
			return true;
	}
	return false;
}

bool recoveries_had_copies_on(const struct recoveries *r, const char *node_name)
{
	json_t *of_index, *bytes;
	const char *index, *place;

	json_object_foreach (r->copies, index, of_index) {
		json_object_foreach (of_index, place, bytes) {
			if (str_same(strchr(place, '/') + 1, node_name))
				return true;
		}
	}
	return false;
}

bool recoveries_have_moved(const struct recoveries *r)
{
	const json_t *row;
	const char *key;

	json_object_foreach (r->seen, key, row)
		if (!size_before(r, row))
			return true;
	return false;
}

bool recoveries_have_unfinished(const struct recoveries *r)
{
	const json_t *row;
	const char *key;

	json_object_foreach (r->seen, key, row)
		if (!is_finished(row))
			return true;
	return false;
}

bool recoveries_may_hide_detour(const struct recoveries *r)
{
	json_auto_t *seen_elsewhere = json_object();
	const json_t *row;
	const char *key;

	json_object_foreach (r->seen, key, row) {
		mem_auto char *shard = shard_of(row);

		if (!size_before(r, row))
			json_set_new(seen_elsewhere, shard, json_true());
	}
	json_object_foreach (r->seen, key, row) {
		mem_auto char *shard = shard_of(row);

		if (needs_files(row) && json_is_true(json_object_get(row, EARLY)) &&
		    !json_object_get(seen_elsewhere, shard))
			return true;
	}
	return false;
}

static void add_recovery(const struct recoveries *r, const json_t *row, int64_t *amounts)
{
	int64_t needed_bytes = bytes_at(row, "b"), total_bytes = bytes_at(row, "tb");
	const json_t *before = size_before(r, row);

	if (needs_files(row)) {
		amounts[AMOUNT_COPIED]++;
		add_amount(&amounts[AMOUNT_COPIED_BYTES], bytes_at(row, "br"));
		if (total_bytes > needed_bytes)
			add_amount(&amounts[AMOUNT_REUSED_BYTES], total_bytes - needed_bytes);
	} else if (is_finished(row)) { /* Until then, it may not have compared the files yet. */
		amounts[AMOUNT_REUSED]++;
		add_amount(&amounts[AMOUNT_REUSED_BYTES],
			   before ? json_integer_value(before) : total_bytes);
	}
}

void recoveries_sum(const struct recoveries *r, int64_t ret_amounts[N_AMOUNTS])
{
	const json_t *row;
	const char *key;

	for (int amount = 0; amount < N_AMOUNTS; amount++)
		ret_amounts[amount] = r->seen ? 0 : -1;
	if (!r->copies)
		return;
	ret_amounts[AMOUNT_DOCUMENTS] = r->n_documents;
	ret_amounts[AMOUNT_SHARDS] = r->n_copies;
	ret_amounts[AMOUNT_HELD_BYTES] = r->held_bytes;
	json_object_foreach (r->seen, key, row) {
		add_recovery(r, row, ret_amounts);
	}
}
