#include "collector/inspect/logs/read/slice.h"
#include "lib/clock.h"
#include <string.h>

static const char *find_text(struct log_slice slice, const char *what)
{
	return slice.n ? memmem(slice.s, slice.n, what, strlen(what)) : NULL;
}

static struct log_slice rest_from(struct log_slice slice, const char *at)
{
	return (struct log_slice){at, slice.n - (size_t)(at - slice.s)};
}

bool slice_has(struct log_slice slice, const char *what)
{
	return find_text(slice, what) != NULL;
}

bool slice_starts(struct log_slice slice, const char *what)
{
	return slice.n >= strlen(what) && memcmp(slice.s, what, strlen(what)) == 0;
}

struct log_slice slice_after(struct log_slice slice, const char *what)
{
	const char *at = find_text(slice, what);

	return at ? rest_from(slice, at + strlen(what)) : (struct log_slice){NULL, 0};
}

struct log_slice slice_before(struct log_slice slice, const char *what)
{
	const char *at = find_text(slice, what);

	return at ? (struct log_slice){slice.s, (size_t)(at - slice.s)} : slice;
}

/* Takes up to most_digits digits from the beginning of slice. Returns -1 if there are none. */
static int64_t take_digits(struct log_slice *slice, size_t most_digits)
{
	int64_t value = 0;
	size_t n = 0;

	for (; n < slice->n && n < most_digits && slice->s[n] >= '0' && slice->s[n] <= '9'; n++)
		value = value * 10 + (slice->s[n] - '0');
	if (!n)
		return -1;
	*slice = rest_from(*slice, slice->s + n);
	return value;
}

int64_t slice_number_after(struct log_slice slice, const char *what)
{
	struct log_slice rest = slice_after(slice, what);

	return take_digits(&rest, 17);
}

int64_t slice_time_after_us(struct log_slice slice, const char *what)
{
	static const struct {
		const char *name;
		int64_t us;
	} units[] = {
		{"ms", US_PER_MS}, {"s", US_PER_S}, {"m", 60 * US_PER_S}, {"h", 3600 * US_PER_S}};
	struct log_slice rest = slice_after(slice, what);
	int64_t whole = take_digits(&rest, 8), tenths = 0;

	if (whole < 0 || slice_starts(rest, "micros"))
		return 0;
	/* The servers write one decimal at most. */
	if (slice_starts(rest, ".")) {
		rest = slice_after(rest, ".");
		tenths = take_digits(&rest, 1);
		take_digits(&rest, 8);
	}
	for (size_t i = 0; i < sizeof units / sizeof *units && tenths >= 0; i++)
		if (slice_starts(rest, units[i].name))
			return (whole * 10 + tenths) * (units[i].us / 10);
	return 0;
}

struct log_slice slice_take_braces(struct log_slice *slice)
{
	struct log_slice text;

	if (!slice_starts(*slice, "{") || !slice_has(*slice, "}"))
		return (struct log_slice){NULL, 0};
	text = slice_before(slice_after(*slice, "{"), "}");
	*slice = slice_after(*slice, "}");
	return text;
}

uint64_t slice_hash_id(struct log_slice id)
{
	uint64_t hash = 14695981039346656037U; /* FNV-1a */

	if (id.n < 2)
		return 0;
	for (size_t i = 0; i < id.n; i++)
		hash = (hash ^ (uint8_t)id.s[i]) * 1099511628211U;
	return hash;
}
