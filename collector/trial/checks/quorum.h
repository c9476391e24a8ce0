/* quorum: finds out whether survivors that have no master can still reach each other.
 *
 * The polls cannot tell a slow election from one that is impossible, because the nodes respond in
 * both cases. So once an outage has lasted for a while, each master-eligible survivor is asked
 * about the surviving voters. It passes that request on over the transport layer, and needs no
 * master for it. The victims are left out, since traffic to a dead machine would change when its
 * connections break. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_QUORUM_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_QUORUM_H

#include "lib/net/http.h"
#include "schema/track/track.h"

struct quorum_call {
	int node;
	struct http_call *call;
};

/* All zero: nothing is known. */
struct quorum_probe {
	int64_t due_us;		       /* of the next round of requests; 0: there is no outage */
	VEC(struct quorum_call) calls; /* of the round that is under way */
	int n_rounds_lost;	       /* in a row, in which no survivor reached a quorum */
};

struct trial;
/* Sends the requests that are due, and reads their responses. Never waits. */
void quorum_tick(struct trial *trial);
/* True only if the nodes have said so. A node that does not respond proves nothing. */
bool quorum_is_out_of_reach(const struct quorum_probe *probe);
/* Ends the requests, and forgets what they showed. */
void quorum_reset(struct quorum_probe *probe);

#endif
