#include "collector/driver/subprocess.h"
#include "collector/plan/parse/value.h"
#include "lib/clock.h"
#include "lib/file.h"
#include "lib/format/secret.h"
#include "lib/format/text.h"
#include "lib/mem.h"
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* LAST_READS limits what is read after the program's end. It is more than a pipe holds, but a
 * process left behind may go on writing forever. */
enum { MAX_ERROR_BYTES = 4096, MAX_LINE = 300, READ_BYTES = 65536, LAST_READS = 64 };

/* One of the program's two outputs. */
struct stream {
	struct subprocess *call;
	int fd; /* -1 once it has ended */
	struct loop_source *source;
};

struct subprocess {
	struct loop *loop;
	subprocess_fn *fn;
	void *arg;
	char *program; /* its name, for why */
	int64_t timeout_us;
	const int64_t *progress_us;
	size_t max_out_bytes;
	bool ends_its_group;
	int lifeline_fd; /* see open_lifeline; -1: none */
	struct {
		char *folder;	   /* NULL: the call has no private file */
		pid_t sweeper_pid; /* 0: it has not started */
		int sweeper_fd;	   /* our end of its socket */
	} private;
	pid_t pid;
	struct loop_process *process;
	struct stream out, error_output;
	struct loop_timer timer;
	bool timed_out;
	struct subprocess_result result;
};

/* Keeps the first bytes of the output, and the last ones of the error output. */
static void take(struct stream *stream, const char *bytes, size_t n)
{
	struct subprocess *call = stream->call;
	struct str *out = &call->result.out, *last = &call->result.error_output;
	size_t room = call->max_out_bytes - out->n;

	if (stream == &call->out) {
		str_add_n(out, bytes, n < room ? n : room);
		call->result.out_cut |= n > room;
		return;
	}
	str_add_n(last, bytes, n);
	/* Mask before the cut, which could otherwise leave the second half of a secret. */
	if (last->n > MAX_ERROR_BYTES)
		secret_mask_message(last);
	if (last->n > MAX_ERROR_BYTES) {
		memmove(last->s, last->s + last->n - MAX_ERROR_BYTES, MAX_ERROR_BYTES + 1);
		last->n = MAX_ERROR_BYTES;
	}
}

static void close_stream(struct stream *stream)
{
	if (stream->fd < 0)
		return;
	loop_unwatch(stream->call->loop, stream->source);
	close(stream->fd);
	stream->fd = -1;
}

/* Returns false if there is nothing to read, now or ever. */
static bool read_some(struct stream *stream)
{
	char buffer[READ_BYTES];
	ssize_t n = stream->fd < 0 ? -1 : read(stream->fd, buffer, sizeof buffer);

	if (n > 0)
		take(stream, buffer, (size_t)n);
	else if (stream->fd >= 0 && (n == 0 || (errno != EAGAIN && errno != EINTR)))
		close_stream(stream);
	return n > 0;
}

static void on_readable(void *arg, uint32_t events)
{
	read_some(arg);
}

void subprocess_cancel(struct subprocess *call)
{
	kill(-call->pid, SIGKILL);
}

static void on_timeout(void *arg)
{
	struct subprocess *call = arg;

	if (call->progress_us && *call->progress_us + call->timeout_us > clock_us()) {
		loop_timer_set(call->loop, &call->timer, *call->progress_us + call->timeout_us);
		return;
	}
	call->timed_out = true;
	subprocess_cancel(call);
}

void subprocess_result_done(struct subprocess_result *result)
{
	str_done(&result->out);
	str_done(&result->error_output);
	str_done(&result->why);
}

static void remove_private_folder(struct subprocess *call)
{
	if (!call->private.folder)
		return;
	file_remove_tree(call->private.folder);
	if (call->private.sweeper_pid) {
		kill(call->private.sweeper_pid, SIGKILL);
		waitpid(call->private.sweeper_pid, NULL, 0);
		close(call->private.sweeper_fd);
	}
	free(call->private.folder);
	call->private.folder = NULL;
}

