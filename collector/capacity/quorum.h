/* quorum: could the other nodes elect a master if one node were lost? Pure. */
#ifndef REJOIN_COLLECTOR_CAPACITY_QUORUM_H
#define REJOIN_COLLECTOR_CAPACITY_QUORUM_H

#include <jansson.h>

enum quorum {
	QUORUM_KEPT,
	QUORUM_UNKNOWN,	     /* It depends on the voting configuration, which is not reported. */
	QUORUM_NEEDS_VOTE,   /* Too few voters would remain. */
	QUORUM_NO_CANDIDATE, /* No remaining node may become master. */
};

/* `state` is the response to node_api_state_path, and `nodes` that to /_nodes. */
enum quorum quorum_without(const json_t *state, const json_t *nodes, const char *lost_id);
bool quorum_is_lost(enum quorum quorum);

#endif
