/* change_probe: finds out when a new master can do its work. Nodes may name a master that cannot
 * change the cluster state yet, so the probe asks for such a change until one is acknowledged.
 *
 * The change gives MARK_PROBE_SETTING (mark.h) another value. The answer comes as soon as the
 * change is committed, before every node has applied it. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_CHANGE_PROBE_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_CHANGE_PROBE_H

#include "collector/driver/driver.h"
#include "lib/net/http.h"
#include "schema/types/rows.h"

struct change_probe;

/* The requests that probes have given up, but that the cluster may still apply. */
typedef VEC(struct change_request *) change_requests;
/* Waits a limited time for their responses, so that none is applied after the drill has cleaned
 * up. Signals do not interrupt it. */
void change_requests_await(change_requests *abandoned, struct loop *loop);
void change_requests_done(change_requests *abandoned);

/* abandoned must outlive the probe. */
struct change_probe *change_probe_new(struct http *http, const struct driver *driver,
				      change_requests *abandoned);
/* Returns a second probe with the same timeout. */
struct change_probe *change_probe_new_like(const struct change_probe *other);
void change_probe_free(struct change_probe *probe); /* NULL is fine */
void change_probe_begin(struct change_probe *probe, int64_t timeout_us);
/* Asks this node for a change, unless a request is under way, the last one was sent less than
 * 20 ms ago, or a change was acknowledged or refused already. */
void change_probe_ask(struct change_probe *probe, int node);
int change_probe_asked_node(const struct change_probe *probe); /* -1: no request is under way */
/* The request that was acknowledged; NULL: none yet. */
const struct change_row *change_probe_acked(const struct change_probe *probe);
/* Why the server has refused the change, as ask_refusal says it; NULL: it has not. */
const char *change_probe_refusal(const struct change_probe *probe);
/* Gives up a request under way. Returns all requests since change_probe_begin, oldest first; the
 * list belongs to the probe. */
const change_rows *change_probe_end(struct change_probe *probe);

#endif
