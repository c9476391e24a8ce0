/* verdict: has the drill passed? One word for the headline, and the finding that says why. */
#ifndef REJOIN_REPORT_FINDINGS_VERDICT_H
#define REJOIN_REPORT_FINDINGS_VERDICT_H

#include "report/findings/outcomes.h"

/* The first that applies counts. */
enum verdict {
	VERDICT_NO_TRIAL, /* none has finished */
	VERDICT_FAILED,
	VERDICT_FROM_LOGS,
	VERDICT_WATCHED,
	VERDICT_REJECTED_IN_PART,
	VERDICT_REJECTED,
	VERDICT_NOT_FINISHED,
	VERDICT_UNDECIDED,
	VERDICT_PASSED,
	VERDICT_NO_OBJECTIVE,
	N_VERDICTS,
};

enum verdict verdict_of(const struct finding_writer *w, const struct outcomes *o);

/* Adds the finding, and sets state, tone and sentence of the headline. */
void verdict_add_finding(struct finding_writer *w, enum verdict verdict, const struct outcomes *o);

/* Turns a verdict that is not bad already into "Not verified". */
void verdict_withdraw(struct findings *findings);

#endif
