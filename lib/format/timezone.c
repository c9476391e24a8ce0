#include "lib/format/timezone.h"
#include "lib/clock.h"
#include "lib/file.h"
#include "lib/mem.h"
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* ---- names ---- */

/* Reads "+02:00", "-0330" or "+2" into the form that TZ wants, where the sign is the other way
 * round. Returns NULL if name is no such offset. */
static char *offset(const char *name)
{
	const char *at = name + 1;
	int digits[4] = {0}, n = 0;

	if (*name != '+' && *name != '-')
		return NULL;
	for (; *at && n < 4; at++)
		if (isdigit((unsigned char)*at))
			digits[n++] = *at - '0';
		else if (*at != ':' || n != 2)
			return NULL;
	if (*at || n == 0 || n == 3)
		return NULL;
	if (n == 1) {
		digits[1] = digits[0];
		digits[0] = 0;
	}
	if (digits[0] * 10 + digits[1] > 14 || digits[2] > 5)
		return NULL;
	return mem_printf("<local>%c%d%d:%d%d", *name == '+' ? '-' : '+', digits[0], digits[1],
			  digits[2], digits[3]);
}

/* A name that libc does not find would silently mean UTC, so this looks for its file. */
static bool is_known(const char *name)
{
	const char *folder = getenv("TZDIR");
	mem_auto char *path =
		mem_printf("%s/%s", folder && *folder ? folder : "/usr/share/zoneinfo", name);

	if (strcmp(name, "UTC") == 0)
		return true;
	if (!isalpha((unsigned char)*name) || strstr(name, ".."))
		return false;
	/* Beside the zones, their folder has other folders, and tables such as zone.tab. */
	return file_starts(path, "TZif", strlen("TZif"));
}

bool timezone_use(const char *name)
{
	mem_auto char *tz = offset(name);

	if (!tz && !is_known(name))
		return false;
	setenv("TZ", tz ? tz : name, 1);
	tzset();
	return true;
}

/* ---- times ---- */

static int64_t offset_us(int64_t utc_us)
{
	time_t t = (time_t)(utc_us / US_PER_S);
	struct tm tm;

	return localtime_r(&t, &tm) ? (int64_t)tm.tm_gmtoff * US_PER_S : 0;
}

int timezone_utc(int64_t local_us, int64_t ret_utc_us[2])
{
	const int64_t day_us = 24 * 3600 * US_PER_S;
	int64_t before_us = offset_us(local_us - day_us), after_us = offset_us(local_us + day_us);
	bool is_before = offset_us(local_us - before_us) == before_us;
	bool is_after = offset_us(local_us - after_us) == after_us;

	ret_utc_us[0] = local_us - (is_after && !is_before ? after_us : before_us);
	ret_utc_us[1] = local_us - after_us;
	return is_before && is_after && before_us != after_us ? 2 : 1;
}

bool timezone_changes(int64_t from_us, int64_t to_us)
{
	const int64_t hours_us = 2 * 3600 * US_PER_S;

	return offset_us(from_us - hours_us) != offset_us(to_us + hours_us);
}
