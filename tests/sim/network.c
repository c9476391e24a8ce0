/* Stands in for lib/net/http.c and lib/net/http_call.c. A request is a timer. */
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/net/http.h"
#include "tests/sim/script.h"
#include <ctype.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

enum { OK = 200, UNAUTHORIZED = 401, BAD_GATEWAY = 502 };

#define LONG_RETRY_US (200 * US_PER_MS)
#define MAX_ADDRESS 32

/* Where the host of a URL is now. */
struct move {
	char host[MAX_ADDRESS], address[MAX_ADDRESS];
};

struct http {
	bool has_credentials;
	bool is_of_api;
	bool is_copy, has_moved_host;
	struct move own_move; /* of http_open_at */
};

struct http_call {
	struct loop_timer timer;
	char *url, *method, *request_body;
	struct http way; /* as it was when the call was made */
	int progress;	 /* of struct request */
	bool waits_long;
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
static struct move moves[MAX_PLATFORM_NODES];

static int64_t latency_us(const struct http_call *call)
{
	bool is_slow = events_has_lasted(EVENT_SLOW_ANSWERS, 0) && !call->way.is_of_api;

	if (script)
		return is_slow ? 200 * US_PER_MS : US_PER_MS;
	/* A node that stays listed counts as back when its undo is sent, so an API must be quick.
	 */
	if (call->way.is_of_api)
		return 150 + scenario_random_below(SLACK_US / 2);
	return 150 + scenario_random_below(is_slow ? 400 * US_PER_MS : US_PER_MS);
}

static bool refuse_connection(struct http_call *call)
{
	call->answer.result = HTTP_NET_ERROR;
	call->answer.cause = FAILURE_NO_CONNECTION;
	call->answer.why = "connection refused";
	return true;
}

/* TCP retransmits a request that rejoin has abandoned, and a node queues it, so it may be applied
 * at any time. The worst time is after rejoin has exited. */
static void keep_late_update(const struct http_call *call)
{
	const char *body = call->request_body;

	if (script && !script->has_late_updates)
		return;
	if (body && strstr(body, "cluster.metadata.") && !strstr(body, ":null"))
		snprintf(sim->world.late_update, sizeof sim->world.late_update, "%s", body);
}

void network_deliver_late_update(void)
{
	struct world *w = &sim->world;

	if (!w->late_update[0])
		return;
	world_note("late update", NO_NODE);
	answers_store_settings(w->late_update);
	w->late_update[0] = '\0';
	w->had_late_update = true;
}

/* Returns false if the call goes on. */
static bool finish_or_time_out(struct http_call *call, const struct request *request)
{
	if (call->answer.status || !call->timeout_us || request->waited_us < call->timeout_us)
		return call->answer.status != 0;
	/* If the request that takes the lock times out, rejoin promises only that heal finds it. */
	if (strstr(call->url, "timeout=") || (script && script->has_late_updates))
		keep_late_update(call);
	call->answer.result = HTTP_TIMEOUT;
	call->answer.cause = FAILURE_TIMEOUT;
	call->answer.why = "timed out";
	return true;
}

/* A request that is under way outlives a bad moment of the API. */
static bool try_api(struct http_call *call, const struct request *request)
{
	int status = call->progress ? 0 : platform_failure(str_same(request->method, "GET"));

	if (!status && sim->scenario.platform == PLATFORM_DOCKER)
		status = engine_respond(request, &call->body);
	else if (!status)
		status = kube_respond(request, &call->body);
	if (status == STATUS_REFUSED)
		return refuse_connection(call);
	call->waits_long = status == STATUS_WAITS_LONG;
	call->answer.status = call->waits_long ? 0 : status;
	return finish_or_time_out(call, request);
}

/* Returns the node that a host is meant for, and tells whether it is there. A host is a name such
 * as n1, or an address. */
static int find_node(const struct http_call *call, const char *host, bool *ret_is_there)
{
	mem_auto char *name = mem_strndup(host, strcspn(host, ":"));
	const char *address = name;

	*ret_is_there = true;
	if (!isdigit((unsigned char)host[0]))
		return host[0] == 'n' ? atoi(host + 1) - 1 : NO_NODE;
	for (int i = 0; i < MAX_PLATFORM_NODES; i++)
		if (str_same(moves[i].host, name))
			address = moves[i].address;
	if (str_same(call->way.own_move.host, name))
		address = call->way.own_move.address;
	return platform_node_at(address, ret_is_there);
}

static int refuse_stranger(struct str *body)
{
	str_add(body, "{\"error\":{\"type\":\"security_exception\"}}");
	return UNAUTHORIZED;
}

static bool waits_for_user(const struct http_call *call)
{
	return call->way.has_credentials && events_has_lasted(EVENT_USER_LOOKUP, 0) &&
	       world_has_silent_member();
}

/* A change that such a master accepts does not end the failover. */
static bool is_master_leaving(void)
{
	const struct world *w = &sim->world;

	return w->state.master != NO_NODE && w->state.term == sim->term_at_fault &&
	       (w->nodes[w->state.master].ends_us || w->nodes[w->state.master].is_taken);
}

/* Returns false while the request waits. */
static bool try_request(struct http_call *call)
{
	const char *host = strstr(call->url, "//") + 2;
	struct http_answer *answer = &call->answer;
	bool is_there;
	const struct request request = {.node = find_node(call, host, &is_there),
					.method = call->method ? call->method : "GET",
					.path = strchr(host, '/'),
					.body = call->request_body ? call->request_body : "",
					.waited_us = sim->world.now_us - answer->sent_us,
					.progress = &call->progress};
	bool is_node = request.node != NO_NODE;
	int given_status = script && is_node ? overrides_apply(&request, 0, &call->body) : 0;

	if (script && script->shows_requests)
		transcript_add_request(&request);
	if (call->way.is_of_api)
		return try_api(call, &request);
	if (is_node && events_has_lasted(EVENT_NETWORK_DOWN, 0))
		return refuse_connection(call);
	if (is_node && events_has_lasted(EVENT_NETWORK_HANGS, 0))
		return finish_or_time_out(call, &request);
	/* A proxy answers for a node that is down. */
	if (given_status == BAD_GATEWAY) {
		answer->status = BAD_GATEWAY;
		return true;
	}
	if (given_status == STATUS_REFUSED || !is_there)
		return refuse_connection(call);
	if (is_node && world_refuses(request.node))
		return refuse_connection(call);
	if (is_node && (!world_answers(request.node) || waits_for_user(call)))
		answer->status = 0;
	else if (is_node && sim->scenario.needs_password && !call->way.has_credentials)
		answer->status = refuse_stranger(&call->body);
	else
		answer->status = answers_respond(&request, &call->body);
	if ((script || sim->scenario.rebuilds) && (!is_node || world_answers(request.node)))
		answer->status = overrides_apply(&request, (int)answer->status, &call->body);
	answer->too_long = answer->status == STATUS_TOO_LONG;
	if (answer->too_long)
		answer->status = OK;
	call->is_accepted_change =
		answer->status == OK && strstr(request.path, "timeout=0s") && !is_master_leaving();
	return finish_or_time_out(call, &request);
}

/* Returns how long it takes until the response has come, or rejoin has given it up. */
static int64_t delay_response(struct http_call *call)
{
	int64_t left_us = call->answer.sent_us + call->timeout_us - sim->world.now_us;
	int64_t late_us = LATE_ANSWER_US - scenario_random_below(LATE_ANSWER_US / 2);

	if (late_us <= left_us)
		return late_us;
	call->answer.result = HTTP_TIMEOUT;
	call->answer.cause = FAILURE_TIMEOUT;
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
	if (call->way.is_of_api && call->is_served)
		wait_us = 0;
	else if (call->waits_long)
		wait_us = LONG_RETRY_US;
	else if (call->answer.status && events_has_lasted(EVENT_LATE_ANSWERS, 0))
		wait_us = delay_response(call);
	else if (call->is_served)
		wait_us = events_has_lasted(EVENT_SLOW_ANSWERS, 0) ? latency_us(call) : 0;
	loop_timer_set(clock_loop(), &call->timer, sim->world.now_us + wait_us);
}

static void note_arrival(struct http_call *call)
{
	if (call->is_accepted_change && !is_master_leaving())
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
	sweep_note_request(call->method ? call->method : "GET", call->url);
	call->is_served = false;
	call->progress = 0;
	call->answer = (struct http_answer){.headers = "", .body = "", .sent_us = clock_us()};
	loop_timer_set(clock_loop(), &call->timer, sim->world.now_us + latency_us(call));
}

struct http_call *http_call_new(struct http *http, const char *url, int64_t timeout_us,
				size_t max_bytes, http_fn *fn, void *arg)
{
	struct http_call *call = mem_alloc(sizeof *call);

	*call = (struct http_call){.timer = {.fn = on_timer, .arg = call},
				   .url = mem_strdup(url),
				   .way = *http,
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

void http_call_omit_credentials(struct http_call *call)
{
	call->way.has_credentials = false;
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
	if (call->timer.is_set && !call->is_served)
		keep_late_update(call);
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
	(*ret_http)->is_copy = true;
	return 0;
}

void http_close(struct http *http)
{
	/* run --resume may heal first, and then does not know where that has found the nodes. */
	if (http && http->has_moved_host && !http->is_copy)
		memset(moves, 0, sizeof moves);
	free(http);
}

void http_set_access(struct http *http, const struct http_access *access)
{
	http->has_credentials = access->authorization != NULL;
	http->is_of_api = access->unix_socket != NULL;
}

/* Only discovery sets it, and a drill with a plan discovers nothing. */
void http_set_connect_timeout(struct http *http, int64_t timeout_us)
{
}

const char *http_auth_scheme(const struct http *http)
{
	return http->has_credentials ? "Basic" : NULL;
}

static void set_move(struct move *move, const char *host, const char *address)
{
	snprintf(move->host, sizeof move->host, "%s", host);
	snprintf(move->address, sizeof move->address, "%s", address);
}

/* Each verb has one cluster, so all its calls share the moves. */
void http_move(struct http *http, const char *host, const char *address)
{
	struct move *move = moves;

	while (move->host[0] && !str_same(move->host, host))
		move++;
	set_move(move, host, address);
	http->has_moved_host = true;
}

void http_add_address(struct http *http, const char *host, const char *address)
{
	if (sim->scenario.platform != PLATFORM_SSH)
		http_move(http, host, address);
}

int http_open_at(const struct http *http, const char *host, const char *address,
		 struct http **ret_http, struct err *err)
{
	http_open_like(http, ret_http, err);
	set_move(&(*ret_http)->own_move, host, address);
	return 0;
}

/* The addresses of the real machine are none of the simulated one. */
bool __wrap_address_is_own(const char *address)
{
	return address && address_is_loopback(address);
}

int __real_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **ret_found);

/* The names of the simulated nodes must not reach a real name server. */
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **ret_found)
{
	struct addrinfo numeric = *hints;

	if (!str_same(host, "localhost"))
		numeric.ai_flags |= AI_NUMERICHOST;
	return __real_getaddrinfo(host, service, &numeric, ret_found);
}

/* There are no certificates. */

void http_set_server_name(struct http *http, const char *name)
{
}

const char *http_server_name(const struct http *http)
{
	return NULL;
}

struct http_options http_options_of(const struct http *http)
{
	return (struct http_options){0};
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
