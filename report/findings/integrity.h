/* integrity: what a report can say about the seal of its recording. It checks the rows of every
 * trial, and every head, signature and sign-off. Unlike verify, it never recalculates results. */
#ifndef REJOIN_REPORT_FINDINGS_INTEGRITY_H
#define REJOIN_REPORT_FINDINGS_INTEGRITY_H

#include "report/aggregate/selection.h"
#include "schema/verify/verify.h"

struct integrity {
	bool is_changed; /* the seal is broken or missing, so no figure can be trusted */
	/* A sentence to show before any result: changed, no seal, or sealed later. NULL: none. */
	const char *warning;
	const char *checked; /* a sentence: what was checked, and what is left to verify */
};

/* Checks the recording when it is first asked. One that cannot be checked counts as changed. */
struct integrity integrity_of(const struct recording *recording);
/* For a verdict that a program acts on: ERR_ENV, with the cause, if the recording is_changed. */
int integrity_require(const struct recording *recording, struct err *err);
/* For a caller that has just verified the same file: integrity_of then does not check it again. */
void integrity_take_from(const struct recording *recording, const struct verify *v);

#endif
