#include "collector/nodelog/entry.h"
#include "collector/nodelog/lines.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <ctype.h>
#include <string.h>

bool entry_is_plain(const char *s, size_t n)
{
	int64_t ignored;

	return n > INSTANT_PLAIN_BYTES + 2 && s[0] == '[' &&
	       memcmp(s + 1 + INSTANT_PLAIN_BYTES, "][", 2) == 0 &&
	       instant_read_plain(s + 1, n - 1, &ignored);
}

bool entry_is_object(const char *s, size_t n)
{
	size_t at = 1;

	if (!n || s[0] != '{')
		return false;
	while (at < n && isspace((unsigned char)s[at]))
		at++;
	return at < n && (s[at] == '"' || s[at] == '}');
}

size_t entry_trimmed(const char *s, size_t n)
{
	while (n && (s[n - 1] == ' ' || s[n - 1] == '\t' || s[n - 1] == '\r'))
		n--;
	return n;
}

static void add_time(int64_t utc_us, struct str *text)
{
	char at[32];

	clock_utc_text(utc_us, at);
	str_addf(text, "[%.19s,%.3s]", at, at + 20);
}

void entry_add_plain(const char *s, size_t n, struct instant_clock *clock, struct str *text)
{
	int64_t local_us = 0;

	instant_read_plain(s + 1, n - 1, &local_us);
	add_time(instant_utc(clock, local_us), text);
	str_add_n(text, s + INSTANT_PLAIN_BYTES + 2, n - INSTANT_PLAIN_BYTES - 2);
}

bool entry_add(const struct entry *entry, struct instant_clock *clock, struct str *text)
{
	int64_t utc_us;

	if (!entry->time || !entry->message || !instant_read(clock, entry->time, &utc_us))
		return false;
	add_time(utc_us, text);
	str_addf(text, "[%-5s][%-25s] [%s] %s", entry->level ? entry->level : "",
		 entry->logger ? entry->logger : "", entry->node ? entry->node : "",
		 entry->message);
	return true;
}

/* ---- other layouts ---- */

/* Returns the length of "[o.e.c.s.MasterService    ]" at s; 0 if there is no class. */
static size_t class_length(const char *s, size_t n)
{
	size_t at = 1, last = 1;
	int n_dots = 0;

	if (!n || s[0] != '[')
		return 0;
	for (; at < n &&
	       (isalnum((unsigned char)s[at]) || s[at] == '.' || s[at] == '_' || s[at] == '$');
	     at++)
		if (s[at] == '.') {
			n_dots++;
			last = at + 1;
		}
	if (n_dots < 2 || !isupper((unsigned char)s[last]))
		return 0;
	while (at < n && s[at] == ' ')
		at++;
	return at < n && s[at] == ']' ? at + 1 : 0;
}

bool entry_add_other(const char *s, size_t n, struct instant_clock *clock, struct str *text,
		     size_t *ret_before)
{
	enum { SECONDS_BYTES = 19 }; /* "2026-01-02 03:04:05" */
	char iso[INSTANT_SIZE], found[INSTANT_SIZE] = "";
	size_t n_class = 0, at, n_time;
	bool has_seconds = false;
	int64_t utc_us;

	for (at = 0; at < n && at < ENTRY_BEFORE_BYTES && !n_class; at++) {
		n_class = *found ? class_length(s + at, n - at) : 0;
		if (n_class || s[at] < '0' || s[at] > '9')
			continue;
		n_time = instant_at(s + at, n - at, iso);
		if (!n_time)
			continue;
		memcpy(found, iso, sizeof found); /* the last time is that of the entry */
		has_seconds = n_time < SECONDS_BYTES + 2 || !strchr(".,", s[at + SECONDS_BYTES]);
		*ret_before = at;
		at += n_time - 1;
	}
	if (!n_class || !instant_read(clock, found, &utc_us))
		return false;
	at--;
	clock->has_seconds |= has_seconds;
	add_time(utc_us, text);
	str_add(text, "[     ]");
	str_add_n(text, s + at, n - at);
	return true;
}
