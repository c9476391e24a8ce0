/* rows: writes a row of a view as a line of CSV or NDJSON, without rounding.
 *
 * Integers are written in full, and reals with enough digits to read back the same value. NULL is
 * an empty field in CSV and null in JSON. Invalid UTF-8 becomes U+FFFD. For tables that people
 * read, see lib/format/table.h. */
#ifndef REJOIN_REPORT_EXPORT_ROWS_H
#define REJOIN_REPORT_EXPORT_ROWS_H

#include "lib/str.h"
#include "schema/store/view.h"

/* Which texts get an apostrophe in front if they look like formulas. */
enum rows_guard {
	ROWS_GUARD_ALL,
	ROWS_GUARD_PROBES, /* only those of alerts and checks, as in older archives */
};

/* Both add a line of CSV as in RFC 4180, with CRLF. An empty text is "", to tell it from NULL. */
void rows_csv_head(const struct store_view *view, struct str *ret_line);
void rows_csv(const struct store_view *view, const struct store_row *row, enum rows_guard guard,
	      struct str *ret_line);

/* Adds a row, NULLs included, as a JSON object without its closing brace, so that the caller can
 * add members. first: the column of row at which the view's columns begin. without: names of
 * columns to leave out, ending with NULL. */
void rows_json(const struct store_view *view, const struct store_row *row, int first,
	       const char *const *without, struct str *ret_line);

/* Adds one value as JSON. */
void rows_json_value(const struct store_row *row, int column, struct str *ret_text);

/* Adds s as a JSON string, in quotes. */
void rows_json_text(const char *s, struct str *ret_text);

#endif
