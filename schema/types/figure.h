/* figure: the figures that sum up many trials (quantiles, mean, sd), their names, and how many
 * trials each needs. */
#ifndef REJOIN_SCHEMA_TYPES_FIGURE_H
#define REJOIN_SCHEMA_TYPES_FIGURE_H

#include <stddef.h>

enum stats_figure {
	STATS_MIN,
	STATS_P25,
	STATS_P50,
	STATS_P75,
	STATS_P90,
	STATS_P95,
	STATS_P99,
	STATS_MAX,
	STATS_MEAN, /* the figures before it are order statistics and have bounds */
	STATS_SD,   /* of a sample: divided by n - 1 */
	N_STATS,
	N_BOUNDED_STATS = STATS_MEAN,
};

extern const char *const stats_names[N_STATS + 1]; /* "min", "p25", ...; ends with NULL */
extern const size_t stats_needs[N_STATS];	   /* with fewer trials, the figure is not given */
extern const double stats_share_of[N_STATS];	   /* of a quantile: 0.25, 0.5, ...; else NAN */

/* Returns how many trials are needed for the smallest and the largest to enclose the quantile of
 * order p with that confidence. At 95 %: 6 for the median, 59 for p95, 299 for p99. 0 if p or
 * confidence is not between 0 and 1. */
size_t stats_interval_needs(double p, double confidence);

#endif
