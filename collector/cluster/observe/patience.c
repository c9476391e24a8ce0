#include "collector/cluster/observe/patience.h"
#include "schema/track/track.h"
#include <string.h>

#define LONGEST_POLL_US (2 * PATIENCE_US)
enum { MAX_BYTES = 16 << 20, MARGIN = 3, OK = 200 };

void patience_init(struct patience *p, struct http *http, int64_t timeout_us)
{
	*p = (struct patience){.http = http, .usual_us = timeout_us, .timeout_us = timeout_us};
}

void patience_stop(struct patience *p)
{
	http_call_free(p->call);
	http_call_free(p->anonymous_call);
	p->call = p->anonymous_call = NULL;
}

static void fit_timeout(struct patience *p, const struct http_answer *answer)
{
	int64_t wanted_us = MARGIN * (answer->done_us - answer->sent_us);

	p->timeout_us = track_max(p->usual_us, track_min(wanted_us, LONGEST_POLL_US));
}

static bool is_busy(const struct http_call *call)
{
	return call && http_busy(call);
}

/* A proxy may refuse a request without credentials although its node hangs. */
static bool is_from_node(const struct http_answer *answer)
{
	if (answer->result != HTTP_ANSWERED)
		return false;
	return answer->status == OK || strstr(answer->body, "security_exception") ||
	       strstr(answer->headers, "OpenSearch");
}

/* A node is silent if no request has shown that it runs. */
static void note_result(struct patience *p, bool shows_life)
{
	p->has_shown_life |= shows_life;
	if (p->has_shown_life || (!is_busy(p->call) && !is_busy(p->anonymous_call)))
		p->is_exhausted = !p->has_shown_life;
}

static void on_answer(void *arg, const struct http_answer *answer)
{
	note_result(arg, answer->result != HTTP_TIMEOUT);
	if (answer->result == HTTP_ANSWERED)
		fit_timeout(arg, answer);
}

static void on_anonymous_answer(void *arg, const struct http_answer *answer)
{
	note_result(arg, is_from_node(answer));
}

/* timeout_us is that of the poll that has timed out. A request without credentials may appear in an
 * audit log, so a node that stays silent gets only one. */
static void ask_again(struct patience *p, const char *url, int64_t timeout_us)
{
	if (is_busy(p->call) || is_busy(p->anonymous_call))
		return;
	patience_stop(p);
	p->has_shown_life = false;
	if (timeout_us < PATIENCE_US) {
		p->call = http_call_new(p->http, url, PATIENCE_US, MAX_BYTES, on_answer, p);
		http_send(p->call);
	}
	if (http_auth_scheme(p->http) && !p->is_exhausted) {
		p->anonymous_call =
			http_call_new(p->http, url, PATIENCE_US, MAX_BYTES, on_anonymous_answer, p);
		http_call_omit_credentials(p->anonymous_call);
		http_send(p->anonymous_call);
	}
	note_result(p, false);
}

void patience_note_poll(struct patience *p, const char *url, int64_t timeout_us,
			const struct http_answer *answer)
{
	if (answer->result != HTTP_TIMEOUT) {
		patience_stop(p);
		p->is_exhausted = false;
		if (p->timeout_us > p->usual_us)
			fit_timeout(p, answer);
		return;
	}
	/* The node has turned out to be slow while this poll was under way. */
	if (timeout_us < p->timeout_us)
		return;
	p->timeout_us = p->usual_us;
	ask_again(p, url, timeout_us);
}
