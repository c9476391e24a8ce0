#include "collector/inspect/discover/owners.h"
#include "collector/driver/docker/find.h"
#include "collector/driver/risk.h"
#include "collector/inspect/discover/processes.h"
#include "collector/plan/template.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

/* Prints the first command that lists any container, and then what it says of them. */
#define ENGINE_HEADING "rejoin: engine "
#define ENGINE_SCRIPT                                                                              \
	"for e in docker podman \"sudo -n docker\" \"sudo -n podman\"; do "                        \
	"command -v ${e##* } > /dev/null && ids=$($e ps -q) && [ -n \"$ids\" ] && "                \
	"echo " ENGINE_HEADING "$e && exec $e inspect $ids; done; exit 1"

#define PID_HEADING "rejoin: pid "

/* The questions about one node. */
struct inquiry {
	const struct survey *found;
	const struct login *login;
	const struct plan_host *node;
	process_list processes; /* of its host */
	struct owners *owners;
};

/* One command of the plan serves all nodes, so they must all be stopped in the same way. */
static void add_owner(const struct inquiry *inquiry, enum hosting hosting, const char *engine,
		      const char *name)
{
	struct owners *owners = inquiry->owners;

	if (!owners->names.n) {
		owners->hosting = hosting;
		owners->engine = mem_strdup(engine);
	} else if (!str_same(owners->engine, engine)) {
		err_set(&owners->obstacle, ERR_ENV,
			"node %s must be stopped with %s, but node %s with %s",
			owners->names.v[0].key, owners->engine ? owners->engine : "systemctl",
			inquiry->node->name, engine ? engine : "systemctl");
	}
	vec_push(&owners->names,
		 (struct plan_setting){mem_strdup(inquiry->node->name), mem_strdup(name)});
}

/* ---- services -------------------------------------------------------------------------------- */

const char *owners_usual_service(const struct survey *found)
{
	return found->signs.package ? found->signs.package : found->product;
}

/* Returns NULL if the host shows none. */
static const struct process *ask_main_process(const struct inquiry *inquiry, const char *service)
{
	mem_auto char *script = mem_printf(
		"echo " PID_HEADING "$(systemctl show --property=MainPID --value %s)", service);
	mem_auto char *output =
		login_run(inquiry->login, inquiry->node, script, &(struct err)ERR_INIT);
	const char *line = output ? strstr(output, PID_HEADING) : NULL;

	if (!line)
		return NULL;
	return processes_find(&inquiry->processes, strtoll(line + strlen(PID_HEADING), NULL, 10));
}

/* Returns the product's service that may have started the JVM with "su -", or NULL. The caller
 * frees it. */
static char *guess_service_behind_session(const struct inquiry *inquiry, const struct process *jvm)
{
	const char *usual = owners_usual_service(inquiry->found), *node = inquiry->node->name;
	mem_auto char *of_ancestor = NULL;

	if (!processes_may_have_left_service(&inquiry->processes, jvm, &of_ancestor))
		return NULL;
	if (inquiry->login->is_host_shared)
		return command_is_plain(node) ? mem_printf("%s@%s", usual, node) : NULL;
	if (of_ancestor)
		return signs_is_product_service(of_ancestor) ? mem_strdup(of_ancestor) : NULL;
	return mem_strdup(usual);
}

/* The JVM's own control group names no service. */
static void add_service_behind_session(const struct inquiry *inquiry, const struct process *jvm)
{
	struct owners *owners = inquiry->owners;
	const char *node = inquiry->node->name;
	mem_auto char *service = guess_service_behind_session(inquiry, jvm);
	const struct process *leader = service ? ask_main_process(inquiry, service) : NULL;

	/* A service that has not started this JVM could run a node of another cluster. */
	if (!leader || !processes_is_started_by(&inquiry->processes, jvm, leader)) {
		err_set(&owners->obstacle, ERR_ENV,
			"node %s was not started as a system service (its control group is %s), so "
			"only you know how to start it again",
			node, jvm->group);
		return;
	}
	owners->has_session = true;
	add_owner(inquiry, HOSTING_SERVICES, NULL, service);
}

static void add_service(const struct inquiry *inquiry, const struct process *jvm)
{
	struct owners *owners = inquiry->owners;
	const char *node = inquiry->node->name;
	const struct process *first = processes_find(&inquiry->processes, 1);
	const struct process *other = processes_find_other(&inquiry->processes, jvm);
	mem_auto char *service = processes_service_in(jvm->group);

	/* With the mount option hidepid, nobody can say what else runs in the service. */
	if (!first)
		err_set(&owners->unknown, ERR_ENV, "it hides the processes of other users");
	else if (!service && !strstr(jvm->group, ".slice/"))
		err_set(&owners->unknown, ERR_ENV, "it does not seem to use systemd");
	else if (!service)
		add_service_behind_session(inquiry, jvm);
	/* A product's own service may have more processes, such as a logger, but no second node. */
	else if (other && (inquiry->login->is_host_shared || !signs_is_product_service(service)))
		err_set(&owners->obstacle, ERR_ENV,
			"node %s runs in the service %s, and so does %s", node, service,
			other->name);
	else
		add_owner(inquiry, HOSTING_SERVICES, NULL, service);
}

/* ---- containers ------------------------------------------------------------------------------ */

typedef VEC(struct docker_container) container_list;

