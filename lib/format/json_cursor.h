/* json_cursor: reads JSON value by value, without building a tree.
 *
 * Use it where jansson will not do: a large text must be read a little at a time, or its strings
 * may hold anything. The caller reads or skips each value that it comes to. A copy of a cursor is a
 * bookmark.
 *
 * Once the text turns out not to be JSON, is_broken is set and every function returns false. Only
 * the structure is checked, not the spelling of numbers or the inside of strings. */
#ifndef REJOIN_LIB_FORMAT_JSON_CURSOR_H
#define REJOIN_LIB_FORMAT_JSON_CURSOR_H

#include "lib/str.h"

struct json_cursor {
	const char *at, *end; /* set both to begin; at is end if the text ended too early */
	bool is_broken;
	bool is_at_first; /* an object or array was just entered */
};

/* Each of these takes the next value, or its opening bracket, if it is of that type. If it is of
 * another, they return false and leave it there. */
bool json_cursor_enter_object(struct json_cursor *cursor);
bool json_cursor_enter_array(struct json_cursor *cursor);
bool json_cursor_take_null(struct json_cursor *cursor);
/* Replaces ret_text with the string, or with about its first max_bytes. NUL and invalid escapes
 * become U+FFFD. Other bytes stay as they are, so the result need not be UTF-8. */
bool json_cursor_take_text(struct json_cursor *cursor, size_t max_bytes, struct str *ret_text);

/* Go to the next value of the object or array that the cursor is in. At its end, they leave it and
 * return false. ret_key is like ret_text above, and may be NULL. */
bool json_cursor_next_member(struct json_cursor *cursor, size_t max_bytes, struct str *ret_key);
bool json_cursor_next_item(struct json_cursor *cursor);

void json_cursor_skip_value(struct json_cursor *cursor);
/* Skips white space, and returns true if nothing else is left. */
bool json_cursor_finish(struct json_cursor *cursor);

#endif
