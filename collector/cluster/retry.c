#include "collector/cluster/retry.h"
#include "collector/cluster/api/handover.h"
#include "lib/clock.h"

#define AFTER_SUCCESS_US (15 * US_PER_S)

static void end_attempt(struct retry *retry, bool has_worked, bool was_needless)
{
	retry->is_under_way = false;
	retry->due_us = clock_us() + (has_worked ? AFTER_SUCCESS_US : RETRY_AFTER_FAILURE_US);
	if (!has_worked)
		return;
	retry->has_worked = true;
	if (retry->n_attempts > 1 && !was_needless)
		retry->was_repeated = true;
}

int retry_attempt(struct retry *retry, struct driver *driver, struct http *http, struct err *err)
{
	retry->n_attempts++;
	retry->is_under_way = true;
	if (retry->action == ACTION_INCLUDE)
		end_attempt(retry, handover_clear(http, driver, err) == 0, false);
	else if (driver_act(driver, retry->node, retry->action, err))
		end_attempt(retry, false, false);
	return err->code;
}

void retry_note_result(struct retry *retry, const struct driver_event *event)
{
	end_attempt(retry, !event->error, event->was_needless);
}

bool retry_tick(struct retry *retry, bool is_back)
{
	if (retry->was_back && !is_back)
		retry->due_us = clock_us();
	retry->was_back = is_back;
	/* The master's word that an exclusion is cleared is all there is to see. */
	if (retry->action == ACTION_INCLUDE && retry->has_worked)
		return false;
	return !is_back && !retry->is_under_way && clock_us() >= retry->due_us;
}
