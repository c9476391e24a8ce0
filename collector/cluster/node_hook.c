#include "collector/cluster/node_hook.h"
#include "lib/cli/log.h"
#include "lib/mem.h"
#include <string.h>

#define NODE_VARIABLE "REJOIN_NODE"

int node_hook_begin(const struct node_hook *hook, struct loop *loop, subprocess_fn *fn, void *arg,
		    struct subprocess **ret_call, struct err *err)
{
	const struct plan_hooks *hooks = &hook->plan->hooks;
	bool is_undo = hook->action == ACTION_AFTER_REJOIN;
	struct subprocess_spec spec = {
		.argv = USER_ENV_SHELL(is_undo ? hooks->after_rejoin : hooks->before_stop),
		.timeout_us = HOOK_TIMEOUT_US,
		/* A before_stop that outlived the collector could act after heal has undone it. */
		.ends_its_group = !is_undo,
		.fn = fn,
		.arg = arg};
	struct user_env env;

	user_env_init(&env, hook->plan);
	user_env_set_trial(&env, hook->trial);
	subprocess_set_env(&env.variables, "REJOIN_OUTCOME", "");
	subprocess_set_env(&env.variables, NODE_VARIABLE, hook->node);
	spec = user_env_spec(&env, spec);
	subprocess_begin(loop, &spec, ret_call, err);
	user_env_done(&env);
	return err->code;
}

/* run refuses a plan that has a password in this command. */
void node_hook_print_undo(const struct plan *plan, const char *node)
{
	str_auto struct str line = STR_INIT;

	str_add(&line, NODE_VARIABLE "=");
	str_add_quoted(&line, node, strlen(node));
	str_add(&line, " sh -ec ");
	str_add_quoted(&line, plan->hooks.after_rejoin, strlen(plan->hooks.after_rejoin));
	log_status("%s", "");
	log_notice("hooks.after_rejoin still has to run for %s. Its command%s is:", node,
		   user_env_needs_pods(plan)
			   ? ", for the context and namespace of the drill's pods,"
			   : "");
	for (char *rest = line.s; rest;)
		log_notice("%s", strsep(&rest, "\n"));
}
