#include "report/stats/blocks.h"
#include "lib/mem.h"
#include "lib/vec.h"
#include "report/stats/dist.h"
#include "report/stats/stats.h"
#include <math.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

/* Halvings of the range of all differences: a range of ten minutes ends below a nanosecond. */
enum { BISECTIONS = 40 };

#define LEAST_RANK_VARIANCE (1.0 / 6)

struct block {
	double n_x, n_y;     /* values so far */
	double sum_x, sum_y; /* of their ranks, or of the values themselves */
	double u;	     /* pairs in which y is longer, and half of those that are equal */
};

struct test {
	enum stats_design design;
	const struct stats_blocked_sample *x, *y;
	struct block *blocks;
	size_t n_blocks;
};

/* Goes through the values of x and of y - shift in ascending order, one tie at a time. */
static void rank_values(const struct test *test, double shift)
{
	const struct stats_blocked *x = test->x->sorted, *y = test->y->sorted;
	struct block *blocks = test->blocks;
	size_t n_x = test->x->n, n_y = test->y->n;

	memset(blocks, 0, test->n_blocks * sizeof *blocks);
	for (size_t i = 0, k = 0; i < n_x || k < n_y;) {
		double of_x = i < n_x ? x[i].value : INFINITY;
		double of_y = k < n_y ? y[k].value - shift : INFINITY;
		double value = of_x < of_y ? of_x : of_y, rank;
		size_t end_x = i, end_y = k;

		while (end_x < n_x && x[end_x].value <= value)
			end_x++;
		while (end_y < n_y && y[end_y].value - shift <= value)
			end_y++;
		rank = (double)(i + k + end_x + end_y + 1) / 2;
		/* A y counts the x below it twice by half, and those of its tie once. */
		for (size_t j = k; j < end_y; j++)
			blocks[y[j].block].u += blocks[y[j].block].n_x / 2;
		for (; i < end_x; i++) {
			blocks[x[i].block].n_x++;
			blocks[x[i].block].sum_x += rank;
		}
		for (; k < end_y; k++) {
			blocks[y[k].block].u += blocks[y[k].block].n_x / 2;
			blocks[y[k].block].n_y++;
			blocks[y[k].block].sum_y += rank;
		}
	}
}

static double difference_of(const struct block *block)
{
	return block->sum_y / block->n_y - block->sum_x / block->n_x;
}

/* Returns the mean of the blocks' differences. */
static double mean_difference(const struct block *blocks, size_t n, double *ret_variance)
{
	double sum = 0, squares = 0, mean;

	for (size_t i = 0; i < n; i++)
		sum += difference_of(&blocks[i]);
	mean = sum / (double)n;
	for (size_t i = 0; i < n; i++)
		squares += (difference_of(&blocks[i]) - mean) * (difference_of(&blocks[i]) - mean);
	*ret_variance = squares / (double)(n - 1);
	return mean;
}

static double statistic_at(const struct test *test, double shift)
{
	double sum = 0, variance = 0;

	rank_values(test, shift);
	if (test->design == STATS_IN_TURNS) {
		double mean = mean_difference(test->blocks, test->n_blocks, &variance);

		return mean / sqrt(fmax(variance, LEAST_RANK_VARIANCE) / (double)test->n_blocks);
	}
	for (size_t i = 0; i < test->n_blocks; i++) {
		const struct block *block = &test->blocks[i];
		double pairs = block->n_x * block->n_y, weight = 1 / (block->n_x + block->n_y + 1);

		sum += weight * (block->u - pairs / 2);
		variance += weight * pairs / 12;
	}
	return sum / sqrt(variance);
}

/* Returns the shift between from and to at which the statistic falls below level. */
static double find_crossing(const struct test *test, double level, double from, double to)
{
	for (int i = 0; i < BISECTIONS; i++) {
		double middle = (from + to) / 2;

		if (statistic_at(test, middle) >= level)
			from = middle;
		else
			to = middle;
	}
	return (from + to) / 2;
}

static void find_shift(const struct test *test, double critical, struct stats_blocks *ret)
{
	const struct stats_blocked *x = test->x->sorted, *y = test->y->sorted;
	/* Beyond these shifts, the samples are apart. The margin keeps them from being tied. */
	const double margin = 1e-9, about_zero = 1e-9;
	double least = y[0].value - x[test->x->n - 1].value - margin;
	double most = y[test->y->n - 1].value - x[0].value + margin;

	if (!isfinite(least) || !isfinite(most))
		return;
	/* The statistic is a step function, so it may be 0 over a range. */
	ret->shift = (find_crossing(test, about_zero, least, most) +
		      find_crossing(test, -about_zero, least, most)) /
		     2;
	if (statistic_at(test, least) < critical || statistic_at(test, most) > -critical)
		return;
	/* The t of ranks need not fall everywhere. Searching on the side of 0 that the test has
	 * chosen keeps the interval in line with p. */
	if (ret->statistic >= critical)
		least = 0;
	else if (ret->statistic <= -critical)
		most = 0;
	ret->lo = find_crossing(test, critical, least, ret->shift);
	ret->hi = find_crossing(test, -critical, ret->shift, most);
	if (fabs(ret->statistic) < critical) {
		ret->lo = fmin(ret->lo, 0);
		ret->hi = fmax(ret->hi, 0);
	}
}

