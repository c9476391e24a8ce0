/* Compares what the caller has noted, heads, links of sign-offs and keys, with all that a study
 * has been. A value is genuine only if it was computed again from the rows. That the recording
 * names it proves nothing, because a forger can write the same. */
#include "lib/format/text.h"
#include "lib/keep.h"
#include "schema/sql.h"
#include "schema/verify/verify.h"
#include <inttypes.h>
#include <string.h>

struct noting {
	struct verify *v;
	struct verify_history *history;
	seal_earliers heads; /* the oldest first; the present one is the last, and has no detail */
	bool is_head_noted, is_link_noted; /* the present head; the last link, if it covers that */
};

static bool is_value(const char *hex, const unsigned char value[HASH_SIZE])
{
	char value_hex[HASH_HEX_SIZE];

	hash_hex(value, value_hex);
	return strcmp(hex, value_hex) == 0;
}

/* Returns NULL if the rows do not give this head. */
static const struct seal_earlier *find_head(const struct noting *n,
					    const unsigned char value[HASH_SIZE])
{
	/* Begin with the present head, so that no incident can stand in for it. */
	for (size_t i = n->heads.n; i-- > 0;)
		if (memcmp(n->heads.v[i].head, value, HASH_SIZE) == 0)
			return &n->heads.v[i];
	return NULL;
}

/* ---- what a genuine value covers, and what came later ---- */

static void add_count(struct str *list, int64_t count, const char *what)
{
	if (count > 0)
		str_addf(list, "%s%" PRId64 " %s%s", list->n ? ", " : "", count, what,
			 count == 1 ? "" : "s");
}

static void add_growth(const struct noting *n, const char *detail, struct str *list,
		       struct err *err)
{
	struct store *store = n->v->store;
	int64_t study_id = n->history->study_id, n_settings = 0;

	store_for (row, store, SQL_EARLIER_SETTING, err, STORE_INT(study_id), STORE_TEXT(detail))
		n_settings++;
	store_for (row, store, SQL_EARLIER_GROWTH, err, STORE_INT(study_id), STORE_TEXT(detail),
		   STORE_INT(n_settings))
		add_count(list, store_int(row, EARLIER_GROWTH_N),
			  store_text(row, EARLIER_GROWTH_WHAT));
	str_add(list, list->n ? ", " : "");
	if (n->history->head)
		str_add(list, "a new audit hash");
	else
		str_add(list, "no new hash yet (the drill is still running, or 'rejoin heal' must "
			      "seal it)");
}

static void tell_changes(const struct noting *n, const char *detail, struct err *err)
{
	store_for (row, n->v->store, SQL_EARLIER_CHANGES, err, STORE_INT(n->history->study_id),
		   STORE_TEXT(detail)) {
		mem_auto char *line = mem_printf(
			"%s was %s, and is now %s", store_text(row, EARLIER_CHANGES_WHAT),
			store_text(row, EARLIER_CHANGES_WAS), store_text(row, EARLIER_CHANGES_NOW));
		mem_auto char *clean = text_clean(line);

		str_addf(&n->v->noted, "came later  %s\n", clean);
	}
}

static size_t count_sign_offs_since(const struct noting *n, const struct seal_earlier *head)
{
	size_t count = 0;

	vec_for (sign_off, &n->history->sign_offs) {
		const struct seal_earlier *its_head = find_head(n, sign_off->head);

		count += its_head && its_head >= head;
	}
	return count;
}

/* subject covers head, and the first n_covered sign-offs. */
static void tell_genuine(const struct noting *n, const char *subject,
			 const struct seal_earlier *head, size_t n_covered, struct err *err)
{
	str_auto struct str covered = STR_INIT, later = STR_INIT;
	size_t n_later =
		n_covered ? n->history->sign_offs.n - n_covered : count_sign_offs_since(n, head);

	str_add(&covered, "its record");
	add_count(&covered, head->n_trials, "trial");
	add_count(&covered, (int64_t)n_covered, "sign-off");
	add_count(&later, (int64_t)n_later, "sign-off");
	if (head->detail)
		add_growth(n, head->detail, &later, err);
	str_addf(&n->v->noted, "genuine     %s\ncovers      drill %s: %s\ncame later  %s\n",
		 subject, n->history->name, covered.s, later.n ? later.s : "nothing");
	if (head->detail)
		tell_changes(n, head->detail, err);
}

static void tell_unproved(struct verify *v, const char *hex)
{
	v->n_unproved++;
	str_addf(&v->noted,
		 "not proved  %s\n"
		 "            The recording lists this as an earlier hash, but lacks the data to "
		 "recompute it.\n"
		 "            That is normal if the drill was continued by a version before 1.5.0, "
		 "or converted by merge. Verify a copy from that time.\n",
		 hex);
}

