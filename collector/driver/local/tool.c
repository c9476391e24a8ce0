#include "collector/driver/local/local.h"
#include "collector/driver/subprocess.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/vec.h"
#include <stdlib.h>
#include <unistd.h>

#define LIMIT_US (10 * US_PER_S)

/* Without a login, root's PATH often lacks these folders. */
char *tool_find(const char *name)
{
	static const char *const folders[] = {"/usr/sbin", "/sbin", "/usr/bin", "/bin"};

	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
		char *path = mem_printf("%s/%s", folders[i], name);

		if (access(path, X_OK) == 0)
			return path;
		free(path);
	}
	return NULL;
}

int tool_begin(struct loop *loop, const char *const *argv, subprocess_fn *fn, void *arg,
	       struct subprocess **ret_call, struct err *err)
{
	mem_auto char *program = tool_find(argv[0]);
	struct subprocess_spec spec = {
		.envp = environ, .timeout_us = LIMIT_US, .fn = fn, .arg = arg};
	plan_texts texts = {0};

	if (!program)
		return err_set(err, ERR_ENV, "%s is not installed", argv[0]);
	vec_push(&texts, program);
	while (*++argv)
		vec_push(&texts, (char *)*argv);
	vec_push(&texts, NULL);
	spec.argv = texts.v;
	subprocess_begin(loop, &spec, ret_call, err);
	vec_done(&texts);
	return err->code;
}

int tool_run(struct loop *loop, const char *const *argv, struct err *err)
{
	struct subprocess_slot slot = {0};

	if (tool_begin(loop, argv, subprocess_fill_slot, &slot, &slot.call, err) == 0 &&
	    subprocess_wait(loop, &slot, false, err) == 0 && !subprocess_worked(&slot.result))
		err_set(err, ERR_ENV, "%s", slot.result.why.s);
	subprocess_result_done(&slot.result);
	return err->code;
}
