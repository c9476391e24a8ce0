/* document: finds the objects in a JSON text that is not written one object a line: indented, or a
 * list. */
#ifndef REJOIN_COLLECTOR_NODELOG_DOCUMENT_H
#define REJOIN_COLLECTOR_NODELOG_DOCUMENT_H

#include "lib/str.h"
#include <stddef.h>

struct document {
	bool is_on;	   /* the log is such a text */
	struct str object; /* the outermost object, as far as it is there */
	int depth;	   /* brackets that are open in it */
	bool is_too_large; /* The object exceeds MAX_OBJECT_BYTES, so only its start was kept. */
	bool in_string, after_backslash;
};

/* Returns true if a text that begins with this line is one. */
bool document_begins(const char *line, size_t n);
/* Reads up to n bytes, and returns how many. Stops behind the end of an object: *ret_is_whole is
 * then true, and object holds it until the next call. */
size_t document_add(struct document *document, const char *s, size_t n, bool *ret_is_whole);

#endif
