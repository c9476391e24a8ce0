/* plan_value: numbers with units, as in plans and in canonical JSON. Each reader returns false if
 * the text is not valid. */
#ifndef REJOIN_COLLECTOR_PLAN_PARSE_VALUE_H
#define REJOIN_COLLECTOR_PLAN_PARSE_VALUE_H

#include "lib/str.h"
#include <stdint.h>

/* Decimal digits with an optional minus. Leading zeros are refused, because some YAML readers take
 * 010 for eight. */
bool plan_value_int(const char *text, int64_t *ret_value);
/* "5ms", "1.5s", "1h30m": see lib/format/units.h. Fractions of a microsecond are refused. */
bool plan_value_duration(const char *text, int64_t *ret_us);
/* "256m", "1.5g". A unit is required: k, m or g, in powers of 1024 as for the JVM. Fractions of a
 * kibibyte are refused. */
bool plan_value_size(const char *text, int64_t *ret_bytes);

/* Use the largest unit that gives a whole number, so that equal values give equal text. */
void plan_value_add_duration(struct str *text, int64_t us);
void plan_value_add_size(struct str *text, int64_t bytes);

#endif
