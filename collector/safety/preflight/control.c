#include "collector/plan/blast_radius.h"
#include "collector/safety/preflight/ready.h"
#include <string.h>

static bool has_fault(const struct plan *plan)
{
	vec_for (arm, &plan->arms)
		if (arm->fault != FAULT_NOOP)
			return true;
	return false;
}

/* why_untried is the driver's answer; NULL: it has reached the nodes. */
static void say_unproven(const char *const *nodes, size_t n, const char *why_untried,
			 ready_lines *lines)
{
	str_auto struct str names = STR_INIT;

	ready_add_list(&names, nodes, n);
	if (why_untried)
		ready_say(lines, READY_UNPROVEN,
			  "rejoin has not tried the commands for %s, because %s; the first stop "
			  "will show whether they work and affect the right processes",
			  names.s, why_untried);
	else
		ready_say(lines, READY_UNPROVEN,
			  "rejoin cannot confirm in advance that it will stop the right processes "
			  "for %s; it checks this at the first stop, and immediately restarts "
			  "anything that it stopped by mistake",
			  names.s);
}

static void say_password_doubt(const char *const *nodes, size_t n, ready_lines *lines)
{
	str_auto struct str names = STR_INIT;

	ready_add_list(&names, nodes, n);
	ready_say(lines, READY_WARNING,
		  "rejoin cannot tell whether sudo will ask for a password for %s; make sure that "
		  "the last rule in 'sudo -l' that matches each command has NOPASSWD",
		  names.s);
}

/* The account needs no rights on a node that no fault can hit. */
static bool may_hit_node(const struct driver *driver, int cluster, int node)
{
	const struct plan *plan = driver->plan;
	const struct plan_host *host = driver->nodes.v[node].host;

	if (plan_spare_rank(plan, host->name) >= 0)
		return true;
	return blast_radius_includes(plan, cluster, host);
}

typedef VEC(const char *) node_names;

static void add_name(node_names *names, const char *name)
{
	vec_push(names, name);
}

void control_check(struct driver *driver, int cluster, ready_lines *lines)
{
	const struct driver_ops *ops = driver->ops;
	const char *why_untried = ops->why_untried ? ops->why_untried(driver->plan) : NULL;
	vec_auto node_names unproven = {0}, doubtful = {0};

	if (!ops->check)
		return;
	for (int i = 0; i < (int)driver->nodes.n; i++) {
		const char *name = driver->nodes.v[i].name;
		str_auto struct str proof = STR_INIT;
		struct err err = ERR_INIT;
		enum driver_rights rights = ops->try_rights ? RIGHTS_UNTRIED : RIGHTS_CONFIRMED;

		if (ops->check(driver, i, &proof, &err) == 0 && ops->try_rights &&
		    may_hit_node(driver, cluster, i))
			ops->try_rights(driver, i, &rights, &err);
		if (err.code) {
			ready_say(lines, READY_WRONG, "node %s: %s", name, err.text);
			continue;
		}
		if (rights == RIGHTS_MAY_NEED_PASSWORD)
			add_name(&doubtful, name);
		if (!proof.n)
			add_name(&unproven, name);
		else if (rights != RIGHTS_CONFIRMED)
			ready_say(lines, READY_OK,
				  "node %s was found, but its commands were not tried: %s", name,
				  proof.s);
		else if (!why_untried)
			ready_say(lines, READY_OK,
				  "node %s can be stopped and started from here: %s", name,
				  proof.s);
	}
	if (doubtful.n)
		say_password_doubt(doubtful.v, doubtful.n, lines);
	if (unproven.n && has_fault(driver->plan))
		say_unproven(unproven.v, unproven.n, why_untried, lines);
}
