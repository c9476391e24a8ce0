#include "collector/cluster/observe/poll.h"
#include "collector/cluster/observe/patience.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <stdlib.h>

enum { MAX_BODY_BYTES = 16 << 20 };

struct poll {
	struct loop *loop;
	struct http_call *call;
	struct loop_timer timer; /* due_us is the next slot */
	int64_t period_us;
	int64_t due_us;	 /* slot of the request under way */
	int64_t slot_us; /* the last slot that came */
	char *url;
	struct patience patience;
	int64_t timeout_us; /* of the request under way */
	bool is_following_up;
	struct http_answer first; /* then the answer that did not suffice, without its texts */
	struct store_poll_count *count;
	poll_fn *fn;
	void *arg;
};

static void on_answer(void *arg, const struct http_answer *http)
{
	struct poll *poll = arg;
	struct http_answer whole = *http;

	patience_note_poll(&poll->patience, poll->url, poll->timeout_us, http);
	if (poll->is_following_up) {
		whole.sent_us = poll->first.sent_us;
		whole.n_connects += poll->first.n_connects;
		poll->is_following_up = false;
		http_call_set_url(poll->call, poll->url);
	}
	poll->fn(poll->arg, poll->due_us, &whole);
}

void poll_follow_up(struct poll *poll, const char *url)
{
	const struct http_answer *first = http_answer_of(poll->call);

	poll->first =
		(struct http_answer){.sent_us = first->sent_us, .n_connects = first->n_connects};
	poll->is_following_up = true;
	http_call_set_url(poll->call, url);
	http_send(poll->call);
}

void poll_set_url(struct poll *poll, const char *url)
{
	free(poll->url);
	poll->url = mem_strdup(url);
	http_call_set_url(poll->call, url);
}

void poll_once(struct poll *poll, int64_t slot_us)
{
	poll->count->due++;
	poll->slot_us = slot_us;
	if (http_busy(poll->call)) {
		poll->count->skipped++;
		return;
	}
	poll->due_us = slot_us;
	poll->count->sent++;
	poll->timeout_us = poll->patience.timeout_us;
	http_call_set_timeout(poll->call, poll->timeout_us);
	http_send(poll->call);
}

static void on_slot(void *arg)
{
	struct poll *poll = arg;
	int64_t slot_us = poll->timer.due_us;
	int64_t now_us = clock_us();

	/* slots that passed while the loop was busy: only the newest can still be sent */
	for (; slot_us + poll->period_us <= now_us; slot_us += poll->period_us) {
		poll->count->due++;
		poll->count->skipped++;
	}
	loop_timer_set(poll->loop, &poll->timer, slot_us + poll->period_us);
	poll_once(poll, slot_us);
}

struct poll *poll_new(struct loop *loop, struct http *http, const char *url, int64_t timeout_us,
		      struct store_poll_count *count, poll_fn *fn, void *arg)
{
	struct poll *poll = mem_alloc(sizeof *poll);
	*poll = (struct poll){.loop = loop, .count = count, .fn = fn, .arg = arg};
	poll->url = mem_strdup(url);
	patience_init(&poll->patience, http, timeout_us);
	poll->timer = (struct loop_timer){.fn = on_slot, .arg = poll};
	poll->call = http_call_new(http, url, timeout_us, MAX_BODY_BYTES, on_answer, poll);
	return poll;
}

void poll_free(struct poll *poll)
{
	if (!poll)
		return;
	poll_stop(poll);
	patience_stop(&poll->patience);
	http_call_free(poll->call);
	free(poll->url);
	free(poll);
}

void poll_pace(struct poll *poll, int64_t first_us, int64_t period_us)
{
	/* a slot must not come twice */
	if (first_us < poll->slot_us + 1)
		first_us = poll->slot_us + 1;
	poll->period_us = period_us;
	loop_timer_set(poll->loop, &poll->timer, first_us);
}

void poll_stop(struct poll *poll)
{
	loop_timer_stop(poll->loop, &poll->timer);
}

bool poll_is_silent(const struct poll *poll)
{
	return poll->patience.is_exhausted;
}

bool poll_busy(const struct poll *poll)
{
	return http_busy(poll->call);
}
