/* Stands in for lib/net/http.c and lib/net/http_call.c. A request is a timer. */
#include "lib/mem.h"
#include "lib/net/http.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

enum { OK = 200, UNAUTHORIZED = 401, BAD_GATEWAY = 502 };

struct http {
	bool has_credentials;
};

struct http_call {
	struct loop_timer timer;
	char *url, *method, *request_body;
	bool has_credentials;
	int64_t timeout_us;
	http_fn *fn;
	void *arg;
	struct str body;
	struct http_answer answer;
	bool is_served; /* Its response is on the way, or waits to be read. */
	bool is_accepted_change;
	struct http_call *next;
};

static struct http_call *all_calls;

static int64_t latency_us(void)
{
	bool is_slow = events_has_lasted(EVENT_SLOW_ANSWERS, 0);

	if (script)
		return is_slow ? 200 * US_PER_MS : US_PER_MS;
	return 150 + scenario_random_below(is_slow ? 400 * US_PER_MS : US_PER_MS);
}

/* Returns false while the request waits. */
static bool try_request(struct http_call *call)
{
	const char *host = strstr(call->url, "//") + 2;
	struct http_answer *answer = &call->answer;
	const struct request request = {.node = host[0] == 'n' ? atoi(host + 1) - 1 : NO_NODE,
					.method = call->method ? call->method : "GET",
					.path = strchr(host, '/'),
					.body = call->request_body ? call->request_body : "",
					.waited_us = sim->world.now_us - answer->sent_us};
	bool is_node = request.node != NO_NODE;
	int given_status = script && is_node ? overrides_apply(&request, 0, &call->body) : 0;

	if (script && script->shows_requests)
		transcript_add_request(&request);
	/* A proxy answers for a node that is down. */
	if (given_status == BAD_GATEWAY) {
		answer->status = BAD_GATEWAY;
		return true;
	}
	if (given_status == STATUS_REFUSED || (is_node && !world_listens(request.node) &&
					       !sim->world.nodes[request.node].has_vanished)) {
		answer->result = HTTP_NET_ERROR;
		answer->why = "connection refused";
		return true;
	}
	if (is_node && !world_answers(request.node))
		answer->status = 0;
	else if (is_node && sim->scenario.needs_password && !call->has_credentials)
		answer->status = UNAUTHORIZED;
	else
		answer->status = answers_respond(&request, &call->body);
	if (script && (!is_node || world_answers(request.node)))
		answer->status = overrides_apply(&request, (int)answer->status, &call->body);
	call->is_accepted_change = answer->status == OK && strstr(request.path, "timeout=0s");
	if (answer->status || request.waited_us < call->timeout_us)
		return answer->status != 0;
	answer->result = HTTP_TIMEOUT;
	answer->why = "timed out";
	return true;
}

/* Returns how long it takes until the response has come, or rejoin has given it up. */
static int64_t delay_response(struct http_call *call)
{
	int64_t left_us = call->answer.sent_us + call->timeout_us - sim->world.now_us;
	int64_t late_us = LATE_ANSWER_US - scenario_random_below(LATE_ANSWER_US / 2);

	if (late_us <= left_us)
		return late_us;
	call->answer.result = HTTP_TIMEOUT;
	call->answer.why = "timed out";
	call->answer.status = 0;
	call->is_accepted_change = false;
	str_clear(&call->body);
	return left_us > 0 ? left_us : 0;
}

/* Only slow responses take time on their way back. */
static void serve(struct http_call *call)
{
	int64_t wait_us = RETRY_US;

	str_clear(&call->body);
	call->is_served = try_request(call);
	if (call->answer.status && events_has_lasted(EVENT_LATE_ANSWERS, 0))
		wait_us = delay_response(call);
	else if (call->is_served)
		wait_us = events_has_lasted(EVENT_SLOW_ANSWERS, 0) ? latency_us() : 0;
	loop_timer_set(clock_loop(), &call->timer, sim->world.now_us + wait_us);
}

