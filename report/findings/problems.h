/* problems: what went wrong in a single trial, and which trial a reader should look at first. */
#ifndef REJOIN_REPORT_FINDINGS_PROBLEMS_H
#define REJOIN_REPORT_FINDINGS_PROBLEMS_H

#include "report/findings/verdict.h"

/* Lists the trial's problems, with semicolons between them. Returns NULL if it has none. verdicts
 * must have been made from this recording. */
const char *problems_text(const struct recording *recording, const struct verdicts *verdicts,
			  const struct model_trial *trial);

/* Returns the trial with the most serious failure. Among trials that were too slow, that is the one
 * furthest beyond its limit, and among others the first. Returns NULL if no trial has failed; one
 * that was only aborted, or that rejoin could not measure, does not count. */
const struct model_trial *problems_worst_trial(const struct recording *recording,
					       const struct verdicts *verdicts);

/* Returns the sentences that follow a verdict if trials were cut short after their faults, or if a
 * finished rebuild does not count; otherwise NULL. */
const char *problems_cut_short_text(const struct model *model);
/* "0.45 s", "between 0.58 s and 5.64 s", "at least 60.4 s" */
const char *problems_time_text(const struct model_value *value);

#endif
