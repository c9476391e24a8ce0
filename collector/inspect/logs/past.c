#include "collector/inspect/logs/past.h"
#include "lib/clock.h"
#include "lib/format/text.h"
#include <string.h>

const char *const past_cause_names[N_CAUSES] = {
	[CAUSE_UNKNOWN] = "unknown",	       [CAUSE_NO_QUORUM] = "no quorum",
	[CAUSE_NEWER_TERM] = "newer election", [CAUSE_STEPPED_DOWN] = "stepped down",
	[CAUSE_HANDOVER] = "handover",	       [CAUSE_DISCONNECTED] = "disconnected",
	[CAUSE_LAGGING] = "lagging",	       [CAUSE_CHECKS] = "checks",
};

const char *const past_detail_names[N_DETAILS] = {
	[DETAIL_RESTARTED] = "restarted",
	[DETAIL_KEPT_RUNNING] = "kept running",
	[DETAIL_UNHEALTHY] = "unhealthy",
	[DETAIL_REMOVED] = "removed",
};

const char *const past_trouble_names[N_TROUBLES] = {
	[TROUBLE_FROZEN] = "frozen",   [TROUBLE_PAUSED] = "garbage collection",
	[TROUBLE_CRASHED] = "crashed", [TROUBLE_KILLED] = "killed by the kernel",
	[TROUBLE_STOPPED] = "stopped",
};

const char *const past_absence_names[] = {
	[ABSENT_LEFT] = "left",
	[ABSENT_STOPPED] = "stopped",
	[ABSENT_KILLED] = "killed by the kernel",
	[ABSENT_CRASHED] = "crashed",
	[ABSENT_FAILED_START] = "failed start",
	[ABSENT_STARTED] = "started",
	[ABSENT_NEVER_JOINED] = "never joined",
};

const char *const past_quorum_names[N_QUORUM_STATES] = {
	[QUORUM_UNAFFECTED] = "unaffected",
	[QUORUM_UNKNOWN] = "unknown",
	[QUORUM_HOLDS] = "holds",
	[QUORUM_NO_SPARE] = "no spare",
	[QUORUM_MINORITY] = "minority",
	[QUORUM_NONE_LEFT] = "none left",
	[QUORUM_LOST] = "lost",
};

char *past_text(const char *text)
{
	mem_auto char *line = mem_strdup(text);

	str_on_one_line(line);
	return text_clean(line);
}

const char *past_name(struct past *past, const char *name, size_t n)
{
	struct past_name *known, added;

	if (!name)
		return NULL;
	vec_each (known, &past->names)
		if (strlen(known->real) == n && memcmp(known->real, name, n) == 0)
			return known->shown;
	added.real = mem_strndup(name, n);
	added.shown =
		past->hides_names ? mem_printf("n%zu", past->names.n + 1) : past_text(added.real);
	vec_push(&past->names, added);
	return added.shown;
}

static int by_id(const void *left, const void *right)
{
	PAST_COMPARE(*(const uint32_t *)left, *(const uint32_t *)right);
	return 0;
}

const struct past_voters *past_voters(struct past *past, uint32_t *ids, size_t n)
{
	struct past_voters *list;

	qsort(ids, n, sizeof *ids, by_id);
	for (size_t i = past->voter_lists.n; i > 0; i--) {
		list = past->voter_lists.v[i - 1];
		if (list->n == n && memcmp(list->ids, ids, n * sizeof *ids) == 0)
			return list;
	}
	list = mem_alloc(sizeof *list + n * sizeof *ids);
	list->n = n;
	memcpy(list->ids, ids, n * sizeof *ids);
	vec_push(&past->voter_lists, list);
	return list;
}

void past_add_warning(struct past *past, char *text)
{
	vec_push(&past->warnings, past_text(text));
	free(text);
}

double past_seconds_down(int64_t us)
{
	const int64_t tenths = us / (US_PER_S / 10);

	return (double)tenths / 10;
}

char *past_minute(int64_t utc_us, char *buf)
{
	clock_second_text(utc_us, buf)[16] = '\0';
	return buf;
}

char *past_instant(const struct past *past, int64_t utc_us, char *buf)
{
	clock_utc_text(utc_us, buf);
	if (past->lacks_zone)
		buf[strcspn(buf, "Z")] = '\0';
	return buf;
}

size_t past_count_events_of_node(const struct past *past, size_t first)
{
	size_t end = first;

	while (end < past->events.n && past->events.v[end].node == past->events.v[first].node)
		end++;
	return end - first;
}

void past_each_node(struct past *past,
		    void (*follow)(struct past *past, const struct past_event *events, size_t n))
{
	for (size_t first = 0, n; first < past->events.n; first += n) {
		n = past_count_events_of_node(past, first);
		follow(past, &past->events.v[first], n);
	}
}

int64_t past_skew_us(const struct past *past)
{
	return past->clock_error_us < 0 ? PAST_NEAR_US : 2 * past->clock_error_us;
}

int64_t past_last_line_us(const struct past *past, const char *node, int64_t at_us)
{
	int64_t last_us = at_us;

	vec_for (stretch, &past->stretches)
		if (stretch->node == node && stretch->from_us <= last_us + PAST_GAP_US &&
		    stretch->to_us > last_us)
			last_us = stretch->to_us;
	return last_us;
}

int past_span(const struct past *past, int64_t *ret_from_us, int64_t *ret_to_us)
{
	int64_t from_us = INT64_MAX, to_us = 0;
	const char *last = NULL;
	int n_nodes = 0;

	vec_for (stretch, &past->stretches) { /* sorted by node */
		n_nodes += stretch->node != last;
		last = stretch->node;
		from_us = stretch->from_us < from_us ? stretch->from_us : from_us;
		to_us = stretch->to_us > to_us ? stretch->to_us : to_us;
	}
	*ret_from_us = from_us < past->since_us ? past->since_us : from_us;
	*ret_to_us = to_us > past->until_us ? past->until_us : to_us;
	return n_nodes;
}

static void free_names(struct past *past)
{
	vec_for (name, &past->names) {
		free(name->real);
		free(name->shown);
	}
	vec_done(&past->names);
}

static void free_outages(struct past *past)
{
	vec_done(&past->exact_outages);
	vec_done(&past->open_outages);
	vec_done(&past->lost_contact);
	vec_done(&past->joining);
	vec_done(&past->missed_master);
}

static void free_results(struct past *past)
{
	vec_done(&past->stalls);
	vec_done(&past->problems);
	vec_done(&past->deposed);
	vec_done(&past->left);
	vec_done(&past->elections);
	vec_done(&past->absent);
	vec_done(&past->eligible);
	vec_free(&past->warnings);
}

static void free_events(struct past *past)
{
	vec_free(&past->errors);
	vec_free(&past->voter_lists);
	vec_done(&past->events);
}

void past_done(struct past *past)
{
	free_names(past);
	free_outages(past);
	free_results(past);
	free_events(past);
	vec_done(&past->stretches);
	vec_done(&past->ids);
	vec_done(&past->copies);
	vec_done(&past->troubles);
	vec_done(&past->jumps);
	vec_done(&past->reigns);
}
