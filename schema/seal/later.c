/* Seals that are made after the run that recorded a study. Each leaves an incident, which the new
 * head covers, so nobody can remove it without breaking that seal, too. */
#include "lib/clock.h"
#include "schema/seal/seal.h"
#include "schema/store/impl.h"
#include "schema/verify/precheck.h"
#include "schema/verify/verify.h"
#include <inttypes.h>

void seal_name_verb(struct store *store, const char *verb)
{
	store->later.verb = verb;
}

/* Adds "by heal on 2027-01-31 12:00:00 UTC". */
static void add_verb_and_time(const struct store *store, struct str *text)
{
	char now[32];

	str_addf(text, "by %s on %s UTC", store->later.verb ? store->later.verb : "heal",
		 clock_second_text(clock_anchor_read().utc_us, now));
}

/* ---- opening ---- */

/* Checks all that is lost with the head. The trials keep their own seals, so they can wait until
 * the nodes are back. A study that cannot be checked counts as changed. */
static bool head_holds(struct store *store, int64_t study_id)
{
	const struct verify_options options = {
		.depth = VERIFY_HEADS, .study_id = study_id, .allows_open = true};
	struct err err = ERR_INIT;
	struct verify v;
	bool holds = !verify_run(store, &options, &v, &err) && !verify_first_change(&v);

	verify_done(&v);
	return holds;
}

int seal_open_session_again(struct store *store, int64_t session_id, bool *ret_was_signed,
			    struct err *err)
{
	str_auto struct str detail = STR_INIT;
	int64_t study_id = 0;

	*ret_was_signed = false;
	if (store_query_int(store, SQL_SEAL_STUDY_OF_SESSION, &STORE_INT(session_id), 1, &study_id,
			    err))
		return err->code;
	if (!head_holds(store, study_id)) {
		store->later.found_change = true;
		return 0;
	}
	store_for (row, store, SQL_SEAL_HEAD, err, STORE_INT(study_id)) {
		char hex[HASH_HEX_SIZE];
		size_t n_bytes; /* HASH_SIZE, since the head holds */

		hash_hex(store_blob(row, SEAL_HEAD_HEAD, &n_bytes), hex);
		str_add(&detail, "opened ");
		add_verb_and_time(store, &detail);
		str_addf(&detail, " to restore the cluster; the audit hash before was %s", hex);
		*ret_was_signed = !store_is_null(row, SEAL_HEAD_PUBLIC_KEY);
		if (*ret_was_signed)
			str_add(&detail, ", and its signature does not carry over");
	}
	if (err->code || !detail.n)
		return err->code;
	if (seal_keep_head(store, study_id, err) ||
	    store_add_incident(store, study_id, 0, INCIDENT_SEAL_REOPENED, 1, detail.s, TRACK_NEVER,
			       err) ||
	    seal_open_again(store, study_id, err))
		return err->code;
	vec_push(&store->later.reopened, study_id);
	return 0;
}

/* ---- closing ---- */

static bool was_reopened(const struct store *store, int64_t study_id)
{
	vec_for (id, &store->later.reopened)
		if (*id == study_id)
			return true;
	return false;
}

static void add_unsealed_parts(const struct verify_open_study *study, struct str *text)
{
	if (study->has_interim_seal) {
		if (study->n_unsealed == 1)
			str_add(text, "the last trial or ");
		else if (study->n_unsealed)
			str_addf(text, "the last %" PRId64 " trials or ", study->n_unsealed);
		str_add(text, "the end of the interrupted run");
		return;
	}
	/* report.sql and every released audit.py parse these words. */
	str_add(text, "its study record, plan and settings");
	if (study->n_unsealed)
		str_addf(text, ", nor %" PRId64 " of its %" PRId64 " trials", study->n_unsealed,
			 study->n_trials);
}

static int add_later_incident(struct store *store, const struct verify_open_study *study,
			      struct err *err)
{
	str_auto struct str detail = STR_INIT;
	mem_auto char *head_before = NULL;

	store_for (row, store, SQL_SEAL_HEAD_BEFORE, err, STORE_INT(study->study_id))
		head_before = mem_strdup(store_text(row, 0));
	str_add(&detail, "sealed later, ");
	add_verb_and_time(store, &detail);
	str_add(&detail, "; until then, no seal covered ");
	add_unsealed_parts(study, &detail);
	if (head_before)
		str_addf(&detail, "; the audit hash before its last run was %s", head_before);
	if (err->code)
		return err->code;
	return store_add_incident(store, study->study_id, 0, INCIDENT_SEALED_LATER, 1, detail.s,
				  TRACK_NEVER, err);
}

/* The incident and the head are written together, or not at all. */
static int close_study(struct store *store, const struct verify_open_study *study, struct err *err)
{
	bool is_late = !was_reopened(store, study->study_id);

	if (store_begin(store, err))
		return err->code;
	if (is_late)
		add_later_incident(store, study, err);
	if (!err->code)
		seal_close_within(store, study->study_id, NULL, NULL, err);
	return store_end_transaction(store, err);
}

int seal_close_all(struct store *store, struct err *err)
{
	struct verify v = {0};
	int64_t n_to_close = 0;

	if (store_query_int(store, SQL_SEAL_N_TO_CLOSE, NULL, 0, &n_to_close, err))
		return err->code;
	if (!n_to_close && !store->later.found_change)
		return 0;
	precheck_check(store, PRECHECK_SEAL, &v, err);
	for (size_t i = 0; i < v.open_studies.n && !err->code; i++)
		if (!v.open_studies.v[i].has_unended_session)
			close_study(store, &v.open_studies.v[i], err);
	store->later.found_change = false;
	verify_done(&v);
	return err->code;
}
