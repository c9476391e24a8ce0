#include "lib/clock.h"
#include "lib/net/loop.h"
#include "lib/pidfd.h"
#include "tests/unit/unit.h"
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { N_TIMERS = 200 };

static int open_loop(void **state)
{
	struct err err = ERR_INIT;

	return loop_open((struct loop **)state, &err);
}

/* This replaces the function in lib/pidfd.c. Linux has pidfds since 5.3. */
static bool is_old_kernel;

int pidfd_open(pid_t pid, unsigned int flags)
{
	if (!is_old_kernel)
		return (int)syscall(SYS_pidfd_open, pid, flags);
	errno = ENOSYS;
	return -1;
}

static int open_on_old_kernel(void **state)
{
	is_old_kernel = true;
	return open_loop(state);
}

static int close_loop(void **state)
{
	is_old_kernel = false;
	loop_close(*state);
	return 0;
}

static int64_t soon(int64_t ms)
{
	return clock_us() + ms * US_PER_MS;
}

/* ---- timers ---- */

struct ring {
	struct loop *loop;
	struct loop_timer timers[N_TIMERS];
	int64_t fired_due_us[4 * N_TIMERS];
	size_t n_fired, n_wanted;
	int64_t n_early;
};
struct ringer {
	struct ring *ring;
	size_t i;
};

static bool rung(void *arg)
{
	const struct ring *ring = arg;

	return ring->n_fired >= ring->n_wanted;
}

static void on_ring(void *arg)
{
	struct ringer *r = arg;
	struct loop_timer *timer = &r->ring->timers[r->i];

	r->ring->n_early += clock_us() < timer->due_us;
	r->ring->fired_due_us[r->ring->n_fired++] = timer->due_us;
}

static void timers_fire_in_order_and_never_early(void **state)
{
	struct ring ring = {.loop = *state, .n_wanted = N_TIMERS};
	struct ringer ringers[N_TIMERS];
	int64_t base_us = clock_us();

	for (size_t i = 0; i < N_TIMERS; i++) {
		ringers[i] = (struct ringer){&ring, i};
		ring.timers[i] = (struct loop_timer){.fn = on_ring, .arg = &ringers[i]};
		loop_timer_set(ring.loop, &ring.timers[i],
			       base_us + (int64_t)(i * 7919 % N_TIMERS) * 100);
	}
	assert_int_equal(loop_wait(ring.loop, rung, &ring, soon(30000), false), LOOP_DONE);
	assert_int_equal(ring.n_early, 0);
	for (size_t i = 1; i < N_TIMERS; i++)
		assert_true(ring.fired_due_us[i - 1] <= ring.fired_due_us[i]);
}

/* Timer 0 stops the odd ones, moves those divisible by 4 behind the others, and 2 sets itself
 * again. */
static void on_meddle(void *arg)
{
	struct ringer *r = arg;
	struct ring *ring = r->ring;

	on_ring(arg);
	for (size_t i = 1; i < N_TIMERS; i++) {
		if (i % 2)
			loop_timer_stop(ring->loop, &ring->timers[i]);
		else if (i % 4 == 0)
			loop_timer_set(ring->loop, &ring->timers[i],
				       ring->timers[i].due_us + 5 * US_PER_MS);
	}
	loop_timer_stop(ring->loop, &ring->timers[1]); /* stopped already: nothing */
}

static void on_again(void *arg)
{
	struct ringer *r = arg;

	on_ring(arg);
	r->ring->timers[r->i].fn = on_ring;
	loop_timer_set(r->ring->loop, &r->ring->timers[r->i], soon(20));
}

static void timers_are_moved_and_stopped_in_callbacks(void **state)
{
	struct ring ring = {.loop = *state, .n_wanted = N_TIMERS / 2 + 1};
	struct ringer ringers[N_TIMERS];
	int64_t base_us = clock_us();

	for (size_t i = 0; i < N_TIMERS; i++) {
		ringers[i] = (struct ringer){&ring, i};
		ring.timers[i] = (struct loop_timer){.fn = i == 0   ? on_meddle
							   : i == 2 ? on_again
								    : on_ring,
						     .arg = &ringers[i]};
		/* all at once due when the first runs */
		loop_timer_set(ring.loop, &ring.timers[i], base_us + (int64_t)i);
	}
	assert_int_equal(loop_wait(ring.loop, rung, &ring, soon(30000), false), LOOP_DONE);
	assert_int_equal(loop_wait(ring.loop, NULL, NULL, soon(5), false), LOOP_DEADLINE);
	assert_int_equal(ring.n_fired, ring.n_wanted);
	assert_int_equal(ring.fired_due_us[0], base_us);
	assert_int_equal(ring.fired_due_us[1], base_us + 2);
	for (size_t i = 1; i < ring.n_fired; i++)
		assert_true(ring.fired_due_us[i - 1] <= ring.fired_due_us[i]);
	for (size_t i = 0; i < N_TIMERS; i++)
		assert_false(ring.timers[i].is_set);
}

