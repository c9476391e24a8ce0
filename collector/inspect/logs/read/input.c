#include "collector/inspect/logs/read/input.h"
#include "collector/inspect/logs/read/scan.h"
#include "collector/inspect/logs/read/source.h"
#include "collector/nodelog/decode.h"
#include "lib/str.h"
#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* A block is full if it has less room than ROOM_BYTES. */
enum { BLOCK_BYTES = 1 << 20, ROOM_BYTES = 1 << 14 };
#define MAX_BLOCK_BYTES (MAX_OBJECT_BYTES + ROOM_BYTES)
/* This limit ends the search in an archive that contains itself. */
enum { MAX_DEPTH = 4 };

/* Bytes of a log, from the beginning of a line. */
struct block {
	char *bytes;
	size_t n, cap;
	bool is_in_long_line; /* The bytes up to the next newline are the rest of a dropped line. */
};

/* ---- what could not be read ---- */

/* Warns of a file within a folder or an archive. */
static void note_unread(struct input *input, const struct err *why)
{
	err_set(&input->unread, why->code, "%s", why->text);
	past_warn(input->past, "%s",
		  input->past->hides_names ? "a file cannot be read" : why->text);
}

static void note_damage(struct input *input, const char *name, struct archive *file)
{
	mem_auto char *text = mem_printf(
		"%s: the file is damaged or truncated, so only the first part was read: %s", name,
		archive_error_string(file));

	err_set(&input->unread, ERR_ENV, "%s", text);
	past_warn(input->past, "%s", text);
}

/* Returns true if a part of this log was dropped. */
static bool note_dropped(struct input *input, const struct scan *scan)
{
	struct dropped dropped = scan->lines.dropped;
	bool has_dropped = false;

	if (input->past->hides_names) /* The wrong column may have been taken for the date. */
		dropped.date[0] = '\0';
	for (enum dropped_reason reason = 0; reason < N_DROPPED; reason++) {
		mem_auto char *text = NULL;

		if (!dropped.has[reason])
			continue;
		text = dropped_describe(&dropped, reason);
		err_set(&input->unread, ERR_ENV, "%s: %s", scan->name, text);
		past_warn(input->past, "%s: %s", scan->name, text);
		has_dropped = true;
	}
	return has_dropped;
}

/* ---- the other files in a log folder ---- */

/* Whether a server or its JVM writes a file of this name beside the server's log. */
static bool has_companion_name(const char *path)
{
	static const char *const patterns[] = {
		"gc[-_.]*",
		"*[-_.]gc[-_.]*",
		"hs_err*",
		"*.hprof*",
		"*audit*",
		"*_access*",
		"*_deprecation*",
		"*_slowlog*",
		"*_querylog*",
		"*_task_detailslog*",
		"performance*analyzer*",
		"install_demo_configuration.log",
	};

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		if (fnmatch(patterns[i], str_base_name(path), FNM_CASEFOLD) == 0)
			return true;
	return false;
}

/* block is the start of the file. */
static bool is_heap_dump(const char *path, const struct block *block)
{
	static const char magic[] = "JAVA PROFILE 1.0";

	if (str_ends(path, ".hprof"))
		return true;
	return block->n >= strlen(magic) && memcmp(block->bytes, magic, strlen(magic)) == 0;
}

/* ---- one log ---- */

static void remove_start(struct block *block, size_t n)
{
	block->n -= n;
	memmove(block->bytes, block->bytes + n, block->n);
}

static void skip_rest_of_long_line(struct block *block)
{
	const char *newline = memchr(block->bytes, '\n', block->n);

	remove_start(block, newline ? (size_t)(newline - block->bytes) + 1 : block->n);
	block->is_in_long_line = !newline;
}

/* After copytruncate, a log begins with as many NUL bytes as it had bytes before. They must not
 * count toward the length of its first line. */
static void skip_zeros(struct scan *scan, struct block *block)
{
	size_t n = 0;

	while (n < block->n && !block->bytes[n])
		n++;
	scan->n_zeros += (int64_t)n;
	remove_start(block, n);
}

