/* state_cache: turns the nodes' answers into snapshots, and parses each cluster state only once.
 *
 * The list of members is nearly all of an answer, and it is the same for everybody who shows the
 * same state. So an answer may come without it. If the members of its state are not known yet, the
 * caller has to ask that node again, for the whole answer. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_STATE_CACHE_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_STATE_CACHE_H

#include "collector/cluster/observe/roster.h"
#include "schema/track/snapshot.h"

struct state_cache;

/* names are those of the n watched nodes, by ordinal. The pointer is kept. */
struct state_cache *state_cache_new(size_t n, const char *const *names);
void state_cache_free(struct state_cache *views); /* NULL is fine */
/* From now on, snapshots list only watched and master-eligible nodes. The others go to rosters. */
void state_cache_leave_out_unwatched(struct state_cache *views);
/* Frees all snapshots. */
void state_cache_clear(struct state_cache *views);

enum state_cache_result {
	STATE_CACHE_READ,
	STATE_CACHE_NO_STATE,	  /* the answer is not a cluster state */
	STATE_CACHE_LACKS_MEMBERS /* ask for the whole answer */
};

/* Reads a node's answer. is_whole: the members were asked for. *ret_view is valid until
 * state_cache_clear. */
enum state_cache_result state_cache_read(struct state_cache *views, int node, const char *body,
					 size_t n, bool is_whole, struct snapshot **ret_view);
/* Reads the answer again that lacked its members. Another node may have listed them since. */
enum state_cache_result state_cache_read_again(struct state_cache *views, int node,
					       struct snapshot **ret_view);
/* Call this if the node's next answer may come from another process. */
void state_cache_forget_node(struct state_cache *views, int node);
/* Returns the roster that goes with the node's last view, as a borrowed reference. */
struct roster *state_cache_roster(const struct state_cache *views, int node);

#endif
