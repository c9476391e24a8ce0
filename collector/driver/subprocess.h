/* subprocess: runs one program to its end without blocking the loop.
 *
 * Begin with subprocess_begin. The program gets the environment that subprocess_spec gives, default
 * signals and an empty input. It leads a session of its own. So ^C at the collector's terminal does
 * not reach it, it cannot ask for a password, and a time-out kills its whole group. If the
 * collector itself dies, the program goes on, unless ends_its_group is set. Its output is read and
 * kept up to a limit. A call is over when the program ends, even if it leaves a process behind that
 * holds the output open. */
#ifndef REJOIN_COLLECTOR_DRIVER_SUBPROCESS_H
#define REJOIN_COLLECTOR_DRIVER_SUBPROCESS_H

#include "collector/plan/plan.h"
#include "lib/err.h"
#include "lib/net/loop.h"
#include "lib/str.h"

enum { EXIT_SSH = 255 }; /* ssh itself has failed */

struct subprocess_result {
	/* Just before the program was started, and just after its end was noticed. */
	int64_t issued_us, done_us;
	enum { SUBPROCESS_EXITED, SUBPROCESS_SIGNALLED, SUBPROCESS_TIMED_OUT } end;
	/* The exit code for SUBPROCESS_EXITED, the signal for SUBPROCESS_SIGNALLED. */
	int code;
	struct str out;		 /* the first bytes of its output */
	bool out_cut;		 /* there was more output */
	struct str error_output; /* its last bytes, with secrets masked; s is never NULL */
	/* How it ended, with its last line of error output: "ssh: exit 255: Permission denied". */
	struct str why;
};
bool subprocess_worked(const struct subprocess_result *result); /* true if it exited with 0 */
/* Returns why the program failed, if it timed out or its error output ends with a known refusal. */
enum failure_cause subprocess_failure(const struct subprocess_result *result);
/* True if what a failed program began may go on without it. That is so unless its error output is
 * nothing but a known refusal, as when ssh cannot connect or sudo wants a password. */
bool subprocess_may_go_on(const struct subprocess_result *result);
void subprocess_result_done(struct subprocess_result *result);
/* Gets the result, and may take over its texts by clearing them. */
typedef void subprocess_fn(void *arg, struct subprocess_result *result);

/* For a program that must be able to outlive the collector, whose pipes would end with it. */
struct subprocess_files {
	int output_fd; /* gets both its outputs, so the result has none */
	int held_fd;   /* becomes its descriptor 3 */
};

/* A file with secrets, which only one call gets. It is in a private folder, in memory if possible.
 * That is removed soon after the program and what it has left in the background have ended, even if
 * the collector has died by then. */
struct subprocess_private_file {
	const char *variable; /* gets its path, whatever envp says */
	const char *text;     /* NULL: there is no such file */
};

struct subprocess_spec {
	/* The program is searched for in PATH. argv and envp may be freed after subprocess_begin.
	 */
	char *const *argv;
	char *const *envp;
	struct subprocess_private_file private_file;
	const char *folder;		      /* in which it runs; NULL: ours */
	const struct subprocess_files *files; /* NULL: its output is read through pipes */
	int64_t timeout_us;		      /* 0: it may run as long as it likes */
	/* When its work was last seen to go on. The timeout begins anew from then. May be NULL. */
	const int64_t *progress_us;
	size_t max_out_bytes;
	/* When it has exited, what it left in the background is killed. So is all of it, if the
	 * collector dies. */
	bool ends_its_group;
	subprocess_fn *fn; /* called once, from the loop */
	void *arg;
};

/* The argv that lets the shell run a script. It lives until the end of its block. */
#define SUBPROCESS_SHELL(script)                                                                   \
	((char *const[]){(char *)"/bin/sh", (char *)"-c", (char *)(script), NULL})

struct subprocess;
/* Starts a program. ERR_ENV if that fails: "ssh: cannot run: No such file or directory". */
int subprocess_begin(struct loop *loop, const struct subprocess_spec *spec,
		     struct subprocess **ret_call, struct err *err);
/* Kills the program and its group. fn is still called. */
void subprocess_cancel(struct subprocess *call);
/* Kills the program and its group, and forgets the call without calling fn. NULL is fine. */
void subprocess_abandon(struct subprocess *call);
/* Forgets a call with files, and leaves its program running. */
void subprocess_leave(struct subprocess *call);
pid_t subprocess_pid(const struct subprocess *call); /* which is also the number of its group */

/* Sets a variable in an environment for subprocess_spec, in which NULL follows the last entry. A
 * value of NULL changes nothing. Free the environment with vec_free. */
void subprocess_set_env(plan_texts *env, const char *name, const char *value);

/* Passes on a variable of our own environment that the plan names, and notes it for masking. */
void subprocess_pass_variable(plan_texts *env, const char *name);

/* A place for one call after another. Pass subprocess_fill_slot and the slot to subprocess_begin as
 * fn and arg, and &slot->call as ret_call. */
struct subprocess_slot {
	struct subprocess *call; /* NULL while none is under way */
	struct subprocess_result
		result; /* of the last one; call subprocess_result_done at the end */
};
void subprocess_fill_slot(void *arg, struct subprocess_result *result);
/* Waits until the slot's call has ended. If interruptible, a signal ends the call and the wait
 * (ERR_INTERRUPTED). */
int subprocess_wait(struct loop *loop, struct subprocess_slot *slot, bool interruptible,
		    struct err *err);

/* The same for a program that only reads: see slow_wait_for_read. */
int subprocess_wait_for_read(struct loop *loop, struct subprocess_slot *slot, struct err *err);

/* Starts a program and waits for it. spec needs no fn or arg. Call subprocess_result_done even
 * after a failure. */
int subprocess_run(struct loop *loop, struct subprocess_spec spec, bool interruptible,
		   struct subprocess_result *ret_result, struct err *err);

#endif
