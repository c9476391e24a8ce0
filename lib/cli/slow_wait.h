/* slow_wait: tells the user what rejoin is waiting for, once that has taken ten seconds. */
#ifndef REJOIN_LIB_CLI_SLOW_WAIT_H
#define REJOIN_LIB_CLI_SLOW_WAIT_H

#include "lib/clock.h"
#include "lib/net/loop.h"

/* After a signal, something that only reads is given up once it has run for this long. That is
 * enough for a sound host, so an interrupted trial still gets its logs. */
constexpr int64_t SLOW_WAIT_GRACE_US = 3 * US_PER_S;

struct slow_wait;
/* Prints "waiting for " and the text, if the loop is still running for the caller in ten seconds.
 */
struct slow_wait *slow_wait_begin(struct loop *loop, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
void slow_wait_end(struct slow_wait **wait);

/* Covers the rest of its block: SLOW_WAIT(loop, "the start of %s", name); */
#define SLOW_WAIT(loop, ...)                                                                       \
	__attribute__((cleanup(slow_wait_end), unused)) struct slow_wait *slow_wait =              \
		slow_wait_begin(loop, __VA_ARGS__)

/* Waits until done(arg) is true, for something that only reads. Returns false if a signal has ended
 * the wait: see SLOW_WAIT_GRACE_US. */
bool slow_wait_for_read(struct loop *loop, bool (*done)(void *arg), void *arg);

#endif
