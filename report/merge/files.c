#include "report/merge/files.h"
#include "report/out/column.h"
#include "report/out/interrupt.h"
#include "schema/sql.h"
#include "schema/store/copy.h"
#include <string.h>

/* ---- choosing studies ---- */

static int list_studies(struct merging *m, const char *const *path, struct err *err)
{
	struct store *store;

	if (interrupt_check(err) || interrupt_open(*path, STORE_READ_TABLES, &store, err))
		return err->code;
	store_for (row, store, SQL_MERGE_STUDIES, err)
		vec_push(
			&m->studies,
			(struct merge_study){.path = path,
					     .id = store_int(row, MERGE_STUDIES_STUDY_ID),
					     .uuid = keep_copy(store_text(row, MERGE_STUDIES_UUID)),
					     .name = text_column(row, MERGE_STUDIES_NAME),
					     .n_trials = store_int(row, MERGE_STUDIES_N_TRIALS),
					     .is_converted = store_is_converted(store)});
	if (!err->code && m->on_open)
		m->on_open(m->arg, store);
	store_close(store, err);
	return err->code;
}

static int by_uuid(const void *a, const void *b)
{
	const struct merge_study *x = a, *y = b;
	int r = strcmp(x->uuid, y->uuid);

	return r ? r : (x->path > y->path) - (x->path < y->path);
}

/* The studies at i and i + 1 are copies of the same study. */
static bool is_pair(const struct merging *m, size_t i)
{
	return i + 1 < m->studies.n && strcmp(m->studies.v[i].uuid, m->studies.v[i + 1].uuid) == 0;
}

/* Loads what is needed to choose between copies, and to seal a study anew. */
static int load_copies(struct merging *m, const char *const *path, struct err *err)
{
	struct store *store = NULL;

	for (size_t i = 0; i < m->studies.n && !err->code; i++) {
		struct merge_study *study = &m->studies.v[i];

		if (study->path != path ||
		    !(study->is_converted || is_pair(m, i) || (i && is_pair(m, i - 1))))
			continue;
		if (!store && interrupt_open(*path, STORE_READ_TABLES, &store, err))
			break;
		if (!merge_study_load(study, store, err) && study->is_converted && !study->holds)
			err_set(err, ERR_ENV,
				"%s: the seal of drill '%s' is broken; run rejoin verify for "
				"details",
				*path, study->name);
	}
	store_close(store, err);
	return err->code;
}

int merge_choose(struct merging *m, struct err *err)
{
	vec_for (path, &m->paths)
		if (list_studies(m, path, err))
			return err->code;
	vec_sort(&m->studies, by_uuid);
	vec_for (path, &m->paths)
		if (interrupt_check(err) || load_copies(m, path, err))
			return err->code;
	for (size_t i = 0; i < m->studies.n && !err->code; i++) {
		struct merge_study *kept = &m->studies.v[i];

		while (is_pair(m, i) && !err->code) {
			struct str note = STR_INIT;
			bool is_loss = false;

			merge_study_choose(&kept, &m->studies.v[++i], &note, &is_loss, err);
			if (is_loss)
				vec_push(&m->warnings, str_take(&note));
			else
				vec_push(&m->notes, str_take(&note));
		}
		kept->taken = true;
	}
	return err->code;
}

bool merge_takes_from(const struct merging *m, const char *const *path)
{
	vec_for (study, &m->studies)
		if (study->path == path && study->taken)
			return true;
	return false;
}

/* ---- the new recording ---- */

static int copy_file(struct merging *m, const char *const *path, struct err *err)
{
	vec_auto VEC(int64_t) ids = {0};
	bool is_converted = false;

	vec_for (study, &m->studies)
		if (study->path == path && study->taken) {
			is_converted = study->is_converted;
			vec_push(&ids, study->id);
			m->n_studies++;
			m->n_trials += study->n_trials;
		}
	vec_sort(&ids, vec_compare_int64);
	/* A study that is left out must leave no gap in the row numbers, so each run of neighbours
	 * is copied by itself. */
	for (size_t first = 0, end = 1; first < ids.n && !err->code; first = end++) {
		while (end < ids.n && ids.v[end] == ids.v[end - 1] + 1)
			end++;
		store_merge_add(m->merged, *path, is_converted, ids.v + first, end - first, err);
	}
	return err->code;
}

/* Seals what was copied from a recording of an older format, in the new recording at merged_path.
 */
static int seal_file(struct merging *m, const char *const *path, const char *merged_path,
		     struct err *err)
{
	struct store *store = NULL;

	vec_for (study, &m->studies) {
		char head[HASH_HEX_SIZE] = "";

		if (study->path != path || !study->taken || !study->is_converted)
			continue;
		if (!m->merged && store_open(merged_path, STORE_APPEND, &m->merged, err))
			break;
		if (!store && interrupt_open(*path, STORE_READ_TABLES, &store, err))
			break;
		if (seal_again(m->merged, store, study->id, study->uuid, head, err))
			break;
		vec_push(&m->warnings,
			 mem_printf("drill '%s' (%.8s) was converted and resealed; keep %s, "
				    "because its original seal and signature were not copied%s%s",
				    study->name, study->uuid, *path,
				    head[0] ? "; new audit hash: " : "", head));
	}
	store_close(store, err);
	return err->code;
}

int merge_write(struct merging *m, const char *path, struct err *err)
{
	store_merge_open(path, interrupt_seen, &m->merged, err);
	vec_for (source, &m->paths)
		if (err->code || interrupt_check(err) || copy_file(m, source, err))
			break;
	store_close(m->merged, err);
	m->merged = NULL;
	vec_for (source, &m->paths)
		if (err->code || interrupt_check(err) || seal_file(m, source, path, err))
			break;
	store_close(m->merged, err);
	m->merged = NULL;
	return err->code;
}

void merge_done(struct merging *m)
{
	for (size_t i = 0; i < m->studies.n; i++)
		merge_study_done(&m->studies.v[i]);
	vec_done(&m->studies);
	vec_free(&m->notes);
	vec_free(&m->warnings);
}