static void note_arrival(struct http_call *call)
{
	if (call->is_accepted_change)
		world_add_moment(MOMENT_ACCEPTED, NO_NODE);
	call->is_accepted_change = false;
}

void network_serve(void)
{
	for (struct http_call *call = all_calls; call; call = call->next) {
		if (call->timer.is_set && call->timer.due_us <= sim->world.now_us &&
		    !call->is_served)
			serve(call);
		if (call->timer.is_set && call->timer.due_us <= sim->world.now_us)
			note_arrival(call);
	}
}

static void on_timer(void *arg)
{
	struct http_call *call = arg;

	if (!call->is_served)
		serve(call);
	if (call->timer.is_set && call->timer.due_us > sim->world.now_us)
		return;
	loop_timer_stop(clock_loop(), &call->timer);
	note_arrival(call);
	str_add(&call->body, "");
	call->answer.body = call->body.s;
	call->answer.n = call->body.n;
	call->answer.done_us = clock_us();
	if (call->fn)
		call->fn(call->arg, &call->answer);
}

void http_send(struct http_call *call)
{
	if (script)
		script->n_requests++;
	call->is_served = false;
	call->answer = (struct http_answer){.headers = "", .body = "", .sent_us = clock_us()};
	loop_timer_set(clock_loop(), &call->timer, sim->world.now_us + latency_us());
}

struct http_call *http_call_new(struct http *http, const char *url, int64_t timeout_us,
				size_t max_bytes, http_fn *fn, void *arg)
{
	struct http_call *call = mem_alloc(sizeof *call);

	*call = (struct http_call){.timer = {.fn = on_timer, .arg = call},
				   .url = mem_strdup(url),
				   .has_credentials = http->has_credentials,
				   .timeout_us = timeout_us,
				   .fn = fn,
				   .arg = arg,
				   .answer = {.headers = "", .body = ""},
				   .next = all_calls};
	all_calls = call;
	return call;
}

void http_call_set_url(struct http_call *call, const char *url)
{
	free(call->url);
	call->url = mem_strdup(url);
}

void http_call_set_timeout(struct http_call *call, int64_t timeout_us)
{
	call->timeout_us = timeout_us;
}

void http_call_set_request(struct http_call *call, const char *method, const char *body)
{
	free(call->method);
	free(call->request_body);
	call->method = mem_strdup(method);
	call->request_body = mem_strdup(body);
}

void http_call_free(struct http_call *call)
{
	struct http_call **link = &all_calls;

	if (!call)
		return;
	while (*link != call)
		link = &(*link)->next;
	*link = call->next;
	loop_timer_stop(clock_loop(), &call->timer);
	free(call->url);
	free(call->method);
	free(call->request_body);
	str_done(&call->body);
	free(call);
}

bool http_busy(const struct http_call *call)
{
	return call->timer.is_set;
}

const struct http_answer *http_answer_of(const struct http_call *call)
{
	return &call->answer;
}

int http_open(struct loop *loop, struct http **ret_http, struct err *err)
{
	*ret_http = mem_alloc(sizeof **ret_http);
	return 0;
}

int http_open_like(const struct http *http, struct http **ret_http, struct err *err)
{
	*ret_http = mem_alloc(sizeof **ret_http);
	**ret_http = *http;
	return 0;
}

void http_close(struct http *http)
{
	free(http);
}

void http_set_access(struct http *http, const struct http_access *access)
{
	http->has_credentials = access->authorization != NULL;
}

const char *http_auth_scheme(const struct http *http)
{
	return http->has_credentials ? "Basic" : NULL;
}

/* There are no addresses and no certificates. */

void http_add_address(struct http *http, const char *host, const char *address)
{
}

void http_move(struct http *http, const char *host, const char *address)
{
}

int http_open_at(const struct http *http, const char *host, const char *address,
		 struct http **ret_http, struct err *err)
{
	return http_open_like(http, ret_http, err);
}

const char *http_own_ca(const struct http *http)
{
	return NULL;
}

const char *http_own_cert(const struct http *http)
{
	return NULL;
}

const char *http_library_version(void)
{
	return "simulated";
}