static bool are_all_equal(const struct stats_blocked_sample *x,
			  const struct stats_blocked_sample *y)
{
	return x->sorted[0].value >= y->sorted[y->n - 1].value &&
	       y->sorted[0].value >= x->sorted[x->n - 1].value;
}

void stats_blocks(enum stats_design design, const struct stats_blocked_sample *x,
		  const struct stats_blocked_sample *y, size_t n_blocks, double confidence,
		  struct stats_blocks *ret)
{
	mem_auto struct block *blocks = mem_alloc(n_blocks * sizeof *blocks);
	const struct test test = {design, x, y, blocks, n_blocks};
	double df = (double)n_blocks - 1, below = (1 + confidence) / 2;

	*ret = (struct stats_blocks){statistic_at(&test, 0), NAN, NAN, NAN, NAN};
	if (are_all_equal(x, y))
		return;
	if (design == STATS_IN_TURNS) {
		ret->p = 2 * stats_student_sf(fabs(ret->statistic), df);
		find_shift(&test, stats_student_quantile(below, df), ret);
	} else {
		ret->p = 2 * stats_normal_sf(fabs(ret->statistic));
		find_shift(&test, stats_normal_quantile(below), ret);
	}
}

/* Fills in the mean rank of each turn: that of sample i in block k is means[i * n_blocks + k]. */
static void rank_turns(const struct stats_blocked_sample *samples, size_t n, size_t n_blocks,
		       double *means)
{
	mem_auto double *counts = mem_alloc(n * n_blocks * sizeof *counts);
	vec_auto VEC(struct stats_blocked) all = {0}; /* their block is the turn */

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < samples[i].n; k++) {
			struct stats_blocked value = samples[i].sorted[k];

			value.block += i * n_blocks;
			counts[value.block]++;
			vec_push(&all, value);
		}
	vec_sort(&all, stats_by_value);
	for (size_t i = 0; i < all.n;) {
		size_t end = i + 1;
		double rank;

		while (end < all.n && all.v[end].value <= all.v[i].value)
			end++;
		rank = (double)(i + end + 1) / 2;
		for (; i < end; i++)
			means[all.v[i].block] += rank / counts[all.v[i].block];
	}
}

void stats_blocks_all(const struct stats_blocked_sample *samples, size_t n, size_t n_blocks,
		      struct stats_blocks *ret)
{
	mem_auto double *turns = mem_alloc(n * n_blocks * sizeof *turns);
	mem_auto double *of_sample = mem_alloc(n * sizeof *of_sample);
	mem_auto double *of_block = mem_alloc(n_blocks * sizeof *of_block);
	double df = (double)n - 1, df_error = df * ((double)n_blocks - 1);
	double mean = 0, between = 0, error = 0, f;

	rank_turns(samples, n, n_blocks, turns);
	for (size_t t = 0; t < n * n_blocks; t++) {
		of_sample[t / n_blocks] += turns[t] / (double)n_blocks;
		of_block[t % n_blocks] += turns[t] / (double)n;
		mean += turns[t] / (double)(n * n_blocks);
	}
	for (size_t t = 0; t < n * n_blocks; t++) {
		double effect = of_sample[t / n_blocks] - mean;
		double rest = turns[t] - of_block[t % n_blocks] - effect;

		between += effect * effect;
		error += rest * rest;
	}
	f = between / df / fmax(error / df_error, LEAST_RANK_VARIANCE / 2);
	*ret = (struct stats_blocks){f, stats_f_sf(f, df, df_error), NAN, NAN, NAN};
}

/* The variance that the mean of the values would have if they were independent. */
static double variance_of_mean(const struct stats_blocked_sample *sample)
{
	double n = (double)sample->n, mean = 0, squares = 0;

	for (size_t i = 0; i < sample->n; i++)
		mean += sample->sorted[i].value / n;
	for (size_t i = 0; i < sample->n; i++)
		squares += (sample->sorted[i].value - mean) * (sample->sorted[i].value - mean);
	return squares / (n - 1) / n;
}

void stats_blocks_means(const struct stats_blocked_sample *x, const struct stats_blocked_sample *y,
			size_t n_blocks, double confidence, struct stats_blocks *ret)
{
	mem_auto struct block *blocks = mem_alloc(n_blocks * sizeof *blocks);
	double variance, mean, half_width;

	for (size_t i = 0; i < x->n; i++) {
		blocks[x->sorted[i].block].n_x++;
		blocks[x->sorted[i].block].sum_x += x->sorted[i].value;
	}
	for (size_t i = 0; i < y->n; i++) {
		blocks[y->sorted[i].block].n_y++;
		blocks[y->sorted[i].block].sum_y += y->sorted[i].value;
	}
	mean = mean_difference(blocks, n_blocks, &variance);
	half_width = stats_student_quantile((1 + confidence) / 2, (double)n_blocks - 1) *
		     sqrt(variance / (double)n_blocks);
	/* Two or three differences can be nearly equal by luck. */
	half_width = fmax(half_width, stats_normal_quantile((1 + confidence) / 2) *
					      sqrt(variance_of_mean(x) + variance_of_mean(y)));
	*ret = (struct stats_blocks){NAN, NAN, mean, mean - half_width, mean + half_width};
}
