/* poll: sends the same request to one node again and again, on a fixed grid of slots.
 *
 * There is a slot every period. If the last request has ended by then, the next one is sent (a
 * little late if the machine is busy); if not, the slot is skipped. Nothing is caught up, so a slow
 * node never gets a burst and never delays another. Always due = sent + skipped. A node that is
 * slow gets more time: see patience.h. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_POLL_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_POLL_H

#include "lib/net/http.h"
#include "lib/net/loop.h"
#include "schema/sql.h"
#include <stdint.h>

struct poll;
/* due_us is the request's slot. answer, which has the times of sending and of the answer, is valid
 * during the callback. */
typedef void poll_fn(void *arg, int64_t due_us, const struct http_answer *answer);

/* The poll does not start before poll_pace. It counts due, sent and skipped in count. */
struct poll *poll_new(struct loop *loop, struct http *http, const char *url, int64_t timeout_us,
		      struct store_poll_count *count, poll_fn *fn, void *arg);
void poll_free(struct poll *poll); /* NULL is fine */

/* Replaces the grid: slots are now at first_us, first_us + period_us, ... */
void poll_pace(struct poll *poll, int64_t first_us, int64_t period_us);
/* Makes a single slot, for a poll that has no grid. slot_us must not be in the future. */
void poll_once(struct poll *poll, int64_t slot_us);
/* Sets the URL from the next slot on. No request may be under way. */
void poll_set_url(struct poll *poll, const char *url);
/* Call this from fn if the answer does not suffice. It sends a request to url as a part of the same
 * poll. fn then gets that answer, with the sent_us of the first request and the connections of
 * both. */
void poll_follow_up(struct poll *poll, const char *url);
/* Stops polling. A request under way still ends in fn. */
void poll_stop(struct poll *poll);
bool poll_busy(const struct poll *poll);
/* True if the polls time out, and the node has not answered a patient request, either. */
bool poll_is_silent(const struct poll *poll);

#endif
