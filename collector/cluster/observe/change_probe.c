#include "collector/cluster/observe/change_probe.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/mark.h"
#include "lib/cli/slow_wait.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <stdlib.h>

enum { MAX_BYTES = 1 << 16 };
#define RETRY_PERIOD_US (20 * US_PER_MS)
/* A survivor notices within this time that it cannot reach the old master, and then responds. */
#define ABANDONED_LIMIT_US (40 * US_PER_S)

struct change_request {
	struct change_probe *probe; /* NULL: it has abandoned the request */
	struct http_call *call;
};

struct change_probe {
	struct http *http;
	const struct driver *driver;
	change_requests *abandoned;
	int64_t timeout_us;
	struct change_request *request;
	change_rows changes; /* the last one is under way while the request is busy */
	char *refusal;
};

/* ---- abandoned requests ---------------------------------------------------------------------- */

static void free_request(struct change_request *request)
{
	http_call_free(request->call);
	free(request);
}

/* Frees the requests that have ended. Returns true if no other is left. */
static bool drop_ended(void *arg)
{
	change_requests *requests = arg;
	size_t n_busy = 0;

	vec_for (request, requests) {
		if (http_busy((*request)->call))
			requests->v[n_busy++] = *request;
		else
			free_request(*request);
	}
	requests->n = n_busy;
	return !n_busy;
}

/* Closing the connection would not keep the node from passing the request on. */
static void abandon_request(struct change_probe *p)
{
	if (!p->request)
		return;
	p->request->probe = NULL;
	vec_push(p->abandoned, p->request);
	p->request = NULL;
	drop_ended(p->abandoned);
}

void change_requests_await(change_requests *abandoned, struct loop *loop)
{
	if (drop_ended(abandoned))
		return;
	SLOW_WAIT(loop, "an update that is still on its way to the master");

	loop_wait(loop, drop_ended, abandoned, clock_us() + ABANDONED_LIMIT_US, false);
}

void change_requests_done(change_requests *abandoned)
{
	vec_for (request, abandoned)
		free_request(*request);
	vec_done(abandoned);
}

/* ---- the probe ------------------------------------------------------------------------------- */

struct change_probe *change_probe_new(struct http *http, const struct driver *driver,
				      change_requests *abandoned)
{
	struct change_probe *p = mem_alloc(sizeof *p);

	*p = (struct change_probe){.http = http, .driver = driver, .abandoned = abandoned};
	return p;
}

struct change_probe *change_probe_new_like(const struct change_probe *other)
{
	struct change_probe *p = change_probe_new(other->http, other->driver, other->abandoned);

	p->timeout_us = other->timeout_us;
	return p;
}

void change_probe_free(struct change_probe *p)
{
	if (!p)
		return;
	abandon_request(p);
	vec_done(&p->changes);
	free(p->refusal);
	free(p);
}

void change_probe_begin(struct change_probe *p, int64_t timeout_us)
{
	p->timeout_us = timeout_us;
	p->changes.n = 0;
	free(p->refusal);
	p->refusal = NULL;
}

static void on_answer(void *arg, const struct http_answer *http)
{
	struct change_probe *p = ((struct change_request *)arg)->probe;

	if (!p)
		return;
	struct change_row *change = &p->changes.v[p->changes.n - 1];

	change->sent_us = http->sent_us;
	change->done_us = http->done_us;
	change->acked = http->result == HTTP_ANSWERED && http->status == 200;
	p->refusal = ask_refusal(http->status, http->body, http->n);
}

const char *change_probe_refusal(const struct change_probe *p)
{
	return p->refusal;
}

const struct change_row *change_probe_acked(const struct change_probe *p)
{
	const struct change_row *last = p->changes.n ? &p->changes.v[p->changes.n - 1] : NULL;

	return last && last->acked ? last : NULL;
}

int change_probe_asked_node(const struct change_probe *p)
{
	return p->request && http_busy(p->request->call) ? p->changes.v[p->changes.n - 1].node : -1;
}

void change_probe_ask(struct change_probe *p, int node)
{
	mem_auto char *url = NULL, *body = NULL;

	if (change_probe_acked(p) || p->refusal || change_probe_asked_node(p) >= 0)
		return;
	/* An overloaded master fails a request at once, and must not get a flood of them. */
	if (p->changes.n && clock_us() < p->changes.v[p->changes.n - 1].sent_us + RETRY_PERIOD_US)
		return;
	abandon_request(p);
	url = mem_printf("%s" MARK_CHANGE_PATH, p->driver->nodes.v[node].http_url);
	body = mark_probe_body();
	p->request = mem_alloc(sizeof *p->request);
	*p->request =
		(struct change_request){.probe = p,
					.call = http_call_new(p->http, url, p->timeout_us,
							      MAX_BYTES, on_answer, p->request)};
	http_call_set_request(p->request->call, "PUT", body);
	vec_push(&p->changes, (struct change_row){.sent_us = clock_us(), .node = node});
	http_send(p->request->call);
}

const change_rows *change_probe_end(struct change_probe *p)
{
	if (change_probe_asked_node(p) >= 0)
		p->changes.v[p->changes.n - 1].done_us = clock_us();
	abandon_request(p);
	return &p->changes;
}
