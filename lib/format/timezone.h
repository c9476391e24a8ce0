/* timezone: local times of a time zone, and what they are in UTC.
 *
 * Uses the time zone of the process, which timezone_use sets. Call that before any thread starts.
 */
#ifndef REJOIN_LIB_FORMAT_TIMEZONE_H
#define REJOIN_LIB_FORMAT_TIMEZONE_H

#include <stdint.h>

/* Takes the name of a time zone, such as "Europe/Berlin" or "UTC", or an offset, such as "+02:00".
 * Returns false if this machine does not know it. */
bool timezone_use(const char *name);

/* Converts a local time, given as if it were UTC. Returns how many instants show it: 2 in the hour
 * that clocks repeat in autumn, with the earlier one first, else 1. A time that clocks leave out in
 * spring counts as if they had not been changed yet. */
int timezone_utc(int64_t local_us, int64_t ret_utc_us[2]);

/* Returns true if the clocks are changed between two instants, or up to two hours before or after
 * them. */
bool timezone_changes(int64_t from_us, int64_t to_us);

#endif
