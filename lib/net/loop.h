/* loop: the event loop. epoll for descriptors, one timerfd for all timers, signalfd, pidfd.
 *
 * One thread. Callbacks run from loop_wait and must not block. A callback may add, change and
 * remove any source or timer, itself included. */
#ifndef REJOIN_LIB_NET_LOOP_H
#define REJOIN_LIB_NET_LOOP_H

#include "lib/err.h"
#include <stdint.h>
#include <sys/types.h>

struct loop;

int loop_open(struct loop **ret_loop, struct err *err);
void loop_close(struct loop *loop);

/* Asks the kernel to run this thread soon after it wakes up, ahead of busy processes, its own
 * children included: with a short time slice (since Linux 6.12), and with priority where that is
 * allowed. Children inherit neither. If nice(1) lowered the priority, it stays low, because the
 * children would lose it too. Best effort: returns whether anything was granted. */
bool loop_hasten(void);

/* While on, the idle cores of this machine do not sleep (PM QoS, /dev/cpu_dma_latency at 0, as
 * cyclictest does). Waking a core takes longer than sending a request, much longer in a virtual
 * machine. It costs power, so switch it off again; the kernel does so when the process ends. Needs
 * write access to that device, usually root. Returns whether it is on. */
bool loop_stay_awake(struct loop *loop, bool on);

/* Descriptors. events are EPOLL* bits, and loop_rewatch changes them. The fd stays the caller's.
 *
 * Call loop_unwatch before you close the fd. It frees the source, and NULL is fine. If the fd was
 * closed first, the source can no longer affect whoever watches that number next. */
typedef void loop_fd_fn(void *arg, uint32_t events);
struct loop_source;
int loop_watch(struct loop *loop, int fd, uint32_t events, loop_fd_fn *fn, void *arg,
	       struct loop_source **ret_source, struct err *err);
void loop_rewatch(struct loop *loop, struct loop_source *source, uint32_t events);
void loop_unwatch(struct loop *loop, struct loop_source *source);

/* Timers, on CLOCK_MONOTONIC. The struct is part of the caller's; all zeros means stopped. Setting
 * a running timer moves it. A timer fires once. */
struct loop_timer {
	int64_t due_us;
	void (*fn)(void *arg);
	void *arg;
	bool is_set;		 /* is_set and next belong to loop */
	struct loop_timer *next; /* the timer that is due next */
};
void loop_timer_set(struct loop *loop, struct loop_timer *timer, int64_t due_us);
void loop_timer_stop(struct loop *loop, struct loop_timer *timer);
/* Returns when the loop last went on after it had stood still, so that a timer was a second or more
 * late; 0: it never has. */
int64_t loop_stalled_us(const struct loop *loop);

/* Blocks SIGINT, SIGTERM, SIGHUP and SIGQUIT and reads them through signalfd. The first one makes
 * loop_interrupted true and ends every interruptible wait. Under nohup, SIGHUP stays ignored. Also
 * ignores SIGPIPE and SIGXFSZ: a closed pipe or a size limit then fails the write instead of ending
 * the process. */
int loop_catch_signals(struct loop *loop, struct err *err);
int loop_interrupted(const struct loop *loop); /* the signal's number, or 0 */
void loop_interrupt(struct loop *loop);	       /* as SIGTERM would */
/* While on, signals interrupt nothing, and loop_interrupted returns 0. They are noted for later.
 * Returns whether it was on before. */
bool loop_defer_signals(struct loop *loop, bool on);
/* True after SIGTERM or loop_interrupt, even if that is deferred, or another signal came first. */
bool loop_was_terminated(const struct loop *loop);
/* Returns how often SIGINT, SIGTERM or SIGQUIT has come, deferred or not. */
int loop_count_requests_to_stop(const struct loop *loop);
/* While on, ^Z (SIGTSTP) does not stop this process, but interrupts it as ^C does. Switching it off
 * makes up for that: the process stops there, and nothing is interrupted once it goes on. Does
 * nothing without loop_catch_signals. */
void loop_delay_stop(struct loop *loop, bool on);

/* Calls fn once when process pid has ended (pidfd; it need not be a child). It ended in
 * (earliest_us, now_us]: earliest_us is when it was last known to be alive, or INT64_MIN if it had
 * ended before it was watched. */
typedef void loop_exit_fn(void *arg, int64_t earliest_us, int64_t now_us);
struct loop_process;
int loop_process_watch(struct loop *loop, pid_t pid, loop_exit_fn *fn, void *arg,
		       struct loop_process **ret_process, struct err *err);
void loop_process_unwatch(struct loop *loop, struct loop_process *process); /* NULL is fine */

/* Runs until done(arg) is true (checked first, then after every round of events), deadline_us (0:
 * none) has passed, or, if interruptible, a signal has come. */
enum loop_end { LOOP_DONE, LOOP_DEADLINE, LOOP_INTERRUPTED };
enum loop_end loop_wait(struct loop *loop, bool (*done)(void *arg), void *arg, int64_t deadline_us,
			bool interruptible);
/* The same with a limit from now on. If the loop has stood still and the limit has expired, done
 * had no fair chance, so the limit begins once more. */
enum loop_end loop_wait_for(struct loop *loop, bool (*done)(void *arg), void *arg, int64_t limit_us,
			    bool interruptible);

#endif
