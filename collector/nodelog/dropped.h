/* dropped: the limits of the log readers, and the reasons for which they drop a part of a log. */
#ifndef REJOIN_COLLECTOR_NODELOG_DROPPED_H
#define REJOIN_COLLECTOR_NODELOG_DROPPED_H

#include <stddef.h>

/* A line or a JSON object is parsed in memory, which takes several times its size. */
#define MAX_OBJECT_MIB 64
#define MAX_OBJECT_BYTES ((size_t)MAX_OBJECT_MIB << 20)
/* A quote that nobody closes would make one row of the rest of a CSV file. */
#define MAX_ROW_MIB 1
#define MAX_ROW_BYTES ((size_t)MAX_ROW_MIB << 20)
/* The readers look for the start of an entry only in this many bytes of a line. */
#define ENTRY_BEFORE_BYTES 400

enum dropped_reason {
	DROPPED_LONG_LINE,
	DROPPED_LARGE_OBJECT,
	DROPPED_BROKEN_OBJECT, /* It is truncated, or is not valid JSON. */
	DROPPED_LONG_ROW,
	DROPPED_OPEN_QUOTE,
	DROPPED_LATE_ENTRY, /* It begins after ENTRY_BEFORE_BYTES. */
	DROPPED_UNKNOWN_DATE,
	N_DROPPED
};

/* What was dropped from one log. */
struct dropped {
	bool has[N_DROPPED];
	size_t row_line[N_DROPPED]; /* where the first such CSV row begins */
	char date[48]; /* the first that could not be read; "": it is not to be shown */
};

/* Notes a CSV row, which begins at this line. */
void dropped_add_row(struct dropped *dropped, enum dropped_reason reason, size_t line);
/* Notes an entry whose time cannot be read, unless that text is no date at all. */
void dropped_add_date(struct dropped *dropped, const char *text);
/* Returns what was dropped, and what the user can do about it. The caller frees the text. */
char *dropped_describe(const struct dropped *dropped, enum dropped_reason reason);

#endif
