#include "collector/logs/signs.h"
#include "collector/logs/slice.h"
#include <stdlib.h>
#include <string.h>

static enum past_cause why_left(struct log_slice reason)
{
	return slice_has(reason, "disconnected") ? PAST_DISCONNECTED
	       : slice_has(reason, "check")	 ? PAST_CHECKS
	       : slice_has(reason, "lagging")	 ? PAST_LAGGING
						 : PAST_UNKNOWN;
}

/* Reads "node-left[{a}{id}... reason: disconnected, {b}{id}... reason: lagging], term: 5". */
void signs_add_left(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	const char *next = memmem(message.s, message.n, "node-left", 9);
	const char *end = message.s + message.n, *list_end;

	if (!next)
		return;
	list_end = memmem(next, (size_t)(end - next), "], term: ", 9);
	end = list_end ? list_end : end;
	while (next && (next = memchr(next, '{', (size_t)(end - next)))) {
		const char *name = next + 1, *close = memmem(next, (size_t)(end - next), "}{", 2);
		const char *reason = memmem(next, (size_t)(end - next), " reason", 7);
		struct past_event left = *at;

		if (!close || !reason)
			return;
		next = memmem(reason, (size_t)(end - reason), ", {", 3);
		left.kind = PAST_LEFT;
		left.about = past_name(scan->past, name, (size_t)(close - name));
		left.cause = why_left(
			(struct log_slice){reason, (size_t)((next ? next : end) - reason)});
		vec_push(&scan->past->events, left);
	}
}

static bool says_no_master(struct log_slice message)
{
	static const char *const starts_with[] = {"master not discovered",
						  "cluster-manager not discovered",
						  "no known master", "no known cluster-manager"};

	for (size_t i = 0; i < sizeof starts_with / sizeof *starts_with; i++)
		if (slice_starts(message, starts_with[i]))
			return true;
	return false;
}

static bool has_failed_request(struct log_slice line)
{
	return slice_has(line, "NotDiscoveredException") ||
	       slice_has(line, "SERVICE_UNAVAILABLE/2/no");
}

/* Reads a time such as "35.2s" or "1.1m" after what. 0: it is not there, or below a second. */
static int64_t time_after(struct log_slice message, const char *what)
{
	const char *at = memmem(message.s, message.n, what, strlen(what));
	double value;
	char *unit;

	if (!at)
		return 0;
	value = strtod(at + strlen(what), &unit); /* the text ends with a NUL */
	if (*unit != 's' && (*unit != 'm' || unit[1] == 's'))
		return 0;
	return value > 0 && value < 1e6 ? (int64_t)(value * US_PER_S) * (*unit == 'm' ? 60 : 1) : 0;
}

/* Reads what has held up the node. */
static bool read_pause(struct log_slice message, struct past_event *event)
{
	event->kind = PAST_PAUSED;
	event->length_us = time_after(message, "] duration [");
	if (!event->length_us)
		event->length_us = time_after(message, "overhead, spent [");
	if (event->length_us && slice_starts(message, "[gc]"))
		return true;
	event->kind = PAST_FROZEN;
	event->length_us = time_after(message, "timer thread slept for [");
	return event->length_us != 0;
}

/* Reads the lines that a drill does not need, and so nodelog/events.h does not know. */
void signs_add(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	struct past_event event = *at;

	scan->n_old += slice_starts(message, "new_master {") ||
		       slice_starts(message, "detected_master {") ||
		       slice_has(message, ", reason: new_master {");
	if (slice_starts(message, "stopping ...")) {
		event.kind = PAST_STOPPING;
	} else if (slice_starts(message, "version[") && slice_has(message, "], build[")) {
		event.kind = PAST_STARTED;
		event.before_us = scan->last_us < at->utc_us ? scan->last_us : 0;
	} else if (slice_starts(message, "failing [") &&
		   slice_has(message, "failed to commit cluster")) {
		event.kind = PAST_FAILED;
	} else if (says_no_master(message)) {
		event.kind = PAST_WITHOUT;
		if (slice_has(message, "non-quorum") || slice_has(message, "not a quorum"))
			event.cause = PAST_NO_QUORUM;
	} else if (has_failed_request(message)) {
		event.kind = PAST_WITHOUT;
		event.is_request = true;
	} else if (!read_pause(message, &event)) {
		return;
	}
	vec_push(&scan->past->events, event);
}

void signs_add_below(struct scan *scan, struct log_slice line)
{
	struct past_event event = {.utc_us = scan->last_us, /* the kernel's has no year */
				   .term = -1,
				   .version = -1,
				   .n_checks = -1,
				   .file = scan->file,
				   .line = scan->n_lines};
	bool is_kernel = slice_has(line, "Killed process ") &&
			 (slice_has(line, "(java)") || slice_has(line, "search"));

	if (is_kernel || slice_has(line, "killed by the OOM killer")) {
		event.kind = PAST_KILLED;
		event.node = scan->nodes.n == 1 ? scan->nodes.v[0] : NULL;
	} else if (has_failed_request(line)) {
		event.kind = PAST_WITHOUT;
		event.is_request = true;
		event.node = scan->last_node;
	}
	if (event.node && event.utc_us)
		vec_push(&scan->past->events, event);
}
