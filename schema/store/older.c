/* Derives changes of master and metrics again, for a format whose own cannot be used. */
#include "schema/derive/derive.h"
#include "schema/store/impl.h"
#include "schema/track/snapshot.h"

struct reading {
	struct store *store;
	struct trial_rows rows;
	VEC(struct snapshot *) views; /* of the trial's samples; each has its id */
};

/* Consecutive samples mostly show the same states, so the newest views are searched first. */
static const struct snapshot *find_view(struct reading *r, int64_t id, struct err *err)
{
	for (size_t i = r->views.n; i > 0; i--)
		if (r->views.v[i - 1]->id == id)
			return r->views.v[i - 1];
	store_for (row, r->store, SQL_SNAPSHOT_BODY, err, STORE_INT(id)) {
		size_t n;
		const char *body = store_text_bytes(row, 0, &n);
		struct snapshot *view = body ? snapshot_parse_stored(body, n) : NULL;

		if (!view)
			return NULL;
		view->id = id;
		vec_push(&r->views, view);
		return view;
	}
	return NULL;
}

static void read_sample(struct reading *r, const struct store_row *row, struct err *err)
{
	struct sample_row s = {.done_us = store_int(row, TRIAL_SAMPLES_DONE_US),
			       .late_us = store_int(row, TRIAL_SAMPLES_LATE_US),
			       .took_us = store_int(row, TRIAL_SAMPLES_TOOK_US),
			       .outcome = (uint8_t)store_int(row, TRIAL_SAMPLES_OUTCOME),
			       .node = (uint8_t)store_int(row, TRIAL_SAMPLES_NODE)};

	if (s.outcome == SAMPLE_OK)
		s.view = find_view(r, store_int(row, TRIAL_SAMPLES_SNAPSHOT_ID), err);
	r->rows.is_invalid |= s.node >= r->rows.n_nodes || !trial_can_last(s.late_us) ||
			      !trial_can_last(s.took_us) ||
			      (s.outcome == SAMPLE_OK) != (s.view != NULL);
	vec_push(&r->rows.samples, s);
}

static void derive_trial(struct reading *r, int64_t trial_id, struct err *err)
{
	struct derived derived;

	store_read_trial(r->store, trial_id, &r->rows, err);
	store_for (row, r->store, SQL_TRIAL_SAMPLES, err, STORE_INT(trial_id))
		read_sample(r, row, err);
	if (err->code || r->rows.is_invalid)
		return;
	derive(&r->rows, &derived);
	store_add_derived(r->store, &r->rows, &derived, err);
	derived_done(&derived);
}

int store_derive_again(struct store *store, struct err *err)
{
	struct reading r = {.store = store};

	store_for (row, store, SQL_TRIALS, err) {
		derive_trial(&r, store_int(row, 0), err);
		vec_for (view, &r.views)
			snapshot_free(*view);
		r.views.n = 0;
		vec_done(&r.rows.samples);
		trial_rows_done(&r.rows);
	}
	vec_done(&r.views);
	return err->code;
}
