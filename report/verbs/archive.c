#include "report/archive/archive.h"
#include "lib/mem.h"
#include "report/out/interrupt.h"
#include "report/out/output.h"
#include "report/verbs/verbs.h"
#include "schema/sql.h"
#include "schema/store/copy.h"
#include "schema/verify/precheck.h"
#include "schema/verify/verify.h"
#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

static int failed(struct archive *tar, const char *doing, struct err *err)
{
	const char *why = archive_error_string(tar);

	return err_set(err, ERR_ENV, "%s: %s", doing, why ? why : strerror(archive_errno(tar)));
}

static int copy_content(struct archive *tar, int fd, const struct archive_file *file,
			struct err *err)
{
	char block[65536];
	ssize_t n;

	while ((n = read(fd, block, sizeof block)) > 0) {
		if (archive_write_data(tar, block, (size_t)n) != n)
			return failed(tar, file->path, err);
		if (interrupt_check(err))
			return err->code;
	}
	return n < 0 ? err_set(err, ERR_ENV, "%s: %s", file->path, strerror(errno)) : 0;
}

static int add(struct archive *tar, const char *folder, const char *name, int64_t mtime_s,
	       const struct archive_file *file, struct err *err)
{
	struct archive_entry *entry = archive_entry_new();
	mem_auto char *from = mem_printf("%s/%s", folder, file->path);
	mem_auto char *to = mem_printf("%s/%s", name, file->path);
	int fd = open(from, O_RDONLY | O_CLOEXEC);

	archive_entry_set_pathname(entry, to);
	archive_entry_set_filetype(entry, AE_IFREG);
	archive_entry_set_perm(entry, 0644);
	archive_entry_set_size(entry, file->size);
	archive_entry_set_mtime(entry, mtime_s, 0);
	archive_entry_set_uid(entry, 0);
	archive_entry_set_gid(entry, 0);
	if (fd < 0)
		err_set(err, ERR_ENV, "%s: %s", file->path, strerror(errno));
	else if (archive_write_header(tar, entry) != ARCHIVE_OK)
		failed(tar, file->path, err);
	else
		copy_content(tar, fd, file, err);
	if (fd >= 0)
		close(fd);
	archive_entry_free(entry);
	return err->code;
}

static int open_tar(struct archive *tar, const char *path, struct err *err)
{
	if (archive_write_add_filter_gzip(tar) != ARCHIVE_OK ||
	    archive_write_set_format_pax_restricted(tar) != ARCHIVE_OK ||
	    archive_write_set_options(tar, "gzip:!timestamp,gzip:compression-level=6") !=
		    ARCHIVE_OK ||
	    archive_write_open_filename(tar, path) != ARCHIVE_OK)
		return failed(tar, "tar", err);
	return 0;
}

int archive_tar(const char *folder, const char *name, int64_t mtime_s, const char *path,
		struct err *err)
{
	struct archive *tar = archive_write_new();
	archive_files_auto struct archive_files files = {0};

	if (!archive_files_list(folder, &files, err) && !open_tar(tar, path, err)) {
		for (size_t i = 0; i < files.n && !err->code; i++)
			add(tar, folder, name, mtime_s, &files.v[i], err);
		if (!err->code && archive_write_close(tar) != ARCHIVE_OK)
			failed(tar, "tar", err);
	}
	archive_write_free(tar);
	return err->code;
}

/* ---- contents ---- */

/* Everything else is made from this copy, so that all files show one state of the recording. A
 * drill that is still running has no seal yet, so its archive would not hold. */
static int copy_recording(const char *db, const char *folder, struct err *err)
{
	mem_auto char *copy = mem_printf("%s/" ARCHIVE_RECORDING, folder);
	struct store *store = NULL;
	struct verify checked = {0};

	if (!interrupt_open(db, STORE_READ, &store, err) && store_is_recorded(store))
		err_set(err, ERR_ENV,
			"%s: the drill is still running; archive it when it has finished", db);
	if (!err->code)
		precheck_check(store, PRECHECK_PACK, &checked, err);
	verify_done(&checked);
	if (!err->code)
		store_copy_into(store, copy, err);
	store_close(store, err);
	return err->code;
}

static int put_sums(const char *folder, struct err *err)
{
	archive_files_auto struct archive_files files = {0};
	str_auto struct str text = STR_INIT;

	if (!archive_files_list(folder, &files, err)) {
		archive_sums(&files, &text);
		archive_put(folder, ARCHIVE_SUMS, text.s, text.n, err);
	}
	return err->code;
}

int archive_write(struct output to, const char *db, struct err *err)
{
	struct staged staged, parts = {0};
	mem_auto char *prefix = NULL, *name = NULL;
	int64_t mtime_s = 0;

	if (!stage_file(to.path, &staged, err)) {
		prefix = mem_printf("%s.parts", staged.temp);
		if (!stage_scratch(prefix, &parts, err) && !copy_recording(db, parts.temp, err) &&
		    !archive_fill(parts.temp, REJOIN_VERSION, &name, &mtime_s, err) &&
		    !put_sums(parts.temp, err))
			archive_tar(parts.temp, name, mtime_s, staged.temp, err);
		stage_done(&parts);
	}
	return stage_end(&staged, to, err);
}

/* ---- the verb ---- */

/* archive_write would report this as a failure to write the archive. */
static int check_is_recording(const char *path, struct err *err)
{
	struct store *store = NULL;

	if (interrupt_open(path, STORE_READ, &store, err) == 0)
		store_close(store, err);
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	const char *out = NULL;
	mem_auto char *to = NULL;
	struct opt_args args = {0};
	const struct opt opts[] = {
		OUTPUT_OPT("FILE.tar.gz", "archive", &out),
		OPT_END,
	};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	if (r)
		return r;
	to = output_path(out, args.v[0], ".tar.gz", err);
	if (to && check_is_recording(args.v[0], err) == 0 &&
	    archive_write(output_named(to, out), args.v[0], err) == 0)
		output_tell(to);
	return err->code;
}

const struct opt_verb verb_archive = {
	.name = "archive",
	.args = "RECORDING [-o FILE.tar.gz]",
	.summary =
		"Packs a recording and its reports into one file, for storage or for an auditor.",
	.text = "The archive contains the recording, the web page, the workbook, every view as "
		"CSV, the nodes' logs, the plan, a manifest, SHA256SUMS and a README.txt. It also "
		"includes audit.py, a script that verifies the archive without rejoin. Archives "
		"are reproducible, so 'rejoin verify FILE.tar.gz' can regenerate every file and "
		"compare it. A recording that was altered, or is not sealed yet, is refused with "
		"exit code 3.\n",
	.example = "rejoin archive drill.sqlite -o drill.tar.gz\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
