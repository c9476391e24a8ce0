/* patience: tells a node that is slow from one that is silent, and gives its polls more time.
 *
 * After a poll has timed out, the same request is sent once more beside the polls, and may take
 * PATIENCE_US. It is no sample. If it is answered, the polls get three times as long as it took,
 * until the node is quick again. So a silent node is polled as often as ever, and its return is
 * seen at once.
 *
 * A node that has to look up the user again may wait for a silent node that has the security index.
 * So it is also asked without credentials. Its own 401 shows that it runs.
 */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_PATIENCE_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_PATIENCE_H

#include "lib/clock.h"
#include "lib/net/http.h"

#define PATIENCE_US (5 * US_PER_S)

struct patience {
	struct http *http;
	int64_t usual_us;   /* poll.timeout */
	int64_t timeout_us; /* for the next poll */
	struct http_call *call, *anonymous_call;
	bool has_shown_life; /* in response to one of these */
	bool is_exhausted;   /* The node has not answered in PATIENCE_US, and not since. */
};

void patience_init(struct patience *patience, struct http *http, int64_t timeout_us);
/* Ends the requests that are under way. The struct can still be used. */
void patience_stop(struct patience *patience);
/* Call this with the result of each poll of url, and the timeout that it had. */
void patience_note_poll(struct patience *patience, const char *url, int64_t timeout_us,
			const struct http_answer *answer);

#endif
