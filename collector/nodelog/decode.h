/* decode: turns a text into plain UTF-8 with a newline after each line, as servers write it.
 * PowerShell writes UTF-16 with a byte order mark, terminals add colours, and web pages have
 * no-break spaces. */
#ifndef REJOIN_COLLECTOR_NODELOG_DECODE_H
#define REJOIN_COLLECTOR_NODELOG_DECODE_H

#include "lib/utf8.h"

/* What has to be known of the text so far. All zero: it begins. */
struct decode {
	bool has_begun;
	enum utf16_order order;
	bool has_returns; /* only "\r" ends a line */
	char rest[4];	  /* of a character in UTF-16 */
	size_t n_rest;
};

/* Converts the n bytes at s, which are the next of the file, in place. Returns how many they are
 * now, at most n + n / 2 + 4; there must be room for them. */
size_t decode_next(struct decode *decode, char *s, size_t n);
/* Takes colours and characters that only look like blanks and quotes out of the n bytes at s, which
 * are whole characters, in place. Returns how many are left. */
size_t decode_lines(char *s, size_t n);

#endif
