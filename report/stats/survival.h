/* stats_survival: durations of which some are only known to be longer (censored). Pure functions.
 *
 * A censored trial counts as at risk up to and including its time. So if it was censored at the
 * very time of an event, it is taken to have lasted longer (Kalbfleisch and Prentice, 1.4; the same
 * as in R's survival and in lifelines). All times must be finite, or censored at INFINITY; anything
 * else is a bug of the caller and aborts. */
#ifndef REJOIN_REPORT_STATS_SURVIVAL_H
#define REJOIN_REPORT_STATS_SURVIVAL_H

#include <stddef.h>

struct stats_time {
	double time;
	bool censored;
};

struct stats_times {
	const struct stats_time *v; /* in any order */
	size_t n;
};

/* One step of the Kaplan-Meier curve: from time until the next step, a share s of the trials is
 * still running.
 *
 *   s          product over event times of 1 - d/r, with r at risk and d events (Kaplan and Meier
 *              1958)
 *   greenwood  sum of d / (r (r - d)); the variance of s is s^2 times that (Greenwood 1926);
 *              INFINITY if s is 0
 *   lo, hi     s^exp(+-z sqrt(greenwood) / |log s|): complementary log-log limits, which stay
 *              within 0 and 1 (Kalbfleisch and Prentice); NAN if s is 0 */
struct stats_step {
	double time;
	size_t n_at_risk, n_events;
	double s, greenwood, lo, hi;
};

struct stats_survival {
	struct stats_step *v; /* one per distinct event time, ascending; s is 1 before the first */
	size_t n;
	size_t n_trials, n_censored;
	double last; /* the longest time of all, censored or not; NAN: no trials */
};

/* confidence is that of lo and hi, for each step by itself. O(n log n). The caller frees ret with
 * stats_survival_done. */
void stats_survival(const struct stats_times *times, double confidence, struct stats_survival *ret);
void stats_survival_done(struct stats_survival *s);

/* The time by which a share p of the trials has ended, with its limits. Each is where the curve, or
 * its limit lo or hi, first is at or below 1 - p (Brookmeyer and Crowley 1982, on the log-log
 * limits). If a curve runs exactly at 1 - p (within 1.5e-8), the result is the middle of that
 * stretch, as in R's quantile.survfit; lifelines takes its start.
 *
 * INFINITY: not reached, so the time is longer than last. NAN: there are no trials, or the curve
 * fell to 0, where it has no limits. */
struct stats_survival_quantile {
	double at, lo, hi;
};

void stats_survival_quantile(const struct stats_survival *s, double p,
			     struct stats_survival_quantile *ret);

/* Log-rank test (Mantel 1966; the same as R's survdiff with rho = 0): do the durations of all
 * groups follow one distribution?
 *
 * O and E are the observed and expected events and V is their hypergeometric covariance, all summed
 * over the event times. Then (O - E)' V^-1 (O - E) is chi-square, with one degree of freedom less
 * than there are groups in which an event could be expected. Statistic and p are NAN if there are
 * fewer than two such groups, or if V is singular, for example because groups are never at risk
 * together. O(n log n + event times * groups^2). */
struct stats_test {
	double statistic, p;
	size_t df;
	/* Only of a log-rank test: O - E of the last group. Below 0, its trials tend to be longer.
	 * With two groups, the statistic is (O - E)^2 / V. NAN: there is no p. */
	double excess;
};

void stats_logrank(const struct stats_times *groups, size_t n_groups, struct stats_test *ret);

#endif
