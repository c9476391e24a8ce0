#include "report/stats/blocks.h"
#include "lib/mem.h"
#include "lib/vec.h"
#include "report/stats/dist.h"
#include "report/stats/stats.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Halvings of the range of all differences: a range of ten minutes ends below a nanosecond. */
enum { BISECTIONS = 40 };

#define LEAST_RANK_VARIANCE (1.0 / 6)

/* Differences between values that are closer than this may be rounding errors. */
#define ROUNDING 1e-10

struct block {
	double n_x, n_y;     /* values */
	double own_x, own_y; /* sums of their ranks within their own sample */
	double sum_x, sum_y; /* of their ranks among all, or of the values themselves */
	double difference;   /* between the means of these */
	double below;	     /* shuffled: values of x that have been passed */
	double u;	     /* shuffled: pairs in which y is longer, and half of the equal ones */
};

/* The statistic is a step function of the shift. It has this value at least between from and to. */
struct step {
	double statistic, from, to;
};

struct test {
	enum stats_design design;
	const struct stats_blocked_sample *x, *y;
	struct block *blocks;
	size_t n_blocks;
	VEC(struct step) steps; /* that are known */
};

/* Returns where the tie ends that begins with value i. */
static size_t end_of_tie(const struct stats_blocked_sample *sample, size_t i)
{
	size_t end = i + 1;

	while (end < sample->n && sample->sorted[end].value <= sample->sorted[i].value)
		end++;
	return end;
}

/* Fills in what no shift changes. */
static void count_values(const struct test *test)
{
	for (size_t i = 0, end; i < test->x->n; i = end) {
		end = end_of_tie(test->x, i);
		for (size_t k = i; k < end; k++) {
			test->blocks[test->x->sorted[k].block].n_x++;
			test->blocks[test->x->sorted[k].block].own_x += (double)(i + end + 1) / 2;
		}
	}
	for (size_t i = 0, end; i < test->y->n; i = end) {
		end = end_of_tie(test->y, i);
		for (size_t k = i; k < end; k++) {
			test->blocks[test->y->sorted[k].block].n_y++;
			test->blocks[test->y->sorted[k].block].own_y += (double)(i + end + 1) / 2;
		}
	}
}

/* Ranks x and y - shift together: a value's rank in its own sample grows by 1 for each smaller
 * value of the other, and by 1/2 for each equal one. Sets the range of shifts with the same ranks.
 */
static void rank_values(const struct test *test, double shift, struct step *ret)
{
	const struct stats_blocked *x = test->x->sorted, *y = test->y->sorted;
	const struct stats_blocked *end_x = x + test->x->n, *end_y = y + test->y->n;
	struct block *blocks = test->blocks;
	double n_x = 0, n_y = 0; /* values that have been passed */
	double last_x = -INFINITY, to_last = INFINITY, to_next = INFINITY;

	for (size_t i = 0; i < test->n_blocks; i++) {
		blocks[i].sum_x = blocks[i].own_x;
		blocks[i].sum_y = blocks[i].own_y;
	}
	while (y < end_y) {
		double value = y->value - shift, next_x;
		const struct stats_blocked *tie_x, *tie_y;

		for (; x < end_x && x->value < value; x++, n_x++) {
			blocks[x->block].sum_x += n_y;
			last_x = x->value;
		}
		next_x = x < end_x ? x->value : INFINITY;
		to_last = to_last < value - last_x ? to_last : value - last_x;
		to_next = to_next < next_x - value ? to_next : next_x - value;
		if (next_x > value) {
			blocks[y++->block].sum_y += n_x;
			n_y++;
			continue;
		}
		for (tie_x = x; tie_x < end_x && tie_x->value <= value;)
			tie_x++;
		for (tie_y = y; tie_y < end_y && tie_y->value - shift <= value;)
			tie_y++;
		for (const struct stats_blocked *tied = x; tied < tie_x; tied++)
			blocks[tied->block].sum_x += n_y + (double)(tie_y - y) / 2;
		for (; y < tie_y; y++, n_y++)
			blocks[y->block].sum_y += n_x + (double)(tie_x - x) / 2;
		n_x += (double)(tie_x - x);
		x = tie_x;
	}
	for (; x < end_x; x++)
		blocks[x->block].sum_x += n_y;
	ret->from = fmin(shift, shift - to_next + ROUNDING);
	ret->to = fmax(shift, shift + to_last - ROUNDING);
	if (!(fmin(to_next, to_last) > ROUNDING))
		ret->from = ret->to = shift;
}

/* Counts the pairs of each block. A y counts the x below it twice by half, and equal ones once. */
static void count_pairs(const struct test *test, double shift)
{
	const struct stats_blocked *x = test->x->sorted, *y = test->y->sorted;
	struct block *blocks = test->blocks;

	for (size_t i = 0; i < test->n_blocks; i++)
		blocks[i].below = blocks[i].u = 0;
	for (size_t i = 0, k = 0, end; k < test->y->n; k = end) {
		double value = y[k].value - shift;

		end = end_of_tie(test->y, k);
		for (; i < test->x->n && x[i].value < value; i++)
			blocks[x[i].block].below++;
		for (size_t j = k; j < end; j++)
			blocks[y[j].block].u += blocks[y[j].block].below / 2;
		for (; i < test->x->n && x[i].value <= value; i++)
			blocks[x[i].block].below++;
		for (size_t j = k; j < end; j++)
			blocks[y[j].block].u += blocks[y[j].block].below / 2;
	}
}

