#include "report/verbs/joined.h"
#include "lib/cli/log.h"
#include "lib/format/text.h"
#include "report/findings/integrity.h"
#include "report/merge/files.h"
#include "report/out/interrupt.h"
#include "report/out/output.h"
#include <stdlib.h>
#include <string.h>

struct source {
	const char *path;
	bool is_intact, is_running;
};

struct sources {
	VEC(struct source) files;
	struct store_verdict seal; /* of the first that was changed, or else of the first */
};

static void add_source(struct sources *all, const char *path, struct store *store)
{
	const struct store_verdict *seal = store_verdict(store);

	integrity_of(&(struct recording){.store = store});
	if (!all->seal.checked || (seal->change && !all->seal.change))
		all->seal.checked = seal->checked;
	if (seal->change && !all->seal.change)
		all->seal.change = textf("%s: %s", path, seal->change);
	if (!all->seal.sealed_later)
		all->seal.sealed_later = seal->sealed_later;
	keep_push(&all->files, (struct source){path, !seal->change, store_is_recorded(store)});
}

static int check_sources(const struct merging *m, struct sources *ret, struct err *err)
{
	vec_for (path, &m->paths) {
		struct store *store = NULL;

		if (err->code || !merge_takes_from(m, path))
			continue;
		if (interrupt_open(*path, STORE_READ, &store, err) == 0)
			add_source(ret, *path, store);
		store_close(store, err);
	}
	return err->code ? err->code : interrupt_check(err);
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

static void note_file(const struct sources *sources, const char *path, struct model_study *study)
{
	vec_for (file, &sources->files) {
		if (file->path != path)
			continue;
		study->path = path;
		study->has_intact_file = file->is_intact;
		study->is_running = file->is_running;
	}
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

static void note_files(const struct merging *m, const struct sources *sources,
		       struct recording *recording)
{
	struct model_study *study;

	recording->path = m->paths.v[0];
	recording->files = m->paths;
	vec_each (study, &recording->model.studies)
		vec_for (source, &m->studies)
			if (source->taken && str_same(source->uuid, study->uuid))
				note_file(sources, *source->path, study);
	vec_each (study, &recording->model.studies)
		if (study->path)
			study->title = title_of(&recording->model, study);
}

int joined_open(const struct opt_args *paths, const struct selection *selection,
		struct recording *ret, struct err *err)
{
	struct merging m = {.paths = *paths};
	struct sources sources = {0};

	if (paths->n == 1) {
		recording_open(paths->v[0], selection, ret, err);
		goto out;
	}
	if (merge_choose(&m, err) || check_sources(&m, &sources, err) ||
	    open_merged(&m, selection, ret, err))
		goto out;
	vec_for (note, &m.notes)
		log_info("%s", *note);
	*store_verdict(ret->store) = sources.seal;
	note_files(&m, &sources, ret);
out:
	if (!err->code)
		grouping_label_for_people(&ret->grouping, &ret->model);
	merge_done(&m);
	return err->code;
}
