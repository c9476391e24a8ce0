/* scan: finds what one log says about masters.
 *
 * A year of logs has a few lines about masters among millions of others. So scan looks for the
 * words of these lines first, and reads only them, what stands below them, and now and then a line
 * that tells the time. It reads every line where days seem to be missing or clocks were changed.
 *
 * Pure: bytes in, events out. Keeps one block of lines at a time. */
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
