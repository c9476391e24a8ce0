#include "schema/derive/red_health.h"
#include "lib/mem.h"
#include "schema/track/track.h"
#include <string.h>

/* Returns the index of the first sample that was not done before us. */
static size_t find_sample(const sample_rows *samples, int64_t us)
{
	size_t first = 0, end = samples->n;

	while (first < end) {
		size_t middle = first + (end - first) / 2;

		if (samples->v[middle].done_us < us)
			first = middle + 1;
		else
			end = middle;
	}
	return first;
}

/* Returns the node's last view from before us; NULL: that poll has failed, or there was none. */
static const struct snapshot *view_before(const sample_rows *samples, int node, int64_t us)
{
	for (size_t i = find_sample(samples, us); i-- > 0;)
		if (samples->v[i].node == node)
			return samples->v[i].view;
	return NULL;
}

/* Looks at the node's views from the last before this poll to the first after it. A slow poll
 * overlaps with several. */
static bool had_master(const sample_rows *samples, const struct health_row *poll)
{
	int64_t sent_us = poll->done_us - poll->took_us;
	const struct snapshot *before = view_before(samples, poll->node, sent_us);

	if (!before || !before->master_id)
		return false;
	for (size_t i = find_sample(samples, sent_us); i < samples->n; i++) {
		const struct sample_row *sample = &samples->v[i];

		if (sample->node != poll->node)
			continue;
		if (!sample->view || !sample->view->master_id || sample->view->term != before->term)
			return false;
		if (sample->done_us - sample->took_us >= poll->done_us)
			return true;
	}
	return false;
}

/* last has what each node has said last. */
static bool is_contradicted(const uint8_t *last, int node)
{
	bool has_other = false;

	for (int i = 0; i < TRACK_MAX_NODES; i++) {
		if (i == node || last[i] == HEALTH_NONE)
			continue;
		if (last[i] == HEALTH_RED)
			return false;
		has_other = true;
	}
	return has_other;
}

struct red_health red_health_find(const sample_rows *samples, const health_rows *healths,
				  const bool *is_victim, int64_t from_us)
{
	int64_t red_since_us[TRACK_MAX_NODES] = {0}; /* 0: its last poll does not count */
	uint8_t last[TRACK_MAX_NODES];
	struct red_health red = {0};

	memset(last, HEALTH_NONE, sizeof last);
	vec_for (poll, healths) {
		int64_t *since_us = &red_since_us[poll->node];

		if (is_victim[poll->node])
			continue;
		last[poll->node] = poll->status;
		if (poll->status == HEALTH_NONE)
			continue;
		if (poll->status != HEALTH_RED || poll->done_us < from_us ||
		    is_contradicted(last, poll->node) || !had_master(samples, poll)) {
			*since_us = 0;
			continue;
		}
		if (!*since_us)
			*since_us = poll->done_us;

		int64_t length_us = poll->done_us - poll->took_us - *since_us;

		if (length_us > 0 && !red.longest_us)
			red.began_us = *since_us;
		red.longest_us = track_max(red.longest_us, length_us);
	}
	return red;
}

char *red_health_text(int64_t red_us)
{
	int64_t tenths = red_us / 100000;

	if (!tenths)
		return mem_strdup("health was red for a moment");
	return mem_printf("health was red for at least %.1f s", (double)tenths / 10);
}
