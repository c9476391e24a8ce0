/* Gives the command driver traits of the other drivers if a script asks for them, through the
 * linker's --wrap. So scripts also reach what a drill only does for pods, or for its own nodes. */
#include "collector/driver/driver.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <string.h>

static struct driver_ops command_ops; /* a copy, because a study frees one of its two drivers */

static int open_cluster(struct driver *driver, int cluster, struct err *err)
{
	if (command_ops.open(driver, cluster, err))
		return err->code;
	for (size_t i = 0; i < driver->nodes.n; i++)
		driver->nodes.v[i].has_hook = script->has_pods;
	return 0;
}

/* The next cluster is a new one, so none of its nodes is down. */
static int close_own_cluster(struct driver *driver, struct err *err)
{
	world_note("the driver ends its cluster", NO_NODE);
	each_node (i)
		if (!sim->world.nodes[i].is_up || sim->world.nodes[i].is_paused)
			world_start_node(i);
	command_ops.close(driver, err);
	if (str_same(overrides_of_command("close", NO_NODE), "fails"))
		return err_set(err, ERR_ENV,
			       "cannot resize the cluster, because a node did not exit");
	return err->code;
}

static enum risk_state read_risk(const char *name, int node)
{
	static const char *const states[] = {[RISK_NOT_APPLICABLE] = "none",
					     [RISK_ABSENT] = "works",
					     [RISK_PRESENT] = "present",
					     [RISK_POSSIBLE] = "possible",
					     [RISK_UNKNOWN] = "unknown",
					     [RISK_UNREAD] = "unread",
					     NULL};

	return (enum risk_state)str_find(states, overrides_of_command(name, node));
}

/* The volume of each pod is mounted at /volume. */
static void assess_pod(struct driver *driver, int node, const plan_texts *data_folders,
		       struct risks *ret_risks)
{
	static const char *const names[N_RISKS] = {
		[RISK_DATA_LOST] = "data_lost",	    [RISK_NEW_TEMPLATE] = "new_template",
		[RISK_NO_MACHINE] = "no_machine",   [RISK_CANNOT_START] = "cannot_start",
		[RISK_TERMINATING] = "terminating", [RISK_NOT_RUNNING] = "not_running",
		[RISK_REPLACED] = "replaced",	    [RISK_NOT_READY] = "not_ready",
		[RISK_SET_STALLED] = "set_stalled"};
	bool is_on_volume =
		data_folders && data_folders->n == 1 && str_same(data_folders->v[0], "/volume");

	for (enum risk_kind kind = 0; kind < N_RISKS; kind++) {
		enum risk_state state = read_risk(names[kind], node);

		if (kind == RISK_DATA_LOST && is_on_volume)
			state = RISK_ABSENT;
		risk_set(&ret_risks->of[kind], state,
			 state > RISK_ABSENT ? mem_printf("the driver says %s", names[kind]) : NULL,
			 kind == RISK_DATA_LOST ? "give it a volume" : NULL);
	}
}

int __real_driver_new(const struct plan *plan, struct loop *loop, const char *work_dir,
		      struct driver **ret_driver, struct err *err);

int __wrap_driver_new(const struct plan *plan, struct loop *loop, const char *work_dir,
		      struct driver **ret_driver, struct err *err)
{
	static struct driver_ops ops;

	if (script && str_same(overrides_of_command("driver", NO_NODE), "fails"))
		return err_set(err, ERR_ENV, "the driver cannot be used");
	if (__real_driver_new(plan, loop, work_dir, ret_driver, err) || !script)
		return err->code;
	if (sim->scenario.platform != PLATFORM_SSH)
		return 0;
	command_ops = *(*ret_driver)->ops;
	ops = command_ops;
	ops.open = open_cluster;
	if (script->has_pods) {
		ops.assess = assess_pod;
		ops.start_awaits = 1U << ACTION_STOP;
	}
	if (script->is_owned) {
		ops.owns_nodes = true;
		ops.close = close_own_cluster;
	}
	if (script->is_upgraded)
		(*ret_driver)->upgrade = "9.0.0";
	(*ret_driver)->ops = &ops;
	return 0;
}
