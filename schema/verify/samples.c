/* Checks samples, and loads snapshots as the samples refer to them. */
#include "lib/mem.h"
#include "schema/sql.h"
#include "schema/verify/verify.h"
#include <inttypes.h>
#include <string.h>

static bool same_text(const struct store_row *row, int column, const char *wanted)
{
	size_t n;
	const char *text = store_text_bytes(row, column, &n);

	return text && wanted ? n == strlen(wanted) && memcmp(text, wanted, n) == 0
			      : text == wanted;
}

static bool same_int(const struct store_row *row, int column, int64_t value)
{
	return value < 0 ? store_is_null(row, column)
			 : !store_is_null(row, column) && store_int(row, column) == value;
}

/* True if the digest and the other columns match the body. */
static bool is_of_its_body(const struct store_row *row, const struct snapshot *s)
{
	size_t n_stored;
	const char *stored = store_text_bytes(row, VERIFY_SNAPSHOT_BODY, &n_stored);
	char digest[HASH_HEX_SIZE];

	hash_sha256_hex(stored, n_stored, digest);
	return same_text(row, VERIFY_SNAPSHOT_DIGEST, digest) &&
	       same_text(row, VERIFY_SNAPSHOT_CLUSTER_UUID, s->cluster_uuid) &&
	       same_text(row, VERIFY_SNAPSHOT_MASTER_ID, s->master_id) &&
	       same_text(row, VERIFY_SNAPSHOT_MASTER_NAME, snapshot_master_name(s)) &&
	       same_int(row, VERIFY_SNAPSHOT_TERM, s->term) &&
	       same_int(row, VERIFY_SNAPSHOT_VERSION, s->version) &&
	       same_text(row, VERIFY_SNAPSHOT_STATE_UUID, s->state_uuid) &&
	       same_int(row, VERIFY_SNAPSHOT_N_MEMBERS, (int64_t)snapshot_n_listed(s));
}

/* A snapshot can be loaded several times. It is compared with its body only the first time. */
static void load_view(struct verify *v, struct verify_view *view, const struct store_row *row,
		      struct err *err)
{
	size_t n_body;
	const char *body = store_text_bytes(row, VERIFY_SNAPSHOT_BODY, &n_body);
	mem_auto char *whole = store_expand_body(v->store, body, err);

	if (err->code)
		return;
	if (whole)
		view->view = snapshot_parse_stored(whole, strlen(whole));
	else
		view->view = body ? snapshot_parse_stored(body, n_body) : NULL;
	if (!view->is_known && (!view->view || !is_of_its_body(row, view->view))) {
		view->is_wrong = true;
		verify_fail(v, VERIFY_STRUCTURE,
			    "snapshot %" PRId64 ": the digest or the columns do not match the body",
			    store_int(row, VERIFY_SNAPSHOT_SNAPSHOT_ID));
	}
}

/* *ret_view is NULL if the snapshot does not exist or cannot be parsed. */
static int find_view(struct verify *v, int64_t id, const struct snapshot **ret_view,
		     struct err *err)
{
	struct verify_view *view;

	*ret_view = NULL;
	if (id < 1 || id > v->last_snapshot)
		return 0;
	while (v->views.n <= (size_t)id)
		vec_push(&v->views, (struct verify_view){0});
	view = &v->views.v[id];
	if (!view->view && !view->is_none) {
		store_for (row, v->store, SQL_VERIFY_SNAPSHOT, err, STORE_INT(id))
			load_view(v, view, row, err);
		if (err->code)
			return err->code;
		view->is_known = true;
		view->is_none = !view->view;
		if (view->view)
			vec_push(&v->held, id);
	}
	view->trial = v->n_trials;
	*ret_view = view->view;
	return 0;
}

/* True if the node or outcome is unknown, or a duration is impossible in a trial. */
static bool is_invalid_sample(const struct trial_rows *rows, const struct seal_sample *s)
{
	return s->is_invalid || (size_t)s->node >= rows->n_nodes || s->outcome < SAMPLE_OK ||
	       s->outcome > SAMPLE_TIMEOUT || !trial_can_last(s->late_us) ||
	       !trial_can_last(s->took_us);
}

int verify_sample(struct verify *v, const struct seal_sample *s, struct trial_rows *rows,
		  struct err *err)
{
	struct sample_row sample = {.done_us = s->done_us,
				    .late_us = s->late_us,
				    .took_us = s->took_us,
				    .node = (uint8_t)s->node,
				    .outcome = (uint8_t)s->outcome};

	v->n_samples++;
	if (s->snapshot_id && find_view(v, s->snapshot_id, &sample.view, err))
		return err->code;
	if (is_invalid_sample(rows, s) || (sample.outcome == SAMPLE_OK) != (sample.view != NULL))
		rows->is_invalid = true;
	vec_push(&rows->samples, sample);
	return 0;
}

void verify_views_trial_done(struct verify *v)
{
	size_t n = 0;

	for (size_t i = 0; i < v->held.n; i++) {
		struct verify_view *view = &v->views.v[v->held.v[i]];

		/* keep it, as the next trial begins in the state in which this one ended */
		if (view->trial + 1 >= v->n_trials) {
			v->held.v[n++] = v->held.v[i];
			continue;
		}
		snapshot_free(view->view);
		view->view = NULL;
	}
	v->held.n = n;
}

int verify_views_used(struct verify *v, struct err *err)
{
	store_for (row, v->store, SQL_VERIFY_SNAPSHOT_IDS, err) {
		int64_t id = store_int(row, 0);

		if (id < 1 || id > v->last_snapshot)
			verify_fail(v, VERIFY_STRUCTURE, "snapshot %" PRId64 " cannot be", id);
		else if ((size_t)id >= v->views.n || !v->views.v[id].is_known)
			verify_fail(v, VERIFY_STRUCTURE,
				    "snapshot %" PRId64 " is not referenced by any sample", id);
	}
	return err->code;
}

int verify_views_all(struct verify *v, struct err *err)
{
	store_for (id, v->store, SQL_VERIFY_SNAPSHOT_IDS, err) {
		struct verify_view view = {0};

		store_for (row, v->store, SQL_VERIFY_SNAPSHOT, err, STORE_INT(store_int(id, 0)))
			load_view(v, &view, row, err);
		snapshot_free(view.view);
	}
	return err->code;
}
