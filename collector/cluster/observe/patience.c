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
	p->call = NULL;
}

static void fit_timeout(struct patience *p, const struct http_answer *answer)
{
	int64_t wanted_us = MARGIN * (answer->done_us - answer->sent_us);

	p->timeout_us = track_max(p->usual_us, track_min(wanted_us, LONGEST_POLL_US));
}

/* The call has timed out, or has not been sent. A node that stays silent is asked only once. */
static void note_exhausted(struct patience *p)
{
	if (p->is_exhausted || !http_auth_scheme(p->http)) {
		p->is_exhausted = true;
		return;
	}
	p->is_anonymous = true;
	http_call_omit_credentials(p->call);
	http_call_set_timeout(p->call, track_min(p->usual_us, PATIENCE_US));
	http_send(p->call);
}

/* A proxy may refuse a request without credentials although its node hangs. */
static bool is_from_node(const struct http_answer *answer)
{
	if (answer->result != HTTP_ANSWERED)
		return false;
	return answer->status == OK || strstr(answer->body, "security_exception") ||
	       strstr(answer->headers, "OpenSearch");
}

static void on_answer(void *arg, const struct http_answer *answer)
{
	struct patience *p = arg;

	if (p->is_anonymous) {
		p->is_exhausted = !is_from_node(answer);
		return;
	}
	if (answer->result == HTTP_TIMEOUT) {
		note_exhausted(p);
		return;
	}
	p->is_exhausted = false;
	if (answer->result == HTTP_ANSWERED)
		fit_timeout(p, answer);
}

/* timeout_us is that of the poll that has timed out. */
static void ask_again(struct patience *p, const char *url, int64_t timeout_us)
{
	if (p->call && http_busy(p->call))
		return;
	patience_stop(p);
	p->is_anonymous = false;
	p->call = http_call_new(p->http, url, PATIENCE_US, MAX_BYTES, on_answer, p);
	if (timeout_us >= PATIENCE_US)
		note_exhausted(p);
	else
		http_send(p->call);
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
