#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "report/merge/study.h"
#include "report/out/column.h"
#include "report/out/interrupt.h"
#include "report/out/output.h"
#include "report/verbs/verbs.h"
#include "schema/seal/seal.h"
#include "schema/sql.h"
#include "schema/store/copy.h"
#include "schema/verify/precheck.h"
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

struct merging {
	struct opt_args paths;		 /* of the recordings */
	const char *const *path;	 /* of the recording that is open */
	VEC(struct merge_study) studies; /* by uuid, then in the order of paths */
	VEC(char *) notes;	     /* lines to print: which copy of a study was taken, and why */
	VEC(char *) warnings;	     /* the same, if a head or a signature is left out */
	int64_t n_studies, n_trials; /* copied to the new recording */
	bool has_converted;	     /* some of them from an older format */
	struct store *merged;	     /* the new recording */
};

typedef int on_file(struct merging *m, struct store *store, struct err *err);

/* Calls fn for each recording, opened for reading. */
static int each_file(struct merging *m, on_file *fn, struct err *err)
{
	for (m->path = m->paths.v; m->path < m->paths.v + m->paths.n && !err->code; m->path++) {
		struct store *store = NULL;

		if (!interrupt_check(err) && !interrupt_open(*m->path, STORE_READ, &store, err))
			fn(m, store, err);
		store_close(store, err);
	}
	return err->code;
}

/* ---- choosing studies ---- */

static int list_studies(struct merging *m, struct store *store, struct err *err)
{
	store_for (row, store, SQL_MERGE_STUDIES, err)
		vec_push(
			&m->studies,
			(struct merge_study){.path = m->path,
					     .id = store_int(row, MERGE_STUDIES_STUDY_ID),
					     .uuid = keep_copy(store_text(row, MERGE_STUDIES_UUID)),
					     .name = text_column(row, MERGE_STUDIES_NAME),
					     .n_trials = store_int(row, MERGE_STUDIES_N_TRIALS)});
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
static int load_copies(struct merging *m, struct store *store, struct err *err)
{
	bool converted = store_is_converted(store);

	for (size_t i = 0; i < m->studies.n && !err->code; i++) {
		struct merge_study *study = &m->studies.v[i];

		if (study->path != m->path ||
		    !(converted || is_pair(m, i) || (i && is_pair(m, i - 1))))
			continue;
		if (!merge_study_load(study, store, err) && converted && !study->holds)
			err_set(err, ERR_ENV,
				"%s: the seal of study '%s' is broken; run rejoin verify for "
				"details",
				*study->path, study->name);
	}
	return err->code;
}

static int choose(struct merging *m, struct err *err)
{
	if (each_file(m, list_studies, err))
		return err->code;
	vec_sort(&m->studies, by_uuid);
	each_file(m, load_copies, err);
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

/* ---- the new recording ---- */

static bool gives_study(const struct merging *m, const char *const *path)
{
	vec_for (study, &m->studies)
		if (study->path == path && study->taken)
			return true;
	return false;
}

/* Copying repairs some changes, such as those of the schema, so they must be found before. */
static int check_files(const struct merging *m, struct err *err)
{
	for (size_t i = 0; i < m->paths.n && !err->code; i++)
		if (gives_study(m, &m->paths.v[i]))
			precheck_pass(m->paths.v[i], PRECHECK_MERGE, interrupt_seen, err);
	return err->code;
}

static int by_id(const void *a, const void *b)
{
	const int64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int copy_file(struct merging *m, struct store *store, struct err *err)
{
	vec_auto VEC(int64_t) ids = {0};

	vec_for (study, &m->studies)
		if (study->path == m->path && study->taken) {
			vec_push(&ids, study->id);
			m->n_studies++;
			m->n_trials += study->n_trials;
		}
	m->has_converted |= store_is_converted(store);
	vec_sort(&ids, by_id);
	/* A study that is left out must leave no gap in the row numbers, so each run of neighbours
	 * is copied by itself. */
	for (size_t first = 0, end = 1; first < ids.n && !err->code; first = end++) {
		while (end < ids.n && ids.v[end] == ids.v[end - 1] + 1)
			end++;
		store_merge_add(m->merged, store, ids.v + first, end - first, err);
	}
	return err->code;
}

/* Seals what was copied from recordings of an older format. */
static int seal_file(struct merging *m, struct store *store, struct err *err)
{
	vec_for (study, &m->studies) {
		if (study->path != m->path || !study->taken || !store_is_converted(store))
			continue;
		if (seal_again(m->merged, store, study->id, study->uuid, err))
			return err->code;
		vec_push(&m->warnings,
			 mem_printf(
				 "study '%s' (%.8s) was converted and sealed anew; keep %s, whose "
				 "own seal and signature are not in the copy",
				 study->name, study->uuid, *study->path));
	}
	return 0;
}

static int write_out(struct merging *m, const char *out, struct err *err)
{
	struct staged staged;

	if (!stage_file(out, &staged, err)) {
		if (!store_merge_open(staged.temp, interrupt_seen, &m->merged, err))
			each_file(m, copy_file, err);
		store_close(m->merged, err);
		m->merged = NULL;
		if (!err->code && m->has_converted &&
		    !store_open(staged.temp, STORE_APPEND, &m->merged, err))
			each_file(m, seal_file, err);
		store_close(m->merged, err);
	}
	return stage_end(&staged, out, false, err);
}

/* ---- the verb ---- */

static int merge(struct merging *m, const char *out, struct err *err)
{
	if (access(out, F_OK) == 0)
		return err_set(err, ERR_USAGE, "%s already exists", out);
	if (choose(m, err) || check_files(m, err) || write_out(m, out, err))
		return err->code;
	for (size_t i = 0; i < m->notes.n; i++)
		log_info("%s", m->notes.v[i]);
	for (size_t i = 0; i < m->warnings.n; i++)
		log_warn("%s", m->warnings.v[i]);
	out_line("%s: %" PRId64 " %s, %" PRId64 " %s, from %zu %s", out, m->n_studies,
		 m->n_studies == 1 ? "study" : "studies", m->n_trials,
		 m->n_trials == 1 ? "trial" : "trials", m->paths.n,
		 m->paths.n == 1 ? "file" : "files");
	return 0;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	const struct opt opts[] = {OPT_END};
	struct opt_args args = {0};
	struct merging m = {0};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	if (!r) {
		m.paths = (struct opt_args){.v = args.v + 1, .n = args.n - 1};
		r = merge(&m, args.v[0], err);
	}
	for (size_t i = 0; i < m.studies.n; i++)
		merge_study_done(&m.studies.v[i]);
	vec_done(&m.studies);
	vec_free(&m.notes);
	vec_free(&m.warnings);
	return r;
}

const struct opt_verb verb_merge = {
	.name = "merge",
	.args = "OUT RECORDING...",
	.summary = "Combines the drills of several recordings in one file.",
	.text = "OUT must not exist yet, and appears once it is complete; the recordings stay "
		"unchanged. Hashes for the ticket, signatures and sign-offs stay valid in OUT. If "
		"several files "
		"contain the same drill, the most complete copy is taken, provided that it is "
		"unaltered. If two copies differ, or each has something that the other lacks, "
		"nothing is merged. The signature of a shorter copy is left out, and a message "
		"says so. A recording that was altered, or has no hash yet, is refused with exit "
		"code 3.\n",
	.example = "rejoin merge all.sqlite monday.sqlite tuesday.sqlite\n"
		   "rejoin summary all.sqlite --by study,size\n",
	.min_args = 2,
	.max_args = -1,
	.run = run,
};
