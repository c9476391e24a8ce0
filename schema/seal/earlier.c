/* Keeps the heads that a study had before it went on, and computes them again: see schema/SEAL.md.
 */
#include "lib/keep.h"
#include "schema/seal/seal.h"
#include "schema/store/impl.h"
#include <stdlib.h>
#include <string.h>

int seal_keep_head(struct store *store, int64_t study_id, struct err *err)
{
	return STORE_RUN(store, SQL_EARLIER_KEEP, NULL, err, STORE_INT(study_id));
}

/* Returns false unless hex, which may be NULL, has exactly n bytes. */
static bool parse_hex(const char *hex, unsigned char *ret_bytes, size_t n)
{
	if (!hex || strlen(hex) != 2 * n || strspn(hex, "0123456789abcdef") != 2 * n)
		return false;
	for (size_t i = 0; i < n; i++) {
		const char digits[] = {hex[2 * i], hex[2 * i + 1], 0};

		ret_bytes[i] = (unsigned char)strtoul(digits, NULL, 16);
	}
	return true;
}

static void read_signature(const struct store_row *row, struct seal_earlier *earlier)
{
	unsigned char signature[SIGN_SIZE], text[SEAL_SIGNED_SIZE];

	if (!parse_hex(store_text(row, EARLIER_HEADS_PUBLIC_KEY), earlier->key, SIGN_PUBLIC_SIZE) ||
	    !parse_hex(store_text(row, EARLIER_HEADS_SIGNATURE), signature, SIGN_SIZE))
		return;
	seal_signed_text(earlier->head, text);
	earlier->is_signed = sign_holds(earlier->key, text, sizeof text, signature);
}

/* Returns false if the incident gives no head. */
static bool compute_head(struct seal_study *study, const struct store_row *row,
			 const unsigned char first_chain[HASH_SIZE],
			 struct seal_earlier *ret_earlier)
{
	unsigned char study_hash[HASH_SIZE];
	struct err malformed = ERR_INIT;
	size_t n_bytes;
	const unsigned char *chain = store_blob(row, EARLIER_HEADS_CHAIN, &n_bytes);

	if (!store_is_int(row, EARLIER_HEADS_N_TRIALS))
		return false;
	*ret_earlier = (struct seal_earlier){
		.n_trials = store_exact_int(row, EARLIER_HEADS_N_TRIALS),
		.detail = keep_copy(store_long_text(row, EARLIER_HEADS_DETAIL))};
	if (!ret_earlier->n_trials)
		chain = first_chain;
	else if (n_bytes != HASH_SIZE)
		return false;
	if (seal_hash_earlier_study(study, ret_earlier->detail, study_hash, &malformed))
		return false;
	seal_head(chain, study_hash, ret_earlier->n_trials,
		  store_exact_int(row, EARLIER_HEADS_CLOSED_UTC_US), ret_earlier->head);
	read_signature(row, ret_earlier);
	return true;
}

int seal_list_earlier(struct store *store, int64_t study_id, seal_earliers *ret_earliers,
		      struct err *err)
{
	unsigned char first_chain[HASH_SIZE] = {0};
	struct seal_study *study = NULL;

	store_for (row, store, SQL_UUID_OF_STUDY, err, STORE_INT(study_id))
		seal_begin(store_text(row, 0), first_chain);
	seal_study_open(store, study_id, &study, err);
	store_for (row, store, SQL_EARLIER_HEADS, err, STORE_INT(study_id)) {
		struct seal_earlier earlier;

		if (compute_head(study, row, first_chain, &earlier))
			vec_push(ret_earliers, earlier);
	}
	seal_study_free(study);
	return err->code;
}
