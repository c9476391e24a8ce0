/* How messages name indices, and propose them for may_turn_red. See red_indices.h. */
#include "collector/plan/impl.h"
#include "collector/plan/red_indices.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <string.h>

#define KEY "may_turn_red"
#define DIGITS "0123456789"
enum { MAX_BRIEF_BYTES = 120 };

/* ---- series ---------------------------------------------------------------------------------- */

/* Indices whose names differ only in the numbers at their end. The pattern keeps the beginning of a
 * number, so that it covers tomorrow's logs-2026.11.04, but not logs-audit. */
struct series {
	char *pattern;	/* NULL: the name does not end in a number */
	size_t n_least; /* Fewer indices are named one by one. */
};

/* Returns the length of the name without the bytes at its end that are among these. */
static size_t length_without(const char *name, const char *bytes)
{
	size_t n = strlen(name);

	while (n && strchr(bytes, name[n - 1]))
		n--;
	return n;
}

static bool is_year_or_rollover_count(const char *number)
{
	return strspn(number, DIGITS) >= 4 &&
	       (str_starts(number, "20") || str_starts(number, "00"));
}

static struct series series_of(const char *name)
{
	const char *rest = name + length_without(name, DIGITS ".-_"), *number = NULL;

	while (*(rest += strcspn(rest, DIGITS))) {
		number = rest;
		if (is_year_or_rollover_count(number))
			return (struct series){mem_printf("%.*s*", (int)(number - name) + 2, name),
					       .n_least = 2};
		rest += strspn(rest, DIGITS);
	}
	if (!number)
		return (struct series){0};
	/* Other numbers may tell tenants apart, so a pattern only stands for many indices. */
	return (struct series){mem_printf("%.*s*", (int)(number - name) + 1, name), .n_least = 10};
}

/* Returns an object whose keys are these indices in their order, but each data stream only once. */
static json_t *join_streams(const red_indices_names *names)
{
	json_t *joined = json_object();

	vec_for (index, names) {
		mem_auto char *name = red_indices_stream_of(*index);

		json_set_new(joined, name, json_true());
	}
	return joined;
}

/* Lists these indices in their order, but each data stream and each series only once. */
static plan_texts join_series(const red_indices_names *names)
{
	json_auto_t *distinct = join_streams(names), *counts = json_object(), *seen = json_object();
	plan_texts joined = {0};
	const char *name;
	json_t *unused;

	json_object_foreach (distinct, name, unused) {
		mem_auto char *pattern = series_of(name).pattern;

		if (pattern)
			json_set_new(
				counts, pattern,
				json_integer(json_integer_value(json_object_get(counts, pattern)) +
					     1));
	}
	json_object_foreach (distinct, name, unused) {
		struct series series = series_of(name);
		mem_auto char *pattern = series.pattern;

		if (!pattern ||
		    (size_t)json_integer_value(json_object_get(counts, pattern)) < series.n_least) {
			vec_push(&joined, mem_strdup(name));
		} else if (!json_object_get(seen, pattern)) {
			json_set_new(seen, pattern, json_true());
			vec_push(&joined, mem_strdup(pattern));
		}
	}
	return joined;
}

/* ---- messages -------------------------------------------------------------------------------- */

bool red_indices_add_names(struct str *text, const red_indices_names *names, size_t n_most)
{
	plan_texts joined = join_series(names);
	bool is_plural = joined.n != 1 || str_ends(joined.v[0], "*");

	str_add(text, is_plural ? "indices " : "index ");
	str_add_list(text, (const char *const *)joined.v, joined.n, n_most);
	plan_texts_done(&joined);
	return is_plural;
}

static void add_items(struct str *items, const plan_texts *patterns)
{
	vec_for (pattern, patterns) {
		str_add(items, items->n ? ", " : "");
		plan_add_text(items, *pattern, false);
	}
}

static void add_key(struct str *text, const char *items, enum red_indices_form form)
{
	if (form != RED_INDICES_AS_OPTION) {
		str_addf(text, KEY ": [%s]", items);
		return;
	}

	mem_auto char *set = mem_printf(KEY "=[%s]", items);

	str_add(text, "--set ");
	str_add_quoted(text, set, strlen(set));
}

void red_indices_add_setting(struct str *text, const struct plan *plan,
			     const red_indices_names *names, enum red_indices_form form)
{
	plan_texts joined = join_series(names);
	str_auto struct str items = STR_INIT;

	add_items(&items, &plan->may_turn_red);
	add_items(&items, &joined);
	if (form == RED_INDICES_IN_BRIEF && items.n > MAX_BRIEF_BYTES) {
		str_add(text, "the " KEY " that 'rejoin check --connect' prints");
	} else if (plan->may_turn_red.n + joined.n > PLAN_MAX_ITEMS) {
		str_add(text, "patterns of your own, or for all indices with ");
		add_key(text, "\"*\"", form);
	} else {
		add_key(text, items.s, form);
	}
	plan_texts_done(&joined);
}
