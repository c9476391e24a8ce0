#include "schema/derive/derive.h"

/* Returns when the latest poll was sent that was over by until_us; TRACK_NEVER: none was. */
static int64_t latest_poll_sent_us(const struct trial_rows *rows, int64_t until_us)
{
	int64_t sent_us = TRACK_NEVER;

	vec_for (sample, &rows->samples) {
		if (rows->base_us + sample->done_us > until_us)
			break;
		sent_us = track_max(sent_us, sample_sent_us(rows, sample));
	}
	return sent_us;
}

/* The polls show when the loop looked. One that was over before another was sent belongs to an
 * earlier round of the loop, which would have seen the end, too. */
int64_t stall_earliest_end_us(const struct trial_rows *rows, int64_t begun_us, int64_t seen_us)
{
	if (rows->version < SINCE_COLLECTOR_STALLS)
		return seen_us;
	return track_max(begun_us, latest_poll_sent_us(rows, latest_poll_sent_us(rows, seen_us)));
}
