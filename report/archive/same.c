/* Compares files whose bytes depend on the version or the libraries that wrote them. */
#include "report/archive/archive.h"
#include <archive.h>
#include <archive_entry.h>
#include <stdio.h>
#include <string.h>

/* ---- zip ---- */

/* Reads by the central directory, as spreadsheet programs do. NULL: the file cannot be opened. */
static struct archive *open_zip(const char *path)
{
	struct archive *zip = archive_read_new();

	archive_read_support_format_zip_seekable(zip);
	if (archive_read_open_filename(zip, path, 65536) == ARCHIVE_OK)
		return zip;
	archive_read_free(zip);
	return NULL;
}

/* archive_read_data fills the block unless the entry ends, so both sides stay in step. */
static bool same_content(struct archive *zip, struct archive *other)
{
	char block[16384], other_block[sizeof block];
	la_ssize_t n;

	do {
		n = archive_read_data(zip, block, sizeof block);
		if (n < 0 || archive_read_data(other, other_block, sizeof block) != n)
			return false;
		if (memcmp(block, other_block, (size_t)n) != 0)
			return false;
	} while (n > 0);
	return true;
}

static bool same_entries(struct archive *zip, struct archive *other)
{
	for (;;) {
		struct archive_entry *entry, *other_entry;
		int rc = archive_read_next_header(zip, &entry);

		if (archive_read_next_header(other, &other_entry) != rc)
			return false;
		if (rc != ARCHIVE_OK)
			return rc == ARCHIVE_EOF;
		if (!str_same(archive_entry_pathname(entry), archive_entry_pathname(other_entry)))
			return false;
		if (!same_content(zip, other))
			return false;
	}
}

bool archive_same_zip(const char *path, const char *other)
{
	struct archive *a = open_zip(path), *b = open_zip(other);
	bool is_same = a && b && same_entries(a, b);

	archive_read_free(a);
	archive_read_free(b);
	return is_same;
}

/* ---- CSV ---- */

/* Reads one record without its line break, and no more than its first max_fields. Returns how many
 * fields it has in all; 0 at the end of the file. */
static size_t read_record(FILE *file, size_t max_fields, struct str *ret_text)
{
	bool is_quoted = false;
	size_t n_fields = 1;
	int c = getc_unlocked(file);

	ret_text->n = 0;
	str_add(ret_text, "");
	if (c == EOF)
		return 0;
	for (; c != EOF && (is_quoted || c != '\n'); c = getc_unlocked(file)) {
		char byte = (char)c;

		if (c == '"')
			is_quoted = !is_quoted;
		if (c == ',' && !is_quoted)
			n_fields++;
		if (n_fields <= max_fields && (is_quoted || c != '\r'))
			str_add_n(ret_text, &byte, 1);
	}
	return n_fields;
}

static bool same_records(FILE *older, FILE *newer, size_t n_least)
{
	str_auto struct str theirs = STR_INIT, ours = STR_INIT;
	size_t n_columns = read_record(older, SIZE_MAX, &theirs);

	if (!n_columns || n_columns < n_least)
		return false;
	do {
		if (!read_record(newer, n_columns, &ours))
			return false;
		if (theirs.n != ours.n || memcmp(theirs.s, ours.s, ours.n) != 0)
			return false;
	} while (read_record(older, SIZE_MAX, &theirs));
	return read_record(newer, n_columns, &ours) == 0;
}

bool archive_is_older_csv(const char *older, const char *newer, size_t n_least)
{
	FILE *a = fopen(older, "re"), *b = fopen(newer, "re");
	bool is_same = a && b && same_records(a, b, n_least);

	if (a)
		fclose(a);
	if (b)
		fclose(b);
	return is_same;
}
