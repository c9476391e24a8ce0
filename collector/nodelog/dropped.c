#include "collector/nodelog/dropped.h"
#include "lib/mem.h"

#define SPLIT_ADVICE                                                                               \
	"split it into one entry per line, as \"jq -c '.hits.hits[]'\" does for a search response"
#define QUOTE_ADVICE "close the quote, or export the log as JSON"

char *dropped_describe(enum dropped reason)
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
		return mem_printf("a quoted cell does not end within %d MiB, so entries may be "
				  "missing; " QUOTE_ADVICE,
				  MAX_ROW_MIB);
	case DROPPED_OPEN_ROW:
		return mem_strdup("the file ends within a quoted cell, so entries may be "
				  "missing; " QUOTE_ADVICE);
	case DROPPED_LATE_ENTRY:
		return mem_printf("skipped master-related lines with a prefix of %d bytes or more; "
				  "export the log without the prefix",
				  ENTRY_BEFORE_BYTES);
	case N_DROPPED:
		break;
	}
	return NULL;
}
