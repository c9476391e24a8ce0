/* slice: looks for words and numbers in a part of a log line. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_SLICE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_SLICE_H

#include "collector/nodelog/events.h"

bool slice_has(struct log_slice slice, const char *what);
bool slice_starts(struct log_slice slice, const char *what);
/* Returns what follows the first `what`; an empty slice if there is none. */
struct log_slice slice_after(struct log_slice slice, const char *what);
/* Returns what stands before the first `what`; all of it if there is none. */
struct log_slice slice_before(struct log_slice slice, const char *what);
/* Returns the whole number that follows `what`; -1 if there is none. */
int64_t slice_number_after(struct log_slice slice, const char *what);
/* Returns the time that follows `what`, such as "250ms", "35.2s" or "1.1m"; 0 if there is none. */
int64_t slice_time_after_us(struct log_slice slice, const char *what);
/* Takes "{text}" from the beginning of slice, and returns the text; s is NULL if it is not there.
 */
struct log_slice slice_take_braces(struct log_slice *slice);
/* Returns a hash of an id; 0 if it is too short to be one, as the "-" that hides it. */
uint64_t slice_hash_id(struct log_slice id);

#endif
