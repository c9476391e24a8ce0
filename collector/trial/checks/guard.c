#include "collector/trial/checks/guard.h"
#include "collector/driver/subprocess.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include <stdlib.h>

#define PERIOD_US (2 * US_PER_S)

struct guard {
	struct loop *loop;
	const char *command;
	const struct user_env *env;
	struct subprocess *call; /* NULL while none is under way */
	struct loop_timer timer;
	int64_t wanted_us; /* A question from this time on is wanted; 0: it was answered. */
	char *refusal;
};

static void refuse(struct guard *guard, const char *why)
{
	guard->refusal = mem_printf(GUARD_REFUSAL(why));
	loop_interrupt(guard->loop);
}

static void on_answer(void *arg, struct subprocess_result *result)
{
	struct guard *guard = arg;

	guard->call = NULL;
	if (result->issued_us >= guard->wanted_us)
		guard->wanted_us = 0;
	if (!subprocess_worked(result))
		refuse(guard, result->why.s);
	else if (guard->wanted_us)
		loop_timer_set(guard->loop, &guard->timer, clock_us());
	else
		loop_timer_set(guard->loop, &guard->timer, result->issued_us + PERIOD_US);
}

static void begin_question(void *arg)
{
	struct guard *guard = arg;
	const struct subprocess_spec spec = user_env_spec(
		guard->env, (struct subprocess_spec){.argv = USER_ENV_SHELL(guard->command),
						     .timeout_us = HOOK_TIMEOUT_US,
						     .fn = on_answer,
						     .arg = guard});
	struct err err = ERR_INIT;

	if (subprocess_begin(guard->loop, &spec, &guard->call, &err))
		refuse(guard, err.text);
}

struct guard *guard_new(struct loop *loop, const char *command, const struct user_env *env)
{
	struct guard *guard;

	if (!command)
		return NULL;
	guard = mem_alloc(sizeof *guard);
	*guard = (struct guard){.loop = loop,
				.command = command,
				.env = env,
				.timer = {.fn = begin_question, .arg = guard}};
	return guard;
}

void guard_free(struct guard *guard)
{
	if (!guard)
		return;
	guard_stop(guard);
	free(guard->refusal);
	free(guard);
}

void guard_ask_now(struct guard *guard)
{
	if (!guard || guard->refusal)
		return;
	guard->wanted_us = clock_us();
	if (!guard->call)
		loop_timer_set(guard->loop, &guard->timer, guard->wanted_us);
}

bool guard_has_answered(const struct guard *guard)
{
	return !guard || guard->refusal || !guard->wanted_us;
}

void guard_begin(struct guard *guard)
{
	if (guard)
		loop_timer_set(guard->loop, &guard->timer, clock_us() + PERIOD_US);
}

void guard_stop(struct guard *guard)
{
	if (!guard)
		return;
	loop_timer_stop(guard->loop, &guard->timer);
	subprocess_abandon(guard->call);
	guard->call = NULL;
}

const char *guard_refusal(const struct guard *guard)
{
	return guard ? guard->refusal : NULL;
}