/* ---- values ---- */

static bool is_only_named(const struct verify *v, const char *hex, struct err *err)
{
	int64_t is_named = 0;

	store_query_int(v->store, SQL_EARLIER_IS_ONLY_NAMED, &STORE_TEXT(hex), 1, &is_named, err);
	return is_named;
}

static void count_earlier(const struct noting *n)
{
	n->v->n_earlier++;
	n->history->is_noted_earlier = true;
}

/* Returns true if hex is a head of the study. */
static bool take_head(struct noting *n, const char *hex, struct err *err)
{
	for (size_t i = n->heads.n; i-- > 0;) {
		const struct seal_earlier *head = &n->heads.v[i];

		if (!is_value(hex, head->head))
			continue;
		tell_genuine(n, hex, head, 0, err);
		if (head->detail)
			count_earlier(n);
		else
			n->is_head_noted = true;
		return true;
	}
	return false;
}

/* Returns true if hex is the link of a sign-off. A link covers the rows only through its head. */
static bool take_link(struct noting *n, const char *hex, struct err *err)
{
	for (size_t i = 0; i < n->history->sign_offs.n; i++) {
		const struct verify_sign_off *sign_off = &n->history->sign_offs.v[i];
		const struct seal_earlier *head = find_head(n, sign_off->head);
		char head_hex[HASH_HEX_SIZE];

		if (!is_value(hex, sign_off->link) && !is_value(hex, sign_off->link_0_1_0))
			continue;
		if (!head || !is_value(hex, sign_off->link)) {
			hash_hex(sign_off->head, head_hex);
			if (!is_only_named(n->v, head_hex, err))
				return false;
			tell_unproved(n->v, hex);
			return true;
		}
		tell_genuine(n, hex, head, i + 1, err);
		if (head->detail || i + 1 < n->history->sign_offs.n)
			count_earlier(n);
		else
			n->is_head_noted = n->is_link_noted = true;
		return true;
	}
	return false;
}

const struct sign_public *verify_find_key(const struct verify *v,
					  const unsigned char bytes[SIGN_PUBLIC_SIZE])
{
	vec_for (key, &v->options->keys)
		if (memcmp(key->bytes, bytes, SIGN_PUBLIC_SIZE) == 0)
			return key;
	return NULL;
}

static void take_earlier_signature(const struct noting *n, struct err *err)
{
	for (size_t i = n->heads.n; i-- > 0;) {
		const struct seal_earlier *head = &n->heads.v[i];
		const struct sign_public *key = verify_find_key(n->v, head->key);
		const char *subject = "your key's signature of an earlier hash";

		if (!head->is_signed || !key)
			continue;
		if (n->v->options->keys.n > 1)
			subject = textf("%s (%s)", subject, key->name);
		tell_genuine(n, subject, head, 0, err);
		n->history->is_signed_earlier = true;
		n->v->n_signed_earlier++;
		return;
	}
}

int verify_noted(struct verify *v, struct verify_history *history, struct err *err)
{
	const struct verify_options *options = v->options;
	bool lacks_key = options->keys.n && !history->key;
	struct noting n = {.v = v, .history = history};

	if (!options->n_heads && !lacks_key)
		return err->code;
	seal_list_earlier(v->store, history->study_id, &n.heads, err);
	if (history->head) {
		struct seal_earlier present = {.n_trials = history->n_trials};

		memcpy(present.head, history->head, HASH_SIZE);
		vec_push(&n.heads, present);
	}
	for (size_t i = 0; i < options->n_heads; i++)
		if (take_head(&n, options->heads[i], err) || take_link(&n, options->heads[i], err))
			v->heads_found[i] = true;
	if (lacks_key)
		take_earlier_signature(&n, err);
	v->n_by_head += n.is_head_noted;
	v->n_by_link += n.is_link_noted;
	v->n_by_earlier += history->is_noted_earlier && !n.is_head_noted;
	vec_done(&n.heads);
	return err->code;
}

int verify_noted_rest(struct verify *v, struct err *err)
{
	for (size_t i = 0; i < v->options->n_heads; i++) {
		const char *hex = v->options->heads[i];

		if (v->heads_found[i])
			continue;
		if (is_only_named(v, hex, err))
			tell_unproved(v, hex);
		else
			verify_fail(
				v, VERIFY_SEAL,
				"the hash %s does not match any drill or sign-off; either it is "
				"not this drill's hash, or the drill or a sign-off was changed",
				hex);
	}
	return err->code;
}
