/* processes: the processes of a host, each with the control group that shows which service or
 * container owns it. Pure: the caller runs PROCESSES_SCRIPT, here or through ssh. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_PROCESSES_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_PROCESSES_H

#include "lib/vec.h"
#include <stdint.h>

/* It needs no privileges, and reads no command line, which may contain a secret. grep exits with 2
 * if a process is gone before it was read. */
#define PROCESSES_SCRIPT                                                                           \
	"grep -asHE \"^(Name|PPid|NSpid):|^0::|:name=systemd:\" /proc/[0-9]*/status "              \
	"/proc/[0-9]*/cgroup; [ $? -le 2 ]"

struct process {
	int64_t pid, parent;
	int64_t own_pid; /* as the process itself sees it, which differs in a container */
	char *name;	 /* of its program */
	char *group;	 /* "/system.slice/elasticsearch.service"; NULL: not known */
};
typedef VEC(struct process) process_list;

/* Skips all other lines, such as the greeting of a login shell. */
void processes_read(const char *output, process_list *ret_list);
void processes_done(process_list *list);

/* Returns NULL if the host does not show this process. */
const struct process *processes_find(const process_list *list, int64_t pid);
/* Could this be the JVM that reports own_pid? Several containers may have such a process. */
bool processes_is_jvm(const struct process *process, int64_t own_pid);
/* False for the container, if any, in which the script itself ran. */
bool processes_is_in_container(const process_list *list, const struct process *process);
/* Returns a process that a stop of the JVM's service would end, although it is no part of the node.
 * Returns NULL if there is none. */
const struct process *processes_find_other(const process_list *list, const struct process *jvm);
/* Also true if both are the same. */
bool processes_is_started_by(const process_list *list, const struct process *process,
			     const struct process *ancestor);
/* "su -" moves a service's server into a login session. Does the JVM look like that? *ret_service
 * gets the service of its nearest ancestor that has one, or NULL. The caller frees it in any case.
 */
bool processes_may_have_left_service(const process_list *list, const struct process *jvm,
				     char **ret_service);

/* Returns the service of a control group, "es@n1" for
 * "/system.slice/system-es.slice/es@n1.service". NULL if it is no service of the system, or has an
 * unusual name: callers put it into commands for a shell. The caller frees it. */
char *processes_service_in(const char *group);

#endif