/* Returns the mean of the blocks' differences. */
static double mean_difference(struct block *blocks, size_t n, double *ret_variance)
{
	double sum = 0, squares = 0, mean;

	for (struct block *block = blocks; block < blocks + n; block++) {
		block->difference = block->sum_y / block->n_y - block->sum_x / block->n_x;
		sum += block->difference;
	}
	mean = sum / (double)n;
	for (size_t i = 0; i < n; i++)
		squares += (blocks[i].difference - mean) * (blocks[i].difference - mean);
	*ret_variance = squares / (double)(n - 1);
	return mean;
}

static struct step step_at(const struct test *test, double shift)
{
	struct step step = {.from = shift, .to = shift};
	double sum = 0, variance = 0;

	if (test->design == STATS_IN_TURNS) {
		double mean;

		rank_values(test, shift, &step);
		mean = mean_difference(test->blocks, test->n_blocks, &variance);
		step.statistic =
			mean / sqrt(fmax(variance, LEAST_RANK_VARIANCE) / (double)test->n_blocks);
		return step;
	}
	count_pairs(test, shift);
	for (size_t i = 0; i < test->n_blocks; i++) {
		const struct block *block = &test->blocks[i];
		double pairs = block->n_x * block->n_y, weight = 1 / (block->n_x + block->n_y + 1);

		sum += weight * (block->u - pairs / 2);
		variance += weight * pairs / 12;
	}
	step.statistic = sum / sqrt(variance);
	return step;
}

/* Ranking is what takes the time, and bisections come back to the same steps again and again. */
static double statistic_at(struct test *test, double shift)
{
	vec_for (step, &test->steps)
		if (shift >= step->from && shift <= step->to)
			return step->statistic;
	vec_push(&test->steps, step_at(test, shift));
	return test->steps.v[test->steps.n - 1].statistic;
}

/* Returns the shift between from and to at which the statistic falls below level. */
static double find_crossing(struct test *test, double level, double from, double to)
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

static void find_shift(struct test *test, double critical, struct stats_blocks *ret)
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

static void decide(struct test *test, double confidence, struct stats_blocks *ret)
{
	double df = (double)test->n_blocks - 1, below = (1 + confidence) / 2;

	if (test->design == STATS_IN_TURNS) {
		ret->p = 2 * stats_student_sf(fabs(ret->statistic), df);
		if (confidence > 0)
			find_shift(test, stats_student_quantile(below, df), ret);
	} else {
		ret->p = 2 * stats_normal_sf(fabs(ret->statistic));
		if (confidence > 0)
			find_shift(test, stats_normal_quantile(below), ret);
	}
}

void stats_blocks(enum stats_design design, const struct stats_blocked_sample *x,
		  const struct stats_blocked_sample *y, size_t n_blocks, double confidence,
		  struct stats_blocks *ret)
{
	mem_auto struct block *blocks = mem_alloc(n_blocks * sizeof *blocks);
	struct test test = {design, x, y, blocks, n_blocks, {0}};

	count_values(&test);
	*ret = (struct stats_blocks){statistic_at(&test, 0), NAN, NAN, NAN, NAN};
	if (!are_all_equal(x, y))
		decide(&test, confidence, ret);
	vec_done(&test.steps);
}

/* Merges the ascending runs before and from half. work has room for the first. */
static void merge_runs(struct stats_blocked *v, size_t half, size_t n, struct stats_blocked *work)
{
	size_t i = 0, k = half, to = 0;

	memcpy(work, v, half * sizeof *v);
	while (i < half && k < n)
		v[to++] = v[k].value < work[i].value ? v[k++] : work[i++];
	memcpy(v + to, work + i, (half - i) * sizeof *v);
}

static void sort_with(struct stats_blocked *v, size_t n, struct stats_blocked *work)
{
	if (n > STATS_SHORT_SORT) {
		sort_with(v, n / 2, work);
		sort_with(v + n / 2, n - n / 2, work);
		if (v[n / 2].value < v[n / 2 - 1].value)
			merge_runs(v, n / 2, n, work);
		return;
	}
	for (size_t i = 1; i < n; i++) {
		struct stats_blocked value = v[i];
		size_t to = i;

		for (; to && value.value < v[to - 1].value; to--)
			v[to] = v[to - 1];
		v[to] = value;
	}
}

void stats_blocked_sort(struct stats_blocked *values, size_t n)
{
	mem_auto struct stats_blocked *work = mem_resize(NULL, n / 2 + 1, sizeof *work);

	stats_presort(values, n, sizeof *values);
	sort_with(values, n, work);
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
	stats_blocked_sort(all.v, all.n);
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
