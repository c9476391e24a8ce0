#include "collector/cluster/observe/change_probe.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/mark.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <stdlib.h>

enum { MAX_BYTES = 1 << 16 };
#define RETRY_PERIOD_US (20 * US_PER_MS)

struct change_probe {
	struct http *http;
	const struct driver *driver;
	int64_t timeout_us;
	struct http_call *call;
	change_rows changes; /* the last one is under way while the call is busy */
	char *refusal;
};

struct change_probe *change_probe_new(struct http *http, const struct driver *driver)
{
	struct change_probe *p = mem_alloc(sizeof *p);

	*p = (struct change_probe){.http = http, .driver = driver};
	return p;
}

struct change_probe *change_probe_new_like(const struct change_probe *other)
{
	struct change_probe *p = change_probe_new(other->http, other->driver);

	p->timeout_us = other->timeout_us;
	return p;
}

void change_probe_free(struct change_probe *p)
{
	if (!p)
		return;
	http_call_free(p->call);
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
	struct change_probe *p = arg;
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
	return p->call && http_busy(p->call) ? p->changes.v[p->changes.n - 1].node : -1;
}

void change_probe_ask(struct change_probe *p, int node)
{
	mem_auto char *url = NULL, *body = NULL;

	if (change_probe_acked(p) || p->refusal || change_probe_asked_node(p) >= 0)
		return;
	/* An overloaded master fails a request at once, and must not get a flood of them. */
	if (p->changes.n && clock_us() < p->changes.v[p->changes.n - 1].sent_us + RETRY_PERIOD_US)
		return;
	http_call_free(p->call);
	url = mem_printf("%s" MARK_CHANGE_PATH, p->driver->nodes.v[node].http_url);
	body = mark_probe_body();
	p->call = http_call_new(p->http, url, p->timeout_us, MAX_BYTES, on_answer, p);
	http_call_set_request(p->call, "PUT", body);
	vec_push(&p->changes, (struct change_row){.sent_us = clock_us(), .node = node});
	http_send(p->call);
}

const change_rows *change_probe_end(struct change_probe *p)
{
	if (change_probe_asked_node(p) >= 0)
		p->changes.v[p->changes.n - 1].done_us = clock_us();
	http_call_free(p->call);
	p->call = NULL;
	return &p->changes;
}
