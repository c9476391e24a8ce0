/* source: gives libarchive the bytes of a file, or of an entry in another archive.
 *
 * libarchive can choose the wrong format, and a pipe or an entry cannot be opened twice. So a
 * source remembers the bytes that it has given out, until source_commit accepts the format. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_SOURCE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_SOURCE_H

#include "lib/str.h"

struct archive;

/* Set fd or outer, and leave the rest at zero. The caller keeps owning them. */
struct source {
	int fd;
	struct archive *outer; /* The source is its current entry. */

	struct str seen; /* Only a source that cannot seek needs this. */
	bool can_seek, must_repeat, is_committed;
	char *buffer;
};

/* Opens the reader at the first byte of the source, even if another reader has read from it.
 * Returns libarchive's code. */
int source_open(struct source *source, struct archive *reader);
/* Stops remembering bytes, so the source cannot be opened again. */
void source_commit(struct source *source);
void source_done(struct source *source);

#endif
