/* entry: finds where an entry of a log begins, and writes it in the plain layout. */
#ifndef REJOIN_COLLECTOR_NODELOG_ENTRY_H
#define REJOIN_COLLECTOR_NODELOG_ENTRY_H

#include "collector/nodelog/dropped.h"
#include "lib/format/instant.h"
#include "lib/str.h"

/* Any of them may be NULL. */
struct entry {
	const char *time, *level, *logger, *node, *message;
};

/* Adds the entry to text, without a line end. False if it lacks a time or a message. */
bool entry_add(const struct entry *entry, struct instant_clock *clock, struct str *text);

/* Returns true if an entry in the plain layout begins at s. */
bool entry_is_plain(const char *s, size_t n);
/* Returns true if a JSON object begins at s. */
bool entry_is_object(const char *s, size_t n);
/* Adds a plain entry to text, with its time in UTC. */
void entry_add_plain(const char *s, size_t n, struct instant_clock *clock, struct str *text);

/* Adds an entry in a layout that somebody has set: a time, and after it the class that writes, in
 * brackets. "2026.01.02 03:04:05 INFO es[][o.e.c.s.MasterService] message". False if the line is
 * none. ret_before gets how many bytes stand before the time. */
bool entry_add_other(const char *s, size_t n, struct instant_clock *clock, struct str *text,
		     size_t *ret_before);

/* Returns n without the blanks at the end of the line. */
size_t entry_trimmed(const char *s, size_t n);

#endif
