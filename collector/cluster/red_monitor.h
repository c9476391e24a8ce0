/* red_monitor: finds out which indices are red while the polls show red health under a master, and
 * judges them by the plan. It sends nothing while health is green or yellow.
 *
 * A sound cluster is red for a moment while it opens or closes an index. So only red health of two
 * seconds is unplanned, and only if it has no excuse. One index with an excuse could hide another,
 * so the monitor keeps asking, and red_tally.h judges each index by the responses.
 *
 * The polls alone also fail a drill, for as long as no response has shown an excuse. That does not
 * hold for a plan with may_turn_red, because red health without names proves nothing against it. */
#ifndef REJOIN_COLLECTOR_CLUSTER_RED_MONITOR_H
#define REJOIN_COLLECTOR_CLUSTER_RED_MONITOR_H

#include "collector/cluster/observe/observe.h"
#include "collector/cluster/red_tally.h"

/* The nodes get this long to name the red indices. */
constexpr int64_t RED_MONITOR_ASKING_US = 15'000'000;

/* It must not be copied. {} is a monitor that has not begun. */
struct red_monitor {
	struct observe *observe;
	int64_t base_us, begun_us;
	bool only_records; /* The caller may set this at the beginning. */
	/* Nothing takes these two back. */
	bool is_unplanned;
	bool is_unknown; /* It has lasted, and no node has told whether may_turn_red covers it. */

	struct loop_timer timer;
	bool is_held;
	int64_t red_since_us; /* when a survivor was first seen red under a master; 0: none is */
	/* Until then, the responses have excused red health. INT64_MAX: the last one still does. */
	int64_t excused_until_us;
	struct red_tally tally;

	struct red_request {
		struct red_monitor *monitor;
		struct http_call *call;
		bool has_failed;
	} requests[TRACK_MAX_NODES];
	int first_node;		  /* to ask, because it has told last */
	int64_t asking_since_us;  /* 0: the last request for names has its response */
	int64_t again_us;	  /* It asks no sooner. */
	long refusal;		  /* the HTTP status of the last request that has failed; or 0 */
	int64_t told_us, took_us; /* of the last response */
};

/* base_us is that of observe_begin, and only the polls from now on count. The observer must outlive
 * the monitor. */
void red_monitor_begin(struct red_monitor *monitor, struct observe *observe, int64_t base_us);
/* A large response delays the polls, so hold the monitor while they time a failover. It then only
 * asks whether any shard is initializing. */
void red_monitor_hold(struct red_monitor *monitor, bool is_held);
/* Tells the monitor of the indices whose only copy this routing table has on a victim. */
void red_monitor_note_routing(struct red_monitor *monitor, json_t *routing,
			      const json_t *victim_ids);
/* True while health is red, and it is not known yet whether the plan accepts that. */
bool red_monitor_is_undecided(const struct red_monitor *monitor);
/* Stops asking, and gives is_unplanned and is_unknown their final values. */
void red_monitor_end(struct red_monitor *monitor);
void red_monitor_done(struct red_monitor *monitor);

/* Adds "health was red for at least 3.1 s, although there was a master; index a was unavailable,
 * which the plan accepts", or nothing if health was not red. during is the key of the hook or pause
 * in which that began, or NULL. */
void red_monitor_describe(const struct red_monitor *monitor, const char *during, struct str *text);
/* For is_unplanned: a short form without the accepted indices, and without the time, which still
 * grows. */
void red_monitor_describe_failure(const struct red_monitor *monitor, const char *during,
				  struct str *text);
/* For is_unknown. The caller frees the text. */
char *red_monitor_describe_unknown(const struct red_monitor *monitor);

#endif
