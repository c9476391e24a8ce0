#include "collector/probe/alert_list.h"
#include "lib/crypto/hash.h"
#include "lib/format/json.h"
#include "lib/format/secret.h"
#include "lib/format/text.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

enum { MAX_TEXT_BYTES = 256, MAX_TOTAL_BYTES = 4096, N_DIGEST_DIGITS = 16 };

struct cleaner {
	struct str whole; /* every name and value, masked but uncut, each with its NUL */
	bool has_lost;
};

static void clean_text(struct cleaner *cleaner, const char *text, struct str *ret_clean)
{
	str_auto struct str masked = STR_INIT;

	/* Mask first: the half of a secret that a cut leaves would not be recognized. */
	str_add(&masked, text);
	secret_mask_log(&masked);
	str_add_n(&cleaner->whole, masked.s, masked.n + 1);
	str_clear(ret_clean);
	str_add(ret_clean, "");
	text_clean_line(masked.s, masked.n, MAX_TEXT_BYTES, ret_clean);
	if (strcmp(ret_clean->s, masked.s) != 0)
		cleaner->has_lost = true;
}

static void add_digest(const struct cleaner *cleaner, json_t *object)
{
	char hex[HASH_HEX_SIZE];

	hash_sha256_hex(cleaner->whole.s, cleaner->whole.n, hex);
	json_set_new(object, "__digest__", json_from_bytes(hex, N_DIGEST_DIGITS));
}

static int compare_names(const void *a, const void *b)
{
	const struct alert_label *first = a, *second = b;

	return strcmp(first->name, second->name);
}

void alert_text_make(struct alert_label *labels, size_t n, struct str *ret_name,
		     struct str *ret_labels)
{
	str_auto struct str name = STR_INIT, value = STR_INIT;
	struct cleaner cleaner = {0};
	json_t *object = json_object();
	mem_auto char *json = NULL;
	size_t n_bytes = 0;

	if (n)
		qsort(labels, n, sizeof *labels, compare_names);
	str_clear(ret_name);
	for (size_t i = 0; i < n; i++) {
		bool is_alert_name = strcmp(labels[i].name, ALERT_NAME_LABEL) == 0;

		clean_text(&cleaner, labels[i].name, &name);
		clean_text(&cleaner, labels[i].value, &value);
		n_bytes += name.n + value.n;
		if (is_alert_name && !ret_name->n)
			str_add(ret_name, value.s);
		if (is_alert_name || n_bytes <= MAX_TOTAL_BYTES)
			json_set_new(object, name.s, json_from_text(value.s));
		else
			cleaner.has_lost = true;
	}
	if (cleaner.has_lost)
		add_digest(&cleaner, object);
	if (!ret_name->n)
		str_add(ret_name, "(no name)");
	json = json_compact(object);
	str_clear(ret_labels);
	str_add(ret_labels, json);
	str_done(&cleaner.whole);
}
