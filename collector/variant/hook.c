/* Runs hooks.apply and hooks.restore. A rolling restart that is cut off leaves a node down, so a
 * hook gets no signal from rejoin, and its output goes to a file instead of through rejoin. While
 * it runs, that file is locked, which tells a later heal to wait. */
#include "collector/cluster/locate.h"
#include "collector/cluster/user_env.h"
#include "collector/driver/subprocess.h"
#include "collector/variant/impl.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/quantity.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOOK_AGAIN_US (250 * US_PER_MS)
#define LOCATE_AGAIN_US (2 * US_PER_S)
/* The exit codes of a shell that could not run a command. dash has 2 for a missing script. */
enum { EXIT_NO_SCRIPT = 2, EXIT_NOT_RUN = 126, EXIT_NOT_FOUND = 127 };

/* This shell holds the lock, as descriptor 3. The hook does not inherit it, because a node that it
 * starts would keep it. The trap keeps the lock until the hook has ended, even if somebody sends
 * both a signal. $0 is the key, $1 the hook, and $2 its title.
 *
 * On a full disk, sh -e would end the hook at its first echo. So a copier writes the log, and
 * discards the rest once that fails. It may have to outlast the hook, for what that has left in the
 * background. Descriptor 4 is the log, and 5 carries the hook's exit code. After a failure, the log
 * is read, so the copier gets a second to finish. */
static const char holder[] =
	"stay='trap : HUP INT TERM'; $stay; echo \"== $2, pid $$\"; exec 4>&1\n"
	"{ $stay; { $stay; /bin/sh -ec \"$1\" \"$0\" 2>&1 3>&- 4>&- 5>&-; echo $? >&5; } |\n"
	"  { trap '' HUP INT TERM XFSZ; exec 3<&0\n"
	"    { exec <&3 3<&-; cat >&4 || cat > /dev/null; } & }\n"
	"} 5>&1 | { trap '' HUP INT TERM; read -r code; [ \"$code\" = 0 ] || timeout -s KILL 1 "
	"cat\n"
	"  exit \"${code:-1}\"; }";

/* ---- the log --------------------------------------------------------------------------------- */

char *hook_log_path(const struct store *store)
{
	mem_auto char *path = realpath(store_path(store), NULL);

	return mem_printf("%s.hooks.log", path ? path : store_path(store));
}