/* Gives the scan the whole lines in block, and keeps the others. */
static void scan_block(struct scan *scan, struct block *block, bool is_end)
{
	const char *newline;
	size_t n, clean, taken;
	bool is_full;

	if (block->is_in_long_line)
		skip_rest_of_long_line(block);
	skip_zeros(scan, block);
	is_full = block->n + ROOM_BYTES > block->cap;
	newline = memrchr(block->bytes, '\n', block->n);
	n = newline ? (size_t)(newline - block->bytes) + 1 : 0;
	clean = decode_lines(block->bytes, n);
	memmove(block->bytes + clean, block->bytes + n, block->n - n);
	block->n -= n - clean;

	taken = scan_add(scan, block->bytes, clean, is_end);
	if (taken || !is_full) {
		remove_start(block, taken);
	} else if (block->cap < MAX_BLOCK_BYTES) {
		block->cap = 2 * block->cap < MAX_OBJECT_BYTES ? 2 * block->cap : MAX_BLOCK_BYTES;
		block->bytes = mem_resize(block->bytes, block->cap, 1);
	} else if (clean) {
		/* There is no room to wait for the lines below these. */
		remove_start(block, scan_add(scan, block->bytes, clean, true));
	} else {
		scan->lines.dropped.has[DROPPED_LONG_LINE] = true;
		block->is_in_long_line = true;
		block->n = 0;
	}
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

/* Notes a file that is no log of a server that rejoin reads. first_line may be NULL. */
static void add_other(struct input *input, const char *name, bool is_old, const char *first_line)
{
	vec_push(&input->others, mem_strdup(name));
	if (is_old)
		past_warn(input->past,
			  "%s: written by version 6 or older, which rejoin does not support", name);
	if (is_old && !input->too_old)
		input->too_old = mem_strdup(name);
	if (input->others.n == 1 && first_line)
		input->first_line = mem_strdup(first_line);
}

/* The name alone proves nothing, because a cluster may be called "audit". */
static void note_if_unexpected(struct input *input, const char *path, const struct scan *scan)
{
	if (!has_companion_name(path) || scan->mentions_master_change)
		vec_push(&input->unexpected, mem_strdup(scan->name));
}

static void read_log(struct input *input, struct archive *file, const char *name, const char *node)
{
	struct block block = {.bytes = mem_alloc(BLOCK_BYTES), .cap = BLOCK_BYTES};
	struct past *past = input->past;
	struct decode decode = {0};
	/* It has 128 kB of tables, and a stack that cannot grow for lack of memory crashes. */
	mem_auto struct scan *scan = mem_alloc(sizeof *scan);
	mem_auto char *first_line = NULL, *shown = NULL;
	size_t number = input->files.n;
	bool is_log, has_more, has_dropped;
	la_ssize_t n;

	shown = past->hides_names ? mem_printf("log %zu", number + 1) : past_text(name);
	vec_push(&input->files, mem_strdup(shown));
	has_more = fill_block(file, &decode, &block, &input->n_bytes, &n);
	/* It has gigabytes, and may hold fragments of log lines. */
	if (is_heap_dump(name, &block)) {
		add_other(input, shown, false, NULL);
		free(block.bytes);
		return;
	}
	scan_begin(scan, past, number, input->is_local);
	scan->name = shown;
	scan->node = past_name(past, node, node ? strlen(node) : 0);
	scan->fallback_node = past_name(past, str_base_name(name), strlen(str_base_name(name)));
	while (has_more) {
		scan_block(scan, &block, false);
		has_more = fill_block(file, &decode, &block, &input->n_bytes, &n);
	}
	if (n < 0)
		note_damage(input, shown, file);
	/* There is room, because a full block was scanned. */
	if (block.n && block.bytes[block.n - 1] != '\n')
		block.bytes[block.n++] = '\n';
	scan_block(scan, &block, true);
	free(block.bytes);
	is_log = scan_end(scan, &first_line);
	has_dropped = note_dropped(input, scan);
	if (is_log) {
		input->n_logs++;
		return;
	}
	if (has_dropped && !scan->n_old)
		return;
	add_other(input, shown, scan->n_old > 0, first_line);
	note_if_unexpected(input, name, scan);
}

/* ---- files and folders ---- */

/* Returns what reads logs that may be compressed, and archives of them. */
static struct archive *new_reader(bool may_be_tar)
{
	struct archive *file = archive_read_new();

	archive_read_support_filter_gzip(file);
	archive_read_support_filter_zstd(file);
	archive_read_support_filter_xz(file);
	archive_read_support_filter_bzip2(file);
	if (may_be_tar)
		archive_read_support_format_tar(file);
	archive_read_support_format_zip(file);
	archive_read_support_format_empty(file);
	archive_read_support_format_raw(file);
	return file;
}

/* Moves to the first entry, and returns libarchive's code for that. The caller frees *ret_file. */
static int open_source(struct source *source, bool may_be_tar, struct archive **ret_file,
		       struct archive_entry **ret_entry)
{
	*ret_file = new_reader(may_be_tar);
	if (source_open(source, *ret_file) != ARCHIVE_OK)
		return ARCHIVE_FATAL;
	return archive_read_next_header(*ret_file, ret_entry);
}

/* ARCHIVE_WARN is for entries that can be read, for example if their name is not ASCII. */
static bool has_entry(int code)
{
	return code == ARCHIVE_OK || code == ARCHIVE_WARN;
}

static int read_source(struct input *input, struct source *source, const char *path,
		       const char *node, int depth, struct err *err);

/* Reads a file in an archive, which may be compressed or an archive itself. */
static void read_member(struct input *input, struct archive *outer, struct archive_entry *entry,
			const char *outer_path, const char *node, int depth)
{
	const char *in_locale = archive_entry_pathname(entry);
	const char *name = in_locale ? in_locale : archive_entry_pathname_utf8(entry);
	mem_auto char *path = name ? mem_printf("%s/%s", outer_path, name) : mem_strdup(outer_path);
	struct source source = {.outer = outer};
	struct err why = ERR_INIT;

	if (depth > MAX_DEPTH)
		err_set(&why, ERR_ENV,
			"cannot read %s: it is inside more than %d archives; unpack them first",
			path, MAX_DEPTH);
	else
		read_source(input, &source, path, node, depth, &why);
	if (why.code)
		note_unread(input, &why);
	source_done(&source);
}

/* depth is the number of archives around the source. */
static int read_source(struct input *input, struct source *source, const char *path,
		       const char *node, int depth, struct err *err)
{
	struct archive_entry *entry = NULL;
	struct archive *file;
	int code = open_source(source, true, &file, &entry);

	/* NUL bytes end a tar file, so a log that begins with them passes for an empty one. */
	if (code == ARCHIVE_EOF &&
	    (archive_format(file) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR) {
		archive_read_free(file);
		code = open_source(source, false, &file, &entry);
	}
	source_commit(source);
	if (!has_entry(code) && code != ARCHIVE_EOF)
		err_set(err, ERR_ENV, "cannot read %s: %s", path, archive_error_string(file));

	for (; has_entry(code); code = archive_read_next_header(file, &entry)) {
		if (archive_format(file) == ARCHIVE_FORMAT_RAW)
			read_log(input, file, path, node);
		else if (archive_entry_filetype(entry) == AE_IFREG)
			read_member(input, file, entry, path, node, depth + 1);
	}
	if (code != ARCHIVE_EOF && !err->code)
		note_damage(input, input->past->hides_names ? "a file" : path, file);
	archive_read_free(file);
	return err->code;
}

static int refuse_unread(const char *path, int error_number, struct err *err)
{
	err_set(err, ERR_ENV, "cannot read %s: %s", path, strerror(error_number));
	if (error_number == EACCES)
		err_advise(err, "run rejoin with sudo, or as the user that runs the server");
	return err->code;
}

static int read_file(struct input *input, const char *path, const char *node, struct err *err)
{
	bool is_stdin = strcmp(path, "-") == 0;
	struct source source = {.fd = is_stdin ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)};

	if (source.fd < 0)
		return refuse_unread(path, errno, err);
	read_source(input, &source, path, node, 0, err);
	source_done(&source);
	if (!is_stdin)
		close(source.fd);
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
			refuse_unread(found->fts_path, found->fts_errno, &why);
		else if (found->fts_info == FTS_F)
			read_file(input, found->fts_path, node, &why);
		if (why.code)
			note_unread(input, &why);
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
		return refuse_unread(path, errno, err);
	if (S_ISDIR(st.st_mode))
		return read_folder(input, path, node, err);
	return read_file(input, path, node, err);
}

void input_done(struct input *input)
{
	vec_free(&input->files);
	vec_free(&input->others);
	vec_free(&input->unexpected);
	free(input->too_old);
	free(input->first_line);
}
