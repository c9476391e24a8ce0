/* entries: reads the lines that scan.c chooses. */
#ifndef REJOIN_COLLECTOR_LOGS_ENTRIES_H
#define REJOIN_COLLECTOR_LOGS_ENTRIES_H

#include "collector/logs/scan_state.h"

/* Reads whole lines: gives their events to past, and notes times, nodes and damage in scan. */
void entries_read(struct scan *scan, const char *bytes, size_t n);
/* Reads only the time of a line, and notes its node. False if no entry of a server begins in it. */
bool entries_read_time(struct scan *scan, const char *line, size_t n, int64_t *ret_utc_us);
/* Notes that the log has a line of this time. */
void entries_note_time(struct scan *scan, int64_t utc_us);

#endif