/* The sweeper forks when its socket is closed, so this does not wait for the program. */
static void leave_private_folder(struct subprocess *call)
{
	if (!call->private.folder)
		return;
	close(call->private.sweeper_fd);
	waitpid(call->private.sweeper_pid, NULL, 0);
	free(call->private.folder);
	call->private.folder = NULL;
}

static void call_free(struct subprocess *call)
{
	remove_private_folder(call);
	loop_timer_stop(call->loop, &call->timer);
	loop_process_unwatch(call->loop, call->process);
	close_stream(&call->out);
	close_stream(&call->error_output);
	if (call->lifeline_fd >= 0)
		close(call->lifeline_fd);
	subprocess_result_done(&call->result);
	free(call->program);
	free(call);
}

static void drain(struct stream *stream)
{
	for (int i = 0; i < LAST_READS && read_some(stream); i++)
		;
	close_stream(stream);
}

static void explain(struct subprocess *call)
{
	struct subprocess_result *result = &call->result;
	struct str *why = &result->why;
	const char *text = result->error_output.s, *end = text + strlen(text), *line;

	while (end > text && strchr(" \t\r\n", end[-1]))
		end--;
	for (line = end; line > text && !strchr("\r\n", line[-1]); line--)
		;
	str_addf(why, "%s: ", call->program);
	if (result->end == SUBPROCESS_EXITED) {
		str_addf(why, "exit code %d", result->code);
	} else if (result->end == SUBPROCESS_SIGNALLED) {
		str_addf(why, "killed by signal %d (%s)", result->code, strsignal(result->code));
	} else {
		str_add(why, "timed out after ");
		plan_value_add_duration(why, call->timeout_us);
		str_add(why, " and was stopped");
	}
	if (line < end) {
		str_add(why, ": ");
		text_clean_line(line, (size_t)(end - line), MAX_LINE, why);
	}
}

static void on_end(void *arg, int64_t earliest_us, int64_t now_us)
{
	struct subprocess *call = arg;
	struct subprocess_result *result = &call->result;
	int status = 0;

	call->process = NULL;
	/* Until the program is reaped, no other group can have its number. */
	if (call->ends_its_group)
		subprocess_cancel(call);
	waitpid(call->pid, &status, 0);
	if (call->ends_its_group || call->timed_out)
		remove_private_folder(call);
	else
		leave_private_folder(call);
	drain(&call->out);
	drain(&call->error_output);
	result->done_us = now_us;
	result->end = call->timed_out	    ? SUBPROCESS_TIMED_OUT
		      : WIFSIGNALED(status) ? SUBPROCESS_SIGNALLED
					    : SUBPROCESS_EXITED;
	result->code = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
	str_add(&result->error_output, "");
	secret_mask_message(&result->error_output);
	explain(call);
	call->fn(call->arg, result);
	call_free(call);
}

void subprocess_abandon(struct subprocess *call)
{
	if (!call)
		return;
	subprocess_cancel(call);
	call_free(call);
}

pid_t subprocess_pid(const struct subprocess *call)
{
	return call->pid;
}

void subprocess_leave(struct subprocess *call)
{
	leave_private_folder(call);
	call_free(call);
}

/* The program inherits neither our blocked signals nor our descriptors, except these.
 * held_fd may be -1. Returns 0 or an errno. */
static int spawn(const struct subprocess_spec *spec, int out_fd, int error_fd, int held_fd,
		 pid_t *ret_pid)
{
	posix_spawn_file_actions_t files;
	posix_spawnattr_t attr;
	sigset_t none, all;
	int code;

	sigemptyset(&none);
	/* sigfillset omits two signals of glibc's own, which the program would then ignore. */
	memset(&all, 0xff, sizeof all);
	posix_spawnattr_init(&attr);
	posix_spawnattr_setflags(&attr, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
						POSIX_SPAWN_SETSID);
	posix_spawnattr_setsigmask(&attr, &none);
	posix_spawnattr_setsigdefault(&attr, &all);
	posix_spawn_file_actions_init(&files);
	posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0);
	posix_spawn_file_actions_adddup2(&files, out_fd, 1);
	posix_spawn_file_actions_adddup2(&files, error_fd, 2);
	if (held_fd >= 0)
		posix_spawn_file_actions_adddup2(&files, held_fd, 3);
	posix_spawn_file_actions_addclosefrom_np(&files, held_fd >= 0 ? 4 : 3);
	if (spec->folder)
		posix_spawn_file_actions_addchdir_np(&files, spec->folder);
	code = posix_spawnp(ret_pid, spec->argv[0], &files, &attr, spec->argv, spec->envp);
	posix_spawn_file_actions_destroy(&files);
	posix_spawnattr_destroy(&attr);
	return code;
}

