/* verbs: declares the verbs that read recordings, their list, and the options that several of them
 * share. */
#ifndef REJOIN_REPORT_VERBS_VERBS_H
#define REJOIN_REPORT_VERBS_VERBS_H

#include "lib/cli/opt.h"
#include "lib/str.h"
#include "schema/types/verdict.h"
#include <string.h>

/* Entries for a verb's table of options. */
#define OUTPUT_OPT(file, what, to)                                                                 \
	OPT_TEXT('o', "output", to, file,                                                          \
		 "write the " what " here, replacing any file of that name")
#define FORMAT_OPT(choices, to) OPT_CHOICE(0, "format", to, "FORMAT", choices, "output format")

/* Formats for programs hold everything, those for people only what fits a screen. */
static inline bool format_is_data(const char *format)
{
	return strcmp(format, "json") == 0 || strcmp(format, "csv") == 0;
}

extern const struct opt_verb verb_summary, verb_compare, verb_gate, verb_workbook, verb_page,
	verb_verify, verb_archive, verb_merge, verb_export, verb_metrics, verb_list;
extern const struct opt_program report_program;

/* Summarizes the recording at path, with the verdict of the drill with this uuid. */
int report_result(const char *path, const char *uuid, size_t columns,
		  struct verdict_summary *ret_summary, struct err *err);

/* For output that has no place for a warning, such as CSV: says on stderr if the seal is broken. */
struct store;
void report_warn_if_changed(const char *path, struct store *store);

#endif
