#include "schema/types/figure.h"
#include <math.h>

const char *const stats_names[N_STATS + 1] = {"min", "p25", "p50",  "p75", "p90", "p95",
					      "p99", "max", "mean", "sd",  NULL};
const size_t stats_needs[N_STATS] = {1, 4, 1, 4, 10, 20, 100, 1, 1, 2};

const double stats_share_of[N_STATS] = {NAN, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, NAN, NAN, NAN};

/* Returns the probability that [x(1), x(n)] does not enclose the quantile. */
static double missed_by_all(double p, size_t n)
{
	return pow(p, (double)n) + pow(1 - p, (double)n);
}

size_t stats_interval_needs(double p, double confidence)
{
	double most = p > 0.5 ? p : 1 - p;
	size_t n;

	if (!(p > 0 && p < 1) || !(confidence > 0 && confidence < 1))
		return 0;
	n = (size_t)fmax(1, log(1 - confidence) / log(most) -
				    1); /* considers one tail only, so it is never too many */
	while (missed_by_all(p, n) > 1 - confidence)
		n++;
	return n;
}
