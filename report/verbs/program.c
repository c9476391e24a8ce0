#include "report/aggregate/selection.h"
#include "report/out/interrupt.h"
#include "report/verbs/verbs.h"

static const struct opt_verb *const verbs[] = {
	&verb_summary, &verb_compare, &verb_gate,   &verb_workbook, &verb_page, &verb_verify,
	&verb_archive, &verb_merge,   &verb_export, &verb_metrics,  &verb_list, NULL,
};

const struct opt_program report_program = {
	.name = "rejoin-report",
	.summary = "Turns the recordings of failover drills into reports, figures and data for "
		   "other tools.",
	.version = REJOIN_VERSION,
	.verbs = verbs,
	.topic = {"selection", SELECTION_TOPIC, "levels, factors and metrics"},
	.exit_codes = "0  done\n"
		      "1  done, but a gate or a verification failed, or documents were rejected\n"
		      "2  the command line is wrong\n"
		      "3  a file cannot be read or written\n"
		      "4  interrupted; no file was left half written\n"
		      "6  a gate is undecided\n",
	.begin = interrupt_catch,
};
