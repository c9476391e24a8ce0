/* restart_check: checks that a stopped node would come back unchanged. Green health does not prove
 * that, because the node's certificates may have expired, or it may lose its data on a stop.
 *
 * Begin with the table in restart_check.c, which has one row per check. The checks are in
 * the other files of this folder, one for each subject, and they query the cluster through
 * checker.c without changing it. If a check is impossible because a privilege or an API is missing,
 * it is reported as not checked. That blocks a drill only if data is at risk (see hosting.c
 * and shards.c).
 *
 * These checks run before every stop. A check that is needed only once belongs in fitness.c. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_RESTART_RESTART_CHECK_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_RESTART_RESTART_CHECK_H

#include "collector/cluster/readiness.h"
#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* What is about to take nodes away. Each gets all checks. */
enum restart_cause {
	RESTART_BY_FAULT,
	RESTART_OF_SPARE,
	RESTART_BY_HOOK, /* hooks.apply or hooks.restore, which may restart every node */
};

/* When a pass of the checks is made. */
struct restart_moment {
	enum restart_cause cause;
	bool has_master;
	bool is_in_drill; /* A request that fails but may work later is an obstacle then. */
	/* By node, while a fault is under way or spares are down; otherwise NULL. */
	const bool *is_taken;
	/* By node: hooks.before_stop has run, and hooks.after_rejoin will undo it. NULL: for none.
	 */
	const bool *is_in_runbook;
};

/* For ready_check: adds the lines of all checks of session->cluster, whose nodes are known
 * (identify_clusters). session->driver is the plan's, and has that cluster open. Returns
 * the longest probing_us of the nodes; see risk.h. Until a study with hooks has begun, the checks
 * are those of its first hook. */
int64_t restart_check_run(const struct session *session, bool has_master, ready_lines *lines);
/* Adds a line about what no request can show. */
void restart_check_say_limits(ready_lines *lines);

/* Repeats the checks during a drill. It remembers what it costs something to ask again. */
struct restart_check;
/* The session must outlive it. */
struct restart_check *restart_check_new(const struct session *session, enum restart_cause cause);
void restart_check_free(struct restart_check *restart_check); /* NULL is fine */
/* The next recheck also asks what a trial does not repeat if it is slow. */
void restart_check_begin_trial(struct restart_check *restart_check);

/* What a recheck has found. The caller frees its texts. */
struct restart_result {
	enum ready_verdict verdict; /* READY_OK, READY_NOT_YET or READY_WRONG */
	/* With the last two, one line with the node, the cause, what would happen and the remedy.
	 */
	struct str obstacle;
	size_t remedy_bytes; /* at the end of obstacle */
	bool may_last;	     /* as in struct ready_line */
	/* What shows that a pod or container goes which the fault has not taken; empty: none does.
	 */
	struct str leaving_node;
	bool is_deleted_pod; /* Otherwise that node's container does not run. */

	struct unready_nodes unready;
	int64_t probing_us; /* the longest of the nodes; see risk.h */
};

/* Repeats the checks for the session's open cluster, for ok_to_stop.h and obstacles.c. It runs the
 * loop until a signal comes, so do not call it from a callback. Polls go on meanwhile, and keep
 * their connections. Finds nothing if the plan lists no hosts. */
struct restart_result restart_check_recheck(struct restart_check *restart_check,
					    const bool *is_taken, bool has_master,
					    const bool *is_in_runbook);

#endif
