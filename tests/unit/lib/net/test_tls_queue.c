/* Requests to ports that accept connections, but at which nobody answers a TLS handshake. */
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/http.h"
#include "tests/unit/listener.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#define SHORT_US (200 * US_PER_MS)
#define ENDLESS_US (3600 * US_PER_S)
enum { N_CALLS = 3, MAX_CONNECTIONS = 64 };

struct server {
	int listener, port;
	int connections[MAX_CONNECTIONS];
	int n_connections; /* that were accepted so far */
	int n_wanted;
};

struct rig {
	struct loop *loop;
	struct http *http;
	struct server server;
	struct http_call *stalled[N_CALLS]; /* Each has timed out in a handshake. */
	struct http_call *patient;
};

static int count_connections(struct server *server)
{
	int fd;

	while ((fd = accept(server->listener, NULL, NULL)) >= 0) {
		assert_true(server->n_connections < MAX_CONNECTIONS);
		server->connections[server->n_connections++] = fd;
	}
	return server->n_connections;
}

static bool has_client_hello(void *arg)
{
	struct server *server = arg;
	char byte;

	return count_connections(server) >= server->n_wanted &&
	       recv(server->connections[server->n_wanted - 1], &byte, 1, MSG_PEEK | MSG_DONTWAIT) >
		       0;
}

/* The loop does not watch the server's sockets, so it has to look again and again. */
static void await_handshake(struct rig *rig, struct server *server, int number)
{
	int64_t deadline_us = clock_us() + 30 * US_PER_S;

	server->n_wanted = number;
	while (loop_wait(rig->loop, has_client_hello, server, clock_us() + US_PER_MS, false) !=
	       LOOP_DONE)
		assert_true(clock_us() < deadline_us);
}

static bool is_idle(void *call)
{
	return !http_busy(call);
}

static enum http_result await_result(struct rig *rig, struct http_call *call)
{
	assert_int_equal(loop_wait(rig->loop, is_idle, call, clock_us() + 30 * US_PER_S, false),
			 LOOP_DONE);
	return http_answer_of(call)->result;
}

static void send_within(struct http_call *call, int64_t timeout_us)
{
	http_call_set_timeout(call, timeout_us);
	http_send(call);
}

static struct http_call *call_to(struct rig *rig, const struct server *server)
{
	mem_auto char *url = mem_printf("https://127.0.0.1:%d/", server->port);

	return http_call_new(rig->http, url, ENDLESS_US, 1 << 20, NULL, NULL);
}

/* On a busy machine, a request may time out before it has begun its handshake. */
static void stall(struct rig *rig, struct http_call *call)
{
	struct server *server = &rig->server;
	int64_t timeout_us = SHORT_US / 4;

	do {
		server->n_wanted = count_connections(server) + 1;
		send_within(call, timeout_us *= 2);
		assert_int_equal(await_result(rig, call), HTTP_TIMEOUT);
	} while (!has_client_hello(server));
}

static void close_server(struct server *server)
{
	close(server->listener);
	server->listener = -1;
	while (server->n_connections)
		close(server->connections[--server->n_connections]);
}

/* Leaves the patient call in its handshake. */
static int set_up(void **state)
{
	struct rig *rig = mem_alloc(sizeof *rig);
	struct err err = ERR_INIT;
	int n_connections;

	*state = rig;
	if (loop_open(&rig->loop, &err) || http_open(rig->loop, &rig->http, &err))
		return -1;
	http_set_access(rig->http, &(struct http_access){.insecure = true});
	rig->server.listener = listener_open(&rig->server.port);
	for (int i = 0; i < N_CALLS; i++) {
		rig->stalled[i] = call_to(rig, &rig->server);
		stall(rig, rig->stalled[i]);
	}
	n_connections = count_connections(&rig->server);
	rig->patient = call_to(rig, &rig->server);
	http_send(rig->patient);
	await_handshake(rig, &rig->server, n_connections + 1);
	return 0;
}

