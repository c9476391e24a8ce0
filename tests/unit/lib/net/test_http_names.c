/* Names of hosts that change their address, or take long to resolve. This program has a resolver of
 * its own: "pod" is wherever the test says. */
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/http.h"
#include "tests/unit/fake.h"
#include "tests/unit/unit.h"
#include <curl/curlver.h>
#include <dlfcn.h>
#include <netdb.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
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
		cmocka_unit_test_setup_teardown(a_slow_resolver_holds_nothing_up, set_up,
						tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
