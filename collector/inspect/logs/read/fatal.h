/* fatal: reads the errors with which a server exits, while it starts or later.
 *
 * at is an event with the time, node and place of the line, of which each function adds a copy. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_FATAL_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_FATAL_H

#include "collector/inspect/logs/read/scan_state.h"

/* Adds a problem if the server exits with this entry. */
void fatal_add(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Reads a line without a time: the error below such an entry, or the last words of the JVM. */
void fatal_add_below(struct scan *scan, struct log_slice line, const struct past_event *at);

#endif
