/* pacer: decides when each node gets one kind of poll, so that the load does not grow with the
 * cluster.
 *
 * Up to nine nodes are all polled once a period. In a larger cluster only the key nodes are: up to
 * four master-eligible survivors and three victims. The others take turns. These are four times as
 * quick while the nodes disagree. Periods below 20 ms shorten the turns in proportion. No node is
 * polled more than once a period.
 *
 * Every node still gives its own answers, so the track needs to know nothing of this. Fewer polls
 * only widen its intervals. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_PACER_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_PACER_H

#include "collector/cluster/observe/poll.h"
#include "schema/track/track.h"

struct pacer;

/* quick_turn_us is the time from one quick turn to the next. do_agree tells whether the nodes' last
 * answers to this kind of poll leave no change to expect. */
struct pacer *pacer_new(struct loop *loop, int64_t quick_turn_us,
			bool (*do_agree)(const struct track *track));
void pacer_free(struct pacer *pacer); /* NULL is fine; the polls stay the caller's */
/* Adds the node with the next ordinal. */
void pacer_add(struct pacer *pacer, struct poll *poll, bool is_master_eligible);
/* Makes every node a key node. Call this before pacer_start. */
void pacer_disable_turns(struct pacer *pacer);

/* Starts the polls, or gives them a new period. The track must stay valid until the next start or
 * stop. */
void pacer_start(struct pacer *pacer, const struct track *track, int64_t first_us,
		 int64_t period_us);
/* Gives the next round a turn every millisecond, because the caller waits for all nodes. */
void pacer_hurry(struct pacer *pacer);
/* Requests under way still end. */
void pacer_stop(struct pacer *pacer);

bool pacer_is_key_node(const struct pacer *pacer, int node);

#endif
