/* table: rows of text that can be printed aligned, as Markdown or as CSV (RFC 4180). Add all
 * columns first, then the cells from left to right, row after row. Also has the JSON output of
 * reports. */
#ifndef REJOIN_LIB_FORMAT_TABLE_H
#define REJOIN_LIB_FORMAT_TABLE_H

#include "lib/str.h"
#include "lib/vec.h"
#include <jansson.h>

struct table {
	VEC(char *) heads;
	VEC(bool) right;   /* for each column: aligned to the right */
	VEC(bool) stays;   /* for each column: always on the same line as the one before it */
	VEC(char *) cells; /* row after row */
	bool part_blocks;  /* aligned print: an empty line where the first column changes */
};

void table_column(struct table *table, const char *head, bool right);
/* Keeps the last column together with the one before it when the table is folded. */
void table_stays(struct table *table);
void table_add(struct table *table, const char *text); /* NULL: an empty cell */
void table_add_take(struct table *table, char *text);  /* takes ownership of text */
#define table_addf(table, ...) table_add_take(table, mem_printf(__VA_ARGS__))
/* Adds v with 12 digits, which is enough to tell half-microseconds in days apart. Adds an empty
 * cell if v is NAN or infinite. */
void table_add_figure(struct table *table, double v);

/* Removes the column with its cells. All rows must be complete. */
void table_drop_last_column(struct table *table);

/* Prints the table aligned. If it is wider than width, it is folded into several tables one below
 * the other, each with the first n_keys columns and some of the others. A single column that is too
 * wide is not cut. */
void table_print_within(const struct table *table, size_t n_keys, size_t width,
			struct str *ret_text);
void table_print_md(const struct table *table, struct str *ret_text);
void table_print_csv(const struct table *table, struct str *ret_text); /* CRLF ends each line */
/* Adds text and escapes characters that Markdown would take for markup. */
void table_add_md_text(struct str *str, const char *text);
/* Adds text as a field of CSV, with an apostrophe in front if a spreadsheet would run it. */
void table_add_csv_text(struct str *str, const char *text);
void table_done(struct table *table);
#define table_auto __attribute__((cleanup(table_done)))

/* Adds root as indented JSON and a newline to ret_text, and takes ownership of root. Every text in
 * it must be clean UTF-8 and every number finite. */
void json_text_take(json_t *root, struct str *ret_text);

/* Returns v as a JSON number, or null if it is NAN or infinite. json_text_take prints 12 digits:
 * enough to tell half-microseconds in days apart, and few enough to print 0.1 as 0.1. */
json_t *json_text_figure(double v);

#endif
