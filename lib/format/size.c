#include "lib/format/size.h"
#include <math.h>
#include <stdio.h>

static struct size_text format_size(double bytes, double (*to_whole)(double))
{
	struct size_text text;

	if (bytes < 1e6) /* A few bytes must not read as none. */
		snprintf(text.s, sizeof text.s, "%.0f kB", ceil(bytes / 1e3));
	else if (bytes < 1e9)
		snprintf(text.s, sizeof text.s, "%.0f MB", to_whole(bytes / 1e6));
	else if (bytes < 1e10)
		snprintf(text.s, sizeof text.s, "%.1f GB", to_whole(bytes / 1e8) / 10);
	else if (bytes < 1e12)
		snprintf(text.s, sizeof text.s, "%.0f GB", to_whole(bytes / 1e9));
	else
		snprintf(text.s, sizeof text.s, "%.1f TB", to_whole(bytes / 1e11) / 10);
	return text;
}

struct size_text size_text(double bytes)
{
	return format_size(bytes, round);
}

struct size_text size_text_rounded_up(double bytes)
{
	return format_size(bytes, ceil);
}
