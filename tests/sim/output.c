/* Stands in for standard output and standard error, which may be blocked. */
#include "tests/sim/script.h"
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define MARK_STAYS "cannot remove the drill's lock"
#define IS_COMPLETE "this drill is already complete"

int __real_poll(struct pollfd *fds, nfds_t n, int timeout_ms);

int __wrap_poll(struct pollfd *fds, nfds_t n, int timeout_ms)
{
	if (n != 1 || (fds->fd != STDOUT_FILENO && fds->fd != STDERR_FILENO))
		return __real_poll(fds, n, timeout_ms);
	fds->revents = events_has_lasted(EVENT_BLOCKED_OUTPUT, 0) ? 0 : POLLOUT;
	return fds->revents != 0;
}

/* The write returns at once all the same, because the rule is all that its wait could show. */
static ssize_t write_any(const char *bytes, size_t n, bool is_error)
{
	bool waits_for_rejoin = world_has_taken_node() && !sim->scenario.restarts_by_itself;

	sim->has_named_mark |= memmem(bytes, n, MARK_STAYS, strlen(MARK_STAYS)) != NULL;
	/* Resuming a complete drill does not look for a lock, so the last warning stands. */
	if (memmem(bytes, n, IS_COMPLETE, strlen(IS_COMPLETE)))
		sim->has_named_mark |= sim->had_named_mark;
	rules_require(!events_has_lasted(EVENT_BLOCKED_OUTPUT, 0) || !waits_for_rejoin,
		      RULE_UNDO_COMES_FIRST);
	rules_check_text(bytes, n);
	if (script)
		transcript_add_output(bytes, n, is_error);
	else if (sim->tells_story)
		return write(STDERR_FILENO, bytes, n);
	return (ssize_t)n;
}

static ssize_t write_error(void *cookie, const char *bytes, size_t n)
{
	return write_any(bytes, n, true);
}

static ssize_t write_output(void *cookie, const char *bytes, size_t n)
{
	size_t n_kept = strlen(sim->output);

	snprintf(sim->output + n_kept, sizeof sim->output - n_kept, "%.*s", (int)n, bytes);
	return write_any(bytes, n, false);
}

void output_begin(void)
{
	sim->output[0] = '\0';
	sim->had_named_mark = sim->has_named_mark;
	sim->has_named_mark = false;
	stdout = fopencookie(NULL, "w", (cookie_io_functions_t){.write = write_output});
	stderr = fopencookie(NULL, "w", (cookie_io_functions_t){.write = write_error});
	setvbuf(stderr, NULL, _IONBF, 0);
	if (script)
		setvbuf(stdout, NULL, _IOLBF, 0);
}

/* ---- the terminal, which only a script has ---- */

int __wrap_isatty(int fd)
{
	return script && fd == STDIN_FILENO && script->typed[0];
}

int __wrap_log_confirm(struct loop *loop, struct err *err)
{
	world_note(script->typed, NO_NODE);
	return str_same(script->typed, "yes") ? 0 : err_set(err, ERR_INTERRUPTED, "not confirmed");
}
