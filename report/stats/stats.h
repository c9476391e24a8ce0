/* stats: computes the statistics of a sample of durations, with their confidence intervals,
 * outliers and histogram bins. The functions are pure, and assume no particular distribution.
 *
 * A right-censored trial timed out, so only a lower bound of its duration is known. It is ranked
 * above every observed duration. A statistic is NAN if it would depend on such a duration, or if
 * there are too few trials. Reports leave it blank. */
#ifndef REJOIN_REPORT_STATS_STATS_H
#define REJOIN_REPORT_STATS_STATS_H

#include "schema/types/figure.h"
#include <stddef.h>

/* Below this many trials, reports list the times and claim no quantile, interval or difference. */
enum { STATS_FEW = 6 };

/* For qsort: compares doubles, or structs that begin with one. */
int stats_by_value(const void *a, const void *b);
/* Sorts ascending. Returns how many pairs of values were in descending order before. */
double stats_sort(double *values, size_t n);
/* Sorts faster, because it counts nothing. */
void stats_order(double *values, size_t n);
/* Brings many elements that begin with a double nearly into order, by a radix sort of their leading
 * digits. That leaves little to do for a merge sort. Equal elements keep their order. */
void stats_presort(void *elements, size_t n, size_t size);
enum { STATS_SHORT_SORT = 16 }; /* so few values are sorted faster by insertion */

/* Quantile of type 7 (the default of R and NumPy) of n values, of which only the n_observed
 * smallest are known and given in sorted. NAN if it depends on an unknown one. */
double stats_quantile(const double *sorted, size_t n_observed, size_t n, double p);

/* Computes all figures. sorted has the observed values, ascending. */
void stats_compute(const double *sorted, size_t n_observed, size_t n_censored, double ret[N_STATS]);

/* An interval for the quantile of order p, between the order statistics lo and hi (counted from 1).
 * The number B of trials below the quantile is binomial(n, p), so
 * P(x(lo) <= quantile <= x(hi)) >= P(lo <= B < hi). That is the coverage, and it is exact for a
 * continuous distribution (Conover, "Practical Nonparametric Statistics", 3.2; the same indexes as
 * SciPy's quantile_test().confidence_interval()).
 *
 * Each tail gets half of 1 - confidence. If n is too small for that on one side, this side takes
 * the extreme trial, and the other side gets what is left of 1 - confidence. So an interval exists
 * as soon as [x(1), x(n)] has the coverage, which takes 1 - p^n - (1-p)^n >= confidence. At 95 %
 * that is 6 trials for the median, 59 for p95 and 299 for p99. */
struct stats_interval {
	size_t lo, hi;	 /* 0: too few trials for an interval (stats_interval_needs) */
	double coverage; /* of [x(lo), x(hi)]; NAN: no interval */
};

struct stats_interval stats_interval_quantile(size_t n, double p, double confidence);

/* Clopper and Pearson's interval for a share of k in n (Biometrika 26, 1934), from the quantiles of
 * the beta distribution. If n is 0, it is 0 to 1. */
void stats_interval_share(size_t k, size_t n, double confidence, double *ret_lo, double *ret_hi);

/* Tukey's fences ("Exploratory Data Analysis", 1977): 1.5 and 3 times the interquartile range
 * outside the quartiles. All are NAN if a quartile is. */
struct stats_fences {
	double inner_lo, inner_hi, outer_lo, outer_hi;
};

enum stats_place { STATS_INSIDE, STATS_OUTSIDE, STATS_FAR_OUT };

struct stats_fences stats_fences(double q1, double q3);

/* If the fences are NAN, every value is inside. */
enum stats_place stats_place(const struct stats_fences *fences, double value);

enum { BINS_MIN = 5, BINS_MAX = 40 };

struct bins {
	double from, width; /* class i is [from + i * width, from + (i + 1) * width) */
	size_t n;
};

/* Rounds x > 0 up to the next of 1, 2, 5, 10, 20, ... times a power of ten. */
double bins_round(double x);

/* Chooses about n_wanted classes of a round width for n ascending values; none if n is 0. No class
 * is narrower than finest, the width of a measurement (0 or less: not known). If the values nearly
 * coincide, there are empty classes around them. A few values far above the others do not stretch
 * the classes: they go into the last one, which then has no upper end. */
struct bins bins_choose(const double *sorted, size_t n, double finest, size_t n_wanted);

size_t bins_place(const struct bins *bins,
		  double value); /* the value's class; the last one if it is beyond */
double bins_edge(const struct bins *bins, size_t i); /* where class i starts */

#endif
