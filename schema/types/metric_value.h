/* metric_value: what one trial measured for one metric. */
#ifndef REJOIN_SCHEMA_TYPES_METRIC_VALUE_H
#define REJOIN_SCHEMA_TYPES_METRIC_VALUE_H

#include "lib/vec.h"
#include "schema/types/fault.h"
#include "schema/types/interval.h"
#include "schema/types/metric.h"

/* The numbers are stored in recordings. */
enum censoring {
	CENSORED_LEFT = -1, /* at most hi_us; lo_us is 0 */
	CENSORED_NOT = 0,
	CENSORED_RIGHT = 1, /* at least lo_us, because its end was not seen; hi_us is 0 */
};

struct metric_value {
	enum metric metric;
	enum origin origin;
	int observer; /* node ordinal, -1: the whole cluster's */
	int64_t lo_us, hi_us;
	enum censoring censored;
};

typedef VEC(struct metric_value) metric_values;

/* True for the rejoin of silenced nodes that never left the cluster: a survivor listed them right
 * after the undo, and none saw them join. That time is recorded, but only measures the polls. */
static inline bool metric_value_is_of_kept_member(const struct metric_value *value,
						  const char *fault, int64_t n_joins)
{
	if (value->metric != METRIC_REJOIN || !fault_silences(fault))
		return false;
	return n_joins == 0 && value->lo_us == 0 && value->censored != CENSORED_RIGHT;
}

/* These make a value of the whole cluster. */

static inline struct metric_value metric_value_between(enum metric metric, enum origin origin,
						       int64_t lo_us, int64_t hi_us)
{
	return (struct metric_value){metric, origin, -1, lo_us, hi_us, CENSORED_NOT};
}

static inline struct metric_value metric_value_at_least(enum metric metric, enum origin origin,
							int64_t lo_us)
{
	return (struct metric_value){metric, origin, -1, lo_us, 0, CENSORED_RIGHT};
}

static inline struct metric_value metric_value_at_most(enum metric metric, enum origin origin,
						       int64_t hi_us)
{
	return (struct metric_value){metric, origin, -1, 0, hi_us, CENSORED_LEFT};
}

/* length is as gap_length returns it. */
static inline struct metric_value metric_value_of_length(enum metric metric, enum origin origin,
							 struct interval length)
{
	if (!interval_was_seen(length))
		return metric_value_at_least(metric, origin, length.lo_us);
	if (length.lo_us == 0)
		return metric_value_at_most(metric, origin, length.hi_us);
	return metric_value_between(metric, origin, length.lo_us, length.hi_us);
}

#endif
