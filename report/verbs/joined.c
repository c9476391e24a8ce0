#include "report/verbs/joined.h"
#include "lib/cli/log.h"
#include "lib/format/text.h"
#include "report/findings/integrity.h"
#include "report/merge/files.h"
#include "report/out/output.h"
#include <stdlib.h>
#include <string.h>

struct source {
	struct store_verdict seal;
	bool is_running;
};

typedef VEC(struct source) source_list; /* parallel to the paths */

static void check_source(void *sources, struct store *store)
{
	integrity_of(&(struct recording){.store = store});
	keep_push((source_list *)sources,
		  (struct source){*store_verdict(store), store_is_recorded(store)});
}

/* Returns the verdict of the first file that was changed, or else of the first. A file from which
 * no study is taken does not count. */
static struct store_verdict verdict_of_all(const struct merging *m, const source_list *sources)
{
	struct store_verdict all = {0};

	for (size_t i = 0; i < sources->n; i++) {
		const struct store_verdict *seal = &sources->v[i].seal;

		if (!merge_takes_from(m, &m->paths.v[i]))
			continue;
		if (!all.checked || (seal->change && !all.change))
			all.checked = seal->checked;
		if (seal->change && !all.change)
			all.change = textf("%s: %s", m->paths.v[i], seal->change);
		if (!all.sealed_later)
			all.sealed_later = seal->sealed_later;
	}
	return all;
}

/* The merged file is removed as soon as it is open. */
static int open_merged(struct merging *m, const struct selection *selection, struct recording *ret,
		       struct err *err)
{
	const char *tmpdir = getenv("TMPDIR"), *path;
	struct staged scratch;

	if (!tmpdir || !*tmpdir)
		tmpdir = "/tmp";
	if (stage_scratch(textf("%s/rejoin", tmpdir), &scratch, err)) {
		stage_done(&scratch);
		return err_wrap(err,
				"cannot combine the recordings in the temporary folder %s (TMPDIR)",
				tmpdir);
	}
	path = textf("%s/joined.sqlite", scratch.temp);
	if (merge_write(m, path, err) == 0)
		recording_open(path, selection, ret, err);
	stage_done(&scratch);
	return err->code;
}

static void note_file(const struct source *file, const char *path, struct model_study *study)
{
	study->path = path;
	study->has_intact_file = !file->seal.change;
	study->is_running = file->is_running;
}

/* "before" of "drills/before.sqlite". The folder stays if another file has the same name. */
static const char *title_of(const struct model *model, const struct model_study *study)
{
	const char *name = basename(study->path);
	bool shares_file = false;

	vec_for (other, &model->studies) {
		if (other->path == study->path)
			shares_file |= other != study;
		else if (other->path && str_same(basename(other->path), basename(study->path)))
			name = study->path;
	}
	if (str_ends(name, ".sqlite"))
		name = textf("%.*s", (int)(strlen(name) - strlen(".sqlite")), name);
	name = keep(text_clean(name));
	return shares_file ? textf("%s: %s", name, study->title) : name;
}

static void note_files(const struct merging *m, const source_list *sources,
		       struct recording *recording)
{
	struct model_study *study;

	recording->path = m->paths.v[0];
	recording->files = m->paths;
	vec_each (study, &recording->model.studies)
		vec_for (source, &m->studies)
			if (source->taken && str_same(source->uuid, study->uuid))
				note_file(&sources->v[source->path - m->paths.v], *source->path,
					  study);
	vec_each (study, &recording->model.studies)
		if (study->path)
			study->title = title_of(&recording->model, study);
}

int joined_open(const struct opt_args *paths, const struct selection *selection,
		struct recording *ret, struct err *err)
{
	source_list sources = {0};
	struct merging m = {.paths = *paths, .on_open = check_source, .arg = &sources};

	if (paths->n == 1) {
		recording_open(paths->v[0], selection, ret, err);
		goto out;
	}
	if (merge_choose(&m, err) || open_merged(&m, selection, ret, err))
		goto out;
	vec_for (note, &m.notes)
		log_info("%s", *note);
	*store_verdict(ret->store) = verdict_of_all(&m, &sources);
	note_files(&m, &sources, ret);
out:
	if (!err->code)
		grouping_label_for_people(&ret->grouping, &ret->model);
	merge_done(&m);
	return err->code;
}
