#include "lib/cli/slow_wait.h"
#include "lib/cli/log.h"
#include "lib/str.h"
#include <stdarg.h>

static constexpr int64_t NOTICE_US = 10 * US_PER_S;

struct slow_wait {
	struct loop *loop;
	struct loop_timer timer;
	char subject[256];
};

static void print_notice(void *arg)
{
	const struct slow_wait *wait = arg;

	log_info("waiting for %s", wait->subject);
}

struct slow_wait *slow_wait_begin(struct loop *loop, const char *fmt, ...)
{
	struct slow_wait *wait = mem_alloc(sizeof *wait);
	va_list args;

	*wait = (struct slow_wait){.loop = loop, .timer = {.fn = print_notice, .arg = wait}};
	va_start(args, fmt);
	str_vformat(wait->subject, sizeof wait->subject, fmt, args);
	va_end(args);
	loop_timer_set(loop, &wait->timer, clock_us() + NOTICE_US);
	return wait;
}

void slow_wait_end(struct slow_wait **wait)
{
	loop_timer_stop((*wait)->loop, &(*wait)->timer);
	free(*wait);
}

bool slow_wait_for_read(struct loop *loop, bool (*done)(void *arg), void *arg)
{
	int64_t grace_end_us = clock_us() + SLOW_WAIT_GRACE_US;

	if (loop_wait(loop, done, arg, 0, true) == LOOP_DONE)
		return true;
	return loop_wait(loop, done, arg, grace_end_us, false) == LOOP_DONE;
}
