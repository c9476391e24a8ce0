/* alternation: says which variants have not alternated enough for a test, and how many drills would
 * make up for that. */
#ifndef REJOIN_REPORT_FINDINGS_ALTERNATION_H
#define REJOIN_REPORT_FINDINGS_ALTERNATION_H

#include "report/compare/answer.h"

/* open is a pair of drills whose result is open, or NULL. what is the purpose of more drills, such
 * as "rule out chance". Returns NULL if no pair is left that the user could alternate. */
const char *alternation_advice(const struct answer *answer, const struct comparisons *of,
			       const struct compare_pair *open, const char *what);

#endif
