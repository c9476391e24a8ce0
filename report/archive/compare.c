/* Compares the files of an archive with those that its recording gives. manifest.json says what
 * made them, but a forger can write that, too. So it never decides what is compared, only whether a
 * difference can have an honest cause. */
#include "lib/format/json.h"
#include "lib/format/text.h"
#include "lib/str.h"
#include "report/archive/archive.h"
#include "report/out/interrupt.h"
#include "schema/sql.h"
#include "schema/store/check.h"
#include <errno.h>
#include <jansson.h>
#include <string.h>
#include <unistd.h>

enum maker {
	MAKER_THIS_BUILD,
	MAKER_OTHER_LIBRARIES, /* this version */
	MAKER_EARLIER_RELEASE,
	/* A later version, one that was never released, or one that is older than the recording. */
	MAKER_UNKNOWN,
};

struct comparison {
	struct archive_copy *copy;
	const char *again; /* the folder of the files that were made again */
	json_t *manifest;  /* the archive's */
	const char *version;
	enum maker maker;
	struct store
		*store; /* the recording; open only if the maker claims to be an earlier release */
	bool is_converted; /* each release works out the results of such a recording in its own way
			    */
	struct archive_files theirs, ours;
};

static char *their_path(const struct comparison *c, const char *name)
{
	return mem_printf("%s/%s", c->copy->scratch.temp, name);
}

static char *our_path(const struct comparison *c, const char *name)
{
	return mem_printf("%s/%s", c->again, name);
}

/* ---- who made it ---- */

static void read_maker(struct comparison *c)
{
	mem_auto char *path = their_path(c, ARCHIVE_MANIFEST), *our_libraries = archive_made_with();
	mem_auto char *claim = NULL;
	const char *by, *with;

	c->manifest = json_load_file(path, JSON_REJECT_DUPLICATES, NULL);
	by = json_string_value(json_object_get(c->manifest, "made_by"));
	with = json_string_value(json_object_get(c->manifest, "made_with"));
	if (access(path, F_OK)) {
		archive_problem(c->copy, ARCHIVE_MANIFEST " is missing");
		return;
	}
	if (!by || !str_starts(by, ARCHIVE_MAKER)) {
		archive_problem(c->copy, ARCHIVE_MANIFEST
				" does not say which version of rejoin created it");
		return;
	}
	c->version = by + strlen(ARCHIVE_MAKER);
	claim = mem_printf("%s with %s", str_cut(by, 60),
			   str_cut(with ? with : "other libraries", 80));
	if (strcmp(c->version, REJOIN_VERSION) == 0)
		c->maker = str_same(with, our_libraries) ? MAKER_THIS_BUILD : MAKER_OTHER_LIBRARIES;
	else
		c->maker = store_is_earlier_release(c->version) ? MAKER_EARLIER_RELEASE
								: MAKER_UNKNOWN;
	if (c->maker != MAKER_THIS_BUILD)
		c->copy->made_by = text_clean(claim);
}

/* A release cannot pack a later format. It can pack what a later version wrote in its own format,
 * but a forger would claim the same to have a changed page excused, so that is not proved. The seal
 * covers which versions wrote into the recording. */
static int check_earlier_release(struct comparison *c, struct err *err)
{
	if (interrupt_open(c->copy->recording, STORE_READ, &c->store, err))
		return err->code;
	c->is_converted = store_is_converted(c->store);
	if (strverscmp(store_format_version(c->store), c->version) > 0)
		archive_problem(c->copy,
				ARCHIVE_MANIFEST " names rejoin %s as its creator, but that "
						 "version cannot read its recording",
				c->version);
	store_for (row, c->store, SQL_ARCHIVE_VERSIONS, err)
		if (strverscmp(store_text(row, 0), c->version) > 0)
			c->maker = MAKER_UNKNOWN;
	return err->code;
}

/* ---- one file ---- */

static bool is_table(const char *name)
{
	return str_starts(name, "views/") && str_ends(name, ".csv");
}

/* Plans and logs are copied from the recording as they are, by every version. */
static bool is_copied(const char *name)
{
	return str_starts(name, "plans/") || str_starts(name, "logs/");
}

/* Whether the list of files is true, and the studies are those of the recording. */
static bool manifest_matches(const struct comparison *c)
{
	mem_auto char *path = our_path(c, ARCHIVE_MANIFEST);
	json_auto_t *ours = json_load_file(path, 0, NULL), *files = archive_list_files(&c->theirs);
	json_t *listed = json_object_get(c->manifest, "files"), *file;
	size_t i;

	/* Each version describes the files in its own words. */
	json_array_foreach (files, i, file) {
		json_set(file, "what", json_object_get(json_array_get(listed, i), "what"));
	}
	json_set(ours, "files", files);
	json_set(ours, "made_by", json_object_get(c->manifest, "made_by"));
	json_set(ours, "made_with", json_object_get(c->manifest, "made_with"));
	if (c->maker != MAKER_OTHER_LIBRARIES)
		json_set(ours, "format", json_object_get(c->manifest, "format"));
	return json_equal(ours, c->manifest);
}

/* A release exports at least the columns that the view has in the recording that it packs. */
static size_t least_columns(const struct comparison *c, const char *table)
{
	mem_auto char *view = str_stem(table);
	struct err err = ERR_INIT;
	int64_t n = 0;

	if (store_query_int(c->store, SQL_ARCHIVE_VIEW_COLUMNS, &STORE_TEXT(view), 1, &n, &err))
		return SIZE_MAX;
	return (size_t)n;
}

