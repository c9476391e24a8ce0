/* open_session: the sessions of a recording that never ended, or that have left something behind.
 */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_OPEN_SESSION_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_OPEN_SESSION_H

#include "collector/driver/driver.h"
#include "schema/store/store.h"

struct open_session {
	int64_t session_id;
	char *work_dir, *driver, *plan_json, *study_uuid;
	const struct driver_ops *ops; /* NULL: unknown */
	bool never_ended;
	bool owes_hook;	   /* hooks.after_rejoin has not succeeded for one of its nodes. */
	bool owes_restore; /* Its study has not restored the cluster. */
	bool is_closed; /* It has ended without an open step, and only left its mark or an index. */
};
typedef VEC(struct open_session) open_sessions;

enum heal_scope {
	HEAL_NODES, /* leaves out the closed sessions, which keep no study from going on */
	HEAL_ALL,
};

/* Call open_sessions_done after a failure too. */
int open_sessions_read(struct store *store, enum heal_scope scope, open_sessions *ret_sessions,
		       struct err *err);
/* Reads the last session of each drill that may have locked a cluster, the newest first, whether or
 * not it has ended. Only session_id, plan_json and study_uuid are set. */
int open_sessions_read_last(struct store *store, open_sessions *ret_sessions, struct err *err);
void open_sessions_done(open_sessions *sessions);

#endif
