#include "collector/driver/command/log.h"
#include "collector/nodelog/entry.h"
#include "collector/nodelog/lines.h"
#include "lib/clock.h"
#include <string.h>

#define COARSE_US (2 * US_PER_S)
/* The manual's 'tail -c 8M' prints this much if the log is longer. */
static constexpr size_t FULL_TAIL_BYTES = 8 << 20;

/* The offsets are the length of the log if it has no such entry. */
struct entries {
	size_t first, first_due;
	int64_t newest_utc_us;
};

static size_t line_bytes(const char *s, size_t n)
{
	const char *newline = memchr(s, '\n', n);

	return newline ? (size_t)(newline - s) + 1 : n;
}

/* An entry is due unless its time is at least oldest_utc_us, and before since_utc_us. */
static struct entries find_entries(const struct str *log, int64_t oldest_utc_us,
				   int64_t since_utc_us)
{
	struct entries found = {.first = log->n, .first_due = log->n};

	since_utc_us -= since_utc_us % US_PER_MS; /* Logs cut their times to milliseconds. */
	for (size_t at = 0; at < log->n; at += line_bytes(log->s + at, log->n - at)) {
		int64_t utc_us = 0;

		if (!entry_is_plain(log->s + at, log->n - at))
			continue;
		instant_read_plain(log->s + at + 1, log->n - at - 1, &utc_us);
		if (found.first == log->n)
			found.first = at;
		if (found.first_due == log->n && (utc_us < oldest_utc_us || utc_us >= since_utc_us))
			found.first_due = at;
		if (utc_us > found.newest_utc_us)
			found.newest_utc_us = utc_us;
	}
	return found;
}

static void add_from(const struct str *log, size_t start, struct str *ret_text)
{
	if (start < log->n)
		str_add_n(ret_text, log->s + start, log->n - start);
}

void command_log_trim(const struct str *out, int64_t since_utc_us, struct str *ret_text)
{
	str_auto struct str log = STR_INIT;

	lines_convert(out->s, out->n, &log);

	struct entries entries = find_entries(&log, since_utc_us - COARSE_US, since_utc_us);
	bool has_early_entry = entries.first < entries.first_due;

	add_from(&log, has_early_entry ? entries.first_due : 0, ret_text);
}

static bool has_entry(const struct str *log)
{
	return find_entries(log, 0, 0).first < log->n;
}

static bool begins_with_entry(const struct str *out)
{
	str_auto struct str line = STR_INIT;

	lines_convert(out->s, line_bytes(out->s, out->n), &line);
	return has_entry(&line);
}

/* Leaves out a first line that tail has cut, and returns true if there was one. The parser could
 * mistake it for an entry, or for the head of a table. */
static bool convert_tail(const struct str *out, struct str *ret_log)
{
	size_t n_first = line_bytes(out->s, out->n);
	bool is_full = out->n >= FULL_TAIL_BYTES;

	if (is_full || !begins_with_entry(out)) {
		lines_convert(out->s + n_first, out->n - n_first, ret_log);
		if (has_entry(ret_log))
			return true;
		/* It may really be a table, or a log without times. */
		str_clear(ret_log);
	}
	lines_convert(out->s, out->n, ret_log);
	return is_full;
}

enum tail_state command_log_select(const struct str *out, int64_t since_utc_us,
				   int64_t *newest_utc_us, struct str *ret_text)
{
	str_auto struct str log = STR_INIT;

	if (!out->n)
		return TAIL_WHOLE;

	bool is_cut = convert_tail(out, &log);
	struct entries entries = find_entries(&log, INT64_MIN, since_utc_us);

	if (entries.first == log.n) {
		add_from(&log, 0, ret_text);
		return is_cut ? TAIL_SHORT : TAIL_WHOLE;
	}
	if (newest_utc_us && entries.newest_utc_us > *newest_utc_us)
		*newest_utc_us = entries.newest_utc_us;
	add_from(&log, entries.first_due, ret_text);
	if (entries.first_due == log.n)
		return TAIL_OLD;
	/* A new file has no entry from before the mark either, but nothing is missing from it. */
	return is_cut && entries.first == entries.first_due ? TAIL_SHORT : TAIL_WHOLE;
}
