/* synopsis: what was drilled, the result and the decision, for a reader who sees no other report.
 * The README of an archive begins with it, and verify shows it beside its own result. */
#ifndef REJOIN_REPORT_FINDINGS_SYNOPSIS_H
#define REJOIN_REPORT_FINDINGS_SYNOPSIS_H

#include "report/aggregate/selection.h"

struct synopsis_line {
	const char *label; /* "drill", "ticket", "nodes", "result", "verdict", "study", "health",
			      "decision", "findings" or "warning" */
	const char *text;  /* one line, safe to print */
};
typedef VEC(struct synopsis_line) synopsis_lines;

/* A label can occur several times. The lines last until the program ends. */
synopsis_lines synopsis_make(const struct recording *recording);

#endif
