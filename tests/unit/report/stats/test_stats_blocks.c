#include "report/stats/blocks.h"
#include "report/stats/compare.h"
#include "report/stats/dist.h"
#include "report/stats/series.h"
#include "report/stats/stats.h"
#include "tests/unit/golden.h"
#include "tests/unit/unit.h"
#include <math.h>
#include <stdlib.h>

enum { N = 12 };

static void near(double got, double expected)
{
	golden_near("value", got, expected, 1e-7);
}

static struct stats_blocked_sample in_blocks(const double *values, size_t each,
					     struct stats_blocked *ret)
{
	for (size_t i = 0; i < N; i++)
		ret[i] = (struct stats_blocked){values[i], i / each};
	qsort(ret, N, sizeof *ret, stats_by_value);
	return (struct stats_blocked_sample){ret, N};
}

static struct stats_blocks test(enum stats_design design, const double *x, const double *y,
				size_t each)
{
	struct stats_blocked of_x[N], of_y[N];
	struct stats_blocked_sample a = in_blocks(x, each, of_x), b = in_blocks(y, each, of_y);
	struct stats_blocks result;

	stats_blocks(design, &a, &b, N / each, 0.95, &result);
	return result;
}

static const double slowing[N] = {1.1, 1.3, 2.0, 2.6, 3.2, 3.1, 4.4, 4.0, 5.3, 5.9, 6.1, 6.6};
static const double later[N] = {1.9, 1.5, 2.7, 3.0, 3.5, 4.2, 4.6, 5.1, 6.0, 5.8, 7.2, 6.8};

/* The figures are SciPy's. */
static void student(void **state)
{
	(void)state;
	near(stats_student_quantile(0.975, 1), 12.706204736);
	near(stats_student_quantile(0.975, 9), 2.262157163);
	near(stats_student_sf(2.262157163, 9), 0.025);
	near(stats_student_sf(0, 4), 0.5);
}

/* The machine slows down by much more than the set-ups differ. Pairs of turns see through that. */
static void turns(void **state)
{
	struct stats_blocks result = test(STATS_IN_TURNS, slowing, later, 2);
	struct stats_blocks turned = test(STATS_IN_TURNS, later, slowing, 2);

	(void)state;
	/* The mean ranks differ by 2, 2, 2.5, 2.5, 1 and 2. */
	near(result.statistic, 2 / sqrt(0.3 / 6));
	near(result.shift, 0.6); /* the median of the 144 differences */
	assert_true(result.lo > 0 && result.lo < result.shift && result.shift < result.hi);
	near(turned.p, result.p);
	near(turned.lo, -result.hi);
}

static void turns_without_a_shift(void **state)
{
	static const double same[N] = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1};
	double never[N];
	struct stats_blocks result;

	(void)state;
	assert_true(isnan(test(STATS_IN_TURNS, same, same, 2).p));
	for (size_t i = 0; i < N; i++)
		never[i] = INFINITY;
	result = test(STATS_IN_TURNS, slowing, never, 2);
	assert_true(result.statistic > 0 && result.p < 0.01);
	assert_true(isnan(result.shift) && isnan(result.lo));
}

static void shuffled_in_drills(void **state)
{
	struct stats_blocks result = test(STATS_SHUFFLED, slowing, later, 6);

	(void)state;
	/* y is longer in 24 and in 23 of 36 pairs. */
	near(result.statistic, (6.0 + 5) / 13 / sqrt(2 * 36.0 / 13 / 12));
	assert_true(result.lo < 0 && result.hi > result.shift);
}

/* The same 60 values, once mixed and once in the order of a machine that gets slower. */
static void series(void **state)
{
	double mixed[60], rising[60], lo = 22, hi = 38;
	struct stats_series found;

	(void)state;
	for (size_t i = 0; i < 60; i++) {
		mixed[i] = (double)(i * 37 % 60);
		rising[i] = (double)i;
	}
	found = stats_series(mixed, 60, 0.95);
	stats_series_widen(&found, rising, 60, 0.5, &lo, &hi);
	assert_false(found.is_dependent);
	near(stats_series_confidence(&found), 0.95);
	near(hi - lo, 16);

	found = stats_series(rising, 60, 0.95);
	stats_series_widen(&found, rising, 60, 0.5, &lo, &hi);
	assert_true(found.is_dependent && lo < 10 && hi > 50);
	assert_true(stats_series_confidence(&found) > 0.999);
	stats_series_widen(&found, rising, 60, 0.95, &lo, &hi);
	assert_true(hi > 59);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(student),
		cmocka_unit_test(turns),
		cmocka_unit_test(turns_without_a_shift),
		cmocka_unit_test(shuffled_in_drills),
		cmocka_unit_test(series),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
