#include "collector/inspect/logs/solve/copies.h"
#include <string.h>

/* Time zones differ by whole quarters of an hour. */
#define QUARTER_US (15 * 60 * US_PER_S)
#define MOST_ZONES_US (26 * 3600 * US_PER_S)

/* Leaves out of the time what a time zone can change. */
static int compare_content(const struct past_event *a, const struct past_event *b)
{
	PAST_COMPARE((uintptr_t)a->node, (uintptr_t)b->node);
	PAST_COMPARE(a->kind, b->kind);
	PAST_COMPARE(a->term, b->term);
	PAST_COMPARE(a->version, b->version);
	PAST_COMPARE((uintptr_t)a->master, (uintptr_t)b->master);
	PAST_COMPARE((uintptr_t)a->about, (uintptr_t)b->about);
	PAST_COMPARE(a->problem, b->problem);
	/* That of a check stands in a stack trace, which one of the files may lack. */
	if (a->kind != PAST_GAVE_UP)
		PAST_COMPARE(a->length_us, b->length_us);
	PAST_COMPARE(a->utc_us % QUARTER_US, b->utc_us % QUARTER_US);
	return 0;
}

static int by_content(const void *left, const void *right)
{
	const struct past_event *a = left, *b = right;
	int order = compare_content(a, b);

	if (order)
		return order;
	PAST_COMPARE(a->lacks_zone, b->lacks_zone);
	PAST_COMPARE(a->utc_us, b->utc_us);
	PAST_COMPARE(a->file, b->file);
	PAST_COMPARE(a->line, b->line);
	return 0;
}

static int by_time(const void *left, const void *right)
{
	const struct past_event *a = left, *b = right;

	if (a->node != b->node)
		return strcmp(a->node, b->node);
	PAST_COMPARE(a->utc_us, b->utc_us);
	PAST_COMPARE(a->file, b->file);
	PAST_COMPARE(a->line, b->line);
	PAST_COMPARE(a->kind, b->kind);
	return 0;
}

static bool is_copy(const struct past_event *event, const struct past_event *kept)
{
	int64_t offset_us = event->utc_us - kept->utc_us;

	if (event->file == kept->file || compare_content(event, kept) != 0)
		return false;
	if (offset_us == 0)
		return true;
	/* The plain log has local time, and the JSON log has UTC. */
	return event->lacks_zone && !kept->lacks_zone && llabs(offset_us) < MOST_ZONES_US;
}

/* Keeps what only the copy says below its entry. */
static void keep_reason(struct past_event *kept, const struct past_event *copy)
{
	if (!kept->error)
		kept->error = copy->error;
	if (kept->kind != PAST_GAVE_UP || kept->detail || kept->length_us)
		return;
	kept->detail = copy->detail;
	kept->length_us = copy->length_us;
	kept->n_timed_out = copy->n_timed_out;
}

void copies_drop(struct past *past)
{
	struct past_event *events = past->events.v;
	int64_t offset_us = 0;
	size_t n = 0;

	if (!past->events.n)
		return;
	qsort(events, past->events.n, sizeof *events, by_content);
	for (size_t i = 0; i < past->events.n; i++)
		if (n && is_copy(&events[i], &events[n - 1])) {
			offset_us = offset_us ? offset_us : events[i].utc_us - events[n - 1].utc_us;
			keep_reason(&events[n - 1], &events[i]);
			vec_push(&past->copies,
				 (struct past_copy){events[i].file, events[n - 1].file});
		} else {
			events[n++] = events[i];
		}
	past->events.n = n;
	if (offset_us)
		past_warn(past,
			  "the plain-text logs are %g h ahead of the same node's JSON logs; set "
			  "--timezone to the servers' time zone",
			  (double)offset_us / (double)US_PER_S / 3600);
	qsort(events, n, sizeof *events, by_time);
}
