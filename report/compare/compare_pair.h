/* compare_pair: tests the difference between two groups, or between all groups at once. */
#ifndef REJOIN_REPORT_COMPARE_COMPARE_PAIR_H
#define REJOIN_REPORT_COMPARE_COMPARE_PAIR_H

#include "report/compare/compare.h"

/* Adds the pairs to a comparison that has its metric and at least two groups, and fills in its unit
 * and its test. The corrected p, n_needed and the verdicts are left to the caller. */
void compare_pairs_test(const struct comparisons *comparisons, struct comparison *comparison);

#endif
