/* print_lines: writes events as log lines again. They contain no names, addresses or settings that
 * past does not show, and rejoin reads the same events from them. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_LINES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_LINES_H

#include "collector/inspect/logs/past.h"
#include "lib/str.h"

/* Adds the lines of all events within since and until. */
void print_lines(const struct past *past, struct str *text);
void print_line(const struct past_event *event, struct str *text);

#endif