/* For a file whose bytes differ: whether it says the same. */
static bool has_same_content(const struct comparison *c, const char *name)
{
	mem_auto char *theirs = their_path(c, name), *ours = our_path(c, name);

	if (c->maker == MAKER_THIS_BUILD)
		return false;
	if (strcmp(name, ARCHIVE_MANIFEST) == 0)
		return manifest_matches(c);
	if (strcmp(name, ARCHIVE_WORKBOOK) == 0)
		return archive_same_workbook(theirs, ours);
	return c->maker == MAKER_EARLIER_RELEASE && is_table(name) &&
	       archive_is_older_csv(theirs, ours, least_columns(c, name));
}

/* Whether this is the script, and the maker that the archive names packed none. */
static bool is_later_script(const struct comparison *c, const char *name)
{
	return strcmp(name, ARCHIVE_SCRIPT) == 0 &&
	       strverscmp(c->version, ARCHIVE_FIRST_WITH_SCRIPT) < 0;
}

/* Whether the maker that the archive names can have written the file differently. */
static bool may_differ(const struct comparison *c, const char *name)
{
	if (is_later_script(c, name))
		return false;
	switch (c->maker) {
	case MAKER_THIS_BUILD:
		return false;
	case MAKER_OTHER_LIBRARIES:
		return strcmp(name, ARCHIVE_WORKBOOK) == 0;
	case MAKER_EARLIER_RELEASE:
		if (is_table(name) || strcmp(name, ARCHIVE_MANIFEST) == 0)
			return c->is_converted;
		return !is_copied(name);
	case MAKER_UNKNOWN:
		return !is_copied(name);
	}
	return false;
}

/* Later versions only add files, so only an earlier release can lack one. */
static bool may_be_missing(const struct comparison *c, const char *name)
{
	const struct archive_file *readme = archive_files_find(&c->theirs, ARCHIVE_README);
	mem_auto char *view = str_stem(name);

	if (!store_is_earlier_release(c->version))
		return false;
	/* The README names its maker, so no earlier release wrote the same one. */
	if (readme &&
	    str_same(readme->sha256, archive_files_find(&c->ours, ARCHIVE_README)->sha256))
		return false;
	if (is_later_script(c, name))
		return true;
	return is_table(name) && !store_release_has_view(c->version, view);
}

static void compare_file(struct comparison *c, const struct archive_file *ours)
{
	const char *name = ours->path;
	const struct archive_file *theirs = archive_files_find(&c->theirs, name);

	if (!theirs) {
		if (!may_be_missing(c, name))
			archive_problem(c->copy, "%s is missing", name);
	} else if (strcmp(theirs->sha256, ours->sha256) == 0 || has_same_content(c, name)) {
		c->copy->n_matching++;
	} else if (may_differ(c, name)) {
		archive_names_add(&c->copy->uncompared, name);
	} else {
		archive_problem(c->copy, "%s does not match the recording", name);
	}
}

/* ---- all files ---- */

/* rejoin packs none. An added view would be exported like its own, and so vouch for any table. */
static int check_additions(struct archive_copy *copy, struct err *err)
{
	vec_auto store_additions additions = {0};
	struct store *store = NULL;

	if (!interrupt_open(copy->recording, STORE_READ, &store, err) &&
	    !store_list_additions(store, &additions, err) && additions.n)
		archive_problem(copy, "the %s %s was added to its recording", additions.v[0].type,
				additions.v[0].name);
	store_close(store, err);
	return err->code;
}

static int make_again(const struct comparison *c, struct err *err)
{
	mem_auto char *db = our_path(c, ARCHIVE_RECORDING), *name = NULL;
	int64_t instant_s;

	if (link(c->copy->recording, db))
		err_set(err, ERR_ENV, "%s: %s", db, strerror(errno));
	else
		archive_fill(c->again, c->version, &name, &instant_s, err);
	return err->code;
}

static void compare_files(struct comparison *c)
{
	const struct archive_file *manifest = archive_files_find(&c->ours, ARCHIVE_MANIFEST);

	/* The manifest lists the others, so it comes last: the file that was changed is named. */
	vec_for (file, &c->ours)
		if (file != manifest)
			compare_file(c, file);
	vec_for (file, &c->theirs) {
		if (strcmp(file->path, ARCHIVE_SUMS) == 0 ||
		    archive_files_find(&c->ours, file->path))
			continue;
		if (c->maker == MAKER_UNKNOWN && is_table(file->path))
			archive_names_add(&c->copy->uncompared, file->path);
		else
			archive_problem(c->copy, "%s was not generated from the recording",
					file->path);
	}
	compare_file(c, manifest);
}

int archive_compare(struct archive_copy *copy, struct err *err)
{
	struct comparison c = {.copy = copy};
	struct staged again = {0};

	read_maker(&c);
	if (c.maker == MAKER_EARLIER_RELEASE && check_earlier_release(&c, err))
		goto out;
	copy->is_of_earlier_release = c.maker == MAKER_EARLIER_RELEASE;
	if (copy->problem || check_additions(copy, err))
		goto out;
	if (copy->problem || stage_scratch(copy->scratch.temp, &again, err))
		goto out;
	c.again = again.temp;
	if (!make_again(&c, err) && !archive_files_list(c.again, &c.ours, err) &&
	    !archive_files_list(copy->scratch.temp, &c.theirs, err))
		compare_files(&c);
out:
	archive_files_done(&c.ours);
	archive_files_done(&c.theirs);
	json_decref(c.manifest);
	store_close(c.store, err);
	stage_done(&again);
	return err->code;
}
