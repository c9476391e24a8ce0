/* scan: extracts the events about masters from one log.
 *
 * A year of logs has only a few relevant lines among millions. So scan first searches for keywords,
 * and parses only the matching lines, their continuation lines, and an occasional line for its
 * timestamp. It parses every line where days seem to be missing or the clock was changed.
 *
 * It does no I/O, and keeps only one block of lines in memory. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_SCAN_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_SCAN_H

#include "collector/inspect/logs/read/scan_state.h"

/* Starts a log. file is its number. is_local: entries without a time zone are in that of the
 * process. */
void scan_begin(struct scan *scan, struct past *past, size_t file, bool is_local);
/* Reads the next n bytes, which begin with a line. Returns how many it has read; the others must
 * come again, with more. is_end: there are no more. */
size_t scan_add(struct scan *scan, const char *bytes, size_t n, bool is_end);
/* Gives past what is known, and frees the memory. Returns false if this is no log of a server, or
 * that of version 6 or older.
 * first_line is then in ret_first_line; the caller frees it. */
bool scan_end(struct scan *scan, char **ret_first_line);

#endif
