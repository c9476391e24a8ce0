/* The interim seal, which stands in for the head while a study is open: see schema/SEAL.md. */
#include "schema/seal/seal.h"
#include "schema/store/impl.h"
#include <string.h>

#define FIRST_FORMAT_WITH_INTERIM_SEAL 10300

static int compute_hash(struct store *store, int64_t study_id, unsigned char ret_hash[HASH_SIZE],
			struct err *err)
{
	struct seal_study *study = NULL;

	if (!seal_study_open(store, study_id, &study, err))
		seal_hash_open_study(study, ret_hash, err);
	seal_study_free(study);
	return err->code;
}

int seal_interim_check(struct store *store, int64_t study_id, enum seal_interim *ret_state,
		       struct err *err)
{
	*ret_state = SEAL_INTERIM_NONE;
	store_for (row, store, SQL_SEAL_INTERIM, err, STORE_INT(study_id)) {
		int64_t n_incidents = store_int(row, SEAL_INTERIM_N_INCIDENTS);
		unsigned char hash[HASH_SIZE];
		size_t n_bytes;
		const void *stored = store_blob(row, SEAL_INTERIM_HASH, &n_bytes);

		*ret_state = SEAL_INTERIM_BROKEN;
		if (n_incidents < 0 || n_incidents > store_int(row, SEAL_INTERIM_N_PRESENT))
			continue;
		if (n_bytes != HASH_SIZE || compute_hash(store, study_id, hash, err))
			continue;
		if (memcmp(stored, hash, HASH_SIZE) == 0)
			*ret_state = SEAL_INTERIM_HOLDS;
	}
	return err->code;
}

int seal_interim_require(struct store *store, int64_t study_id, struct err *err)
{
	enum seal_interim state;

	if (!seal_interim_check(store, study_id, &state, err) && state == SEAL_INTERIM_BROKEN)
		err_set(err, ERR_ENV,
			"%s: another program changed the drill while it was being recorded, so it "
			"is not sealed",
			store->path);
	return err->code;
}

static int put_row(struct store *store, int64_t study_id, const unsigned char hash[HASH_SIZE],
		   struct err *err)
{
	if (STORE_RUN(store, SQL_SEAL_INTERIM_REMOVE, NULL, err, STORE_INT(study_id)))
		return err->code;
	return STORE_RUN(store, SQL_SEAL_INTERIM_ADD, NULL, err, STORE_INT(study_id),
			 STORE_BLOB(hash, HASH_SIZE));
}

int seal_interim_renew(struct store *store, int64_t study_id, struct err *err)
{
	unsigned char hash[HASH_SIZE] = {0};

	if (store->format->number < FIRST_FORMAT_WITH_INTERIM_SEAL)
		return err->code;
	/* The row says how many incidents are hashed, so it is written before its hash is known. */
	if (put_row(store, study_id, hash, err) || compute_hash(store, study_id, hash, err))
		return err->code;
	return put_row(store, study_id, hash, err);
}
