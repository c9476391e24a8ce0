/* verbs: the verbs of rejoin-collector, and all of them as a program. */
#ifndef REJOIN_COLLECTOR_VERBS_VERBS_H
#define REJOIN_COLLECTOR_VERBS_VERBS_H

#include "lib/cli/opt.h"
#include "lib/str.h"

extern const struct opt_verb verb_init, verb_run, verb_check, verb_watch, verb_heal, verb_sign,
	verb_logs, verb_forecast;
extern const struct opt_program collector_program;

/* Adds the result of the recording at path to ret_text, for a terminal of so many columns (0:
 * none). run ends with that. Only the reports can compute it, so main sets this; NULL: run shows
 * none. */
extern int (*verb_run_result)(const char *path, size_t columns, struct str *ret_text,
			      struct err *err);

#endif
