/* verbs: declares the verbs of rejoin-collector, and the program that combines them. */
#ifndef REJOIN_COLLECTOR_VERBS_VERBS_H
#define REJOIN_COLLECTOR_VERBS_VERBS_H

#include "lib/cli/opt.h"
#include "lib/str.h"
#include "schema/types/verdict.h"

extern const struct opt_verb verb_init, verb_run, verb_check, verb_watch, verb_heal, verb_sign,
	verb_logs, verb_forecast;
extern const struct opt_program collector_program;

/* Adds the result of the recording at path to ret_text, for a terminal of so many columns (0:
 * none), and gives the verdict of the study with this uuid. run ends with that. Only the reports
 * can compute it, so main sets this. */
extern int (*verb_run_result)(const char *path, const char *uuid, size_t columns,
			      struct str *ret_text, enum verdict *ret_verdict, struct err *err);

/* Warns if the plan's objective limits another time than its author probably thinks. */
struct plan;
void verb_warn_of_objective(const struct plan *plan);

#endif
