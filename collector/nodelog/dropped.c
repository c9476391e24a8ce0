#include "collector/nodelog/dropped.h"
#include "lib/mem.h"
#include <ctype.h>
#include <string.h>

#define SPLIT_ADVICE                                                                               \
	"split it into one entry per line, as \"jq -c '.hits.hits[]'\" does for a search response"
#define QUOTE_ADVICE "close the quote in that row, or export the log as JSON"
#define DATE_ADVICE "export the log with ISO 8601 timestamps, such as 2026-03-05T02:10:11.482-05:00"

void dropped_add_row(struct dropped *dropped, enum dropped_reason reason, size_t line)
{
	if (!dropped->has[reason])
		dropped->row_line[reason] = line;
	dropped->has[reason] = true;
}

void dropped_add_date(struct dropped *dropped, const char *text)
{
	/* A table may repeat its head, or number its rows. */
	if (dropped->has[DROPPED_UNKNOWN_DATE] || !strpbrk(text, "0123456789") ||
	    strlen(text) < strlen("1/2/26"))
		return;
	dropped->has[DROPPED_UNKNOWN_DATE] = true;
	for (size_t i = 0; text[i] && i + 1 < sizeof dropped->date; i++)
		dropped->date[i] = isprint((unsigned char)text[i]) ? text[i] : '?';
}

char *dropped_describe(const struct dropped *dropped, enum dropped_reason reason)
{
	switch (reason) {
	case DROPPED_LONG_LINE:
		return mem_printf("skipped a line that is longer than %d MiB; " SPLIT_ADVICE,
				  MAX_OBJECT_MIB);
	case DROPPED_LARGE_OBJECT:
		return mem_printf("skipped a JSON object that is larger than %d MiB; " SPLIT_ADVICE,
				  MAX_OBJECT_MIB);
	case DROPPED_BROKEN_OBJECT:
		return mem_strdup("a JSON object is truncated or invalid, so entries may be "
				  "missing; export the log again");
	case DROPPED_LONG_ROW:
		return mem_printf("the row in line %zu does not end within %d MiB, so entries may "
				  "be missing; " QUOTE_ADVICE,
				  dropped->row_line[reason], MAX_ROW_MIB);
	case DROPPED_OPEN_QUOTE:
		return mem_printf("the row in line %zu lacks a closing quote, so entries may be "
				  "missing; " QUOTE_ADVICE,
				  dropped->row_line[reason]);
	case DROPPED_LATE_ENTRY:
		return mem_printf("skipped master-related lines with a prefix of %d bytes or more; "
				  "export the log without the prefix",
				  ENTRY_BEFORE_BYTES);
	case DROPPED_UNKNOWN_DATE:
		if (!*dropped->date)
			return mem_strdup(
				"skipped entries whose date cannot be read; " DATE_ADVICE);
		return mem_printf(
			"skipped entries whose date cannot be read, such as '%s'; " DATE_ADVICE,
			dropped->date);
	case N_DROPPED:
		break;
	}
	return NULL;
}
