/* state_cost: what indices, fields and shard copies add to a failover. Pure. The figures are those
 * of data/studies/state, and tests/cli/before/state_recorded.bats ties them to its recordings. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_STATE_COST_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_STATE_COST_H

#include <stdint.h>

/* Where the study ends. Each of its indices had one primary shard. */
enum { STATE_MOST_INDICES = 600, STATE_MOST_FIELDS = 60000, STATE_MOST_REPLICAS = 300 };

enum { STATE_UNKNOWN = -1 };

/* Each count is at most INT32_MAX, or STATE_UNKNOWN. */
struct state_size {
	int64_t n_indices;
	int64_t n_fields; /* of all mappings together */
	/* These three are known or unknown together. */
	int64_t n_primaries, n_replicas, n_data_nodes;
};
#define STATE_SIZE_UNKNOWN                                                                         \
	{                                                                                          \
		STATE_UNKNOWN, STATE_UNKNOWN, STATE_UNKNOWN, STATE_UNKNOWN, STATE_UNKNOWN          \
	}

/* True if all counts are known. */
bool state_size_is_known(const struct state_size *size);
/* True if a count is above what was measured. */
bool state_size_is_beyond_study(const struct state_size *size);

/* Returns how much later the cluster works again than one without indices. The size must be known,
 * and within the study. */
int64_t state_cost_delay_us(const struct state_size *size);

struct state_recovery {
	int64_t n_copies; /* on one data node, on average */
	int64_t us;
	bool is_extrapolated; /* more copies on a node than the study measured */
};
/* Returns how long a data node that comes back needs for its shards, if they are empty. The shards
 * must be known. */
struct state_recovery state_cost_recovery(const struct state_size *size);

#endif
