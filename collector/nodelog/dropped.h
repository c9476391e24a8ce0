/* dropped: the limits of the log readers, and the reasons for which they drop a part of a log. */
#ifndef REJOIN_COLLECTOR_NODELOG_DROPPED_H
#define REJOIN_COLLECTOR_NODELOG_DROPPED_H

/* A line or a JSON object is parsed in memory, which takes about ten times its size. */
#define MAX_OBJECT_MIB 64
#define MAX_OBJECT_BYTES ((size_t)MAX_OBJECT_MIB << 20)
/* A quote that nobody closes would make one row of the rest of a CSV file. */
#define MAX_ROW_MIB 1
#define MAX_ROW_BYTES ((size_t)MAX_ROW_MIB << 20)
/* An entry begins within so many bytes of a line, or not at all. */
#define ENTRY_BEFORE_BYTES 400

enum dropped {
	DROPPED_LONG_LINE,
	DROPPED_LARGE_OBJECT,
	DROPPED_BROKEN_OBJECT, /* It is truncated, or is not valid JSON. */
	DROPPED_LONG_ROW,
	DROPPED_OPEN_ROW,   /* The file ends within a quoted cell. */
	DROPPED_LATE_ENTRY, /* It begins after ENTRY_BEFORE_BYTES. */
	N_DROPPED
};

/* Returns what was dropped, and what the user can do about it. The caller frees the text. */
char *dropped_describe(enum dropped reason);

#endif