static void instants_long_past_fire_at_once(void **state)
{
	static const int64_t past[] = {0, 1, -5, INT64_MIN};
	struct ring ring = {.loop = *state, .n_wanted = 0};

	for (size_t i = 0; i < 4; i++) {
		struct ringer ringer = {&ring, 0};

		ring.timers[0] = (struct loop_timer){.fn = on_ring, .arg = &ringer};
		ring.n_wanted++;
		loop_timer_set(ring.loop, &ring.timers[0], past[i]);
		assert_int_equal(loop_wait(ring.loop, rung, &ring, soon(30000), false), LOOP_DONE);
	}
}

/* ---- descriptors ---- */

struct pair {
	struct loop *loop;
	struct loop_source *sources[2];
	int fds[2][2];
	int n_called;
};

static bool pair_called(void *arg)
{
	return ((const struct pair *)arg)->n_called > 0;
}

static void on_either(void *arg, uint32_t events)
{
	struct pair *pair = arg;

	assert_true(events & EPOLLIN);
	pair->n_called++;
	/* both are ready: whichever comes first takes the other one away, and itself */
	for (int i = 0; i < 2; i++) {
		loop_unwatch(pair->loop, pair->sources[i]);
		close(pair->fds[i][0]);
	}
}

static void sources_are_unwatched_in_callbacks(void **state)
{
	struct pair pair = {.loop = *state};
	struct err err = ERR_INIT;

	for (int i = 0; i < 2; i++) {
		assert_int_equal(pipe(pair.fds[i]), 0);
		assert_int_equal(write(pair.fds[i][1], "x", 1), 1);
		assert_int_equal(loop_watch(pair.loop, pair.fds[i][0], EPOLLIN, on_either, &pair,
					    &pair.sources[i], &err),
				 0);
	}
	assert_int_equal(loop_wait(pair.loop, pair_called, &pair, soon(30000), false), LOOP_DONE);
	assert_int_equal(loop_wait(pair.loop, NULL, NULL, soon(2), false), LOOP_DEADLINE);
	assert_int_equal(pair.n_called, 1);
	for (int i = 0; i < 2; i++)
		close(pair.fds[i][1]);
	loop_unwatch(pair.loop, NULL);
}

static void on_count(void *arg, uint32_t events)
{
	(void)events;
	++*(int *)arg;
}

static bool counted(void *arg)
{
	return *(int *)arg > 0;
}

static void rewatch_changes_the_events(void **state)
{
	struct err err = ERR_INIT;
	struct loop_source *source;
	int fds[2], n = 0;

	assert_int_equal(pipe(fds), 0);
	assert_int_equal(loop_watch(*state, fds[1], 0, on_count, &n, &source, &err), 0);
	assert_int_equal(loop_wait(*state, counted, &n, soon(2), false), LOOP_DEADLINE);
	loop_rewatch(*state, source, EPOLLOUT);
	assert_int_equal(loop_wait(*state, counted, &n, soon(30000), false), LOOP_DONE);
	loop_unwatch(*state, source);
	close(fds[0]);
	close(fds[1]);
}

/* A source whose descriptor was closed behind its back, and one that has got the same number. */
struct reuse {
	struct loop *loop;
	struct loop_source *stale, *fresh;
	int fds[2];
	int n_stale, n_fresh;
};

static void watch_full_pipe(struct reuse *reuse, int *n_events, struct loop_source **ret_source)
{
	assert_int_equal(pipe(reuse->fds), 0);
	assert_int_equal(write(reuse->fds[1], "x", 1), 1);
	assert_int_equal(loop_watch(reuse->loop, reuse->fds[0], EPOLLIN, on_count, n_events,
				    ret_source, &(struct err)ERR_INIT),
			 0);
}

