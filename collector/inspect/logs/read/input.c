#include "collector/inspect/logs/read/input.h"
#include "collector/inspect/logs/read/scan.h"
#include "collector/nodelog/decode.h"
#include "lib/str.h"
#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fts.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* A block is full if it has less room than this. */
enum { BLOCK_BYTES = 1 << 20, MOST_BYTES = 16 << 20, ROOM_BYTES = 1 << 14 };

/* Bytes of a log, from the beginning of a line. */
struct block {
	char *bytes;
	size_t n, cap;
};

/* ---- one log ---- */

/* Gives the scan the whole lines in block, and keeps the others. */
static void scan_block(struct scan *scan, struct block *block, bool is_end)
{
	const char *newline = block->n ? memrchr(block->bytes, '\n', block->n) : NULL;
	size_t n = newline ? (size_t)(newline - block->bytes) + 1 : 0;
	bool is_full = block->n + ROOM_BYTES > block->cap;
	size_t clean = decode_lines(block->bytes, n), taken;

	memmove(block->bytes + clean, block->bytes + n, block->n - n);
	block->n -= n - clean;
	taken = scan_add(scan, block->bytes, clean, is_end);
	if (!taken && is_full && block->cap < MOST_BYTES) {
		block->cap *= 2;
		block->bytes = mem_resize(block->bytes, block->cap, 1);
	} else if (!taken && is_full) { /* no log has such lines */
		taken = clean ? scan_add(scan, block->bytes, clean, true) : block->n;
	}
	block->n -= taken;
	memmove(block->bytes, block->bytes + taken, block->n);
}

/* Fills the block. Returns false at the end of the log; ret_code then tells whether it is whole. */
static bool fill_block(struct archive *file, struct decode *decode, struct block *block,
		       int64_t *n_bytes, la_ssize_t *ret_code)
{
	while (block->n + ROOM_BYTES <= block->cap) {
		char *next = block->bytes + block->n;
		/* UTF-8 can take half as much again as UTF-16. */
		size_t room = (block->cap - block->n) / 3 * 2 - sizeof decode->rest;

		*ret_code = archive_read_data(file, next, room);
		if (*ret_code <= 0)
			return false;
		*n_bytes += *ret_code;
		block->n += decode_next(decode, next, (size_t)*ret_code);
	}
	return true;
}

/* Notes a file that is no log of a server that rejoin reads. Takes first_line, which may be NULL.
 */
static void add_other(struct input *input, const char *name, bool is_old, char *first_line)
{
	vec_push(&input->others, mem_strdup(name));
	if (is_old)
		past_warn(input->past,
			  "%s: written by version 6 or older, which rejoin does not support", name);
	if (is_old && !input->too_old)
		input->too_old = mem_strdup(name);
	if (input->first_line)
		free(first_line);
	else
		input->first_line = first_line;
}

static void read_log(struct input *input, struct archive *file, const char *name, const char *node)
{
	struct block block = {mem_alloc(BLOCK_BYTES), 0, BLOCK_BYTES};
	struct past *past = input->past;
	struct decode decode = {0};
	struct scan scan;
	mem_auto char *first_line = NULL, *shown = NULL;
	size_t number = input->files.n;
	la_ssize_t n;

	shown = past->hides_names ? mem_printf("log %zu", number + 1) : past_text(name);
	vec_push(&input->files, mem_strdup(shown));
	scan_begin(&scan, past, number, input->is_local);
	scan.name = shown;
	scan.node = past_name(past, node, node ? strlen(node) : 0);
	scan.fallback_node = past_name(past, str_base_name(name), strlen(str_base_name(name)));
	while (fill_block(file, &decode, &block, &input->n_bytes, &n))
		scan_block(&scan, &block, false);
	if (n < 0)
		past_warn(
			past,
			"%s: the file is damaged or truncated, so only the first part was read: %s",
			shown, archive_error_string(file));
	/* There is room, because a full block was scanned. */
	if (block.n && block.bytes[block.n - 1] != '\n')
		block.bytes[block.n++] = '\n';
	scan_block(&scan, &block, true);
	free(block.bytes);
	if (scan_end(&scan, &first_line)) {
		input->n_logs++;
	} else {
		add_other(input, shown, scan.n_old > 0, first_line);
		first_line = NULL;
	}
}

/* ---- files and folders ---- */

/* Returns what reads logs that may be compressed, and archives of them. */
static struct archive *new_reader(void)
{
	struct archive *file = archive_read_new();

	archive_read_support_filter_gzip(file);
	archive_read_support_filter_zstd(file);
	archive_read_support_filter_xz(file);
	archive_read_support_filter_bzip2(file);
	archive_read_support_format_tar(file);
	archive_read_support_format_zip(file);
	archive_read_support_format_empty(file);
	archive_read_support_format_raw(file);
	return file;
}

static int read_entries(struct input *input, struct archive *file, const char *path,
			const char *node, int depth, struct err *err);

/* A file in an archive, which may be compressed itself. */
struct inner {
	struct archive *outer;
	char bytes[1 << 16];
};

