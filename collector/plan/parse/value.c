#include "collector/plan/parse/value.h"
#include "lib/clock.h"
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct unit {
	const char *name;
	int64_t factor;
};

/* Largest unit first. The last row has no name. */
static const struct unit durations[] = {
	{"h", 3600 * US_PER_S},
	{"m", 60 * US_PER_S},
	{"s", US_PER_S},
	{"ms", US_PER_MS},
	{"us", 1},
	{NULL, 0},
};
static const struct unit sizes[] = {
	{"g", INT64_C(1) << 30},
	{"m", INT64_C(1) << 20},
	{"k", INT64_C(1) << 10},
	{NULL, 0},
};

/* Reads digits and moves *text behind them. False if there are none, or too many for an int64_t. */
static bool digits(const char **text, int64_t *ret_value)
{
	char *end;

	if (!isdigit((unsigned char)**text))
		return false;
	errno = 0;
	*ret_value = strtoll(*text, &end, 10);
	*text = end;
	return errno == 0;
}

bool plan_value_int(const char *text, int64_t *ret_value)
{
	bool negative = text[0] == '-';

	text += negative;
	if (text[0] == '0' && text[1])
		return false;
	if (!digits(&text, ret_value) || *text)
		return false;
	if (negative)
		*ret_value = -*ret_value;
	return true;
}

static bool with_unit(const char *text, const struct unit *unit, int64_t *ret_value)
{
	int64_t whole, fraction = 0, scale = 1;

	if (!digits(&text, &whole))
		return false;
	if (*text == '.') {
		const char *dot = text++;

		if (!digits(&text, &fraction) || text - dot > 10)
			return false;
		for (const char *s = dot + 1; s < text; s++)
			scale *= 10;
	}
	while (unit->name && strcmp(unit->name, text) != 0)
		unit++;
	if (!unit->name || __builtin_mul_overflow(whole, unit->factor, &whole) ||
	    __builtin_mul_overflow(fraction, unit->factor, &fraction) || fraction % scale)
		return false;
	return !__builtin_add_overflow(whole, fraction / scale, ret_value);
}

bool plan_value_duration(const char *text, int64_t *ret_us)
{
	return with_unit(text, durations, ret_us);
}

bool plan_value_size(const char *text, int64_t *ret_bytes)
{
	return with_unit(text, sizes, ret_bytes) && *ret_bytes % 1024 == 0;
}

static void add_with_unit(struct str *text, int64_t value, const struct unit *unit)
{
	while (unit[1].name && value % unit->factor)
		unit++;
	str_addf(text, "%" PRId64 "%s", value / unit->factor, unit->name);
}

void plan_value_add_duration(struct str *text, int64_t us)
{
	if (us == 0)
		str_add(text, "0s");
	else
		add_with_unit(text, us, durations);
}

void plan_value_add_size(struct str *text, int64_t bytes)
{
	add_with_unit(text, bytes, sizes);
}
