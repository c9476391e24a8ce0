#include "collector/cluster/readiness.h"
#include "lib/cli/log.h"
#include "lib/clock.h"

#define PERIOD_US US_PER_S

/* Asks about one node after another. Returns true at the first whose RISK_NOT_READY is unread or in
 * this state. The caller then frees ret_risk->text. */
static bool find_unready_node(struct driver *driver, enum risk_state state, struct risk *ret_risk)
{
	for (int i = 0; i < (int)driver->nodes.n; i++) {
		struct risks risks;
		struct risk *risk = &risks.of[RISK_NOT_READY];
		bool is_found;

		driver_assess(driver, i, NULL, &risks);
		is_found = risk->state == state || risk->state == RISK_UNREAD;
		if (is_found) {
			*ret_risk = *risk;
			risk->text = NULL;
		}
		risks_done(&risks);
		if (is_found)
			return true;
	}
	return false;
}

void readiness_look(struct driver *driver)
{
	struct risk risk;

	if (find_unready_node(driver, RISK_UNREAD, &risk))
		free(risk.text);
}

/* Returns what is left in this state at the deadline. */
static char *await_nodes(struct driver *driver, enum risk_state state, int64_t deadline_us)
{
	struct risk risk;

	while (!loop_interrupted(driver->loop) && find_unready_node(driver, state, &risk)) {
		if (clock_us() >= deadline_us && risk.state == state)
			return risk.text;
		log_status("waiting, because %s", risk.text);
		free(risk.text);
		if (clock_us() >= deadline_us)
			break;
		loop_wait(driver->loop, NULL, NULL, clock_us() + PERIOD_US, true);
	}
	return NULL;
}

void readiness_await_starting(struct driver *driver, int64_t deadline_us)
{
	free(await_nodes(driver, RISK_POSSIBLE, deadline_us));
}

char *readiness_await_return(struct driver *driver, int64_t deadline_us)
{
	return await_nodes(driver, RISK_PRESENT, deadline_us);
}
