#include "collector/inspect/discover/processes.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CONTAINER_ID_DIGITS = 64 };

/* ---- reading --------------------------------------------------------------------------------- */

const struct process *processes_find(const process_list *list, int64_t pid)
{
	for (size_t i = list->n; i > 0; i--)
		if (list->v[i - 1].pid == pid)
			return &list->v[i - 1];
	return NULL;
}

/* line is "status:PPid:\t1" or "cgroup:0::/init.scope". With control groups v1, the line of
 * "name=systemd" comes first. */
static void read_line(struct process *process, const char *line)
{
	const char *last_value = strrchr(line, '\t');

	if (str_starts(line, "cgroup:") && !process->group)
		process->group = mem_strdup(strchr(line, '/'));
	if (!last_value)
		return;
	if (str_starts(line, "status:Name:") && !process->name)
		process->name = mem_strdup(last_value + 1);
	else if (str_starts(line, "status:PPid:"))
		process->parent = strtoll(last_value, NULL, 10);
	else if (str_starts(line, "status:NSpid:"))
		process->own_pid = strtoll(last_value, NULL, 10);
}

void processes_read(const char *output, process_list *ret_list)
{
	mem_auto char *text = mem_strdup(output);
	char *rest = text;

	for (const char *line = strsep(&rest, "\r\n"); line; line = strsep(&rest, "\r\n")) {
		int pid = 0, n_read = 0;

		if (sscanf(line, "/proc/%9d/%n", &pid, &n_read) != 1 || !n_read)
			continue;
		if (!processes_find(ret_list, pid))
			vec_push(ret_list, (struct process){.pid = pid, .own_pid = pid});
		read_line((struct process *)processes_find(ret_list, pid), line + n_read);
	}
}

void processes_done(process_list *list)
{
	vec_for (process, list) {
		free(process->name);
		free(process->group);
	}
	vec_done(list);
}

/* ---- who owns a process ---------------------------------------------------------------------- */

bool processes_is_jvm(const struct process *process, int64_t own_pid)
{
	return process->own_pid == own_pid && process->group && str_same(process->name, "java");
}

/* Every engine puts the container's id into the name of its control group. */
static bool has_container_id(const char *group)
{
	for (const char *at = group; *at; at++)
		if (strspn(at, "0123456789abcdef") == CONTAINER_ID_DIGITS)
			return true;
	return false;
}

bool processes_is_in_container(const process_list *list, const struct process *process)
{
	const struct process *first = processes_find(list, 1);

	if (first && first->group && has_container_id(first->group))
		return false;
	return has_container_id(process->group);
}

char *processes_service_in(const char *group)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.@:-";
	static const char end[] = ".service";
	const char *name = str_base_name(group);
	size_t n = strlen(name);

	if (str_starts(group, "/user.slice/") || n < sizeof end || !str_ends(name, end))
		return NULL;
	if (name[0] == '-' || strspn(name, letters) != n)
		return NULL;
	return mem_strndup(name, n - strlen(end));
}

/* The list was not read at one instant, so its parents could form a cycle. */
bool processes_is_started_by(const process_list *list, const struct process *process,
			     const struct process *ancestor)
{
	for (size_t depth = 0; process && process != ancestor && depth < list->n; depth++)
		process = processes_find(list, process->parent);
	return process == ancestor;
}

static bool is_within(const char *group, const char *outer)
{
	return group && str_starts(group, outer) && strchr("/", group[strlen(outer)]);
}

/* A launcher or a wrapper script belongs to the node. These programs start jobs of any kind, and
 * would not start the node again. */
static bool starts_any_job(const struct process *process)
{
	static const char *const names[] = {"cron",  "crond",		"atd",
					    "sshd",  "sshd-session",	"gitlab-runner",
					    "nomad", "Runner.Listener", NULL};

	return str_find(names, process->name) >= 0;
}

const struct process *processes_find_other(const process_list *list, const struct process *jvm)
{
	vec_for (other, list) {
		if (!other->name || !is_within(other->group, jvm->group))
			continue;
		if (processes_is_started_by(list, other, jvm))
			continue;
		if (!processes_is_started_by(list, jvm, other) || starts_any_job(other))
			return other;
	}
	return NULL;
}

bool processes_may_have_left_service(const process_list *list, const struct process *jvm,
				     char **ret_service)
{
	const char *scope = str_base_name(jvm->group);
	const struct process *at = jvm;
	/* A person's login has a session with a plain number. */
	bool has_sign_of_su = str_starts(scope, "session-c");

	*ret_service = NULL;
	if (!str_starts(scope, "session-"))
		return false;
	for (size_t depth = 0; at && at->name && at->group && depth < list->n; depth++) {
		if (starts_any_job(at))
			return false;
		has_sign_of_su |= str_same(at->name, "su") || str_same(at->name, "runuser");
		if (!*ret_service)
			*ret_service = processes_service_in(at->group);
		at = processes_find(list, at->parent);
	}
	return has_sign_of_su;
}
