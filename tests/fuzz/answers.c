#include "tests/fuzz/answers.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/http_impl.h"
#include "tests/fuzz/fuzz.h"

enum { LOST = 0, TOO_LONG = 999 };

struct http_call {
	struct http *http;
	struct loop_timer timer;
	struct str body;
	struct http_answer answer;
	http_fn *fn;
	void *arg;
	bool busy;
};

static struct fuzz_list answers;

void answers_are(const uint8_t *data, size_t size)
{
	answers = (struct fuzz_list){(const char *)data, size};
}

bool answers_take(struct str *ret_body, long *ret_status)
{
	bool taken = fuzz_next(&answers, ret_body);

	*ret_status = LOST;
	if (ret_body->n < 4 || strspn(ret_body->s, "0123456789") != 3)
		return taken;
	*ret_status = strtol(ret_body->s, NULL, 10);
	ret_body->n -= 4;
	memmove(ret_body->s, ret_body->s + 4, ret_body->n + 1);
	return taken;
}

static void on_due(void *arg)
{
	struct http_call *call = arg;
	struct http_answer answer = {.done_us = clock_us(), .sent_us = call->timer.due_us};

	answers_take(&call->body, &answer.status);
	answer.body = call->body.s;
	answer.n = call->body.n;
	if (answer.status == LOST || answer.status == TOO_LONG) {
		answer.result = HTTP_NET_ERROR;
		answer.too_long = answer.status == TOO_LONG;
		answer.cause = FAILURE_EMPTY_REPLY;
		answer.why = "Empty reply from server";
		answer.status = 0;
	}
	call->busy = false;
	call->answer = answer;
	if (call->fn)
		call->fn(call->arg, &answer); /* may free the call */
}

struct http_call *http_call_new(struct http *http, const char *url, int64_t timeout_us,
				size_t max_bytes, http_fn *fn, void *arg)
{
	struct http_call *call = mem_alloc(sizeof *call);

	(void)url, (void)timeout_us, (void)max_bytes;
	*call = (struct http_call){.http = http, .fn = fn, .arg = arg};
	call->timer = (struct loop_timer){.fn = on_due, .arg = call};
	return call;
}

void http_call_set_url(struct http_call *call, const char *url)
{
	(void)call, (void)url;
}

void http_call_set_timeout(struct http_call *call, int64_t timeout_us)
{
	(void)call, (void)timeout_us;
}

void http_call_omit_credentials(struct http_call *call)
{
}

void http_call_set_request(struct http_call *call, const char *method, const char *body)
{
	(void)call, (void)method, (void)body;
}

void http_send(struct http_call *call)
{
	call->busy = true;
	loop_timer_set(call->http->loop, &call->timer, clock_us());
}

bool http_busy(const struct http_call *call)
{
	return call->busy;
}

const struct http_answer *http_answer_of(const struct http_call *call)
{
	return &call->answer;
}

void http_call_free(struct http_call *call)
{
	if (!call)
		return;
	loop_timer_stop(call->http->loop, &call->timer);
	str_done(&call->body);
	free(call);
}

void http_call_abort(struct http_call *call, const char *why)
{
	abort(); /* libcurl has no requests */
}

void http_call_end(struct http_call *call, CURLcode code)
{
	(void)call, (void)code;
	abort(); /* libcurl has no requests */
}
