/* Compares files whose bytes depend on the version or the libraries that wrote them. */
#include "lib/vec.h"
#include "report/archive/archive.h"
#include <archive.h>
#include <archive_entry.h>
#include <stdio.h>
#include <string.h>

/* ---- XML ---- */

#define SPACES " \t\r\n"
#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:_"

/* A library may write or omit these, because another attribute of the element implies them. */
static const struct implied {
	const char *element, *name, *value, *by;
} implied[] = {
	{"alignment", "horizontal", "left", "indent"},
};

typedef VEC(char *) xml_attributes;

/* Adds the attributes at the start of text, each as name="value". Returns the text after them. */
static const char *read_attributes(const char *text, xml_attributes *attributes)
{
	for (;;) {
		const char *name = text + strspn(text, SPACES);
		const char *value = name + strspn(name, NAME_LETTERS);
		const char *end = str_starts(value, "=\"") ? strchr(value + 2, '"') : NULL;

		if (name == text || !end)
			return name;
		text = end + 1;
		vec_push(attributes, mem_strndup(name, (size_t)(text - name)));
	}
}

static bool has_attribute(const xml_attributes *attributes, const char *name)
{
	vec_for (attribute, attributes)
		if (str_starts(*attribute, name) && (*attribute)[strlen(name)] == '=')
			return true;
	return false;
}

static void add_implied(const char *element, xml_attributes *attributes)
{
	for (size_t i = 0; i < sizeof implied / sizeof *implied; i++)
		if (strcmp(element, implied[i].element) == 0 &&
		    has_attribute(attributes, implied[i].by) &&
		    !has_attribute(attributes, implied[i].name))
			vec_push(attributes,
				 mem_printf("%s=\"%s\"", implied[i].name, implied[i].value));
}

/* text follows a '<'. Adds the start tag there in its canonical form, and returns where its
 * '>' is. For anything else, such as an end tag or a comment, it only returns text. */
static const char *add_start_tag(const char *text, struct str *xml)
{
	mem_auto char *element = mem_strndup(text, strspn(text, NAME_LETTERS));
	xml_attributes attributes = {0};
	const char *end = read_attributes(text + strlen(element), &attributes);
	bool is_empty = str_starts(end, "/>");

	if (*element && (is_empty || *end == '>')) {
		add_implied(element, &attributes);
		vec_sort(&attributes, str_order);
		str_add(xml, element);
		vec_for (attribute, &attributes)
			str_addf(xml, " %s", *attribute);
		if (is_empty)
			str_addf(xml, "></%s", element);
		text = is_empty ? end + 1 : end;
	}
	vec_free(&attributes);
	return text;
}

/* In the canonical form, attributes are sorted and include the implied ones, and <a/> is <a></a>.
 * Nothing is left out, so every other difference remains. */
static void make_canonical(const char *text, struct str *ret_xml)
{
	const char *tag;

	while ((tag = strchr(text, '<'))) {
		str_add_n(ret_xml, text, (size_t)(tag + 1 - text));
		text = add_start_tag(tag + 1, ret_xml);
	}
	str_add(ret_xml, text);
}

static bool same_xml(const struct str *text, const struct str *other)
{
	str_auto struct str xml = STR_INIT, other_xml = STR_INIT;

	if (strlen(text->s) != text->n || strlen(other->s) != other->n)
		return false;
	make_canonical(text->s, &xml);
	make_canonical(other->s, &other_xml);
	return strcmp(xml.s, other_xml.s) == 0;
}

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

/* Returns false if the entry is damaged, or longer than most_bytes. */
static bool read_entry(struct archive *zip, size_t most_bytes, struct str *ret_text)
{
	char block[16384];
	la_ssize_t n;

	str_add(ret_text, "");
	while ((n = archive_read_data(zip, block, sizeof block)) > 0 && ret_text->n <= most_bytes)
		str_add_n(ret_text, block, (size_t)n);
	return n == 0;
}

static bool same_content(struct archive *theirs, struct archive *ours)
{
	str_auto struct str their_text = STR_INIT, our_text = STR_INIT;

	/* A forged entry could unpack to more than the memory holds. */
	if (!read_entry(ours, SIZE_MAX, &our_text) ||
	    !read_entry(theirs, 2 * our_text.n, &their_text))
		return false;
	if (their_text.n == our_text.n && memcmp(their_text.s, our_text.s, our_text.n) == 0)
		return true;
	return same_xml(&their_text, &our_text);
}

static bool same_entries(struct archive *theirs, struct archive *ours)
{
	for (;;) {
		struct archive_entry *their_entry, *our_entry;
		int rc = archive_read_next_header(theirs, &their_entry);

		if (archive_read_next_header(ours, &our_entry) != rc)
			return false;
		if (rc != ARCHIVE_OK)
			return rc == ARCHIVE_EOF;
		if (!str_same(archive_entry_pathname(their_entry),
			      archive_entry_pathname(our_entry)))
			return false;
		if (!same_content(theirs, ours))
			return false;
	}
}

bool archive_same_workbook(const char *theirs, const char *ours)
{
	struct archive *a = open_zip(theirs), *b = open_zip(ours);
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
