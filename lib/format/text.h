/* text: makes texts of others fit for a terminal, a sheet or a page. */
#ifndef REJOIN_LIB_FORMAT_TEXT_H
#define REJOIN_LIB_FORMAT_TEXT_H

#include "lib/str.h"
#include <stddef.h>

/* Returns text if it is NULL or UTF-8. Otherwise it fills the empty buffer with a copy that has
 * U+FFFD for each invalid byte, and returns that. */
const char *text_as_utf8(const char *text, struct str *buffer);
/* Returns a copy without control characters (a tab or newline becomes a space) and with U+FFFD for
 * anything that is not UTF-8. The caller frees it. NULL gives NULL. */
char *text_clean(const char *s);
/* Adds text as one line of valid UTF-8, at most max_bytes long. U+FFFD replaces invalid bytes;
 * "..." marks what was cut off. */
void text_clean_line(const char *text, size_t size, size_t max_bytes, struct str *ret_text);

/* Returns the width of s on a terminal: wide characters take two columns, combining marks none. */
size_t text_width(const char *s);

/* Returns how wide a table may be on a terminal of so many columns, which is at least TEXT_LEAST. 0
 * columns, which stand for a file, give TEXT_COLUMNS. */
enum { TEXT_LEAST = 60, TEXT_COLUMNS = 100 };
size_t text_room(size_t columns);
/* Adds text in lines that fit there, and of at most TEXT_COLUMNS, since longer ones are hard to
 * read. The first line begins with mark, and the others are indented by its width. A word that is
 * longer than a line, such as a path, is broken, if possible after a slash. */
void text_add_wrapped(struct str *str, size_t columns, const char *mark, const char *text);

/* Returns how many bytes the first n_chars characters of s take, or all of s if it has fewer. */
size_t text_prefix(const char *s, size_t n_chars);

/* Adds the first character of s, or U+FFFD if its first byte begins none. Returns the rest. */
const char *text_add_char(struct str *str, const char *s);
/* Adds s with a backslash before each character that is in special. */
void text_add_escaped(struct str *str, const char *s, const char *special);
/* Adds s as a field of CSV, in quotes if needed. */
void text_add_csv(struct str *str, const char *s);

#endif
