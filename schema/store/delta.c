/* delta: stores the body of a snapshot as its difference from another one.
 *
 * The members are nearly all of a large cluster's state, and hardly change from one state to the
 * next. A delta is {"base":DIGEST,"delta":BODY}. In the lists of BODY, [first, n] stands for n
 * items of the same list in the base. The base is the snapshot with that digest, and is never a
 * delta itself. Everything outside the store sees whole bodies. */
#include "lib/format/json.h"
#include "lib/str.h"
#include "schema/store/impl.h"
#include <string.h>

#define PREFIX "{\"base\":\""

/* ---- making ---- */

/* Returns the index of item in base, from first on; the size of base if it is not there. */
static size_t find_item(const json_t *base, size_t first, const json_t *item)
{
	while (first < json_array_size(base) && !json_equal(json_array_get(base, first), item))
		first++;
	return first;
}

static json_t *shorten_list(const json_t *list, const json_t *base)
{
	json_t *shortened = json_array(), *item;
	json_t *n_in_range = NULL; /* of the last entry; NULL: that is no range */
	size_t i, next = 0;

	json_array_foreach (list, i, item) {
		size_t found = find_item(base, next, item);

		if (found == json_array_size(base)) {
			json_array_append(shortened, item);
			n_in_range = NULL;
			continue;
		}
		if (!n_in_range || found != next) {
			n_in_range = json_integer(0);
			json_array_append_new(shortened,
					      json_build("[Io]", (json_int_t)found, n_in_range));
		}
		json_integer_set(n_in_range, json_integer_value(n_in_range) + 1);
		next = found + 1;
	}
	return shortened;
}

char *delta_make(const struct snapshot *s, const char *base)
{
	json_auto_t *tree = json_copy(s->tree), *base_tree = json_loads(base, 0, NULL);
	char digest[HASH_HEX_SIZE];
	const char *key;
	json_t *value;

	if (!json_object_get(base_tree, "members"))
		return NULL;
	json_object_foreach (tree, key, value)
		if (json_is_array(value))
			json_set_new(tree, key,
				     shorten_list(value, json_object_get(base_tree, key)));
	hash_sha256_hex(base, strlen(base), digest);
	return json_compact(json_build("{s:s,s:O}", "base", digest, "delta", tree));
}

/* ---- reading ---- */

bool delta_base_digest(const char *text, char ret_digest[HASH_HEX_SIZE])
{
	if (!str_starts(text, PREFIX))
		return false;
	text += strlen(PREFIX);
	if (strnlen(text, HASH_HEX_SIZE) < HASH_HEX_SIZE)
		return false;
	memcpy(ret_digest, text, HASH_HEX_SIZE - 1);
	ret_digest[HASH_HEX_SIZE - 1] = '\0';
	return true;
}

/* Returns NULL unless the ranges are within base and ascend. So a small delta cannot make a huge
 * body. */
static json_t *expand_list(const json_t *shortened, const json_t *base)
{
	json_auto_t *list = json_array();
	json_int_t next = 0, n_base = (json_int_t)json_array_size(base);
	json_t *entry;
	size_t i;

	json_array_foreach (shortened, i, entry) {
		json_int_t first, n;

		if (!json_is_array(entry)) {
			json_array_append(list, entry);
			continue;
		}
		if (json_unpack(entry, "[II!]", &first, &n) != 0)
			return NULL;
		if (first < next || n < 1 || n > n_base - first)
			return NULL;
		for (next = first; next < first + n; next++)
			json_array_append(list, json_array_get(base, (size_t)next));
	}
	return json_incref(list);
}

char *delta_apply(const char *delta, const char *base)
{
	json_auto_t *root = json_loads(delta, JSON_REJECT_DUPLICATES, NULL);
	json_auto_t *base_tree = json_loads(base, JSON_REJECT_DUPLICATES, NULL);
	json_t *tree = json_object_get(root, "delta"), *value;
	char digest[HASH_HEX_SIZE];
	const char *key;

	/* The seal covers the delta, and this extends it to the base. */
	hash_sha256_hex(base, strlen(base), digest);
	if (!str_same(json_text_at(root, "base"), digest) || !json_is_object(tree))
		return NULL;
	json_object_foreach (tree, key, value) {
		json_t *list;

		if (!json_is_array(value))
			continue;
		list = expand_list(value, json_object_get(base_tree, key));
		if (!list)
			return NULL;
		json_set_new(tree, key, list);
	}
	return json_compact(json_incref(tree));
}
