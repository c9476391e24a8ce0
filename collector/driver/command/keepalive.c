#include "collector/driver/command/command.h"
#include "collector/driver/command/run.h"
#include "lib/cli/log.h"
#include "lib/clock.h"

#define PERIOD_US (30 * US_PER_S)

static void warn_once(struct command_node *node, const char *why)
{
	if (node->keepalive.has_warned)
		return;
	node->keepalive.has_warned = true;
	log_status("%s", "");
	log_warn(
		"the status command for %s did not get through (%s); restore the login to its host "
		"now, because rejoin needs it to bring the node back",
		node->name, why);
}

/* Further attempts could lock the account, or get this machine banned. */
static void give_up(struct command_node *node)
{
	keepalive_stop(node);
	log_status("%s", "");
	log_warn("rejoin no longer keeps that login in use; if you open a shared ssh connection, "
		 "leave its session open until %s is back",
		 node->name);
}

static void on_status(void *arg, struct subprocess_result *result)
{
	struct command_node *node = arg;
	bool is_denied = failure_is_of_access(subprocess_failure(result));

	node->keepalive.call = NULL;
	if (is_denied || command_status_of(result) == STATUS_UNKNOWN)
		warn_once(node, result->why.s);
	if (is_denied)
		give_up(node);
}

static void on_timer(void *arg)
{
	struct command_node *node = arg;
	struct err err = ERR_INIT;

	loop_timer_set(node->command->base.loop, &node->keepalive.timer, clock_us() + PERIOD_US);
	/* Each of these uses the connection already. */
	if (node->keepalive.call || node->call || node->watching)
		return;
	if (command_call(node, TEMPLATE_STATUS, 0, on_status, node, &node->keepalive.call, &err))
		warn_once(node, err.text);
}

void keepalive_note_action(struct command_node *node, enum action action)
{
	keepalive_stop(node);
	if (!node->command->has_long_faults || !node->command->plan->templates[TEMPLATE_STATUS].n)
		return;
	/* A machine that is switched off has no connection to keep. */
	if (action_undoes(action) || action == ACTION_VANISH)
		return;
	node->keepalive.has_warned = false;
	node->keepalive.timer = (struct loop_timer){.fn = on_timer, .arg = node};
	loop_timer_set(node->command->base.loop, &node->keepalive.timer, clock_us() + PERIOD_US);
}

void keepalive_stop(struct command_node *node)
{
	loop_timer_stop(node->command->base.loop, &node->keepalive.timer);
	subprocess_abandon(node->keepalive.call);
	node->keepalive.call = NULL;
}