static int tear_down(void **state)
{
	struct rig *rig = *state;

	for (int i = 0; i < N_CALLS; i++)
		http_call_free(rig->stalled[i]);
	http_call_free(rig->patient);
	close_server(&rig->server);
	http_close(rig->http);
	loop_close(rig->loop);
	free(rig);
	return 0;
}

static void stalled_calls_time_out_without_connecting(void **state)
{
	struct rig *rig = *state;
	int n_before = count_connections(&rig->server);

	for (int i = 0; i < 2 * N_CALLS; i++) {
		struct http_call *call = rig->stalled[i % N_CALLS];
		const struct http_answer *answer = http_answer_of(call);

		send_within(call, SHORT_US);
		assert_int_equal(await_result(rig, call), HTTP_TIMEOUT);
		assert_true(answer->done_us - answer->sent_us > SHORT_US - US_PER_MS);
		assert_int_equal(answer->n_connects, 0);
	}
	assert_int_equal(count_connections(&rig->server), n_before);
}

static void one_connects_when_the_handshake_is_given_up(void **state)
{
	struct rig *rig = *state;
	int n_before = count_connections(&rig->server);

	send_within(rig->stalled[0], ENDLESS_US);
	send_within(rig->stalled[1], ENDLESS_US);
	http_call_free(rig->patient);
	rig->patient = NULL;
	await_handshake(rig, &rig->server, n_before + 1);

	send_within(rig->stalled[2], SHORT_US);
	assert_int_equal(await_result(rig, rig->stalled[2]), HTTP_TIMEOUT);
	assert_int_equal(count_connections(&rig->server), n_before + 1);
}

static void all_connect_when_the_server_reacts(void **state)
{
	struct rig *rig = *state;
	int n_before = count_connections(&rig->server);

	for (int i = 0; i < N_CALLS; i++)
		send_within(rig->stalled[i], ENDLESS_US);
	shutdown(rig->server.connections[n_before - 1], SHUT_RDWR);
	await_handshake(rig, &rig->server, n_before + N_CALLS);
}

static void all_see_at_once_that_the_server_has_gone(void **state)
{
	struct rig *rig = *state;

	for (int i = 0; i < N_CALLS; i++)
		send_within(rig->stalled[i], ENDLESS_US);
	close_server(&rig->server);
	for (int i = 0; i < N_CALLS; i++)
		assert_int_equal(await_result(rig, rig->stalled[i]), HTTP_NET_ERROR);
}

static void a_new_call_does_not_wait(void **state)
{
	struct rig *rig = *state;
	int n_before = count_connections(&rig->server);
	struct http_call *call = call_to(rig, &rig->server);

	http_send(call);
	await_handshake(rig, &rig->server, n_before + 1);
	http_call_free(call);
}

static void only_a_new_server_ends_the_wait_not_a_new_path(void **state)
{
	struct rig *rig = *state;
	struct server other = {.listener = -1};
	int n_before = count_connections(&rig->server);
	mem_auto char *path_url = mem_printf("https://127.0.0.1:%d/a", rig->server.port);
	mem_auto char *server_url = NULL;

	http_call_set_url(rig->stalled[0], path_url);
	send_within(rig->stalled[0], SHORT_US);
	assert_int_equal(await_result(rig, rig->stalled[0]), HTTP_TIMEOUT);
	assert_int_equal(count_connections(&rig->server), n_before);

	other.listener = listener_open(&other.port);
	server_url = mem_printf("https://127.0.0.1:%d/", other.port);
	http_call_set_url(rig->stalled[0], server_url);
	send_within(rig->stalled[0], ENDLESS_US);
	await_handshake(rig, &other, 1);
	close_server(&other);
}

int main(void)
{
#define QUEUE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		QUEUE_TEST(stalled_calls_time_out_without_connecting),
		QUEUE_TEST(one_connects_when_the_handshake_is_given_up),
		QUEUE_TEST(all_connect_when_the_server_reacts),
		QUEUE_TEST(all_see_at_once_that_the_server_has_gone),
		QUEUE_TEST(a_new_call_does_not_wait),
		QUEUE_TEST(only_a_new_server_ends_the_wait_not_a_new_path),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
