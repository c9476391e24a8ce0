/* red_monitor: finds out which indices are red while the polls show red health under a master, and
 * judges them by the plan. It sends nothing while health is green or yellow.
 *
 * A sound cluster is red for a moment while it opens or closes an index. So only red health of two
 * seconds is unplanned, and only if it has no excuse. A red index is an excuse if the plan accepts
 * it, or if one of its shards is initializing. An excuse could hide another index, so the monitor
 * keeps asking, and also counts how long the responses show each index red without one. */
#ifndef REJOIN_COLLECTOR_CLUSTER_RED_MONITOR_H
#define REJOIN_COLLECTOR_CLUSTER_RED_MONITOR_H

#include "collector/cluster/observe/observe.h"
#include <jansson.h>

/* It must not be copied. {} is a monitor that has not begun. */
struct red_monitor {
	struct observe *observe;
	int64_t base_us;
	bool is_unplanned; /* Nothing takes that back. */

	struct loop_timer timer;
	struct http_call *call;
	bool is_held;
	int64_t red_since_us; /* when a survivor was first seen red under a master; 0: none is */
	int64_t again_us;     /* It asks no sooner. */
	/* Until then, the responses have excused red health. INT64_MAX: the last one still does. */
	int64_t excused_until_us;
	json_t *is_accepted;	/* of each index that was red */
	json_t *stuck_since_us; /* of each index that was red without an excuse in the last response
				 */
	int64_t longest_stuck_us;
};

/* Call this after observe_begin, with the same base_us. The observer must outlive the monitor. */
void red_monitor_begin(struct red_monitor *monitor, struct observe *observe, int64_t base_us);
/* A large response delays the polls, so hold the monitor while they time a failover. It then only
 * asks whether any shard is initializing. */
void red_monitor_hold(struct red_monitor *monitor, bool is_held);
/* True while health is red, and it is not known yet whether the plan accepts that. */
bool red_monitor_is_undecided(const struct red_monitor *monitor);
/* Stops asking, and gives is_unplanned its final value. */
void red_monitor_end(struct red_monitor *monitor);
void red_monitor_done(struct red_monitor *monitor);

/* Adds "health was red for at least 3.1 s, although there was a master; index a was unavailable,
 * which the plan accepts", or nothing if health was not red. hook is the key of the hook that has
 * run, or NULL. */
void red_monitor_describe(const struct red_monitor *monitor, const char *hook, struct str *text);
/* For is_unplanned: a short form without the accepted indices, and without the time, which still
 * grows. */
void red_monitor_describe_failure(const struct red_monitor *monitor, struct str *text);

#endif
