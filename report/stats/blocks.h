/* stats_blocks: compares two samples whose values were collected in blocks, such as the rounds or
 * the drills of a study. Values of one block have more in common than those of two, so only values
 * of the same block are compared. Pure functions. */
#ifndef REJOIN_REPORT_STATS_BLOCKS_H
#define REJOIN_REPORT_STATS_BLOCKS_H

#include <stddef.h>

struct stats_blocked {
	double value; /* INFINITY: longer than all others; then there is no shift */
	size_t block; /* from 0; each block has at least one value of each sample */
};

/* Sorts by value, and keeps the order of equal ones. */
void stats_blocked_sort(struct stats_blocked *values, size_t n);

struct stats_blocked_sample {
	const struct stats_blocked *sorted; /* ascending */
	size_t n;
};

enum stats_design {
	/* In a block, the values of one sample came in a row, so together they count once. All
	 * values are ranked together. Each block gives the difference between the mean ranks of y
	 * and x, and Student's t test asks whether these differences are 0 on average (Conover and
	 * Iman, The American Statistician 35, 1981). Their variance is taken to be at least 1/6,
	 * which is what rounding two values to whole ranks adds. Needs two blocks. */
	STATS_IN_TURNS,
	/* In a block, the values of both samples were shuffled, so each counts. Van Elteren's test
	 * (1960): the sum over the blocks of (u - n_x n_y / 2) / (n_x + n_y + 1), with the normal
	 * approximation and without a correction for ties, which errs on the safe side. */
	STATS_SHUFFLED,
};

/* The shift is by how much y must be shortened for the statistic to be 0. In turns of equal
 * lengths, that is the Hodges-Lehmann estimate. The interval holds the shifts that the test would
 * not reject, so it excludes 0 if p is below 1 - confidence. lo and hi are NAN if the test could
 * not even reject a shift that separates the samples. */
struct stats_blocks {
	double statistic; /* t or z; above 0: y is longer */
	double p;	  /* two-sided; NAN: all values are equal */
	double shift, lo, hi;
};

/* With a confidence of 0, only the test is made, which is much faster. */
void stats_blocks(enum stats_design design, const struct stats_blocked_sample *x,
		  const struct stats_blocked_sample *y, size_t n_blocks, double confidence,
		  struct stats_blocks *ret);

/* Whether any of n samples in turns differs from the others: the F test of randomised blocks on the
 * turns' mean ranks among all values. The variance of the error is taken to be at least 1/12. Sets
 * statistic and p. */
void stats_blocks_all(const struct stats_blocked_sample *samples, size_t n, size_t n_blocks,
		      struct stats_blocks *ret);

#endif