/* Only our end of the pipe is non-blocking. The program gets an ordinary pipe. */
static int open_stream(struct stream *stream, int *ret_their_fd, struct err *err)
{
	int fds[2];

	if (pipe2(fds, O_CLOEXEC) != 0)
		return err_set(err, ERR_ENV, "cannot create a pipe: %s", strerror(errno));
	fcntl(fds[0], F_SETFL, O_NONBLOCK);
	stream->fd = fds[0];
	*ret_their_fd = fds[1];
	return loop_watch(stream->call->loop, stream->fd, EPOLLIN, on_readable, stream,
			  &stream->source, err);
}

/* Opens a pipe into which nobody writes. When our end is closed, even by a kill -9, the kernel
 * sends SIGKILL to the owner of the other end, which the program keeps open. */
static int open_lifeline(struct subprocess *call, int *ret_their_fd, struct err *err)
{
	int fds[2];

	if (pipe2(fds, O_CLOEXEC) != 0)
		return err_set(err, ERR_ENV, "cannot create a pipe: %s", strerror(errno));
	fcntl(fds[0], F_SETSIG, SIGKILL);
	fcntl(fds[0], F_SETFL, O_ASYNC);
	*ret_their_fd = fds[0];
	call->lifeline_fd = fds[1];
	return 0;
}

static int start_program(struct subprocess *call, const struct subprocess_spec *spec, int out_fd,
			 int error_fd, int held_fd, struct err *err)
{
	int code;

	call->result.issued_us = clock_us();
	code = spawn(spec, out_fd, error_fd, held_fd, &call->pid);
	if (!code)
		return 0;
	/* Older Dockers refuse how glibc starts programs. */
	return err_set(err, ERR_ENV, "%s: cannot run: %s%s", call->program, strerror(code),
		       code == EPERM ? " (a container needs Docker 20.10.10 or later)" : "");
}

static int start(struct subprocess *call, const struct subprocess_spec *spec, struct err *err)
{
	int out_fd = -1, error_fd = -1, lifeline_fd = -1;

	if (spec->files)
		return start_program(call, spec, spec->files->output_fd, spec->files->output_fd,
				     spec->files->held_fd, err);
	if (open_stream(&call->out, &out_fd, err) == 0 &&
	    open_stream(&call->error_output, &error_fd, err) == 0 &&
	    (!spec->ends_its_group || open_lifeline(call, &lifeline_fd, err) == 0) &&
	    start_program(call, spec, out_fd, error_fd, lifeline_fd, err) == 0 && lifeline_fd >= 0)
		fcntl(lifeline_fd, F_SETOWN, -call->pid);
	if (out_fd >= 0)
		close(out_fd);
	if (error_fd >= 0)
		close(error_fd);
	if (lifeline_fd >= 0)
		close(lifeline_fd);
	return err->code;
}

/* Removes the folder $0 once nothing uses it. It reads the program's pid, and waits until the
 * collector has closed the socket. Then it waits for the program's session, and for any process
 * that has left that session but has the path in its environment. In a container, nobody may reap
 * these, so a zombie counts as ended. It looks twice, because a process that forks and exits can
 * escape one look. */
static const char sweeper[] =
	"trap '' HUP INT TERM; read -r pid <&3; read -r nothing <&3\n"
	"is_used() { grep -qsE \"\\) [^ZX] [0-9]+ [0-9]+ $pid \" /proc/[0-9]*/stat ||\n"
	"  grep -qsF \"=$0/\" /proc/[0-9]*/environ; }\n"
	"{ while is_used || is_used; do sleep 1; done; rm -rf \"$0\"; } &";