static void reuse_number(void *arg)
{
	struct reuse *reuse = arg;
	int number = reuse->fds[0];

	close(reuse->fds[0]);
	close(reuse->fds[1]);
	watch_full_pipe(reuse, &reuse->n_fresh, &reuse->fresh);
	assert_int_equal(reuse->fds[0], number);
}

static void expect_only_fresh_events(struct reuse *reuse)
{
	assert_int_equal(loop_wait(reuse->loop, counted, &reuse->n_fresh, soon(5000), false),
			 LOOP_DONE);
	assert_int_equal(reuse->n_stale, 0);
	loop_unwatch(reuse->loop, reuse->fresh);
	close(reuse->fds[0]);
	close(reuse->fds[1]);
}

static void a_stale_source_leaves_its_successor_alone(void **state)
{
	struct reuse reuse = {.loop = *state};

	watch_full_pipe(&reuse, &reuse.n_stale, &reuse.stale);
	reuse_number(&reuse);
	loop_rewatch(reuse.loop, reuse.stale, 0);
	loop_unwatch(reuse.loop, reuse.stale);
	expect_only_fresh_events(&reuse);
}

/* Timers run after the events of a round were fetched, and before they are handled. */
static void a_fetched_event_of_a_reused_number_reaches_nobody(void **state)
{
	struct reuse reuse = {.loop = *state};
	struct loop_timer timer = {.fn = reuse_number, .arg = &reuse};

	watch_full_pipe(&reuse, &reuse.n_stale, &reuse.stale);
	loop_timer_set(reuse.loop, &timer, 1);
	assert_int_equal(loop_wait(reuse.loop, NULL, NULL, 1, false), LOOP_DEADLINE);
	assert_int_equal(reuse.n_fresh, 0);
	loop_unwatch(reuse.loop, reuse.stale);
	expect_only_fresh_events(&reuse);
}

static void a_descriptor_has_one_source(void **state)
{
	struct reuse reuse = {.loop = *state};

	watch_full_pipe(&reuse, &reuse.n_fresh, &reuse.fresh);
	assert_int_equal(loop_watch(reuse.loop, reuse.fds[0], EPOLLIN, on_count, &reuse.n_stale,
				    &reuse.stale, &(struct err)ERR_INIT),
			 ERR_ENV);
	expect_only_fresh_events(&reuse);
}

static void a_closed_descriptor_is_an_error(void **state)
{
	struct err err = ERR_INIT;
	struct loop_source *source;

	assert_int_equal(loop_watch(*state, -1, EPOLLIN, on_count, NULL, &source, &err), ERR_ENV);
	assert_non_null(strstr(err.text, "event loop"));
}

/* ---- waits ---- */

static bool always(void *arg)
{
	(void)arg;
	return true;
}

static void waits_end_as_they_should(void **state)
{
	int64_t deadline_us = soon(3);

	assert_int_equal(loop_wait(*state, always, NULL, 1, true), LOOP_DONE);
	assert_int_equal(loop_wait(*state, NULL, NULL, deadline_us, false), LOOP_DEADLINE);
	assert_true(clock_us() >= deadline_us);
	assert_int_equal(loop_wait(*state, NULL, NULL, 1, false), LOOP_DEADLINE);
}

static void signals_end_waits_that_ask(void **state)
{
	struct err err = ERR_INIT;
	sigset_t old;

	sigprocmask(SIG_SETMASK, NULL, &old);
	assert_int_equal(loop_catch_signals(*state, &err), 0);
	assert_int_equal(loop_interrupted(*state), 0);
	raise(SIGTERM);
	assert_int_equal(loop_wait(*state, NULL, NULL, soon(30000), true), LOOP_INTERRUPTED);
	assert_int_equal(loop_interrupted(*state), SIGTERM);
	raise(SIGINT);
	assert_int_equal(loop_wait(*state, NULL, NULL, soon(2), false), LOOP_DEADLINE);
	assert_int_equal(loop_interrupted(*state), SIGTERM); /* the first */
	sigprocmask(SIG_SETMASK, &old, NULL);
}

