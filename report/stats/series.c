#include "report/stats/series.h"
#include "lib/mem.h"
#include "report/stats/blocks.h"
#include "report/stats/dist.h"
#include "report/stats/stats.h"
#include <math.h>
#include <stdlib.h>

/* Beyond this z, a confidence can hardly be told from 1. */
#define LARGEST_Z 7.0

/* Adds each value's midrank, less the mean rank, to its batch. Returns the sum of their squares. */
static double sum_batches(const double *values, size_t n, double *sums, size_t n_batches)
{
	mem_auto struct stats_blocked *sorted = mem_resize(NULL, n, sizeof *sorted);
	double squares = 0;

	for (size_t i = 0; i < n; i++)
		sorted[i] = (struct stats_blocked){values[i], i * n_batches / n};
	stats_blocked_sort(sorted, n);
	for (size_t i = 0; i < n;) {
		size_t end = i + 1;
		double rank;

		while (end < n && sorted[end].value <= sorted[i].value)
			end++;
		rank = ((double)(i + end) - (double)n) / 2;
		for (; i < end; i++) {
			sums[sorted[i].block] += rank;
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

/* The share of the distribution that lies beyond a limit: this quantile of a beta distribution. */
struct beyond {
	double p, a, b;
};

/* Returns how many of n values the share stands for, rounded down. */
static size_t count_beyond(const struct beyond *share, size_t n)
{
	size_t lo = 0, hi = n - 1;

	while (lo < hi) {
		size_t middle = hi - (hi - lo) / 2;

		if (stats_beta_cdf((double)middle / (double)n, share->a, share->b) < share->p)
			lo = middle;
		else
			hi = middle - 1;
	}
	return lo;
}

/* The value beyond which the share lies: above it if direction is 1, below it if that is -1. */
static double tail_value(const struct stats_series *series, const double *sorted, size_t n,
			 const struct beyond *beyond, ptrdiff_t direction)
{
	const double *last = direction > 0 ? &sorted[n - 1] : &sorted[0];
	ptrdiff_t n_beyond = (ptrdiff_t)count_beyond(beyond, n), n_quarter = (ptrdiff_t)(n / 4);
	double share_of_last = 1 / ((double)n + 1), share, scale = 0;

	if (n_beyond || !series->is_dependent)
		return last[-direction * n_beyond];
	share = stats_beta_quantile(beyond->p, beyond->a, beyond->b);
	if (share >= share_of_last)
		return *last;
	for (ptrdiff_t i = 0; i < n_quarter; i++)
		scale += (last[-direction * i] - last[-direction * n_quarter]) / (double)n_quarter;
	return *last + scale * log(share_of_last / share);
}

void stats_series_widen(const struct stats_series *series, const double *sorted, size_t n, double p,
			double *lo, double *hi)
{
	double worth = (double)n / series->inflation, tail = (1 - series->confidence) / 2;
	const struct beyond below = {tail, worth * p + 0.5, worth * (1 - p) + 0.5};
	const struct beyond above = {tail, below.b, below.a};
	double lower;

	if (series->inflation <= 1)
		return;
	lower = tail_value(series, sorted, n, &below, -1);
	*lo = fmin(*lo, sorted[0] >= 0 ? fmax(0, lower) : lower);
	*hi = fmax(*hi, tail_value(series, sorted, n, &above, 1));
}

double stats_series_confidence(const struct stats_series *series)
{
	double z = stats_normal_quantile((1 + series->confidence) / 2) * sqrt(series->inflation);

	if (series->inflation <= 1)
		return series->confidence;
	return 1 - 2 * stats_normal_sf(fmin(z, LARGEST_Z));
}
