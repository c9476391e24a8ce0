/* host: stores the session's row: who recorded, with which command, and the facts about this
 * machine that affect measurements. */
#ifndef REJOIN_COLLECTOR_CLUSTER_HOST_H
#define REJOIN_COLLECTOR_CLUSTER_HOST_H

#include "collector/cluster/session.h"

/* trials is the number planned for each set-up; 0 if the run was refused. */
int host_add_session(struct session *s, const char *command_line, const char *work_dir,
		     int64_t trials, struct err *err);
/* why is the reason; "" is stored as NULL. */
int host_end_session(const struct session *s, const char *ended_by, const char *why,
		     struct err *err);
/* Returns the command line as a JSON array, for the session's row. The caller frees it. */
char *host_command_line(int argc, char **argv);
/* Returns the text of the drill's mark (cluster/mark.h). The caller frees it. */
char *host_mark(const char *study_name, const char *recording);
/* Returns the processor's name from the text of /proc/cpuinfo, or its numbers where there is no
 * name. The caller frees. */
char *host_cpu(const char *cpuinfo);
/* Returns the name of the account that runs this, or its number if it has no name. The caller
 * frees. */
char *host_account(void);

#endif
