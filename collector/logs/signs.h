/* signs: reads the messages that a drill does not need, and so collector/nodelog/events.h does not
 * know. A new message also needs a word in scan.c, or its line is skipped, and a case in
 * print_lines.c. */
#ifndef REJOIN_COLLECTOR_LOGS_SIGNS_H
#define REJOIN_COLLECTOR_LOGS_SIGNS_H

#include "collector/logs/scan_state.h"

/* Adds what an entry says of the node itself: it stops, starts, stands still or has no master. at
 * is the event with everything but its kind. */
void signs_add(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds the nodes that the master removes: "node-left[{a}{id}... reason: disconnected, {b}...". */
void signs_add_left(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds what a line without a time says: an exception below an entry, or that the kernel has killed
 * the node, which stands in the same journal. */
void signs_add_below(struct scan *scan, struct log_slice line);

#endif
