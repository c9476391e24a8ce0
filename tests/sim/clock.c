/* Stands in for the clock and for the wait of lib/net/loop.c, through the linker's --wrap. Time
 * only passes while the loop waits, and by a microsecond whenever a seed reads it. */
#include "tests/sim/script.h"
#include <signal.h>
#include <sys/epoll.h>
#include <sys/timerfd.h>

static struct loop *running_loop;
static int64_t due_us; /* of the loop's next timer; 0: it has none */

struct loop *clock_loop(void)
{
	return running_loop;
}

int __real_loop_open(struct loop **ret_loop, struct err *err);

int __wrap_loop_open(struct loop **ret_loop, struct err *err)
{
	if (__real_loop_open(ret_loop, err) == 0)
		running_loop = *ret_loop;
	return err->code;
}

/* The real machine is left as it is. */
bool __wrap_loop_hasten(void)
{
	return false;
}

bool __wrap_loop_stay_awake(struct loop *loop, bool on)
{
	return false;
}

int __wrap_clock_gettime(clockid_t id, struct timespec *ret_time)
{
	int64_t us;

	if (!script)
		sim->world.now_us++;
	us = sim->world.now_us + (id == CLOCK_REALTIME ? BOOT_UTC_US : 0);
	if (script && id == CLOCK_REALTIME)
		us += script->clock_step_us;
	*ret_time = (struct timespec){us / US_PER_S, us % US_PER_S * 1000};
	return 0;
}

int __wrap_timerfd_settime(int fd, int flags, const struct itimerspec *spec, struct itimerspec *old)
{
	if (flags == TFD_TIMER_ABSTIME)
		due_us = spec->it_value.tv_sec * US_PER_S + spec->it_value.tv_nsec / 1000;
	return 0;
}

/* Nothing of rejoin runs meanwhile, so not even a signal ends this. */
static void stand_still(enum event event)
{
	int64_t until_us = sim->world.now_us + sim->events[event].length_us;
	bool has_signal = false;

	while (sim->world.now_us < until_us) {
		has_signal |= sim->has_signal;
		sim->has_signal = false;
		world_advance(sim->world.now_us + RETRY_US);
		network_serve();
	}
	sim->has_signal |= has_signal;
	sim->stalled_us = sim->world.now_us;
	world_note("rejoin goes on", NO_NODE);
}

static void suspend(void)
{
	events_count_as(EVENT_STALL);
	stand_still(EVENT_SUSPEND);
}

int __real_raise(int signal);

/* rejoin suspends itself once it has brought the nodes back after ^Z. */
int __wrap_raise(int signal)
{
	if (signal != SIGTSTP)
		return __real_raise(signal);
	rules_require(!world_has_taken_node() && sizes_are_spares_back(), RULE_NOTHING_LEFT);
	suspend();
	return 0;
}

/* Returns true if rejoin catches the signal. */
static bool press_ctrl_z(void)
{
	sigset_t blocked;

	sigprocmask(SIG_BLOCK, NULL, &blocked);
	if (sigismember(&blocked, SIGTSTP))
		return __real_raise(SIGTSTP) == 0;
	suspend();
	return false;
}

int __real_epoll_wait(int fd, struct epoll_event *ret_events, int n, int timeout_ms);

/* Requests and commands are timers here, so only the descriptor for signals is ever ready. */
int __wrap_epoll_wait(int fd, struct epoll_event *ret_events, int n, int timeout_ms)
{
	if (timeout_ms)
		world_advance(due_us ? due_us : INT64_MAX / 2);
	if (timeout_ms && events_take(EVENT_STALL))
		stand_still(EVENT_STALL);
	if (timeout_ms && events_take(EVENT_SUSPEND) && press_ctrl_z())
		return __real_epoll_wait(fd, ret_events, n, 0);
	if (!sim->has_signal)
		return 0;
	sim->has_signal = false;
	if (sim->scenario.study.is_signal_ctrl_c) {
		raise(SIGINT);
		return __real_epoll_wait(fd, ret_events, n, 0);
	}
	loop_interrupt(running_loop);
	return 0;
}
