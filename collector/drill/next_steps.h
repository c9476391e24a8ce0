/* next_steps: the commands that the user can paste after a run, to heal, resume or report. */
#ifndef REJOIN_COLLECTOR_DRILL_NEXT_STEPS_H
#define REJOIN_COLLECTOR_DRILL_NEXT_STEPS_H

#include "collector/drill/setup.h"
#include "collector/drill/state.h"

/* Prints the commands after a run that has ended or was interrupted. code is the run's result. */
void next_steps_print(const struct drill *d, const struct setup_options *args, int code);

/* Adds the commands to the error that has ended a run. Call it after the recording is closed,
 * so that the commands do not become part of the sealed error. */
void next_steps_add_to_error(const struct drill *d, const struct setup_options *args,
			     struct err *err);
/* Returns the command that writes a report whose name has this ending (".html"). It gives -o if
 * that file exists, or may_exist says so. The caller frees it. */
char *next_steps_report_command(const char *verb, const char *db, const char *ending,
				bool may_exist);

#endif