static int start_sweeper(struct subprocess *call, struct err *err)
{
	char *const argv[] = {(char *)"/bin/sh", (char *)"-c", (char *)sweeper,
			      call->private.folder, NULL};
	const struct subprocess_spec spec = {
		.argv = argv, .envp = (char *const[]){NULL}, .folder = "/"};
	int fds[2], code;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) != 0)
		return err_set(err, ERR_ENV, "cannot create a socket: %s", strerror(errno));
	code = spawn(&spec, fds[0], fds[0], fds[0], &call->private.sweeper_pid);
	close(fds[0]);
	call->private.sweeper_fd = fds[1];
	if (!code)
		return 0;
	close(fds[1]);
	return err_set(err, ERR_ENV, "sh: cannot run: %s", strerror(code));
}

/* The sweeper comes first, so that the file is never there without one. */
static int write_private_file(struct subprocess *call, struct subprocess_private_file file,
			      plan_texts *env, struct err *err)
{
	const char *parent = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
	mem_auto char *folder = mem_printf("%s/rejoin-XXXXXX", parent), *path = NULL;
	int fd;

	if (!mkdtemp(folder))
		return err_set(err, ERR_ENV, "cannot create a folder in %s: %s", parent,
			       strerror(errno));
	call->private.folder = mem_strdup(folder);
	if (start_sweeper(call, err))
		return err->code;
	path = mem_printf("%s/config", folder);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0 || file_write_all(fd, file.text, strlen(file.text)) != 0)
		err_set(err, ERR_ENV, "cannot write %s: %s", path, strerror(errno));
	if (fd >= 0)
		close(fd);
	subprocess_set_env(env, file.variable, path);
	return err->code;
}

static int start_with_private_file(struct subprocess *call, struct subprocess_spec spec,
				   struct err *err)
{
	plan_texts env = {0};

	for (char *const *variable = spec.envp; *variable; variable++)
		vec_push(&env, mem_strdup(*variable));
	vec_push(&env, NULL);
	env.n--;
	if (write_private_file(call, spec.private_file, &env, err) == 0) {
		spec.envp = env.v;
		start(call, &spec, err);
	}
	if (!err->code) {
		mem_auto char *line = mem_printf("%ld\n", (long)call->pid);

		send(call->private.sweeper_fd, line, strlen(line), MSG_NOSIGNAL);
	}
	vec_free(&env);
	return err->code;
}

int subprocess_begin(struct loop *loop, const struct subprocess_spec *spec,
		     struct subprocess **ret_call, struct err *err)
{
	struct subprocess *call = mem_alloc(sizeof *call);

	*call = (struct subprocess){.loop = loop,
				    .fn = spec->fn,
				    .arg = spec->arg,
				    .program = mem_strdup(str_base_name(spec->argv[0])),
				    .timeout_us = spec->timeout_us,
				    .progress_us = spec->progress_us,
				    .max_out_bytes = spec->max_out_bytes,
				    .ends_its_group = spec->ends_its_group,
				    .lifeline_fd = -1,
				    .out = {.call = call, .fd = -1},
				    .error_output = {.call = call, .fd = -1},
				    .timer = {.fn = on_timeout, .arg = call}};
	if (spec->private_file.text ? start_with_private_file(call, *spec, err)
				    : start(call, spec, err)) {
		call_free(call);
		return err->code;
	}
	if (loop_process_watch(loop, call->pid, on_end, call, &call->process, err)) {
		subprocess_cancel(call);
		waitpid(call->pid, NULL, 0);
		call_free(call);
		return err->code;
	}
	if (spec->timeout_us)
		loop_timer_set(loop, &call->timer, call->result.issued_us + spec->timeout_us);
	*ret_call = call;
	return 0;
}

bool subprocess_worked(const struct subprocess_result *result)
{
	return result->end == SUBPROCESS_EXITED && result->code == 0;
}

