/* entries: reads the lines that scan.c chooses. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_ENTRIES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_ENTRIES_H

#include "collector/inspect/logs/read/scan_state.h"

struct entries_head {
	int64_t utc_us;
	const char *node;
	bool lacks_zone;
	bool is_preamble;	 /* a new process writes it before it says that it starts */
	bool is_about_transport; /* a connection between nodes, not one of a client */
};

/* Reads whole lines: gives their events to past, and notes times, nodes and damage in scan. */
void entries_read(struct scan *scan, const char *bytes, size_t n);
/* Reads only the head of a line, and notes that its node has a line of this time. False if no entry
 * of a server begins in it. */
bool entries_read_head(struct scan *scan, const char *line, size_t n,
		       struct entries_head *ret_head);
/* Notes the entry as the last one before the lines that are read next. */
void entries_note_last(struct scan *scan, const struct entries_head *head);
/* Notes that the log has a line of this entry's time. */
void entries_note_time(struct scan *scan, const struct entries_head *head);

#endif