/* The output may have secrets. Returns -1 after an error. */
static int open_log(const char *path, struct err *err)
{
	int fd =
		open(path, O_RDWR | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
	struct stat st;

	if (fd < 0 || fstat(fd, &st) != 0)
		err_set(err, ERR_ENV, "cannot write %s: %s", path, strerror(errno));
	else if (!S_ISREG(st.st_mode) || (st.st_uid != geteuid() && geteuid() != 0))
		err_set(err, ERR_ENV, "%s is not a file of this account; move it away", path);
	else if (st.st_mode & 077 && fchmod(fd, 0600) != 0)
		err_set(err, ERR_ENV, "cannot keep others from reading %s: %s", path,
			strerror(errno));
	else /* The hook shares these flags, and Ansible refuses output that does not block. */
		fcntl(fd, F_SETFL, O_APPEND);
	if (err->code && fd >= 0)
		close(fd);
	return err->code ? -1 : fd;
}

/* Returns a descriptor that holds the lock, or -1 with errno. */
static int lock_log(const char *path)
{
	int fd = open(path, O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC), code;

	if (fd < 0 || flock(fd, LOCK_EX | LOCK_NB) == 0)
		return fd;
	code = errno;
	close(fd);
	errno = code;
	return -1;
}

static int await_unlocked(const struct session *s, const char *path, struct err *err)
{
	int64_t deadline_us = clock_us() + s->plan->limit.apply_us;

	for (bool is_first_look = true;; is_first_look = false) {
		int fd = lock_log(path);

		if (fd >= 0)
			close(fd);
		if (fd >= 0 || errno == ENOENT)
			return 0;
		if (errno != EWOULDBLOCK)
			return err_set(
				err, ERR_ENV,
				"cannot tell whether an earlier hook is still running: %s: %s",
				path, strerror(errno));
		if (is_first_look)
			log_info("waiting for up to %s for the hook of an earlier run; its pid and "
				 "output are in %s",
				 quantity_time(s->plan->limit.apply_us).s, path);
		if (clock_us() >= deadline_us ||
		    loop_wait(s->loop, NULL, NULL, clock_us() + LOOK_AGAIN_US, true) ==
			    LOOP_INTERRUPTED)
			return err_set(err, ERR_ENV,
				       "the hook of an earlier run is still running; its pid and "
				       "output are in %s",
				       path);
	}
}

/* The recording may have been moved since its run. */
int hook_await_earlier(const struct variation *v, struct err *err)
{
	if (v->earlier_log && await_unlocked(v->session, v->earlier_log, err))
		return err->code;
	return await_unlocked(v->session, v->log, err);
}

/* True if the hook has printed nothing but an interpreter's complaint that its script is missing.
 */
static bool lacks_script(int log_fd, off_t from)
{
	char text[1024] = "";
	const char *line, *end;

	if (pread(log_fd, text, sizeof text - 1, from) <= 0)
		return false;
	line = strchr(text, '\n'); /* after the title */
	end = line ? strchr(line + 1, '\n') : NULL;
	if (!end || end[1])
		return false;
	return strstr(line, "cannot open") || strstr(line, "an't open");
}

/* ---- the environment ------------------------------------------------------------------------- */

/* A hook usually reaches the nodes in the same way as the driver. */
static void set_driver_env(plan_texts *env, const struct plan *plan)
{
	static const char *const locale[] = {"LANG", "LC_ALL", "LC_CTYPE", NULL};

	for (const char *const *name = locale; *name; name++)
		subprocess_set_env(env, *name, getenv(*name));
	vec_for (name, &plan->command.env)
		subprocess_pass_variable(env, *name);
	subprocess_set_env(env, "DOCKER_HOST", plan->docker.host);
}

/* heal often runs in another shell than the drill did. */
static void advise_on_unset_variables(const plan_texts *names, struct err *err)
{
	vec_for (name, names)
		if (!getenv(*name))
			err_advise(err, "the plan passes on the variable %s, but it is not set",
				   *name);
}

/* ---- running --------------------------------------------------------------------------------- */

static int check_folder(const struct variation *v, struct err *err)
{
	if (access(v->folder, X_OK) == 0)
		return 0;
	return err_set(err, ERR_ENV, "cannot enter %s, where the hooks run: %s", v->folder,
		       strerror(errno));
}

int hook_ask_guard(struct variation *v, int cluster, struct err *err)
{
	const struct plan *plan = v->session->plan;
	struct subprocess_spec spec = {.argv = USER_ENV_SHELL(plan->hooks.guard),
				       .folder = v->folder,
				       .timeout_us = HOOK_TIMEOUT_US};
	struct subprocess_result result = {0};
	struct user_env env;

	if (!plan->hooks.guard || (v->folder && check_folder(v, err)))
		return err->code;
	user_env_init(&env, plan);
	user_env_set_cluster(&env, variation_label(v, cluster));
	if (subprocess_run(v->session->loop, user_env_spec(&env, spec), false, &result, err) == 0 &&
	    !subprocess_worked(&result)) {
		v->has_guard_refused = true;
		err_set(err, ERR_INTERRUPTED, GUARD_REFUSAL(result.why.s));
	}
	subprocess_result_done(&result);
	user_env_done(&env);
	return err->code;
}

static bool uses_restore_hook(const struct plan *plan, enum action action)
{
	return action == ACTION_RESTORE && plan->hooks.restore;
}

const char *hook_key(const struct plan *plan, enum action action)
{
	return uses_restore_hook(plan, action) ? "hooks.restore" : "hooks.apply";
}

static char *describe_hook(const struct plan *plan, const struct application *application)
{
	bool is_restore = uses_restore_hook(plan, application->action);
	char now[32];

	return mem_printf("%s %s%s%s", clock_utc_text(clock_anchor_read().utc_us, now),
			  hook_key(plan, application->action), is_restore ? "" : " ",
			  is_restore ? "" : plan->clusters.v[application->cluster].label);
}

static int start_holder(const struct variation *v, const struct application *application,
			struct subprocess_spec spec, int log_fd, struct subprocess_slot *slot,
			struct err *err)
{
	const struct plan *plan = v->session->plan;
	bool is_restore = uses_restore_hook(plan, application->action);
	mem_auto char *title = describe_hook(plan, application);
	char *const argv[] = {(char *)"/bin/sh",
			      (char *)"-c",
			      (char *)holder,
			      (char *)hook_key(plan, application->action),
			      is_restore ? plan->hooks.restore : plan->hooks.apply,
			      title,
			      NULL};
	const struct subprocess_files files = {.output_fd = log_fd, .held_fd = lock_log(v->log)};

	if (files.held_fd < 0)
		return err_set(err, ERR_ENV, "cannot lock %s: %s", v->log, strerror(errno));
	spec.argv = argv;
	spec.files = &files;
	subprocess_begin(v->session->loop, &spec, &slot->call, err);
	close(files.held_fd);
	return err->code;
}

static int start_hook(const struct variation *v, const struct application *application, int log_fd,
		      struct subprocess_slot *slot, struct err *err)
{
	struct subprocess_spec spec = {
		.folder = v->folder, .fn = subprocess_fill_slot, .arg = slot};
	struct user_env env;

	user_env_init(&env, v->session->plan);
	set_driver_env(&env.variables, v->session->plan);
	user_env_set_cluster(&env, variation_label(v, application->cluster));
	start_holder(v, application, user_env_spec(&env, spec), log_fd, slot, err);
	user_env_done(&env);
	return err->code;
}

struct running_hook {
	struct subprocess_slot slot;
	const struct loop *loop;
	int n_requests_to_stop; /* when the user was last told */
};

/* Signals are deferred while the cluster is restored. */
static bool has_ended_or_is_unwanted(void *arg)
{
	const struct running_hook *hook = arg;

	return !hook->slot.call ||
	       loop_count_requests_to_stop(hook->loop) > hook->n_requests_to_stop;
}

/* Returns false if the hook still runs after limits.apply. */
static bool await_hook(const struct variation *v, const char *key, struct running_hook *hook)
{
	const struct session *s = v->session;
	int64_t deadline_us = clock_us() + s->plan->limit.apply_us;

	while (hook->slot.call && clock_us() < deadline_us) {
		int64_t due_us = track_min(clock_us() + LOCATE_AGAIN_US, deadline_us);
		enum loop_end end =
			loop_wait(s->loop, has_ended_or_is_unwanted, hook, due_us, false);

		if (end == LOOP_DEADLINE) {
			/* The health polls must follow the pods that a rollout replaces. */
			locate_nodes(s->plan, s->loop, s->http);
		} else if (hook->slot.call) {
			log_info("waiting for %s to finish, so that no node is left down; its "
				 "output is in %s, and if it hangs, stop it with 'kill -- -%ld'",
				 key, v->log, (long)subprocess_pid(hook->slot.call));
			hook->n_requests_to_stop = loop_count_requests_to_stop(s->loop);
		}
	}
	return !hook->slot.call;
}

static int leave_running(struct variation *v, struct application *application,
			 struct subprocess *call, struct err *err)
{
	const struct plan *plan = v->session->plan;
	long pid = subprocess_pid(call);

	subprocess_leave(call);
	v->is_hook_left_running = true;
	str_format(application->error, sizeof application->error,
		   "still running after limits.apply, with pid %ld", pid);
	err_set(err, ERR_ENV, "%s is still running after %s (limits.apply), with pid %ld",
		hook_key(plan, application->action), quantity_time(plan->limit.apply_us).s, pid);
	return err_advise(err, "its output is in %s; if it hangs, stop it with 'kill -- -%ld'",
			  v->log, pid);
}

/* The error is recorded, so it must not quote the output. */
static int judge_exit(const struct variation *v, const struct subprocess_result *result,
		      struct application *application, struct err *err)
{
	const struct plan *plan = v->session->plan;

	application->done_us = result->done_us;
	if (subprocess_worked(result))
		return 0;
	str_format(application->error, sizeof application->error, "%s %d",
		   result->end == SUBPROCESS_EXITED ? "exit code" : "signal", result->code);
	err_set(err, ERR_ENV, "%s failed with %s", hook_key(plan, application->action),
		application->error);
	err_advise(err, "its output is in %s", v->log);
	advise_on_unset_variables(&plan->hooks.env, err);
	/* A run has tried the driver's commands with this environment, but heal may not have. */
	if (v->earlier_log)
		advise_on_unset_variables(&plan->command.env, err);
	return err->code;
}

static bool says_not_started(const struct subprocess_result *result, int log_fd, off_t from)
{
	if (result->end != SUBPROCESS_EXITED)
		return false;
	if (result->code == EXIT_NOT_RUN || result->code == EXIT_NOT_FOUND)
		return true;
	return result->code == EXIT_NO_SCRIPT && lacks_script(log_fd, from);
}

int hook_run(struct variation *v, struct application *application, struct err *err)
{
	const char *key = hook_key(v->session->plan, application->action);
	int log_fd = check_folder(v, err) ? -1 : open_log(v->log, err);
	off_t from = log_fd < 0 ? 0 : lseek(log_fd, 0, SEEK_END);
	struct running_hook hook = {.loop = v->session->loop,
				    .n_requests_to_stop =
					    loop_count_requests_to_stop(v->session->loop)};

	if (log_fd < 0 || start_hook(v, application, log_fd, &hook.slot, err)) {
		application->has_not_started = true;
		str_format(application->error, sizeof application->error, "could not be started");
		err_wrap(err, "cannot start %s", key);
		goto out;
	}
	application->issued_us = clock_us();
	monitor_begin_hook(v->session->monitor, key);
	if (!await_hook(v, key, &hook))
		leave_running(v, application, hook.slot.call, err);
	else if (judge_exit(v, &hook.slot.result, application, err))
		application->has_not_started = says_not_started(&hook.slot.result, log_fd, from);
	if (!v->is_hook_left_running)
		monitor_end_hook(v->session->monitor);
out:
	if (log_fd >= 0)
		close(log_fd);
	subprocess_result_done(&hook.slot.result);
	return err->code;
}
