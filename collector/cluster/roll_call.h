/* roll_call: follows the nodes that are not watched, through the rosters in the others' answers.
 *
 * It applies the rules that the track has for watched nodes: the gate waits for a node that is
 * missing, and one that leaves or restarts after the fault has gone away. It is pure, and in a
 * cluster whose nodes are all watched it finds nothing. Begin with a zeroed struct. */
#ifndef REJOIN_COLLECTOR_CLUSTER_ROLL_CALL_H
#define REJOIN_COLLECTOR_CLUSTER_ROLL_CALL_H

#include "collector/cluster/roster.h"
#include "schema/track/snapshot.h"

struct roll_call {
	struct roster *now; /* of the newest state that has a master */
	int64_t term, version;

	struct roster *expected; /* by the gate */
	struct str missing;	 /* "d1 is missing"; empty: none of the expected is */

	struct roster *before; /* the fault; NULL until the roster changes after a fault */
	struct absence {
		int64_t since_us; /* 0: it is listed */
		bool was_long, has_restarted;
	} * absences; /* by member of before */
};

void roll_call_done(struct roll_call *call);
/* Forgets the fault of the last trial. */
void roll_call_begin_trial(struct roll_call *call);
/* From now on, the gate waits for each node that is listed at present. */
void roll_call_expect_present(struct roll_call *call);

/* Feeds a survivor's view and its roster, which came at done_us. */
void roll_call_add(struct roll_call *call, const struct snapshot *view, struct roster *roster,
		   bool has_fault, int64_t done_us);

/* Adds "d1 also went away", after ", " unless text is empty, for the nodes that have restarted
 * since the fault. If counts_absence, also for those that the master did not list for 3 s. */
void roll_call_add_lost(const struct roll_call *call, int64_t now_us, bool counts_absence,
			struct str *text);

#endif
