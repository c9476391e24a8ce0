#include "collector/inspect/forecast/state_cost.h"
#include "lib/clock.h"

/* What the most of each added to the median of "works again". */
#define INDICES_DELAY_US (1990 * US_PER_MS)
#define FIELDS_DELAY_US (460 * US_PER_MS)
#define REPLICAS_DELAY_US (3060 * US_PER_MS)

/* What each copy of the lost node added to the median of full redundancy. A lone copy starts from
 * the node's disk. One that has siblings comes back as a replica, and is compared with its primary.
 */
#define LONE_COPY_US (193 * US_PER_MS)
#define REPLICA_US (424 * US_PER_MS)
enum { MOST_COPIES_ON_NODE = 120, MOST_REPLICAS_ON_NODE = 90 }; /* in the study */

bool state_size_is_known(const struct state_size *size)
{
	return size->n_indices != STATE_UNKNOWN && size->n_fields != STATE_UNKNOWN &&
	       size->n_primaries != STATE_UNKNOWN;
}

bool state_size_is_beyond_study(const struct state_size *size)
{
	return size->n_indices > STATE_MOST_INDICES || size->n_fields > STATE_MOST_FIELDS ||
	       size->n_primaries > STATE_MOST_INDICES || size->n_replicas > STATE_MOST_REPLICAS;
}

int64_t state_cost_delay_us(const struct state_size *size)
{
	/* The study cannot tell the cost of an index from that of its shard. */
	int64_t n_indices =
		size->n_indices > size->n_primaries ? size->n_indices : size->n_primaries;

	return INDICES_DELAY_US * n_indices / STATE_MOST_INDICES +
	       FIELDS_DELAY_US * size->n_fields / STATE_MOST_FIELDS +
	       REPLICAS_DELAY_US * size->n_replicas / STATE_MOST_REPLICAS;
}

struct state_recovery state_cost_recovery(const struct state_size *size)
{
	int64_t n_copies = size->n_primaries + size->n_replicas;
	/* Only the sums are known, so the replicas are taken to be spread over the primaries. */
	int64_t n_lone =
		size->n_primaries > size->n_replicas ? size->n_primaries - size->n_replicas : 0;
	int64_t n_others = n_copies - n_lone;

	return (struct state_recovery){
		.n_copies = n_copies / size->n_data_nodes,
		.us = (n_lone * LONE_COPY_US + n_others * REPLICA_US) / size->n_data_nodes,
		.is_extrapolated = n_copies > MOST_COPIES_ON_NODE * size->n_data_nodes ||
				   n_others > MOST_REPLICAS_ON_NODE * size->n_data_nodes};
}