static la_ssize_t read_inner(struct archive *file, void *arg, const void **ret_bytes)
{
	struct inner *inner = arg;
	la_ssize_t n = archive_read_data(inner->outer, inner->bytes, sizeof inner->bytes);

	if (n < 0)
		archive_set_error(file, archive_errno(inner->outer), "%s",
				  archive_error_string(inner->outer));
	*ret_bytes = inner->bytes;
	return n;
}

static void open_inner(struct input *input, struct archive *outer, const char *path,
		       const char *node, int depth)
{
	struct archive *file = new_reader();
	struct inner *inner = mem_alloc(sizeof *inner);
	struct err err = ERR_INIT;

	inner->outer = outer;
	if (archive_read_open(file, inner, NULL, read_inner, NULL) == ARCHIVE_OK)
		read_entries(input, file, path, node, depth, &err);
	else
		err_set(&err, ERR_ENV, "cannot read %s: %s", path, archive_error_string(file));
	if (err.code)
		past_warn(input->past, "%s",
			  input->past->hides_names ? "a file cannot be read" : err.text);
	archive_read_free(file);
	free(inner);
}

static int read_entries(struct input *input, struct archive *file, const char *path,
			const char *node, int depth, struct err *err)
{
	enum { MOST_DEPTH = 4 };
	struct archive_entry *entry;
	size_t n_entries = 0;
	int code;

	/* ARCHIVE_WARN is for entries that can be read, for example if their name is not ASCII. */
	while ((code = archive_read_next_header(file, &entry)) == ARCHIVE_OK ||
	       code == ARCHIVE_WARN) {
		const char *in_locale = archive_entry_pathname(entry);
		const char *inner = in_locale ? in_locale : archive_entry_pathname_utf8(entry);
		mem_auto char *name = inner ? mem_printf("%s/%s", path, inner) : mem_strdup(path);

		if (archive_format(file) == ARCHIVE_FORMAT_RAW)
			read_log(input, file, path, node);
		else if (archive_entry_filetype(entry) == AE_IFREG && depth < MOST_DEPTH)
			open_inner(input, file, name, node, depth + 1);
		n_entries++;
	}
	if (code != ARCHIVE_EOF && !n_entries)
		err_set(err, ERR_ENV, "cannot read %s: %s", path, archive_error_string(file));
	else if (code != ARCHIVE_EOF)
		past_warn(
			input->past,
			"%s: the file is damaged or truncated, so only the first part was read: %s",
			input->past->hides_names ? "a file" : path, archive_error_string(file));
	return err->code;
}

/* error_number is an errno; why says the same in words. */
static int refuse_unread(const char *path, int error_number, const char *why, struct err *err)
{
	if (error_number != EACCES)
		return err_set(err, ERR_ENV, "cannot read %s: %s", path, why);
	return err_set(
		err, ERR_ENV,
		"cannot read %s: %s; run rejoin with sudo, or as the user that runs the server",
		path, strerror(EACCES));
}

static int read_file(struct input *input, const char *path, const char *node, struct err *err)
{
	struct archive *file = new_reader();
	int code = strcmp(path, "-") == 0 ? archive_read_open_fd(file, STDIN_FILENO, BLOCK_BYTES)
					  : archive_read_open_filename(file, path, BLOCK_BYTES);

	if (code == ARCHIVE_OK)
		read_entries(input, file, path, node, 0, err);
	else
		refuse_unread(path, archive_errno(file), archive_error_string(file), err);
	archive_read_free(file);
	return err->code;
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

static int read_folder(struct input *input, const char *path, const char *node, struct err *err)
{
	char *paths[] = {mem_strdup(path), NULL};
	FTS *walk = fts_open(paths, FTS_LOGICAL | FTS_NOCHDIR, by_name);
	const FTSENT *found;

	while (walk && (found = fts_read(walk))) {
		struct err why = ERR_INIT;

		if (found->fts_info == FTS_DNR || found->fts_info == FTS_ERR ||
		    found->fts_info == FTS_NS)
			refuse_unread(found->fts_path, found->fts_errno, strerror(found->fts_errno),
				      &why);
		else if (found->fts_info == FTS_F)
			read_file(input, found->fts_path, node, &why);
		if (!why.code)
			continue;
		err_set(&input->unread, why.code, "%s", why.text);
		past_warn(input->past, "%s",
			  input->past->hides_names ? "a file cannot be read" : why.text);
	}
	if (!walk)
		err_set(err, ERR_ENV, "cannot read %s: %s", path, strerror(errno));
	else
		fts_close(walk);
	free(paths[0]);
	return err->code;
}

int input_read(struct input *input, const char *path, const char *node, struct err *err)
{
	struct stat st;

	if (strcmp(path, "-") == 0)
		return read_file(input, path, node, err);
	if (stat(path, &st))
		return refuse_unread(path, errno, strerror(errno), err);
	if (S_ISDIR(st.st_mode))
		return read_folder(input, path, node, err);
	return read_file(input, path, node, err);
}

void input_done(struct input *input)
{
	vec_free(&input->files);
	vec_free(&input->others);
	free(input->too_old);
	free(input->first_line);
}
