#include "collector/plan/parse/value.h"
#include "lib/format/units.h"
#include <ctype.h>
#include <errno.h>
#include <stdlib.h>

bool plan_value_int(const char *text, int64_t *ret_value)
{
	bool negative = text[0] == '-';
	char *end;

	text += negative;
	if (!isdigit((unsigned char)text[0]) || (text[0] == '0' && text[1]))
		return false;
	errno = 0;
	*ret_value = strtoll(text, &end, 10);
	if (negative)
		*ret_value = -*ret_value;
	return errno == 0 && !*end;
}

bool plan_value_duration(const char *text, int64_t *ret_us)
{
	return units_parse(text, units_of_time, ret_us);
}

bool plan_value_size(const char *text, int64_t *ret_bytes)
{
	return units_parse(text, units_of_size, ret_bytes) && *ret_bytes % 1024 == 0;
}

void plan_value_add_duration(struct str *text, int64_t us)
{
	if (us == 0)
		str_add(text, "0s");
	else
		units_add(text, us, units_of_time);
}

void plan_value_add_size(struct str *text, int64_t bytes)
{
	units_add(text, bytes, units_of_size);
}
