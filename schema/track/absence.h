/* absence: for how long the master has not listed a node. Begin with a zeroed struct. */
#ifndef REJOIN_SCHEMA_TRACK_ABSENCE_H
#define REJOIN_SCHEMA_TRACK_ABSENCE_H

#include <stdint.h>

/* After a short partition, real masters remove a survivor and take it back within a second. That is
 * part of how the cluster copes with the fault, so only a longer removal counts. */
#define ABSENCE_LONG_US INT64_C(3000000)

struct absence_timer {
	bool is_absent;
	int64_t since_us;
};

static inline void absence_note(struct absence_timer *absence, bool is_absent, int64_t now_us)
{
	if (!absence->is_absent)
		absence->since_us = now_us;
	absence->is_absent = is_absent;
}

static inline bool absence_is_long(const struct absence_timer *absence, int64_t now_us)
{
	return absence->is_absent && now_us - absence->since_us >= ABSENCE_LONG_US;
}

#endif
