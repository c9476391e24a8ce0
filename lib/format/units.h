/* units: reads and writes durations and sizes as they are typed in plans and options. */
#ifndef REJOIN_LIB_FORMAT_UNITS_H
#define REJOIN_LIB_FORMAT_UNITS_H

#include "lib/str.h"
#include <stdint.h>

/* A table has its largest unit first, and ends with a row without a name. Of several names for one
 * unit, the first is written. */
struct unit {
	const char *name;
	int64_t factor;
};
extern const struct unit units_of_time[]; /* in microseconds */
extern const struct unit units_of_size[]; /* in bytes */

/* Reads "1.5s", "90 min" or "1h30m". Returns false for any other text, and if the value is too
 * large or not whole. */
bool units_parse(const char *text, const struct unit *units, int64_t *ret_value);
/* Adds the value in the largest unit that divides it: "90m". */
void units_add(struct str *text, int64_t value, const struct unit *units);

#endif
