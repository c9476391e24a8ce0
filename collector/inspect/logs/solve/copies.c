#include "collector/inspect/logs/solve/copies.h"
#include <string.h>

/* Time zones differ by whole quarters of an hour. */
#define QUARTER_US (15 * 60 * US_PER_S)
#define HOUR_US (3600 * US_PER_S)
#define MOST_ZONES_US (26 * HOUR_US)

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

/* ---- the time zone of a plain log ---- */

/* The file has a line of this local time, which is offset_us ahead of the same line in UTC. */
struct twin {
	size_t file;
	int64_t local_us, offset_us;
};
typedef VEC(struct twin) twins;

static int by_file_and_time(const void *left, const void *right)
{
	const struct twin *a = left, *b = right;

	PAST_COMPARE(a->file, b->file);
	PAST_COMPARE(a->local_us, b->local_us);
	return 0;
}

static bool is_offset_of_zone(int64_t offset_us)
{
	return offset_us % QUARTER_US == 0 && offset_us >= -12 * HOUR_US &&
	       offset_us <= 14 * HOUR_US;
}

static void find_twin_events(struct past *past, twins *found)
{
	const struct past_event *zoned = NULL;

	vec_sort(&past->events, by_content);
	vec_for (event, &past->events) {
		/* A node repeats this complaint at fixed intervals, so any two may look alike. */
		if (event->kind == PAST_WITHOUT)
			continue;
		if (!event->lacks_zone)
			zoned = event;
		else if (zoned && is_copy(event, zoned) &&
			 is_offset_of_zone(event->utc_us - zoned->utc_us))
			vec_push(found, (struct twin){event->file, event->utc_us,
						      event->utc_us - zoned->utc_us});
	}
}

/* Most logs have no events, but twins also begin and end with the same lines. The clocks may have
 * been changed in between. */
static void find_twin_stretches(const struct past *past, twins *found)
{
	vec_for (plain, &past->stretches) {
		if (!plain->lacks_zone)
			continue;
		vec_for (zoned, &past->stretches) {
			struct twin first = {plain->file, plain->from_us,
					     plain->from_us - zoned->from_us};
			struct twin last = {plain->file, plain->to_us, plain->to_us - zoned->to_us};

			if (zoned->lacks_zone || zoned->node != plain->node)
				continue;
			if (!is_offset_of_zone(first.offset_us) ||
			    !is_offset_of_zone(last.offset_us) ||
			    llabs(last.offset_us - first.offset_us) > HOUR_US)
				continue;
			vec_push(found, first);
			vec_push(found, last);
		}
	}
}

/* Returns the file's twin that is nearest to this time, or NULL if it has none. */
static const struct twin *nearest_twin(const twins *all, size_t file, int64_t local_us)
{
	const struct twin wanted = {.file = file, .local_us = local_us}, *before, *after;
	size_t lo = 0, hi = all->n;

	while (lo < hi) {
		size_t middle = lo + (hi - lo) / 2;

		if (by_file_and_time(&all->v[middle], &wanted) < 0)
			lo = middle + 1;
		else
			hi = middle;
	}
	before = lo > 0 && all->v[lo - 1].file == file ? &all->v[lo - 1] : NULL;
	after = lo < all->n && all->v[lo].file == file ? &all->v[lo] : NULL;
	if (!before || !after)
		return before ? before : after;
	return local_us - before->local_us < after->local_us - local_us ? before : after;
}

/* Converts a time of this file. If that is not possible, lowers *unplaced to the file. */
static void place_time(const twins *all, size_t file, int64_t *at_us, size_t *unplaced)
{
	const struct twin *twin = nearest_twin(all, file, *at_us);

	if (twin)
		*at_us -= twin->offset_us;
	else if (file < *unplaced)
		*unplaced = file;
}

size_t copies_place_in_time(struct past *past)
{
	vec_auto twins all = {0};
	size_t unplaced = COPIES_NO_FILE;
	struct past_event *event;
	struct past_stretch *stretch;

	find_twin_events(past, &all);
	find_twin_stretches(past, &all);
	vec_sort(&all, by_file_and_time);
	vec_each (event, &past->events) {
		if (!event->lacks_zone)
			continue;
		place_time(&all, event->file, &event->utc_us, &unplaced);
		if (event->before_us)
			place_time(&all, event->file, &event->before_us, &unplaced);
	}
	vec_each (stretch, &past->stretches) {
		if (!stretch->lacks_zone)
			continue;
		place_time(&all, stretch->file, &stretch->from_us, &unplaced);
		place_time(&all, stretch->file, &stretch->to_us, &unplaced);
	}
	return unplaced;
}

/* ---- dropping ---- */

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
