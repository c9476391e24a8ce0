/* views: turns the nodes' answers into snapshots, and parses each cluster state only once.
 *
 * The list of members is nearly all of an answer, and it is the same for everybody who shows the
 * same state. So an answer may come without it. If the members of its state are not known yet, the
 * caller has to ask that node again, for the whole answer. */
#ifndef REJOIN_COLLECTOR_CLUSTER_VIEWS_H
#define REJOIN_COLLECTOR_CLUSTER_VIEWS_H

#include "collector/cluster/roster.h"
#include "schema/track/snapshot.h"

struct views;

/* names are those of the n watched nodes, by ordinal. The pointer is kept. */
struct views *views_new(size_t n, const char *const *names);
void views_free(struct views *views); /* NULL is fine */
/* From now on, snapshots list only watched and master-eligible nodes. The others go to rosters. */
void views_leave_out_unwatched(struct views *views);
/* Frees all snapshots. */
void views_clear(struct views *views);

enum views_result {
	VIEWS_READ,
	VIEWS_NO_STATE,	    /* the answer is not a cluster state */
	VIEWS_LACKS_MEMBERS /* ask for the whole answer */
};

/* Reads a node's answer. is_whole: the members were asked for. *ret_view is valid until
 * views_clear. */
enum views_result views_read(struct views *views, int node, const char *body, size_t n,
			     bool is_whole, struct snapshot **ret_view);
/* Reads the answer again that lacked its members. Another node may have listed them since. */
enum views_result views_read_again(struct views *views, int node, struct snapshot **ret_view);
/* Call this if the node's next answer may come from another process. */
void views_forget_node(struct views *views, int node);
/* Returns the roster that goes with the node's last view, as a borrowed reference. */
struct roster *views_roster(const struct views *views, int node);

#endif
