/* The kind "check": a URL or a command of the user's. */
#include "collector/cluster/api/credentials.h"
#include "collector/driver/subprocess.h"
#include "collector/probe/kind.h"
#include "lib/mem.h"
#include <signal.h>
#include <string.h>

enum { MAX_PAGE_BYTES = 16 << 20 };
enum { UNAUTHORIZED = 401, FORBIDDEN = 403, EXIT_CANNOT_RUN = 126, EXIT_NOT_FOUND = 127 };

struct check_lane {
	struct probe *probe;
	int number;
	struct http_call *request;  /* of a URL; NULL until the lane is used */
	struct subprocess *command; /* NULL while none runs */
};

struct check {
	struct http *http; /* NULL for a command */
	struct check_lane lanes[PROBE_MAX_LANES];
};

/* ---- a URL ----------------------------------------------------------------------------------- */

static void on_response(void *arg, const struct http_answer *answer)
{
	const struct check_lane *lane = arg;
	mem_auto char *status = mem_printf("HTTP status %ld", answer->status);

	if (answer->too_long)
		probe_answer(
			lane->probe, lane->number, PROBE_UNKNOWN,
			"the response is larger than 16 MiB; use a URL that returns less data");
	else if (answer->result != HTTP_ANSWERED)
		probe_answer(lane->probe, lane->number, PROBE_FAILED, answer->why);
	/* A refusal of rejoin's credentials says nothing about what users see. */
	else if (answer->status == UNAUTHORIZED || answer->status == FORBIDDEN)
		probe_answer(lane->probe, lane->number, PROBE_UNKNOWN, status);
	else if (answer->status >= 400)
		probe_answer(lane->probe, lane->number, PROBE_FAILED, status);
	else
		probe_answer(lane->probe, lane->number, PROBE_OK, NULL);
}

static void send_request(struct check *check, struct check_lane *lane)
{
	const struct plan_probe *spec = lane->probe->spec;

	if (!lane->request)
		lane->request = http_call_new(check->http, spec->url, spec->timeout_us,
					      MAX_PAGE_BYTES, on_response, lane);
	http_send(lane->request);
}

static int open_url(struct probe *probe, struct check *check, struct err *err)
{
	const struct plan_probe *spec = probe->spec;
	mem_auto char *section = plan_probe_section(spec);

	/* Users do not wait for each other, so neither does a request for one that hangs. */
	if (spec->every_us) {
		int64_t n_at_once = spec->timeout_us / spec->every_us + 2;

		probe->n_lanes = (int)track_min(n_at_once, PROBE_MAX_LANES);
		probe->is_dated_when_asked = true;
	}
	if (http_open(probe->loop, &check->http, err))
		return err->code;
	return credentials_apply_to(&spec->access, section, spec->url, check->http, err);
}

/* ---- a command ------------------------------------------------------------------------------- */

static void on_command_end(void *arg, struct subprocess_result *result)
{
	struct check_lane *lane = arg;
	bool has_not_run = result->end == SUBPROCESS_EXITED &&
			   (result->code == EXIT_CANNOT_RUN || result->code == EXIT_NOT_FOUND);
	/* A service manager or CI job that stops rejoin also signals its commands. */
	bool was_stopped = result->end == SUBPROCESS_SIGNALLED && result->code == SIGTERM;
	const char *why = result->why.s + strlen("sh: ");

	lane->command = NULL;
	if (subprocess_worked(result))
		probe_answer(lane->probe, lane->number, PROBE_OK, NULL);
	else
		probe_answer(lane->probe, lane->number,
			     has_not_run || was_stopped ? PROBE_UNKNOWN : PROBE_FAILED, why);
}

static void begin_command(struct check_lane *lane)
{
	struct probe *probe = lane->probe;
	/* The output may hold secrets that rejoin cannot recognize, and reading much of it would
	 * delay the polls. So only 'check --connect' looks at it. */
	mem_auto char *script = mem_printf(
		"%s%s", probe->is_dry_run ? "" : "exec >/dev/null 2>&1; ", probe->spec->command);
	const struct subprocess_spec spec = user_env_spec(
		probe->env, (struct subprocess_spec){.argv = USER_ENV_SHELL(script),
						     .timeout_us = probe->spec->timeout_us,
						     .ends_its_group = true,
						     .fn = on_command_end,
						     .arg = lane});
	struct err err = ERR_INIT;

	if (subprocess_begin(probe->loop, &spec, &lane->command, &err))
		probe_answer(probe, lane->number, PROBE_UNKNOWN, err.text);
}

/* ---- the operations -------------------------------------------------------------------------- */

static int check_open(struct probe *probe, struct err *err)
{
	struct check *check = mem_alloc(sizeof *check);

	probe->state = check;
	probe->n_lanes = 1;
	for (int i = 0; i < PROBE_MAX_LANES; i++)
		check->lanes[i] = (struct check_lane){.probe = probe, .number = i};
	return probe->spec->url ? open_url(probe, check, err) : 0;
}

static void check_ask(struct probe *probe, int lane)
{
	struct check *check = probe->state;

	if (probe->spec->url)
		send_request(check, &check->lanes[lane]);
	else
		begin_command(&check->lanes[lane]);
}

static void check_cancel(struct probe *probe, int lane)
{
	struct check_lane *busy = &((struct check *)probe->state)->lanes[lane];

	http_call_free(busy->request);
	busy->request = NULL;
	subprocess_abandon(busy->command);
	busy->command = NULL;
}

static void check_close(struct probe *probe)
{
	struct check *check = probe->state;

	for (int i = 0; i < PROBE_MAX_LANES; i++)
		http_call_free(check->lanes[i].request);
	if (check->http)
		http_close(check->http);
	free(check);
}

const struct probe_ops check_ops = {check_open, check_ask, check_cancel, check_close};
