/* failures: says which rows or drills of a report have failed, and how. Every headline has these
 * sentences, so that no comparison can hide a failure. */
#ifndef REJOIN_REPORT_FINDINGS_FAILURES_H
#define REJOIN_REPORT_FINDINGS_FAILURES_H

#include "report/compare/answer.h"
#include "report/findings/verdict.h"

struct failures {
	const char *text; /* "\"before\" missed the RTO." NULL: nothing has failed. */
	bool is_of_all;	  /* Every row or drill has failed, in the same way. */
	/* Some variants have only missed the objective, and another has met it on the same cluster,
	 * later or in alternating rounds. That is the result of the study, and nothing to act on.
	 */
	bool are_cured;
};

/* winner is the group of the answer that the headline calls faster; NULL: there is none. */
struct failures failures_find(const struct answer *answer, const struct verdicts *verdicts,
			      const struct group *winner);

#endif
