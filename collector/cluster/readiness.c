#include "collector/cluster/readiness.h"
#include "lib/cli/log.h"
#include "lib/clock.h"

#define PERIOD_US US_PER_S

/* Of the nodes that are not ready, this is the one that may take longest. */
struct laggard {
	char *text; /* NULL: there is none. The caller frees it. */
	int64_t probing_us;
	bool is_unread;
};

/* The search ends at a node that cannot be read, because each further one might take as long to
 * fail. excused may be NULL. */
static struct laggard find_laggard(struct driver *driver, const struct unready_nodes *excused)
{
	struct laggard laggard = {0};

	for (int i = 0; i < (int)driver->nodes.n && !laggard.is_unread; i++) {
		struct risks risks;
		const struct risk *risk = &risks.of[RISK_NOT_READY];
		bool is_slowest;

		if (excused && excused->has[i])
			continue;
		driver_assess(driver, i, NULL, &risks);
		laggard.is_unread = risk->state == RISK_UNREAD;
		is_slowest = !laggard.text || risks.probing_us > laggard.probing_us;
		if (laggard.is_unread || (risks_say_unready(&risks) && is_slowest)) {
			free(laggard.text);
			laggard.text = mem_strdup(risk->text);
			laggard.probing_us = risks.probing_us;
		}
		risks_done(&risks);
	}
	return laggard;
}

void readiness_look(struct driver *driver)
{
	free(find_laggard(driver, NULL).text);
}

char *readiness_await_return(struct driver *driver, const struct unready_nodes *excused,
			     int64_t limit_us)
{
	int64_t begun_us = clock_us();

	while (!loop_interrupted(driver->loop)) {
		struct laggard laggard = find_laggard(driver, excused);
		mem_auto char *text = laggard.text;

		if (!text)
			break;
		if (clock_us() - begun_us >= track_max(limit_us, laggard.probing_us))
			return laggard.is_unread ? NULL : mem_strdup(text);
		log_status("waiting, because %s", text);
		loop_wait(driver->loop, NULL, NULL, clock_us() + PERIOD_US, true);
	}
	return NULL;
}

void readiness_await_starting(struct driver *driver)
{
	free(readiness_await_return(driver, NULL, 0));
}
