/* interval: the time between two answers in which something happened; and the health that nodes
 * report. */
#ifndef REJOIN_SCHEMA_TYPES_INTERVAL_H
#define REJOIN_SCHEMA_TYPES_INTERVAL_H

#include "lib/vec.h"
#include <stdint.h>

#define TRACK_MAX_NODES 128
#define TRACK_NEVER INT64_MIN

/* It happened in [lo_us, hi_us]. hi_us TRACK_NEVER: it had not happened at lo_us. lo_us
 * TRACK_NEVER: there is no lower bound. */
struct interval {
	int64_t lo_us, hi_us;
};
#define INTERVAL_NEVER ((struct interval){TRACK_NEVER, TRACK_NEVER})

/* False if it has not happened, as far as the samples go. */
static inline bool interval_was_seen(struct interval at)
{
	return at.hi_us != TRACK_NEVER;
}

/* True if it has at least one bound. */
static inline bool interval_is_known(struct interval at)
{
	return at.lo_us != TRACK_NEVER || interval_was_seen(at);
}

static inline struct interval interval_point(int64_t us)
{
	return (struct interval){us, us};
}

/* Returns the interval of an event that had not happened at lo_us. */
static inline struct interval interval_not_until(int64_t lo_us)
{
	return (struct interval){lo_us, TRACK_NEVER};
}

static inline int64_t track_min(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* Returns the earlier of two instants, or the other one if one is TRACK_NEVER. */
static inline int64_t track_first(int64_t a, int64_t b)
{
	if (a == TRACK_NEVER || b == TRACK_NEVER)
		return a == TRACK_NEVER ? b : a;
	return track_min(a, b);
}

/* Returns the later of two instants, as TRACK_NEVER is earlier than any. */
static inline int64_t track_max(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

/* Returns when both had happened. INTERVAL_NEVER means before the fault, so then the other one
 * counts. */
static inline struct interval interval_last(struct interval a, struct interval b)
{
	return (struct interval){track_max(a.lo_us, b.lo_us), track_max(a.hi_us, b.hi_us)};
}

/* Returns when the first of two events happened. One that was not seen counts too: it may have come
 * right after the last answer, before the other. To find the first of many, begin with
 * INTERVAL_NO_EVENT. */
static inline struct interval interval_first(struct interval a, struct interval b)
{
	return (struct interval){track_min(a.lo_us, b.lo_us), track_first(a.hi_us, b.hi_us)};
}
#define INTERVAL_NO_EVENT ((struct interval){INT64_MAX, TRACK_NEVER})

typedef VEC(struct interval) time_spans;
/* Sorts the spans, and returns the time that they cover. Time that is in several counts once. */
int64_t interval_covered_us(time_spans *spans);

/* Cuts off the part before cause_us, because an effect cannot precede its cause. hi_us TRACK_NEVER
 * stays. */
static inline struct interval interval_after(struct interval event, int64_t cause_us)
{
	event.lo_us = track_max(event.lo_us, cause_us);
	if (interval_was_seen(event))
		event.hi_us = track_max(event.hi_us, event.lo_us);
	return event;
}

/* Whether so little is known of a duration that its middle would mislead: the interval is wider
 * than half of the middle. Reports then show both ends, or "at most". */
static inline bool interval_is_vague(double lo, double hi)
{
	double middle = (lo + hi) / 2;

	return hi - lo > (middle < 0 ? -middle : middle) / 2;
}

enum health { HEALTH_NONE, HEALTH_RED, HEALTH_YELLOW, HEALTH_GREEN };
extern const char *const health_names[]; /* "none", "red", ... */

#endif
