#include "lib/net/loop.h"
#include "lib/clock.h"
#include "lib/pidfd.h"
#include "lib/vec.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MAX_EVENTS = 256, HASTY_NICE = -10, ARMED_EXPIRED = -1, LOOK_US = 1000 };
#define STALL_US US_PER_S

struct loop_source {
	int fd;
	uint32_t serial; /* tells its events from those of earlier sources with the same fd */
	loop_fd_fn *fn;
	void *arg;
};

struct loop {
	int epfd, timerfd, sigfd;
	int awake_fd; /* /dev/cpu_dma_latency while the cores are kept awake */
	int signal;
	bool defers_signals, was_terminated;
	int n_requests_to_stop;
	int64_t asked_us;	   /* just before the last epoll_wait */
	int64_t quiet_us;	   /* the events of this round became ready after this */
	int64_t wake_us;	   /* just after epoll_wait returned */
	int64_t armed_us;	   /* what timerfd is set to; 0: disarmed; -1: it has expired */
	int64_t ran_us;		   /* when the timers were last looked at */
	int64_t stalled_us;	   /* see loop_stalled_us */
	struct loop_timer *timers; /* sorted by due_us */
	/* By descriptor: the source that has registered it last; NULL: it is not watched. */
	VEC(struct loop_source *) owners;
	uint32_t last_serial;
	struct loop_source *timer_source, *signal_source;
};

/* ---- timers ---- */

void loop_timer_stop(struct loop *loop, struct loop_timer *timer)
{
	struct loop_timer **at = &loop->timers;

	if (!timer->is_set)
		return;
	while (*at != timer)
		at = &(*at)->next;
	*at = timer->next;
	timer->is_set = false;
}

/* There are only a few timers per node, so a sorted list is fast enough. */
void loop_timer_set(struct loop *loop, struct loop_timer *timer, int64_t due_us)
{
	struct loop_timer **at = &loop->timers;

	loop_timer_stop(loop, timer);
	while (*at && (*at)->due_us <= due_us)
		at = &(*at)->next;
	timer->due_us = due_us;
	timer->next = *at;
	timer->is_set = true;
	*at = timer;
}

static void run_timers(struct loop *loop)
{
	int64_t now = clock_us();

	/* A caller may set a timer to a time long past. Do not count that as a stall. */
	if (loop->timers && loop->timers->due_us <= now - STALL_US &&
	    now - loop->ran_us >= STALL_US)
		loop->stalled_us = now;
	loop->ran_us = now;
	while (loop->timers && loop->timers->due_us <= now) {
		struct loop_timer *timer = loop->timers;

		loop_timer_stop(loop, timer);
		timer->fn(timer->arg);
	}
}

int64_t loop_stalled_us(const struct loop *loop)
{
	return loop->stalled_us;
}

static void arm_timerfd(struct loop *loop)
{
	int64_t due = loop->timers ? loop->timers->due_us : 0;
	struct itimerspec spec;

	/* 0 would disarm the timerfd; any time in the past fires at once */
	if (loop->timers && due < 1)
		due = 1;
	if (due == loop->armed_us)
		return;
	spec = (struct itimerspec){
		.it_value = {.tv_sec = due / US_PER_S, .tv_nsec = due % US_PER_S * 1000}};
	timerfd_settime(loop->timerfd, TFD_TIMER_ABSTIME, &spec, NULL);
	loop->armed_us = due;
}

static void on_timerfd(void *arg, uint32_t events)
{
	struct loop *loop = arg;
	/* No need to read it: the next round sets the timerfd again, which clears the event. */
	loop->armed_us = ARMED_EXPIRED;
}

/* ---- descriptors ---- */

static struct epoll_event registration_of(const struct loop_source *source, uint32_t events)
{
	return (struct epoll_event){.events = events,
				    .data.u64 =
					    (uint64_t)source->serial << 32 | (uint32_t)source->fd};
}

/* Returns NULL if the source has been removed or replaced since the event was fetched. */
static const struct loop_source *source_of(const struct loop *loop, const struct epoll_event *event)
{
	const struct loop_source *owner = loop->owners.v[(uint32_t)event->data.u64];

	return owner && owner->serial == event->data.u64 >> 32 ? owner : nullptr;
}

/* epoll knows a registration only by its number, which the kernel reuses after a close. */
static bool owns_descriptor(const struct loop *loop, const struct loop_source *source)
{
	return loop->owners.v[source->fd] == source;
}

