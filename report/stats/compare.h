/* stats_compare: do groups of trials differ, by how much, and how many trials would tell? Pure
 * functions.
 *
 * Samples are sorted ascending. A right-censored trial can be given as INFINITY: it ranks above all
 * observed ones and equal to other censored ones. That is right if all had the same limit;
 * otherwise use stats_logrank. Passing NAN is a bug of the caller. A figure that the data cannot
 * give is NAN. All p-values are two-sided. */
#ifndef REJOIN_REPORT_STATS_COMPARE_H
#define REJOIN_REPORT_STATS_COMPARE_H

#include "report/stats/survival.h"

struct stats_sample {
	const double *sorted;
	size_t n;
};

/* Kruskal-Wallis test (1952). With R_i the sum of the midranks of group i among all N values,
 * H = (12 / (N (N+1)) sum R_i^2 / n_i - 3 (N+1)) / (1 - sum (t^3 - t) / (N^3 - N)) over ties of t.
 * p is from chi-square with k - 1 degrees of freedom. Empty groups are left out. The result is NAN
 * if fewer than two groups are left, or if all values are equal. */
void stats_kruskal(const struct stats_sample *groups, size_t n_groups, struct stats_test *ret);

/* Mann-Whitney test (1947). u counts the pairs with x > y, and half of those with x = y, which is
 * SciPy's statistic for (x, y). superiority is P(X < Y) + P(X = Y)/2 = 1 - u / (n_x n_y): above
 * 1/2, x tends to be shorter (this is Vargha and Delaney's A of y over x).
 *
 * exact: p is from the distribution of u itself. This is done if there are no ties and each group
 * has at most STATS_EXACT_MAX values. (R is exact for fewer than 50. SciPy's "auto" stops at 8, its
 * "exact" gives the same p.) Otherwise p is from the normal approximation with continuity
 * correction and variance n_x n_y / 12 (N + 1 - sum (t^3 - t) / (N (N - 1))).
 *
 * All results are NAN if a group is empty. Only p is NAN if all values are equal (as in R; SciPy
 * gives 1). */
enum { STATS_EXACT_MAX = 50 };

struct stats_mann_whitney {
	double u, p, superiority;
	bool exact;
};

void stats_mann_whitney(const struct stats_sample *x, const struct stats_sample *y,
			struct stats_mann_whitney *ret);

/* Hodges-Lehmann estimate (1963): shift is the median of all differences y - x, so it is above 0 if
 * y is longer. With D(i) the i-th smallest difference, its interval goes from D(c) to
 * D(n_x n_y + 1 - c) (Moses; Hollander and Wolfe, "Nonparametric Statistical Methods", 4.3).
 *
 * If the test above would be exact, c is the quantile of u of order (1 - confidence) / 2, as in R's
 * qwilcox and conf.int. If that is 0, no interval has the confidence and lo and hi are NAN. At
 * 95 %, an interval takes at least 4 trials in each of two equal groups. Otherwise c = floor(mean -
 * z sd + 1/2) of the normal approximation above. R instead searches for the shift at which its test
 * turns, so its limits can differ by about one difference in order.
 *
 * The differences are never stored. The c-th one is found by narrowing their range, with one
 * O(n_x + n_y) count per step. If a sample has infinities, everything is NAN. */
struct stats_shift {
	double shift, lo, hi;
	double coverage; /* if exact: at least the confidence; otherwise NAN */
	bool exact;
};

void stats_shift(const struct stats_sample *x, const struct stats_sample *y, double confidence,
		 struct stats_shift *ret);
/* The shift alone. */
double stats_median_difference(const struct stats_sample *x, const struct stats_sample *y);

/* Returns how many trials each of two equal groups needs for a Mann-Whitney test at level alpha to
 * find the superiority that was seen with probability power:
 * (z(1 - alpha/2) + z(power))^2 / (6 (superiority - 1/2)^2), rounded up (Noether, JASA 82, 1987).
 * Returns 0 if there is no difference to find, or if it would take more than 10^9. */
size_t stats_trials_needed(double superiority, double alpha, double power);

/* The same for a log-rank test in which a share p_ended of the trials ends and the others time out.
 * It takes 4 (z(1 - alpha/2) + z(power))^2 / log_hazard_ratio^2 ends in both groups together
 * (Schoenfeld, Biometrika 68, 1981). Half of that, divided by p_ended and rounded up, is the number
 * of trials for each group.
 *
 * log_hazard_ratio is (O - E) / V of one group, as seen (Peto's one-step estimate). If two groups
 * of n had the same number at risk throughout, the result is n (z + z)^2 / chi-square. Returns 0 as
 * above. */
size_t stats_trials_needed_logrank(double log_hazard_ratio, double p_ended, double alpha,
				   double power);

/* Holm's correction (1979) for n tests made together: afterwards each p can be compared with the
 * level by itself. Works in place and in any order. A NAN stays, and does not count as a test. */
void stats_holm(double *p, size_t n);

/* Did trials get longer or shorter during the run? values are in the order in which they were run.
 *
 * Mann-Kendall test (1945): s is the number of pairs in which the later trial is longer, less the
 * number in which it is shorter. Its variance is (n(n-1)(2n+5) - sum t(t-1)(2t+5) over ties of t) /
 * 18. p is from the normal approximation with continuity correction (|s| - 1), and is rough for
 * fewer than 10 trials. tau is Kendall's tau-b of value and order (scipy.stats.kendalltau).
 * Everything is NAN for fewer than three trials or if all are equal. O(n log n). */
struct stats_trend {
	double s, tau, kendall_p;
};

void stats_trend(const double *values, size_t n, struct stats_trend *ret);

#endif
