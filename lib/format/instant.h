/* instant: reads the times that servers and exports write. */
#ifndef REJOIN_LIB_FORMAT_INSTANT_H
#define REJOIN_LIB_FORMAT_INSTANT_H

#include <stddef.h>
#include <stdint.h>

/* How to read times that do not tell their zone. {0} takes them for UTC. */
struct instant_clock {
	bool is_local;	      /* they are in the zone of the process (lib/format/timezone.h) */
	bool is_newest_first; /* each line is older than the one before */
	int64_t last_us;      /* the last time that was read; 0: none yet */
	bool had_no_zone;     /* the last time did not tell its zone */
	int64_t set_back_us;  /* when such times went back, as in autumn; 0: never */
	bool has_seconds;     /* a time had whole seconds only */
};

/* Reads one whole text: "2026-01-02T03:04:05,678+01:00", also with other separators, without
 * milliseconds or a zone, Kibana's "Jan 2, 2026 @ 03:04:05.678", or a number of seconds,
 * milliseconds, microseconds or nanoseconds since 1970. False if it is none, or no clock would show
 * it. */
bool instant_read(struct instant_clock *clock, const char *s, int64_t *ret_utc_us);

/* Reads a time such as "2026-01-02T03:04:05,678", also with a point, from the start of the n bytes
 * at s. Takes it for UTC. False if it is none, or no clock would show it. */
bool instant_read_plain(const char *s, size_t n, int64_t *ret_utc_us);
enum { INSTANT_PLAIN_BYTES = 23 };

/* If a time with a date begins at s, writes it as instant_read takes it, and returns how many bytes
 * it has; else 0. */
enum { INSTANT_SIZE = 40 };
size_t instant_at(const char *s, size_t n, char ret_iso[INSTANT_SIZE]);

/* Converts a time without a zone, which was read as if it were UTC. In the hour that clocks repeat
 * in autumn, the order of the lines decides. */
int64_t instant_utc(struct instant_clock *clock, int64_t local_us);

#endif