static void a_stop_waits_until_it_may_come(void **state)
{
	struct err err = ERR_INIT;
	int status;
	pid_t pid;

	fflush(NULL);
	pid = fork();
	if (pid == 0) {
		enum loop_end end;

		setpgid(0, 0); /* its parent is in another group, so it can be stopped */
		loop_catch_signals(*state, &err);
		loop_delay_stop(*state, true);
		raise(SIGTSTP);
		end = loop_wait(*state, NULL, NULL, soon(30000), true);
		if (end != LOOP_INTERRUPTED || loop_interrupted(*state) != SIGTSTP)
			_exit(1);
		loop_delay_stop(*state, false);
		_exit(loop_interrupted(*state) ? 2 : 0);
	}
	assert_int_equal(waitpid(pid, &status, WUNTRACED), pid);
	assert_true(WIFSTOPPED(status));
	kill(pid, SIGCONT);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static void a_reader_that_went_away_fails_a_write_and_ends_nothing(void **state)
{
	struct err err = ERR_INIT;
	sigset_t old;
	int fds[2];

	sigprocmask(SIG_SETMASK, NULL, &old);
	assert_int_equal(loop_catch_signals(*state, &err), 0);
	assert_int_equal(pipe(fds), 0);
	close(fds[0]);
	errno = 0;
	assert_int_equal(write(fds[1], "x", 1), -1);
	assert_int_equal(errno, EPIPE);
	close(fds[1]);
	sigprocmask(SIG_SETMASK, &old, NULL);
}

/* ---- processes ---- */

struct end {
	int64_t earliest_us, now_us;
	int n;
};

static void on_end(void *arg, int64_t earliest_us, int64_t now_us)
{
	struct end *end = arg;

	*end = (struct end){earliest_us, now_us, end->n + 1};
}

static bool has_ended(void *arg)
{
	return ((const struct end *)arg)->n > 0;
}

static pid_t child(void)
{
	pid_t pid = fork();

	if (pid == 0)
		for (;;)
			pause();
	assert_true(pid > 0);
	return pid;
}

static void on_kill(void *arg)
{
	kill(*(pid_t *)arg, SIGKILL);
}

static void on_nothing(void *arg)
{
	struct ring *ring = arg;

	loop_timer_set(ring->loop, &ring->timers[0], soon(1));
}

/* The child is killed at a known instant, in the midst of a loop that is busy. */
static void a_process_ends_inside_its_interval(void **state)
{
	struct ring busy = {.loop = *state};
	struct err err = ERR_INIT;

	busy.timers[0] = (struct loop_timer){.fn = on_nothing, .arg = &busy};
	on_nothing(&busy);
	for (int i = 0; i < 20; i++) {
		pid_t pid = child();
		struct loop_timer killer = {.fn = on_kill, .arg = &pid};
		struct loop_process *process;
		struct end end = {0};
		int status;

		assert_int_equal(loop_process_watch(*state, pid, on_end, &end, &process, &err), 0);
		loop_timer_set(*state, &killer, soon(2));
		assert_int_equal(loop_wait(*state, has_ended, &end, soon(30000), false), LOOP_DONE);
		assert_true(end.earliest_us < end.now_us);
		/* killed after due_us: it cannot have ended before */
		assert_true(end.now_us > killer.due_us);
		assert_int_equal(waitpid(pid, &status, 0), pid);
		assert_int_equal(end.n, 1);
	}
	loop_timer_stop(*state, &busy.timers[0]);
}

/* Killed while the loop is not asked: the interval must reach back to before. */
static void an_end_between_rounds_is_inside(void **state)
{
	pid_t pid = child();
	struct loop_process *process;
	struct err err = ERR_INIT;
	struct end end = {0};
	siginfo_t info;
	int64_t before_us;

	assert_int_equal(loop_process_watch(*state, pid, on_end, &end, &process, &err), 0);
	loop_wait(*state, NULL, NULL, soon(1), false);
	before_us = clock_us();
	kill(pid, SIGKILL);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	assert_int_equal(loop_wait(*state, has_ended, &end, soon(30000), false), LOOP_DONE);
	assert_true(end.earliest_us <= before_us); /* Both may be in one microsecond. */
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED), 0);
}

static void a_process_that_had_ended_has_no_lower_bound(void **state)
{
	pid_t pid = child();
	struct loop_process *process;
	struct err err = ERR_INIT;
	struct end end = {0};
	siginfo_t info;

	kill(pid, SIGKILL);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	assert_int_equal(loop_process_watch(*state, pid, on_end, &end, &process, &err), 0);
	assert_int_equal(loop_wait(*state, has_ended, &end, soon(30000), false), LOOP_DONE);
	assert_true(end.earliest_us == INT64_MIN);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED), 0);
	assert_int_equal(loop_process_watch(*state, pid, on_end, &end, &process, &err), ERR_ENV);
}

