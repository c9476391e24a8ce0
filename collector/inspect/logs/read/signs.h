/* signs: reads the messages, and the parts of messages, that a drill does not need, and so
 * collector/nodelog/events.h does not know. A new message also needs a word in scan.c, or its line
 * is skipped, and a case in print_lines.c.
 *
 * at is an event with the time, node and place of the line, of which each function adds copies. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_SIGNS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_SIGNS_H

#include "collector/inspect/logs/read/scan_state.h"

/* Adds what an entry says: the node stops, starts, stands still, waits, has a problem or has no
 * master. own_name is the node's name as the line has it. */
void signs_add(struct scan *scan, struct log_slice message, struct log_slice own_name,
	       const struct past_event *at);
/* Reads into gave_up why the checks of the master have failed, if the text says so. */
void signs_read_checks(struct log_slice text, struct past_event *gave_up);
/* Adds what a line without a time says: an exception below an entry, or that the kernel has killed
 * the node, which stands in the same journal. */
void signs_add_below(struct scan *scan, struct log_slice line, const struct past_event *at);
/* Adds what the last entry has said together with the lines below it: why a join has failed. Call
 * it before each entry, and at the end of the log. */
void signs_end_entry(struct scan *scan);

/* ---- fatal.c --------------------------------------------------------------------------------- */

/* Returns the error that a line has, as it is to be shown, or NULL. It lives as long as past. */
const char *fatal_error_in(struct past *past, struct log_slice line);
/* Adds a problem if the server exits with this entry. */
void fatal_add(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Reads a line without a time: the error below such an entry, or the last words of the JVM. */
void fatal_add_below(struct scan *scan, struct log_slice line, const struct past_event *at);

#endif
