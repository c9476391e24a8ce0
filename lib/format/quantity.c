#include "lib/format/quantity.h"
#include "lib/str.h"
#include <math.h>
#include <stdio.h>

enum { MINUTE_S = 60, HOUR_S = 3600 };

static struct quantity format_size(double bytes, double (*to_whole)(double))
{
	struct quantity text = {};

	if (bytes < 1e6) /* A few bytes must not read as none. */
		str_format(text.s, sizeof text.s, "%.0f kB", ceil(bytes / 1e3));
	else if (bytes < 1e9)
		str_format(text.s, sizeof text.s, "%.0f MB", to_whole(bytes / 1e6));
	else if (bytes < 1e10)
		str_format(text.s, sizeof text.s, "%.1f GB", to_whole(bytes / 1e8) / 10);
	else if (bytes < 1e12)
		str_format(text.s, sizeof text.s, "%.0f GB", to_whole(bytes / 1e9));
	else
		str_format(text.s, sizeof text.s, "%.1f TB", to_whole(bytes / 1e11) / 10);
	return text;
}

struct quantity quantity_size(double bytes)
{
	return format_size(bytes, round);
}

struct quantity quantity_size_rounded_up(double bytes)
{
	return format_size(bytes, ceil);
}

struct quantity quantity_time(int64_t us)
{
	double seconds = (double)us / 1e6;
	struct quantity text = {};

	if (!us || fmod(seconds, MINUTE_S) != 0)
		str_format(text.s, sizeof text.s, "%.6g s", seconds);
	else if (fmod(seconds, HOUR_S) != 0)
		str_format(text.s, sizeof text.s, "%.0f min", seconds / MINUTE_S);
	else
		str_format(text.s, sizeof text.s, "%.0f h", seconds / HOUR_S);
	return text;
}

struct quantity quantity_time_rounded_down(double seconds)
{
	struct quantity text = {};

	if (seconds < 5 * MINUTE_S)
		str_format(text.s, sizeof text.s, "%.0f s", floor(seconds));
	else if (seconds < 2 * HOUR_S)
		str_format(text.s, sizeof text.s, "%.0f min", floor(seconds / MINUTE_S));
	else
		str_format(text.s, sizeof text.s, "%.1f h", floor(10 * seconds / HOUR_S) / 10);
	return text;
}
