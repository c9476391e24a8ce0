/* process: finds the processes of a run by their environment, and ends them. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_PROCESS_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_PROCESS_H

#include "lib/err.h"
#include <stdbool.h>
#include <sys/types.h>

/* Was the process started with this entry, "NAME=value", in its environment? */
bool process_has_env(pid_t pid, const char *entry);
/* Call this after the end of a server. It removes what a JVM leaves in /tmp if it is killed after
 * it attached to itself: its socket, or the request for one. The place is fixed
 * (os::get_temp_directory). */
void process_tidy(pid_t pid);
/* The same for all servers of a user that have ended, also those whose pid was never known. Does
 * nothing for the collector's own user, who may run other JVMs. */
void process_tidy_user(uid_t uid);
/* Ends every process of the run, within 10 s, even if err is already set. ERR_UNHEALED names those
 * that are left. */
int process_end_run(const char *work_dir, int *ret_n, struct err *err);

#endif
