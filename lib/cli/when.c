#include "lib/cli/when.h"
#include "lib/clock.h"
#include "lib/format/instant.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* Reads "30d": a whole number and one of d, h and m. */
static bool read_ago(const char *text, int64_t *ret_utc_us)
{
	static const struct {
		char unit;
		int64_t us;
	} units[] = {{'d', 86400 * US_PER_S}, {'h', 3600 * US_PER_S}, {'m', 60 * US_PER_S}};
	const int64_t most_us = US_PER_S * 86400 * 36500;
	char *end;
	long n;

	errno = 0;
	n = strtol(text, &end, 10);
	if (end == text || *text == '-' || *text == '+' || errno || !*end || end[1])
		return false;
	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (units[i].unit == *end && n <= most_us / units[i].us) {
			*ret_utc_us = clock_anchor_read().utc_us - n * units[i].us;
			return true;
		}
	return false;
}

static bool read_date(const char *text, bool is_local, int64_t *ret_utc_us)
{
	static const char full[] = "0000-00-00T00:00:00.000";
	struct instant_clock clock = {.is_local = is_local && !str_ends(text, "Z")};
	size_t n = strlen(text);
	mem_auto char *instant = NULL;

	n = n && text[n - 1] == 'Z' ? n - 1 : n;
	if (n != 10 && n != 16 && n != 19)
		return false;
	instant = mem_printf("%.*s%s", (int)n, text, full + n);
	return instant_read(&clock, instant, ret_utc_us);
}

int when_read(const char *option, const char *text, bool is_local, int64_t *ret_utc_us,
	      struct err *err)
{
	if (read_ago(text, ret_utc_us) || read_date(text, is_local, ret_utc_us))
		return 0;
	return err_set(
		err, ERR_USAGE,
		"--%s: expected a time such as 30d, 12h, 2026-11-14 or 2026-11-14T03:00, got "
		"'%s'",
		option, text);
}
