/* stats_series: how much less a series of trials tells because neighbours are alike, and the wider
 * intervals that follow. Pure functions.
 *
 * The series is cut into batches of consecutive values, whose means are nearly independent
 * (Schmeiser, "Batch size effects in the analysis of simulation output", 1982). The more the
 * batches' mean ranks differ, the fewer independent values the series is worth. Nothing here can
 * see what stays the same during a whole series and differs on another day. */
#ifndef REJOIN_REPORT_STATS_SERIES_H
#define REJOIN_REPORT_STATS_SERIES_H

#include <stddef.h>

/* There are 5 batches, or more if each can still have 60 values. Each needs at least 2. */
enum { SERIES_BATCHES = 5, SERIES_LONG_BATCH = 60, SERIES_SHORT_BATCH = 2 };

struct stats_series {
	double confidence;
	/* n values are worth n / inflation independent ones. It is the variance between the batches
	 * over that of all ranks, times (t / z)^2 because the batches are few; at least 1. */
	double inflation;
	bool is_dependent; /* the batches differ by more than chance explains at this confidence */
};

/* values are in the order of their trials. INFINITY is allowed. */
struct stats_series stats_series(const double *values, size_t n, double confidence);

/* Widens the interval of the quantile p to that of n / inflation values, by Jeffreys' limits of its
 * share (Dean and Pagano, J. Survey Statistics and Methodology 3, 2015). A limit may fall beyond
 * the last of the sorted values. Then it is that value or, if the series is dependent, follows an
 * exponential tail that is fitted to the outer quarter. Durations that are not negative get no
 * negative limit. */
void stats_series_widen(const struct stats_series *series, const double *sorted, size_t n, double p,
			double *lo, double *hi);

/* The confidence at which normal limits for independent values are as wide as the series needs. */
double stats_series_confidence(const struct stats_series *series);

#endif
