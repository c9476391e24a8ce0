/* Makes a snapshot from the text of a response, for tests that need no state_cache. */
#ifndef REJOIN_TESTS_UNIT_SNAPSHOT_RIG_H
#define REJOIN_TESTS_UNIT_SNAPSHOT_RIG_H

#include "schema/track/snapshot.h"

static inline struct snapshot *snapshot_parse(const char *body, size_t n, struct err *err)
{
	json_error_t where;
	json_auto_t *root = json_loadb(body, n, JSON_REJECT_DUPLICATES, &where);

	if (root)
		return snapshot_of_answer(root, 0, NULL, err);
	err_set(err, ERR_ENV, "not a cluster state: not JSON at byte %d", where.position);
	return NULL;
}

#endif
