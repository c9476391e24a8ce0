/* slice: looks for words in a part of a log line. */
#ifndef REJOIN_COLLECTOR_LOGS_SLICE_H
#define REJOIN_COLLECTOR_LOGS_SLICE_H

#include "collector/nodelog/events.h"
#include <string.h>

static inline bool slice_has(struct log_slice slice, const char *what)
{
	return memmem(slice.s, slice.n, what, strlen(what)) != NULL;
}

static inline bool slice_starts(struct log_slice slice, const char *what)
{
	return slice.n >= strlen(what) && memcmp(slice.s, what, strlen(what)) == 0;
}

#endif