int loop_watch(struct loop *loop, int fd, uint32_t events, loop_fd_fn *fn, void *arg,
	       struct loop_source **ret_source, struct err *err)
{
	struct loop_source *source = mem_alloc(sizeof *source);

	*source =
		(struct loop_source){.fd = fd, .serial = ++loop->last_serial, .fn = fn, .arg = arg};
	struct epoll_event event = registration_of(source, events);

	/* This fails if the file is watched already. So if it works, any earlier owner's file has
	 * been closed. */
	if (epoll_ctl(loop->epfd, EPOLL_CTL_ADD, fd, &event) < 0) {
		free(source);
		return err_set(err, ERR_ENV, "event loop: epoll_ctl: %s", strerror(errno));
	}
	while (loop->owners.n <= (size_t)fd)
		vec_push(&loop->owners, nullptr);
	loop->owners.v[fd] = source;
	*ret_source = source;
	return 0;
}

void loop_rewatch(struct loop *loop, struct loop_source *source, uint32_t events)
{
	struct epoll_event event = registration_of(source, events);

	if (owns_descriptor(loop, source))
		epoll_ctl(loop->epfd, EPOLL_CTL_MOD, source->fd, &event);
}

void loop_unwatch(struct loop *loop, struct loop_source *source)
{
	if (source && owns_descriptor(loop, source)) {
		epoll_ctl(loop->epfd, EPOLL_CTL_DEL, source->fd, nullptr);
		loop->owners.v[source->fd] = nullptr;
	}
	free(source);
}

/* ---- processes ---- */

struct loop_process {
	struct loop *loop;
	pid_t pid;
	int pidfd; /* -1: the kernel has none, so look for the process again and again */
	struct loop_source *source;
	struct loop_timer look;
	int64_t alive_us; /* when it was last looked for; INT64_MIN: it had ended by the first time
			   */
	loop_exit_fn *fn;
	void *arg;
};

static bool exists(pid_t pid)
{
	return kill(pid, 0) == 0 || errno != ESRCH;
}

/* A child that has ended but was not waited for still exists and has a pidfd. */
static bool has_ended(const struct loop_process *process)
{
	struct pollfd ended = {.fd = process->pidfd, .events = POLLIN};
	siginfo_t info = {0};

	if (process->pidfd >= 0)
		return poll(&ended, 1, 0) != 0;
	if (waitid(P_PID, (id_t)process->pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0)
		return info.si_pid != 0;
	return !exists(process->pid);
}

void loop_process_unwatch(struct loop *loop, struct loop_process *process)
{
	if (!process)
		return;
	loop_unwatch(loop, process->source);
	loop_timer_stop(loop, &process->look);
	if (process->pidfd >= 0)
		close(process->pidfd);
	free(process);
}

static void tell_end(struct loop_process *process, int64_t earliest_us, int64_t now_us)
{
	loop_exit_fn *fn = process->fn;
	void *arg = process->arg;

	loop_process_unwatch(process->loop, process);
	fn(arg, earliest_us, now_us);
}

static void on_pidfd(void *arg, uint32_t events)
{
	struct loop_process *process = arg;
	int64_t earliest_us = process->loop->quiet_us;

	if (earliest_us < process->alive_us || process->alive_us == INT64_MIN)
		earliest_us = process->alive_us;
	tell_end(process, earliest_us, process->loop->wake_us);
}

static void on_look(void *arg)
{
	struct loop_process *process = arg;
	int64_t now_us = clock_us();

	if (has_ended(process)) {
		tell_end(process, process->alive_us, clock_us());
	} else {
		process->alive_us = now_us;
		loop_timer_set(process->loop, &process->look, now_us + LOOK_US);
	}
}

int loop_process_watch(struct loop *loop, pid_t pid, loop_exit_fn *fn, void *arg,
		       struct loop_process **ret_process, struct err *err)
{
	int64_t alive_us = clock_us();
	int pidfd = pidfd_open(pid, 0);
	/* Linux has pidfds since 5.3. Old containers refuse calls that they do not know. */
	bool has_none = pidfd < 0 && (errno == ENOSYS || errno == EPERM);
	struct loop_process *process;

	if (pidfd < 0 && !(has_none && exists(pid)))
		return err_set(err, ERR_ENV, "process %d: %s", (int)pid, strerror(errno));
	process = mem_alloc(sizeof *process);
	*process = (struct loop_process){.loop = loop,
					 .pid = pid,
					 .pidfd = pidfd,
					 .alive_us = alive_us,
					 .fn = fn,
					 .arg = arg};
	process->look = (struct loop_timer){.fn = on_look, .arg = process};
	if (has_ended(process))
		process->alive_us = INT64_MIN;
	if (has_none) {
		loop_timer_set(loop, &process->look, alive_us);
	} else if (loop_watch(loop, pidfd, EPOLLIN, on_pidfd, process, &process->source, err)) {
		loop_process_unwatch(loop, process);
		return err->code;
	}
	*ret_process = process;
	return 0;
}

/* ---- signals ---- */

/* What ends the process counts more than ^Z. */
static void note_signal(struct loop *loop, int signal)
{
	if (!loop->signal || loop->signal == SIGTSTP)
		loop->signal = signal;
	loop->was_terminated |= signal == SIGTERM;
	loop->n_requests_to_stop += signal == SIGINT || signal == SIGTERM || signal == SIGQUIT;
}

static void on_signal(void *arg, uint32_t events)
{
	struct loop *loop = arg;
	struct signalfd_siginfo info;
	if (read(loop->sigfd, &info, sizeof info) == (ssize_t)sizeof info)
		note_signal(loop, (int)info.ssi_signo);
}

static sigset_t caught_signals(void)
{
	struct sigaction hangup;
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGTERM);
	/* nohup has it ignored, but a blocked signal would reach the signalfd all the same. */
	if (sigaction(SIGHUP, NULL, &hangup) || hangup.sa_handler != SIG_IGN)
		sigaddset(&set, SIGHUP);
	sigaddset(&set, SIGQUIT);
	return set;
}