static void an_unwatched_process_tells_nothing(void **state)
{
	pid_t pid = child();
	struct loop_process *process;
	struct err err = ERR_INIT;
	struct end end = {0};
	int status;

	assert_int_equal(loop_process_watch(*state, pid, on_end, &end, &process, &err), 0);
	loop_process_unwatch(*state, process);
	loop_process_unwatch(*state, NULL);
	kill(pid, SIGKILL);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(loop_wait(*state, NULL, NULL, soon(2), false), LOOP_DEADLINE);
	assert_int_equal(end.n, 0);
}

/* What the collector may do, the nodes must not inherit: it would change what is measured. */
static void children_are_not_hastened(void **state)
{
	int status;
	pid_t hasty = fork();

	(void)state;
	if (hasty == 0) {
		/* The kernel lets no child have priority that was granted for itself alone. */
		int before = getpriority(PRIO_PROCESS, 0), expected = before > 0 ? before : 0;

		/* an old kernel in a container may refuse: then there is nothing to inherit */
		loop_hasten();
		pid_t child = fork();
		if (child == 0)
			_exit(getpriority(PRIO_PROCESS, 0) == expected ? 0 : 1);
		_exit(waitpid(child, &status, 0) == child && status == 0 ? 0 : 1);
	}
	assert_int_equal(waitpid(hasty, &status, 0), hasty);
	assert_int_equal(status, 0);
}

/* Is /dev/cpu_dma_latency open in this process? */
static bool holds_latency(void)
{
	char link[64], target[64];
	for (int fd = 0; fd < 64; fd++) {
		snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
		ssize_t n = readlink(link, target, sizeof target - 1);
		if (n > 0 && strncmp(target, "/dev/cpu_dma_latency", (size_t)n) == 0)
			return true;
	}
	return false;
}

static void cores_are_kept_awake_only_while_asked(void **state)
{
	bool allowed = access("/dev/cpu_dma_latency", W_OK) == 0;

	for (int i = 0; i < 2; i++) {
		assert_int_equal(loop_stay_awake(*state, true), allowed);
		assert_int_equal(holds_latency(), allowed);
	}
	for (int i = 0; i < 2; i++) {
		assert_false(loop_stay_awake(*state, false));
		assert_false(holds_latency());
	}
}

int main(void)
{
#define LOOP_TEST(name) cmocka_unit_test_setup_teardown(name, open_loop, close_loop)
#define OLD_KERNEL_TEST(name) cmocka_unit_test_setup_teardown(name, open_on_old_kernel, close_loop)
	const struct CMUnitTest tests[] = {
		LOOP_TEST(timers_fire_in_order_and_never_early),
		LOOP_TEST(timers_are_moved_and_stopped_in_callbacks),
		LOOP_TEST(instants_long_past_fire_at_once),
		LOOP_TEST(sources_are_unwatched_in_callbacks),
		LOOP_TEST(rewatch_changes_the_events),
		LOOP_TEST(a_stale_source_leaves_its_successor_alone),
		LOOP_TEST(a_fetched_event_of_a_reused_number_reaches_nobody),
		LOOP_TEST(a_descriptor_has_one_source),
		LOOP_TEST(a_closed_descriptor_is_an_error),
		LOOP_TEST(waits_end_as_they_should),
		LOOP_TEST(signals_end_waits_that_ask),
		LOOP_TEST(a_stop_waits_until_it_may_come),
		LOOP_TEST(a_reader_that_went_away_fails_a_write_and_ends_nothing),
		LOOP_TEST(a_process_ends_inside_its_interval),
		LOOP_TEST(an_end_between_rounds_is_inside),
		LOOP_TEST(a_process_that_had_ended_has_no_lower_bound),
		LOOP_TEST(an_unwatched_process_tells_nothing),
		OLD_KERNEL_TEST(a_process_ends_inside_its_interval),
		OLD_KERNEL_TEST(an_end_between_rounds_is_inside),
		OLD_KERNEL_TEST(a_process_that_had_ended_has_no_lower_bound),
		OLD_KERNEL_TEST(an_unwatched_process_tells_nothing),
		LOOP_TEST(children_are_not_hastened),
		LOOP_TEST(cores_are_kept_awake_only_while_asked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
