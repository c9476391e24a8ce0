/* tool: runs programs of this machine, such as iptables and mount. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_TOOL_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_TOOL_H

#include "collector/driver/subprocess.h"

/* Returns the program's path, or NULL if it is not installed. The caller frees it. */
char *tool_find(const char *name);
/* argv[0] is a name; a program that is not there is an error like any other. tool_run waits for the
 * end. */
int tool_begin(struct loop *loop, const char *const *argv, subprocess_fn *fn, void *arg,
	       struct subprocess **ret_call, struct err *err);
int tool_run(struct loop *loop, const char *const *argv, struct err *err);

#endif