int loop_catch_signals(struct loop *loop, struct err *err)
{
	/* By default, these signals end the process in the middle of its work. Ignored, they make
	 * the write fail with EPIPE or EFBIG. Child processes get the defaults back
	 * (collector/driver/subprocess.c). */
	struct sigaction ignore = {.sa_handler = SIG_IGN};
	sigset_t set = caught_signals();

	sigaction(SIGPIPE, &ignore, NULL);
	sigaction(SIGXFSZ, &ignore, NULL);
	sigprocmask(SIG_BLOCK, &set, NULL);
	loop->sigfd = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
	if (loop->sigfd < 0)
		return err_set(err, ERR_ENV, "event loop: signalfd: %s", strerror(errno));
	return loop_watch(loop, loop->sigfd, EPOLLIN, on_signal, loop, &loop->signal_source, err);
}

int loop_interrupted(const struct loop *loop)
{
	return loop->defers_signals ? 0 : loop->signal;
}

bool loop_defer_signals(struct loop *loop, bool on)
{
	bool was_on = loop->defers_signals;

	loop->defers_signals = on;
	return was_on;
}

bool loop_was_terminated(const struct loop *loop)
{
	return loop->was_terminated;
}

int loop_count_requests_to_stop(const struct loop *loop)
{
	return loop->n_requests_to_stop;
}

void loop_interrupt(struct loop *loop)
{
	note_signal(loop, SIGTERM);
}

void loop_delay_stop(struct loop *loop, bool on)
{
	sigset_t set = caught_signals(), stop;

	if (loop->sigfd < 0)
		return;
	sigemptyset(&stop);
	sigaddset(&stop, SIGTSTP);
	if (on) {
		sigaddset(&set, SIGTSTP);
		sigprocmask(SIG_BLOCK, &stop, NULL);
	}
	signalfd(loop->sigfd, &set, 0);
	if (on)
		return;
	if (loop->signal == SIGTSTP) {
		loop->signal = 0;
		raise(SIGTSTP);
	}
	sigprocmask(SIG_UNBLOCK, &stop, NULL); /* the process stops here */
}

/* ---- the loop ---- */

int loop_open(struct loop **ret_loop, struct err *err)
{
	struct loop *loop = mem_alloc(sizeof *loop);
	loop->sigfd = loop->awake_fd = -1;
	loop->epfd = epoll_create1(EPOLL_CLOEXEC);
	loop->timerfd = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	if (loop->epfd < 0 || loop->timerfd < 0) {
		err_set(err, ERR_ENV, "event loop: %s", strerror(errno));
		loop_close(loop);
		return err->code;
	}
	if (loop_watch(loop, loop->timerfd, EPOLLIN, on_timerfd, loop, &loop->timer_source, err)) {
		loop_close(loop);
		return err->code;
	}
	loop->asked_us = loop->quiet_us = loop->wake_us = loop->ran_us = clock_us();
	*ret_loop = loop;
	return 0;
}

