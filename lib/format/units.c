#include "lib/format/units.h"
#include "lib/clock.h"
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define MINUTE_US (60 * US_PER_S)
#define HOUR_US (3600 * US_PER_S)

const struct unit units_of_time[] = {
	{"h", HOUR_US},
	{"hr", HOUR_US},
	{"hrs", HOUR_US},
	{"hour", HOUR_US},
	{"hours", HOUR_US},
	{"m", MINUTE_US},
	{"min", MINUTE_US},
	{"mins", MINUTE_US},
	{"minute", MINUTE_US},
	{"minutes", MINUTE_US},
	{"s", US_PER_S},
	{"sec", US_PER_S},
	{"secs", US_PER_S},
	{"second", US_PER_S},
	{"seconds", US_PER_S},
	{"ms", US_PER_MS},
	{"us", 1},
	{NULL, 0},
};
const struct unit units_of_size[] = {
	{"g", INT64_C(1) << 30},
	{"m", INT64_C(1) << 20},
	{"k", INT64_C(1) << 10},
	{NULL, 0},
};

/* Each of the next three functions moves *text behind what it has read. */

static bool read_digits(const char **text, int64_t *ret_value)
{
	char *end;

	if (!isdigit((unsigned char)**text))
		return false;
	errno = 0;
	*ret_value = strtoll(*text, &end, 10);
	*text = end;
	return errno == 0;
}

static const struct unit *read_unit(const char **text, const struct unit *units)
{
	const char *name = *text + strspn(*text, " ");
	size_t n = strcspn(name, " 0123456789");

	*text = name + n;
	for (const struct unit *unit = units; unit->name; unit++)
		if (strlen(unit->name) == n && str_starts(name, unit->name))
			return unit;
	return NULL;
}

/* Reads one number with its unit. Returns that unit, or NULL. */
static const struct unit *read_term(const char **text, const struct unit *units, int64_t *ret_value)
{
	int64_t whole, fraction = 0, scale = 1;
	const struct unit *unit;

	if (!read_digits(text, &whole))
		return NULL;
	if (**text == '.') {
		const char *dot = (*text)++;

		if (!read_digits(text, &fraction) || *text - dot > 10)
			return NULL;
		for (const char *s = dot + 1; s < *text; s++)
			scale *= 10;
	}
	unit = read_unit(text, units);
	if (!unit || __builtin_mul_overflow(whole, unit->factor, &whole) ||
	    __builtin_mul_overflow(fraction, unit->factor, &fraction) || fraction % scale)
		return NULL;
	return __builtin_add_overflow(whole, fraction / scale, ret_value) ? NULL : unit;
}

bool units_parse(const char *text, const struct unit *units, int64_t *ret_value)
{
	int64_t sum = 0, last_factor = INT64_MAX;

	for (;;) {
		int64_t value;
		const struct unit *unit = read_term(&text, units, &value);

		/* "5s 10s" is a list that lacks its comma, so each term must be below the last
		 * unit. */
		if (!unit || value >= last_factor || unit->factor >= last_factor)
			return false;
		if (__builtin_add_overflow(sum, value, &sum))
			return false;
		if (!*text)
			break;
		last_factor = unit->factor;
		text += strspn(text, " ");
	}
	*ret_value = sum;
	return true;
}

void units_add(struct str *text, int64_t value, const struct unit *units)
{
	const struct unit *unit = units;

	while (unit[1].name && value % unit->factor)
		unit++;
	str_addf(text, "%" PRId64 "%s", value / unit->factor, unit->name);
}
