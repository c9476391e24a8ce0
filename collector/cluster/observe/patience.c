#include "collector/cluster/observe/patience.h"
#include "schema/track/track.h"

#define LONGEST_POLL_US (2 * PATIENCE_US)
enum { MAX_BYTES = 16 << 20, MARGIN = 3 };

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

static void on_answer(void *arg, const struct http_answer *answer)
{
	struct patience *p = arg;

	p->is_exhausted = answer->result == HTTP_TIMEOUT;
	if (answer->result == HTTP_ANSWERED)
		fit_timeout(p, answer);
}

static void ask_again(struct patience *p, const char *url)
{
	if (p->call && http_busy(p->call))
		return;
	patience_stop(p);
	p->call = http_call_new(p->http, url, PATIENCE_US, MAX_BYTES, on_answer, p);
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
	p->is_exhausted |= timeout_us >= PATIENCE_US;
	if (p->usual_us < PATIENCE_US)
		ask_again(p, url);
}
