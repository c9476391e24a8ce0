/* when: reads the times of --since and --until. */
#ifndef REJOIN_LIB_CLI_WHEN_H
#define REJOIN_LIB_CLI_WHEN_H

#include "lib/err.h"
#include <stdint.h>

/* Reads "30d" or "12h", which count back from now, or a date with or without a time:
 * "2026-11-14", "2026-11-14T03:00". That is in the zone of timezone_use if is_local is set and it
 * does not end in Z, and otherwise in UTC. option is its name, for the error. */
int when_read(const char *option, const char *text, bool is_local, int64_t *ret_utc_us,
	      struct err *err);

#endif