/* Returns the command that has listed the containers, or NULL. The caller frees it. */
static char *list_containers(const struct inquiry *inquiry, container_list *ret_list,
			     struct err *err)
{
	static const char *const commands[] = {"docker", "podman", "sudo -n docker",
					       "sudo -n podman", NULL};
	mem_auto char *output = login_run(inquiry->login, inquiry->node, ENGINE_SCRIPT, err);
	char *rest = output ? strstr(output, ENGINE_HEADING) : NULL;
	const char *command = rest ? strsep(&rest, "\r\n") + strlen(ENGINE_HEADING) : "";
	json_auto_t *list = rest ? json_loads(rest, JSON_DISABLE_EOF_CHECK, NULL) : NULL;
	const json_t *entry;
	size_t i;

	if (str_find(commands, command) < 0 || !json_is_array(list)) {
		err_set(err, ERR_ENV, "the output is not a list");
		err_wrap(err, "neither docker nor podman lists its containers");
		return NULL;
	}
	json_array_foreach (list, i, entry) {
		struct docker_container container = {0};

		docker_container_read(entry, &container);
		vec_push(ret_list, container);
	}
	return mem_strdup(command);
}

/* Does a JVM with the node's pid run in a container whose control group contains this text? */
static bool has_jvm_in(const struct inquiry *inquiry, const char *text)
{
	vec_for (process, &inquiry->processes)
		if (processes_is_jvm(process, inquiry->node->process.pid) &&
		    processes_is_in_container(&inquiry->processes, process) &&
		    strstr(process->group, text))
			return true;
	return false;
}

/* The process decides. If it fits several containers or none, the driver's signs do. */
static const struct docker_container *choose_container(const struct inquiry *inquiry,
						       const container_list *list)
{
	const struct docker_sought sought = {inquiry->node, inquiry->node->url};
	const struct docker_container *chosen = NULL, *rival = NULL;
	str_auto struct str why = STR_INIT;

	vec_for (container, list) {
		if (!*container->id || !has_jvm_in(inquiry, container->id) ||
		    docker_match_contradicts(&sought, container, true, &why))
			continue;
		rival = chosen;
		chosen = container;
	}
	if (!chosen || rival)
		chosen = docker_match(&sought, list->v, list->n, &rival);
	return rival ? NULL : chosen;
}

static void add_container(const struct inquiry *inquiry)
{
	struct owners *owners = inquiry->owners;
	container_list list = {0};
	mem_auto char *engine = list_containers(inquiry, &list, &owners->unknown);
	const struct docker_container *container = choose_container(inquiry, &list);
	struct docker_container *each;

	if (!container || !command_is_plain(container->name)) {
		err_set(&owners->unknown, ERR_ENV, "none of its containers is clearly the node's");
		goto out;
	}
	add_owner(inquiry, HOSTING_CONTAINERS, engine, container->name);
	/* The command driver knows nothing of containers, so nobody would check these later. */
	docker_check_restartable(container, inquiry->node, &owners->obstacle);
	if (container->is_enrolled)
		err_set(&owners->obstacle, ERR_ENV,
			"container %s has " RISK_ENROLLMENT_VARIABLE
			" set, so node %s would fail to start again",
			container->name, inquiry->node->name);
out:
	vec_each (each, &list)
		docker_container_done(each);
	vec_done(&list);
}

/* ---- all nodes ------------------------------------------------------------------------------- */

static void find_owner(const struct inquiry *inquiry)
{
	struct owners *owners = inquiry->owners;
	int64_t pid = inquiry->node->process.pid;
	const struct process *jvm = processes_find(&inquiry->processes, pid);
	bool says_container = inquiry->found->signs.containers;

	if (jvm && processes_is_jvm(jvm, pid) &&
	    !processes_is_in_container(&inquiry->processes, jvm)) {
		add_service(inquiry, jvm);
		if (owners->obstacle.code && !owners->hosting)
			owners->hosting = HOSTING_SERVICES;
	} else if (has_jvm_in(inquiry, "")) {
		add_container(inquiry);
		if (!owners->hosting)
			owners->hosting =
				has_jvm_in(inquiry, "kubepods") ? HOSTING_PODS : HOSTING_CONTAINERS;
	} else if (says_container && inquiry->login->by != LOGIN_NONE) {
		add_container(inquiry);
	} else {
		err_set(&owners->unknown, ERR_ENV, "it shows no Java process with the pid %lld",
			(long long)pid);
	}
}

void owners_ask(const struct survey *found, const struct login *login, struct owners *ret_owners)
{
	vec_for (node, &found->hosts) {
		struct inquiry inquiry = {
			.found = found, .login = login, .node = node, .owners = ret_owners};
		mem_auto char *output =
			login_run(login, node, PROCESSES_SCRIPT, &ret_owners->unknown);

		if (output) {
			processes_read(output, &inquiry.processes);
			find_owner(&inquiry);
			processes_done(&inquiry.processes);
		}
		if (ret_owners->unknown.code) {
			err_wrap(&ret_owners->unknown,
				 "the host of node %s did not say what runs the node", node->name);
			return;
		}
	}
}

bool owners_are_containers_here(const struct survey *found)
{
	const struct login here = {.by = LOGIN_NONE};
	mem_auto char *output = login_run(&here, NULL, PROCESSES_SCRIPT, &(struct err)ERR_INIT);
	struct inquiry inquiry = {.found = found};
	bool are_here = true;

	processes_read(output ? output : "", &inquiry.processes);
	vec_for (node, &found->hosts) {
		inquiry.node = node;
		are_here &= has_jvm_in(&inquiry, "");
	}
	processes_done(&inquiry.processes);
	return are_here;
}

void owners_done(struct owners *owners)
{
	plan_map_done(&owners->names);
	free(owners->engine);
}
