/* roster_tracker: follows the nodes that are not watched, through the rosters in the others'
 * answers.
 *
 * It applies the rules that the track has for watched nodes: the gate waits for a node that is
 * missing, and one that leaves or restarts after the fault has gone away. It is pure, and in a
 * cluster whose nodes are all watched it finds nothing. Begin with a zeroed struct. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_ROSTER_TRACKER_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_ROSTER_TRACKER_H

#include "collector/cluster/observe/roster.h"
#include "schema/track/absence.h"
#include "schema/track/snapshot.h"

struct roster_tracker {
	struct roster *now; /* of the newest state that has a master */
	int64_t term, version;

	struct roster *expected; /* by the gate */
	struct str missing;	 /* "d1 is missing"; empty: none of the expected is */

	struct roster *before; /* the fault; NULL until the roster changes after a fault */
	struct unwatched_node {
		struct absence_timer removed; /* A time without a master ends it. */
		bool has_stayed_out, has_restarted;
	} * nodes; /* by member of before */
	bool is_masterless;
};

void roster_tracker_done(struct roster_tracker *call);
/* Forgets the fault of the last trial. */
void roster_tracker_begin_trial(struct roster_tracker *call);
/* From now on, the gate waits for each node that is listed at present. */
void roster_tracker_expect_present(struct roster_tracker *call);

/* Feeds a survivor's view and its roster, which came at done_us. */
void roster_tracker_add(struct roster_tracker *call, const struct snapshot *view,
			struct roster *roster, bool has_fault, int64_t done_us);
/* Call this when no survivor names a master. A missing node cannot join then, so its 3 s begin
 * again with the next master. */
void roster_tracker_note_no_master(struct roster_tracker *call, int64_t done_us);

/* Adds "d1 also went away", after ", " unless text is empty, for the nodes that have restarted
 * since the fault. If counts_absence, also for those that the master did not list for 3 s. */
void roster_tracker_add_lost(const struct roster_tracker *call, int64_t now_us, bool counts_absence,
			     struct str *text);

#endif