void loop_close(struct loop *loop)
{
	if (!loop)
		return;
	loop_unwatch(loop, loop->timer_source);
	loop_unwatch(loop, loop->signal_source);
	vec_done(&loop->owners);
	loop_stay_awake(loop, false);
	if (loop->sigfd >= 0)
		close(loop->sigfd);
	if (loop->timerfd >= 0)
		close(loop->timerfd);
	if (loop->epfd >= 0)
		close(loop->epfd);
	free(loop);
}

/* sched_setattr(2), which libc does not offer yet */
struct sched_attr_v0 {
	uint32_t size, policy;
	uint64_t flags;
	int32_t nice;
	uint32_t priority;
	uint64_t runtime_ns, deadline_ns, period_ns;
};

bool loop_hasten(void)
{
	int chosen_nice = getpriority(PRIO_PROCESS, 0);
	/* 100 us is the shortest possible slice, and plenty to send a request */
	struct sched_attr_v0 attr = {.size = sizeof attr,
				     .policy = SCHED_OTHER,
				     .flags = 0x01 /* SCHED_FLAG_RESET_ON_FORK */,
				     .nice = chosen_nice > 0 ? chosen_nice : HASTY_NICE,
				     .runtime_ns = 100 * 1000};
	if (syscall(SYS_sched_setattr, 0, &attr, 0) == 0)
		return true;
	attr.nice = chosen_nice;
	return syscall(SYS_sched_setattr, 0, &attr, 0) == 0;
}

bool loop_stay_awake(struct loop *loop, bool on)
{
	if (!on && loop->awake_fd >= 0) {
		close(loop->awake_fd);
		loop->awake_fd = -1;
	} else if (on && loop->awake_fd < 0) {
		int32_t latency_us = 0;
		int fd = open("/dev/cpu_dma_latency", O_WRONLY | O_CLOEXEC);
		if (fd >= 0 && write(fd, &latency_us, sizeof latency_us) == sizeof latency_us)
			loop->awake_fd = fd;
		else if (fd >= 0)
			close(fd);
	}
	return loop->awake_fd >= 0;
}

/* Polls without waiting first. If nothing is ready, the next event comes after asked_us, which is
 * the closest lower bound we can get. */
static int ask(struct loop *loop, struct epoll_event *events)
{
	int n;

	loop->quiet_us = loop->asked_us;
	loop->asked_us = clock_us();
	n = epoll_wait(loop->epfd, events, MAX_EVENTS, 0);
	if (n <= 0) {
		loop->quiet_us = loop->asked_us;
		n = epoll_wait(loop->epfd, events, MAX_EVENTS, -1);
	}
	loop->wake_us = clock_us();
	return n;
}

static void run_round(struct loop *loop)
{
	struct epoll_event events[MAX_EVENTS];
	int n;

	arm_timerfd(loop);
	n = ask(loop, events);
	run_timers(loop);
	for (int i = 0; i < n; i++) {
		const struct loop_source *source = source_of(loop, &events[i]);

		if (!source)
			continue;
		source->fn(source->arg, events[i].events);
		/* Reading an answer may take long. Run what fell due meanwhile before the other
		 * events. */
		run_timers(loop);
	}
}

static void on_deadline(void *arg)
{
	*(bool *)arg = true;
}

enum loop_end loop_wait(struct loop *loop, bool (*done)(void *arg), void *arg, int64_t deadline_us,
			bool interruptible)
{
	bool late = false;
	struct loop_timer deadline = {.fn = on_deadline, .arg = &late};
	enum loop_end end = LOOP_DONE;

	if (deadline_us)
		loop_timer_set(loop, &deadline, deadline_us);
	while (!done || !done(arg)) {
		if (interruptible && loop_interrupted(loop)) {
			end = LOOP_INTERRUPTED;
			break;
		}
		if (late) {
			end = LOOP_DEADLINE;
			break;
		}
		run_round(loop);
	}
	loop_timer_stop(loop, &deadline);
	/* NOLINTNEXTLINE(*StackAddressEscape): a timer that is not set is in no list */
	return end;
}

enum loop_end loop_wait_for(struct loop *loop, bool (*done)(void *arg), void *arg, int64_t limit_us,
			    bool interruptible)
{
	int64_t begun_us = clock_us();
	enum loop_end end = loop_wait(loop, done, arg, begun_us + limit_us, interruptible);

	if (end != LOOP_DEADLINE || loop->stalled_us <= begun_us)
		return end;
	return loop_wait(loop, done, arg, loop->stalled_us + limit_us, interruptible);
}
