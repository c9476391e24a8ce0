/* Names of hosts that change their address, or take long to resolve. This program has a resolver of
 * its own: "pod" is wherever the test says. */
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/http.h"
#include "tests/unit/fake.h"
#include "tests/unit/unit.h"
#include <curl/curlver.h>
#include <dlfcn.h>
#include <errno.h>
#include <netdb.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

static struct loop *loop;
static struct http *http;
static struct fake fake;
static struct http_call *call;
static enum http_result result;

static char port[8];	       /* where "pod" is */
static atomic_bool is_slow;    /* the resolver waits until this is false */
static atomic_int n_resolving; /* threads of libcurl in the resolver; newer ones use two a name */

typedef int resolver(const char *, const char *, const struct addrinfo *, struct addrinfo **);

/* libcurl calls this one, as programs come before libraries. */
int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
		struct addrinfo **ret_list)
{
	int64_t end_us = clock_us() + 20 * US_PER_S; /* a failing test ends, too */
	resolver *real = (resolver *)dlsym(RTLD_NEXT, "getaddrinfo");
	bool is_pod = strcmp(name, "pod") == 0;
	int code;

	n_resolving++;
	while (is_pod && is_slow && clock_us() < end_us)
		usleep(1000);
	code = real(is_pod ? "127.0.0.1" : name, is_pod ? port : service, hints, ret_list);
	n_resolving--;
	return code;
}

static int n_watched;	   /* descriptors that the loop has added, and not removed */
static bool is_epoll_full; /* as at the limit fs.epoll.max_user_watches */

int epoll_ctl(int epfd, int op, int fd, struct epoll_event *event)
{
	if (is_epoll_full && op == EPOLL_CTL_ADD) {
		errno = ENOSPC;
		return -1;
	}
	int code = (int)syscall(SYS_epoll_ctl, epfd, op, fd, event);

	/* A descriptor that was closed first cannot be removed. */
	if (code == 0)
		n_watched += (op == EPOLL_CTL_ADD) - (op == EPOLL_CTL_DEL);
	return code;
}

static void move_to(const char *node)
{
	char *url = fake_url(&fake, node);

	snprintf(port, sizeof port, "%s", strrchr(url, ':') + 1);
	free(url);
}

static void on_answer(void *arg, const struct http_answer *answer)
{
	(void)arg;
	result = answer->result;
}

static void make_call(int64_t timeout_us)
{
	http_call_free(call);
	call = http_call_new(http, "http://pod:9200/_cluster/health?local=true", timeout_us,
			     1 << 20, on_answer, NULL);
}

static int set_up(void **state)
{
	struct err err = ERR_INIT;

	(void)state;
	if (loop_open(&loop, &err) || http_open(loop, &http, &err))
		return -1;
	fake_start(&fake, loop, "", "n1 n2");
	move_to("n1");
	make_call(30 * US_PER_S);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	http_call_free(call);
	call = NULL;
	fake_stop(&fake);
	http_close(http);
	loop_close(loop);
	return 0;
}

static bool is_idle(void *arg)
{
	(void)arg;
	return !http_busy(call);
}

static enum http_result ask(void)
{
	http_send(call);
	assert_int_equal(loop_wait(loop, is_idle, NULL, clock_us() + 60 * US_PER_S, false),
			 LOOP_DONE);
	return result;
}

/* A pod keeps its name, and gets a new address each time. */
static void a_host_that_moved_is_found_at_once(void **state)
{
	(void)state;
	assert_int_equal(ask(), HTTP_ANSWERED);
	fake_say(&fake, "now n1 refuse", 1);
	assert_int_equal(ask(), HTTP_NET_ERROR);
	move_to("n2");
	assert_int_equal(ask(), HTTP_ANSWERED);
	/* and again, after libcurl's handle was reset */
	fake_say(&fake, "now n2 refuse", 1);
	assert_int_equal(ask(), HTTP_NET_ERROR);
	fake_say(&fake, "now n1 ok", 1);
	move_to("n1");
	assert_int_equal(ask(), HTTP_ANSWERED);
}

/* libcurl closes the socket of a lookup by itself, and a command may get its number next. */
static void no_socket_stays_watched_after_its_request(void **state)
{
	int n_before = n_watched;

	assert_int_equal(ask(), HTTP_ANSWERED);
	assert_int_equal(n_watched, n_before);
	fake_say(&fake, "now n1 refuse", 1);
	for (int i = 0; i < 20; i++) {
		assert_int_equal(ask(), HTTP_NET_ERROR);
		assert_int_equal(n_watched, n_before);
	}
}

static void a_request_fails_if_its_socket_cannot_be_watched(void **state)
{
	make_call(0); /* No timeout would end it. */
	is_slow = is_epoll_full = true;
	assert_int_equal(ask(), HTTP_NET_ERROR);
	assert_non_null(strstr(http_answer_of(call)->why, "cannot watch"));
	is_slow = is_epoll_full = false;
	assert_int_equal(ask(), HTTP_ANSWERED);
}

static void await_resolver(bool is_resolving)
{
	int64_t end_us = clock_us() + 30 * US_PER_S;

	while ((n_resolving > 0) != is_resolving) {
		assert_true(clock_us() < end_us);
		usleep(1000);
	}
}

/* A request that times out must not hold up the loop, and with it the polls of all other nodes,
 * until the resolver gives up. */
static void a_slow_resolver_holds_nothing_up(void **state)
{
	(void)state;
#if LIBCURL_VERSION_NUM < 0x075700
	skip(); /* Before 7.87, libcurl always waits for its resolver. */
#endif
	make_call(50 * US_PER_MS);
	is_slow = true;
	assert_int_equal(ask(), HTTP_TIMEOUT);
	await_resolver(true); /* On a busy machine, its thread may not even have started. */
	is_slow = false;
	await_resolver(false);
	make_call(30 * US_PER_S);
	assert_int_equal(ask(), HTTP_ANSWERED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_host_that_moved_is_found_at_once, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(no_socket_stays_watched_after_its_request, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(a_request_fails_if_its_socket_cannot_be_watched,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_slow_resolver_holds_nothing_up, set_up,
						tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
