#include "schema/types/interval.h"

static int by_beginning(const void *a, const void *b)
{
	const struct interval *x = a, *y = b;

	return (x->lo_us > y->lo_us) - (x->lo_us < y->lo_us);
}

int64_t interval_covered_us(time_spans *spans)
{
	int64_t length_us = 0, counted_until_us = TRACK_NEVER;

	vec_sort(spans, by_beginning);
	vec_for (span, spans) {
		if (span->hi_us <= counted_until_us)
			continue;
		length_us += span->hi_us - track_max(span->lo_us, counted_until_us);
		counted_until_us = span->hi_us;
	}
	return length_us;
}
