/* when: reads the times of --since and --until. */
#ifndef REJOIN_LIB_CLI_WHEN_H
#define REJOIN_LIB_CLI_WHEN_H

#include "lib/err.h"
#include <stdint.h>

/* Reads "30d" or "12h", which count back from now, or a date with or without a time in UTC:
 * "2026-11-14", "2026-11-14T03:00". option is its name, for the error. */
int when_read(const char *option, const char *text, int64_t *ret_utc_us, struct err *err);

#endif
