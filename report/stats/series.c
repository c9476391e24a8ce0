#include "report/stats/series.h"
#include "lib/mem.h"
#include "report/stats/dist.h"
#include "report/stats/stats.h"
#include <math.h>
#include <stdlib.h>

/* Beyond this z, a confidence can hardly be told from 1. */
#define LARGEST_Z 7.0

struct placed {
	double value;
	size_t at;
};

/* Adds each value's midrank, less the mean rank, to its batch. Returns the sum of their squares. */
static double sum_batches(const double *values, size_t n, double *sums, size_t n_batches)
{
	mem_auto struct placed *sorted = mem_resize(NULL, n, sizeof *sorted);
	double squares = 0;

	for (size_t i = 0; i < n; i++)
		sorted[i] = (struct placed){values[i], i};
	qsort(sorted, n, sizeof *sorted, stats_by_value);
	for (size_t i = 0; i < n;) {
		size_t end = i + 1;
		double rank;

		while (end < n && sorted[end].value <= sorted[i].value)
			end++;
		rank = ((double)(i + end) - (double)n) / 2;
		for (; i < end; i++) {
			sums[sorted[i].at * n_batches / n] += rank;
			squares += rank * rank;
		}
	}
	return squares;
}

struct stats_series stats_series(const double *values, size_t n, double confidence)
{
	size_t n_batches =
		n / SERIES_LONG_BATCH > SERIES_BATCHES ? n / SERIES_LONG_BATCH : SERIES_BATCHES;
	struct stats_series series = {confidence, 1, false};
	mem_auto double *sums = mem_alloc(n_batches * sizeof *sums);
	double df = (double)n_batches - 1, below = (1 + confidence) / 2;
	double squares, between = 0, ratio, widening;

	if (n < n_batches * SERIES_SHORT_BATCH)
		return series;
	squares = sum_batches(values, n, sums, n_batches);
	if (squares <= 0) /* all values are equal */
		return series;
	for (size_t i = 0; i < n_batches; i++)
		between += sums[i] * sums[i];
	ratio = between * (double)n_batches / (double)n / df / (squares / (double)(n - 1));
	widening = stats_student_quantile(below, df) / stats_normal_quantile(below);
	series.inflation = fmax(1, ratio * widening * widening);
	series.is_dependent = stats_chi2_sf(ratio * df, df) < 1 - confidence;
	return series;
}

/* The value beyond which a share of the distribution lies: above it if direction is 1, below it if
 * that is -1. */
static double tail_value(const struct stats_series *series, const double *sorted, size_t n,
			 double share, ptrdiff_t direction)
{
	const double *last = direction > 0 ? &sorted[n - 1] : &sorted[0];
	ptrdiff_t n_beyond = (ptrdiff_t)(share * (double)n), n_quarter = (ptrdiff_t)(n / 4);
	double share_of_last = 1 / ((double)n + 1), scale = 0;

	if (share >= share_of_last || !series->is_dependent)
		return last[-direction * n_beyond];
	for (ptrdiff_t i = 0; i < n_quarter; i++)
		scale += (last[-direction * i] - last[-direction * n_quarter]) / (double)n_quarter;
	return *last + scale * log(share_of_last / share);
}

void stats_series_widen(const struct stats_series *series, const double *sorted, size_t n, double p,
			double *lo, double *hi)
{
	double worth = (double)n / series->inflation, tail = (1 - series->confidence) / 2;
	double below, above, lower;

	if (series->inflation <= 1)
		return;
	below = stats_beta_quantile(tail, worth * p + 0.5, worth * (1 - p) + 0.5);
	above = stats_beta_quantile(tail, worth * (1 - p) + 0.5, worth * p + 0.5);
	lower = tail_value(series, sorted, n, below, -1);
	*lo = fmin(*lo, sorted[0] >= 0 ? fmax(0, lower) : lower);
	*hi = fmax(*hi, tail_value(series, sorted, n, above, 1));
}

double stats_series_confidence(const struct stats_series *series)
{
	double z = stats_normal_quantile((1 + series->confidence) / 2) * sqrt(series->inflation);

	if (series->inflation <= 1)
		return series->confidence;
	return 1 - 2 * stats_normal_sf(fmin(z, LARGEST_Z));
}
