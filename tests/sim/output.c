/* Stands in for standard output and standard error, which may be blocked. */
#include "tests/sim/sim.h"
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define MARK_STAYS "cannot remove the drill's mark"

int __real_poll(struct pollfd *fds, nfds_t n, int timeout_ms);

int __wrap_poll(struct pollfd *fds, nfds_t n, int timeout_ms)
{
	if (n != 1 || (fds->fd != STDOUT_FILENO && fds->fd != STDERR_FILENO))
		return __real_poll(fds, n, timeout_ms);
	fds->revents = events_has_lasted(EVENT_BLOCKED_OUTPUT, 0) ? 0 : POLLOUT;
	return fds->revents != 0;
}

/* The write returns at once all the same, because the rule is all that its wait could show. */
static ssize_t write_error(void *cookie, const char *bytes, size_t n)
{
	bool waits_for_rejoin = world_has_taken_node() && !sim->scenario.restarts_by_itself;

	sim->has_named_mark |= memmem(bytes, n, MARK_STAYS, strlen(MARK_STAYS)) != NULL;
	rules_require(!events_has_lasted(EVENT_BLOCKED_OUTPUT, 0) || !waits_for_rejoin,
		      RULE_UNDO_COMES_FIRST);
	return sim->tells_story ? write(STDERR_FILENO, bytes, n) : (ssize_t)n;
}

static ssize_t write_output(void *cookie, const char *bytes, size_t n)
{
	size_t n_kept = strlen(sim->output);

	snprintf(sim->output + n_kept, sizeof sim->output - n_kept, "%.*s", (int)n, bytes);
	return write_error(cookie, bytes, n);
}

void output_begin(void)
{
	sim->output[0] = '\0';
	sim->has_named_mark = false;
	stdout = fopencookie(NULL, "w", (cookie_io_functions_t){.write = write_output});
	stderr = fopencookie(NULL, "w", (cookie_io_functions_t){.write = write_error});
	setvbuf(stderr, NULL, _IONBF, 0);
}
