/* command_log: turns what the command `logs` has printed into the entries from a given time on, in
 * the layout of nodelog/lines.h.
 *
 * A command with {since} selects the entries itself. Any other prints the end of the log, so the
 * entries are selected here, by their times. A line without a time belongs to the entry before it.
 * If no line has a time, all lines are kept. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_LOG_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_LOG_H

#include "collector/driver/tail.h"
#include <stdint.h>

/* For a command with {since}. Some log sources start at a whole second, so this drops the entries
 * of the 2 s before. Older ones come from a wrong clock, and stay to show that. */
void command_log_trim(const struct str *out, int64_t since_utc_us, struct str *ret_text);

/* For a command without {since}. Returns TAIL_WHOLE, TAIL_SHORT or TAIL_OLD. Unless newest_utc_us
 * is NULL, it is raised to the time of the newest entry. */
enum tail_state command_log_select(const struct str *out, int64_t since_utc_us,
				   int64_t *newest_utc_us, struct str *ret_text);

#endif
