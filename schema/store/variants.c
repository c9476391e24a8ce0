#include "schema/store/variants.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "schema/sql.h"

#define LEAST_RATIO 1.25
enum { LEAST_DIFFERENCE_BYTES = 1000000 };

int variants_read(struct store *store, int64_t study_id, struct variants *ret_variants,
		  struct err *err)
{
	store_for (row, store, SQL_VARIANTS_SEEN, err, STORE_INT(study_id)) {
		const char *label = store_text(row, VARIANTS_SEEN_LABEL);
		json_auto_t *settings =
			json_loads(store_long_text(row, VARIANTS_SEEN_SETTINGS), 0, NULL);
		json_auto_t *changes =
			json_loads(store_long_text(row, VARIANTS_SEEN_CHANGES), 0, NULL);

		variants_add(ret_variants, label ? label : "", settings, changes,
			     store_int(row, VARIANTS_SEEN_HELD_BYTES));
	}
	return err->code;
}

/* Of an index setting, settings only lists the distinct values. If a change leaves that list as it
 * was, it names the indices instead. */
static bool names_indices(json_t *changes, const json_t *settings)
{
	const char *name;
	json_t *change;

	json_object_foreach (changes, name, change)
		if (str_starts(name, "index.") && json_is_array(change) &&
		    !str_same(json_string_value(json_array_get(change, 1)),
			      variants_value(settings, name)))
			return true;
	return false;
}

void variants_add(struct variants *variants, const char *label, json_t *settings, json_t *changes,
		  int64_t held_bytes)
{
	if (!variants->changed)
		variants->changed = json_object();
	json_object_update(variants->changed, changes);
	if (!variants_find(variants, label))
		vec_push(&variants->seen,
			 (struct variant_seen){mem_strdup(label), json_incref(settings), held_bytes,
					       names_indices(changes, settings)});
}

char *variants_describe_left(struct store *store, int64_t session_id, struct err *err)
{
	str_auto struct str labels = STR_INIT;

	store_for (row, store, SQL_VARIANTS_MAYBE_IN_FORCE, err, STORE_INT(session_id))
		str_addf(&labels, "%s\"%s\"", labels.n ? " or " : "",
			 store_text(row, VARIANTS_MAYBE_IN_FORCE_LABEL));
	return labels.n ? mem_printf("the variant %s may still be in force", labels.s) : NULL;
}

void variants_done(struct variants *variants)
{
	vec_for (seen, &variants->seen) {
		free(seen->label);
		json_decref(seen->settings);
	}
	vec_done(&variants->seen);
	json_decref(variants->changed);
	variants->changed = NULL;
}

const struct variant_seen *variants_find(const struct variants *variants, const char *label)
{
	vec_for (seen, &variants->seen)
		if (str_same(seen->label, label))
			return seen;
	return NULL;
}

const char *variants_value(const json_t *settings, const char *name)
{
	return json_string_value(json_object_get(settings, name));
}

static bool have_same_value(const struct variant_seen *a, const struct variant_seen *b,
			    const char *name)
{
	return str_same(variants_value(a->settings, name), variants_value(b->settings, name));
}

bool variants_differ_in(const struct variants *variants, const char *name)
{
	vec_for (seen, &variants->seen)
		if (!have_same_value(variants->seen.v, seen, name))
			return true;
	return false;
}

bool variants_amounts_differ(int64_t a_bytes, int64_t b_bytes)
{
	int64_t least = a_bytes < b_bytes ? a_bytes : b_bytes;
	int64_t most = a_bytes < b_bytes ? b_bytes : a_bytes;

	if (least < 0 || most - least < LEAST_DIFFERENCE_BYTES)
		return false;
	return (double)most > LEAST_RATIO * (double)least;
}

bool variants_look_alike(const struct variants *variants, const struct variant_seen *a,
			 const struct variant_seen *b)
{
	const char *name;
	json_t *change;

	if (a != b && (a->differs_by_index || b->differs_by_index))
		return false;
	json_object_foreach (variants->changed, name, change)
		if (!have_same_value(a, b, name))
			return false;
	return !variants_amounts_differ(a->held_bytes, b->held_bytes);
}