/* What programs say if they refuse before they do anything. */
static const struct {
	const char *pattern;
	enum failure_cause cause;
} refusals[] = {
	{"ssh: connect to host*", FAILURE_NO_CONNECTION},
	{"ssh: Could not resolve hostname *", FAILURE_UNKNOWN_HOST},
	{"*Permission denied (*).", FAILURE_CREDENTIALS},
	{"Host key verification failed.", FAILURE_HOST_KEY},
	{"sudo: a password is required", FAILURE_FORBIDDEN},
	{"sudo: a terminal is required *", FAILURE_FORBIDDEN},
	{"sudo: no tty present *", FAILURE_FORBIDDEN},
	{"sudo: sorry, you must have a tty *", FAILURE_FORBIDDEN},
	/* sudo-rs calls itself "sudo" or "sudo-rs", depending on its version. */
	{"sudo*: interactive authentication is required", FAILURE_FORBIDDEN},
	{"sudo*: *I'm afraid I can't do that", FAILURE_FORBIDDEN},
	{"sudo*: *: command not found", FAILURE_NOT_FOUND},
	{"* is not in the sudoers file*", FAILURE_FORBIDDEN},
	{"*Sorry, user * is not allowed to execute *", FAILURE_FORBIDDEN},
	{"*Sorry, user * may not run *", FAILURE_FORBIDDEN},
	{"Failed to *: Unit * not loaded.", FAILURE_NOT_FOUND},
	{"Failed to *: Interactive authentication required.", FAILURE_FORBIDDEN},
	{"Failed to *: Access denied*", FAILURE_FORBIDDEN},
	{"Error from server (Forbidden): *", FAILURE_FORBIDDEN},
	{"Error from server (NotFound): *", FAILURE_NOT_FOUND},
	{"Error response from daemon: No such container: *", FAILURE_NOT_FOUND},
};

/* These may accompany a refusal, and prove nothing either way. */
static const char *const remarks[] = {
	"", "Warning: Permanently added *", "sudo: unable to resolve host *",
	/* These follow if the login to a jump host has failed. */
	"kex_exchange_identification: Connection closed by remote host",
	"Connection closed by UNKNOWN port 65535", "This incident *", "See system logs and *",
	NULL};

static bool is_remark(const char *line)
{
	for (const char *const *pattern = remarks; *pattern; pattern++)
		if (fnmatch(*pattern, line, 0) == 0)
			return true;
	return false;
}

static enum failure_cause refusal_in(const char *line)
{
	for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++)
		if (fnmatch(refusals[i].pattern, line, 0) == 0)
			return refusals[i].cause;
	return FAILURE_NONE;
}

enum failure_cause subprocess_failure(const struct subprocess_result *result)
{
	enum failure_cause last = FAILURE_NONE;

	if (result->end == SUBPROCESS_TIMED_OUT)
		return FAILURE_TIMEOUT;
	if (subprocess_worked(result))
		return FAILURE_NONE;
	for (const char *at = result->error_output.s; *at; at += strspn(at, "\r\n")) {
		mem_auto char *line = mem_strndup(at, strcspn(at, "\r\n"));

		if (!is_remark(line))
			last = refusal_in(line);
		at += strlen(line);
	}
	return last;
}

bool subprocess_may_go_on(const struct subprocess_result *result)
{
	bool was_refused = false;

	if (result->end != SUBPROCESS_EXITED)
		return true;
	/* Every line counts, because a script may be refused only at its second attempt. */
	for (const char *at = result->error_output.s; *at; at += strspn(at, "\r\n")) {
		mem_auto char *line = mem_strndup(at, strcspn(at, "\r\n"));

		if (refusal_in(line) != FAILURE_NONE)
			was_refused = true;
		else if (!is_remark(line))
			return true;
		at += strlen(line);
	}
	return !was_refused;
}

void subprocess_set_env(plan_texts *env, const char *name, const char *value)
{
	char **entry, *text;

	if (!value)
		return;
	text = mem_printf("%s=%s", name, value);
	vec_each (entry, env)
		if (strncmp(*entry, text, strlen(name) + 1) == 0) {
			free(*entry);
			*entry = text;
			return;
		}
	vec_push(env, text);
	vec_push(env, NULL);
	env->n--; /* the NULL ends the list, but does not count */
}

void subprocess_pass_variable(plan_texts *env, const char *name)
{
	secret_note_variable(name, getenv(name));
	subprocess_set_env(env, name, getenv(name));
}
