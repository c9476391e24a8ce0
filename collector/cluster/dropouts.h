/* dropouts: finds the nodes that leave the cluster, and return with the same process. Such a node
 * may go again while a trial has another one down, and no comparison of two readings shows it.
 *
 * As within a trial, a node has dropped out if the master has not listed it for 3 s, or if it does
 * not respond either. Nodes that restart or stay away are left to condition.h. */
#ifndef REJOIN_COLLECTOR_CLUSTER_DROPOUTS_H
#define REJOIN_COLLECTOR_CLUSTER_DROPOUTS_H

#include "collector/cluster/observe/observe.h"
#include "schema/track/absence.h"

/* What an absence means depends on when it has begun. */
enum dropout_kind { DROPOUT_EXCUSED, DROPOUT_RECORDED, DROPOUT_UNPLANNED, N_DROPOUT_KINDS };

struct dropout_member {
	char *name, *process;
	bool is_stopped; /* by rejoin, and not back yet */
	bool is_missing, has_dropped_out;
	enum dropout_kind kind; /* while it is missing */
	struct absence_timer absence;
};

/* Begin with {}. */
struct dropouts {
	VEC(struct dropout_member) members;
	char *cluster_uuid;
	int64_t whole_us; /* when a poll last listed all members, except the stopped ones */
	plan_texts returned[N_DROPOUT_KINDS]; /* The caller takes these names. */
};

/* Reads the last polls. They may be those of another observer than before. An absence that begins
 * now is of this kind. */
void dropouts_look(struct dropouts *dropouts, struct observe *observe, enum dropout_kind kind);
/* Excuses this node until it has left and rejoined. */
void dropouts_note_stop(struct dropouts *dropouts, const char *name);
/* Forgets all nodes, and leaves {}. */
void dropouts_done(struct dropouts *dropouts);

#endif
