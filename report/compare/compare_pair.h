/* compare_pair: tests the difference between two groups, or between all groups at once. The steps
 * of compare_add, in their order. */
#ifndef REJOIN_REPORT_COMPARE_COMPARE_PAIR_H
#define REJOIN_REPORT_COMPARE_COMPARE_PAIR_H

#include "report/compare/compare.h"

/* Adds the pairs to a comparison that has its metric and at least two groups, and fills in its unit
 * and its test. */
void compare_pairs_test(const struct comparisons *comparisons, struct comparison *comparison);

/* Fills in the rest of all pairs of the metric, in n factors. It is in compare_verdict.c. */
void compare_give_verdicts(struct comparisons *factors, size_t n, enum metric metric);

/* Finds the shift of a pair that has its verdict, and the interval at its level. */
void compare_pair_estimate(const struct comparisons *comparisons,
			   const struct comparison *comparison, struct compare_pair *pair);

#endif
