/* store_copy: copies a whole recording, or merges studies of several recordings into a new file.
 *
 * Merging adds a fixed number to the row numbers of each table. So the rows of a study keep their
 * order, and its seal still holds. A cluster state that is in several recordings is stored once.
 * Nothing but the numbers changes.
 *
 * Rows of an older format are copied as they are read. Their seals and sign-offs are left out,
 * because they would not hold: call seal_again. */
#ifndef REJOIN_SCHEMA_STORE_COPY_H
#define REJOIN_SCHEMA_STORE_COPY_H

#include "schema/store/store.h"

/* Writes one state of the recording into path, as one compact file (VACUUM INTO), without added
 * indexes, views and statistics. The same rows give the same bytes. path must not exist, nor
 * PATH.pages, a temporary copy. After a failure, the caller removes path. */
int store_copy_into(struct store *store, const char *path, struct err *err);

/* Opens path, an empty file, to merge into. It is filled without a journal, so give it its final
 * name only when it is complete. Once stop returns true, merging ends with ERR_INTERRUPTED. The
 * caller closes *ret_to, also after a failure. */
int store_merge_open(const char *path, bool (*stop)(void), struct store **ret_to, struct err *err);
/* Copies studies of the recording at path, which store_open has accepted, and which is closed
 * again. is_converted is what store_is_converted said. The uuids of the studies must be new in to.
 * ERR_ENV if a row refers to one that does not exist. */
int store_merge_add(struct store *to, const char *path, bool is_converted, const int64_t *study_ids,
		    size_t n_studies, struct err *err);

#endif
