/* undo: undoes what a session has done to nodes that the driver does not own. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_UNDO_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_UNDO_H

#include "collector/plan/plan.h"
#include "lib/net/loop.h"
#include "lib/str.h"
#include "schema/store/store.h"

/* What undo_session_steps has found, besides what it prints. The caller zeroes it, and frees the
 * text. */
struct undo_result {
	struct str done_options; /* " --done NODE" for each node that is left */
	bool had_only_mark;	 /* there was no step to undo, and the mark is gone now */
	bool lacks_credentials;	 /* or a certificate; the error says so */
};

/* Undoes the open steps cluster by cluster, the last step first. Also clears exclusions and the
 * drill's mark, and removes the write probe's index. Stores at once what was undone. ERR_UNHEALED
 * names what is left. */
int undo_session_steps(struct loop *loop, struct store *store, int64_t session_id,
		       const char *study_uuid, struct plan *plan, struct undo_result *ret_result,
		       struct err *err);

#endif
