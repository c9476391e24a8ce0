/* stats_dist: the distributions behind the intervals and tests. Pure functions, on libm only.
 *
 * The incomplete beta and gamma functions are computed as a continued fraction or a series, times a
 * density in Loader's saddle-point form ("Fast and accurate computation of binomial probabilities",
 * 2000). That form keeps its digits where differences of lgamma() lose them: the relative error is
 * about 1e-13 for up to a million trials. An argument outside the domain gives NAN. */
#ifndef REJOIN_REPORT_STATS_DIST_H
#define REJOIN_REPORT_STATS_DIST_H

#include <stddef.h>

/* Standard normal: P(Z > z), and the z with P(Z <= z) = p. */
double stats_normal_sf(double z);
double stats_normal_quantile(double p);

/* The regularised incomplete beta function I_x(a, b) for 0 <= x <= 1 and a, b > 0, and the x at
 * which it is p. DLMF 8.17.22 (continued fraction, by the modified Lentz method). */
double stats_beta_cdf(double x, double a, double b);
double stats_beta_quantile(double p, double a, double b);

/* Student's t with df degrees of freedom: P(T > t) for t >= 0, and the t with P(T <= t) = p for
 * p >= 1/2. Both come from the incomplete beta function (Abramowitz and Stegun, 26.7.1). */
double stats_student_sf(double t, double df);
double stats_student_quantile(double p, double df);

/* Fisher's F with df1 and df2 degrees of freedom: P(F > f) (Abramowitz and Stegun, 26.6.2). */
double stats_f_sf(double f, double df1, double df2);

/* Chi-square with df degrees of freedom: P(X > x), which is the regularised incomplete gamma
 * function Q(df/2, x/2). DLMF 8.11.4 (series) for x/2 below df/2 + 1, 8.9.2 (continued fraction)
 * above. */
double stats_chi2_sf(double x, double df);

/* Binomial: P(B <= k) and P(B > k) for n draws that each succeed with probability p. k may be
 * negative. */
double stats_binomial_cdf(double k, size_t n, double p);
double stats_binomial_sf(double k, size_t n, double p);

#endif
