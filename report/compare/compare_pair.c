#include "report/compare/compare.h"
#include "report/compare/compare_units.h"
#include "report/model/clocks.h"
#include "report/model/study_sizes.h"
#include "report/stats/blocks.h"
#include <math.h>

/* Values for the tests that take them as independent. Censored values are INFINITY. */
struct sample {
	size_t n, n_censored;
	group_values sorted, lower, upper; /* the values, and the ends of their intervals */
	VEC(struct stats_time) times;	   /* of a censored value: for how long it was watched */
	double longest_s, limit_s;	   /* longest observed time, shortest censored one */
};

/* All trials of a group, whatever its comparisons count. */
struct group_sample {
	size_t place; /* index into the grouping's groups */
	struct sample trials;
	group_values positions; /* in the schedule, ascending */
	size_t drill;		/* SIZE_MAX: the trials are of several */
};

static void add_time(group_values *to, const struct estimate_trial *trial, double time_s)
{
	vec_push(to, trial->censored ? INFINITY : time_s);
}

static void sample_init(struct sample *s, const group_trials *values)
{
	*s = (struct sample){.n = values->n, .longest_s = -INFINITY, .limit_s = INFINITY};
	vec_for (t, values) {
		add_time(&s->sorted, t, t->value);
		add_time(&s->lower, t, t->lo);
		add_time(&s->upper, t, t->hi);
		vec_push(&s->times, (struct stats_time){t->value, t->censored});
		if (t->censored)
			s->limit_s = fmin(s->limit_s, t->value);
		else
			s->longest_s = fmax(s->longest_s, t->value);
		s->n_censored += t->censored;
	}
	stats_order(s->sorted.v, s->n);
	stats_order(s->lower.v, s->n);
	stats_order(s->upper.v, s->n);
}

static void sample_done(struct sample *s)
{
	vec_done(&s->sorted);
	vec_done(&s->lower);
	vec_done(&s->upper);
	vec_done(&s->times);
}

static void group_sample_init(struct group_sample *s, const struct comparisons *c, size_t place,
			      enum metric metric)
{
	const struct model_trial *trials = c->model->trials.v;
	vec_auto group_trials values = {0};
	size_t first_study;

	*s = (struct group_sample){.place = place, .drill = SIZE_MAX};
	group_collect(c->model, &c->grouping->groups.v[place], metric, &values);
	sample_init(&s->trials, &values);
	vec_for (t, &values)
		vec_push(&s->positions, (double)trials[t->place].position);
	stats_order(s->positions.v, s->positions.n);
	if (!values.n)
		return;
	first_study = trials[values.v[0].place].study;
	if (first_study == trials[values.v[values.n - 1].place].study)
		s->drill = compare_first_study_of_drill(c->model, first_study);
}

static struct stats_mann_whitney mann_whitney(const group_values *a, const group_values *b)
{
	struct stats_mann_whitney ranks;

	stats_mann_whitney(&(struct stats_sample){a->v, a->n}, &(struct stats_sample){b->v, b->n},
			   &ranks);
	return ranks;
}

static struct stats_shift shift_of(const group_values *a, const group_values *b, double confidence)
{
	struct stats_shift shift;

	stats_shift(&(struct stats_sample){a->v, a->n}, &(struct stats_sample){b->v, b->n},
		    confidence, &shift);
	return shift;
}

static double median_difference(const group_values *a, const group_values *b)
{
	return stats_median_difference(&(struct stats_sample){a->v, a->n},
				       &(struct stats_sample){b->v, b->n});
}

static struct stats_test logrank(const struct sample *a, const struct sample *b)
{
	struct stats_times times[] = {{a->times.v, a->n}, {b->times.v, b->n}};
	struct stats_test test;

	stats_logrank(times, 2, &test);
	return test;
}

/* Censored trials rank above all others only if each was watched for longer than any other trial
 * took. If no trial ended, there is nothing to rank. */
static bool can_rank(const struct sample *a, const struct sample *b)
{
	double longest_s = fmax(a->longest_s, b->longest_s);

	return isfinite(longest_s) && longest_s <= fmin(a->limit_s, b->limit_s);
}

/* How long a value is known to have taken at least. */
static double shortest_s(const struct sample *s)
{
	return fmin(s->lower.v[0], s->limit_s);
}

static double range_s(const struct sample *s)
{
	return s->longest_s - s->sorted.v[0];
}

static bool is_time_of_election(enum metric metric)
{
	return metric == METRIC_USABLE || metric == METRIC_LASTING || metric == METRIC_REELECTION;
}

/* Trials in a row are often apart from the next ones by chance. In the published study, that holds
 * for three elections in 15 % of the cases, and for ten rejoins still in 4 %. So the gap must be
 * large, except between many elections. */
static bool is_apart(const struct sample *shorter, const struct sample *longer, enum metric metric)
{
	size_t n = shorter->n < longer->n ? shorter->n : longer->n;
	double most_s, gap_s;

	if (n < 2)
		return false;
	most_s = shorter->upper.v[shorter->n - 1];
	gap_s = shortest_s(longer) - most_s;
	if (gap_s <= 0)
		return false;
	if (shortest_s(longer) > COMPARE_APART_RATIO * most_s)
		return true;
	if (n < COMPARE_APART_NEEDS)
		return false;
	return is_time_of_election(metric) || gap_s > fmax(range_s(shorter), range_s(longer));
}

/* Fills in what describes the values without regard to how they were collected. */
static void describe_values(const struct sample *a, const struct sample *b,
			    const struct comparison *comparison, struct compare_values *ret)
{
	struct stats_mann_whitney ranks = mann_whitney(&a->sorted, &b->sorted);

	*ret = (struct compare_values){.n_a = a->n,
				       .n_b = b->n,
				       .shift_s = NAN,
				       .bound_lo_s = NAN,
				       .bound_hi_s = NAN,
				       .superiority = ranks.superiority,
				       .statistic = ranks.u,
				       .excess = NAN};
	if (comparison->censored) {
		struct stats_test test = logrank(a, b);

		ret->statistic = test.statistic;
		ret->excess = test.excess;
		ret->superiority = can_rank(a, b) ? ranks.superiority : NAN;
		return;
	}
	ret->shift_s = median_difference(&a->sorted, &b->sorted);
	ret->bound_lo_s = median_difference(&a->upper, &b->lower);
	ret->bound_hi_s = median_difference(&a->lower, &b->upper);
}

static void test_independent(const struct sample *a, const struct sample *b, bool censored,
			     struct compare_pair *pair)
{
	if (censored) {
		struct stats_test test = logrank(a, b);

		pair->test = COMPARE_LOG_RANK;
		pair->statistic = test.statistic;
		pair->p = test.p;
	} else {
		struct stats_mann_whitney ranks = mann_whitney(&a->sorted, &b->sorted);

		pair->test = COMPARE_MANN_WHITNEY;
		pair->statistic = ranks.u;
		pair->p = ranks.p;
		pair->exact = ranks.exact;
	}
}

typedef VEC(struct stats_blocked) blocked_values;

/* Nobody knows the order of the values beyond the shortest limit, so they count as equal. */
static struct stats_blocked_sample sort_side(const struct compare_side *side, double limit_s,
					     blocked_values *ret)
{
	for (size_t i = 0; i < side->values.n; i++) {
		const struct estimate_trial *t = &side->values.v[i];
		bool is_beyond = t->censored || t->value > limit_s;

		vec_push(ret, (struct stats_blocked){is_beyond ? INFINITY : t->value,
						     side->blocks.v[i]});
	}
	stats_blocked_sort(ret->v, ret->n);
	return (struct stats_blocked_sample){ret->v, ret->n};
}

static double shortest_limit_s(const struct compare_side *sides, size_t n)
{
	double limit_s = INFINITY;

	for (size_t i = 0; i < n; i++)
		vec_for (value, &sides[i].values)
			if (value->censored)
				limit_s = fmin(limit_s, value->value);
	return limit_s;
}

/* confidence is that of stats_blocks. */
static struct stats_blocks compare_blocks(const struct compare_layout *layout, double confidence)
{
	double limit_s = fmin(shortest_limit_s(&layout->a, 1), shortest_limit_s(&layout->b, 1));
	vec_auto blocked_values of_a = {0}, of_b = {0};
	struct stats_blocked_sample a = sort_side(&layout->a, limit_s, &of_a);
	struct stats_blocked_sample b = sort_side(&layout->b, limit_s, &of_b);
	struct stats_blocks result;

	stats_blocks(layout->is_in_rounds ? STATS_IN_TURNS : STATS_SHUFFLED, &a, &b,
		     layout->n_blocks, confidence, &result);
	return result;
}

static void test_blocks(const struct compare_layout *layout, struct compare_pair *pair)
{
	bool in_turns = layout->is_in_rounds;
	struct stats_blocks result;

	pair->test = in_turns ? COMPARE_PAIRED_T : COMPARE_VAN_ELTEREN;
	if (in_turns && layout->n_blocks < COMPARE_UNITS_NEEDED)
		return;
	result = compare_blocks(layout, 0);
	pair->statistic = result.statistic;
	pair->p = result.p;
}

static const struct estimate *estimate_of(const group_trials *values)
{
	struct estimate *estimate = keep_alloc(sizeof *estimate);

	estimate_make(values->v, values->n, estimate);
	return estimate;
}

static void test_samples(const struct compare_layout *layout, const struct sample *a,
			 const struct sample *b, const struct comparison *comparison,
			 struct compare_pair *pair)
{
	pair->n_ended = a->n + b->n - a->n_censored - b->n_censored;
	pair->excess = pair->values.excess;
	if (layout->is_in_rounds || layout->n_blocks > 1)
		test_blocks(layout, pair);
	else
		test_independent(a, b, comparison->censored, pair);
}

/* Tests the values that count. If these are not simply all trials, describes them too. */
static void test_layout(const struct compare_layout *layout, const struct sample *trials_a,
			const struct sample *trials_b, const struct comparison *comparison,
			struct compare_pair *pair)
{
	bool are_trials = !layout->is_over_rounds && layout->unit != COMPARE_DRILL;
	struct sample a, b;

	if (are_trials && layout->a.values.n == trials_a->n && layout->b.values.n == trials_b->n) {
		pair->values = pair->trials;
		test_samples(layout, trials_a, trials_b, comparison, pair);
		return;
	}
	sample_init(&a, &layout->a.values);
	sample_init(&b, &layout->b.values);
	describe_values(&a, &b, comparison, &pair->values);
	if (!are_trials) {
		pair->of_a = estimate_of(&layout->a.values);
		pair->of_b = estimate_of(&layout->b.values);
	}
	test_samples(layout, &a, &b, comparison, pair);
	sample_done(&a);
	sample_done(&b);
}

/* Drills in a fixed order must differ from the drill before and from the one after. */
static void test_staggered(const struct compare_layout *layout, const struct model *model,
			   struct compare_pair *pair)
{
	struct compare_layout staggered;
	struct stats_blocks result;

	if (isnan(pair->p) || !compare_layout_stagger(layout, model, &staggered))
		return;
	result = compare_blocks(&staggered, 0);
	pair->p = result.statistic * pair->statistic > 0 ? fmax(pair->p, result.p) : 1;
	compare_layout_done(&staggered);
}

static struct compare_pair pair_of(const struct comparisons *c, const struct comparison *comparison,
				   const struct group_sample *a, const struct group_sample *b)
{
	const struct group *groups = c->grouping->groups.v;
	struct compare_pair pair = {.a = a->place,
				    .b = b->place,
				    .of_a = &groups[a->place].estimates[comparison->metric],
				    .of_b = &groups[b->place].estimates[comparison->metric],
				    .shift_s = NAN,
				    .shift_lo_s = NAN,
				    .shift_hi_s = NAN,
				    .statistic = NAN,
				    .excess = NAN,
				    .p = NAN,
				    .p_holm = NAN,
				    .after = NAN};
	struct model_clocks clocks = {0};
	struct compare_layout layout;

	compare_layout_init(&layout, c->model, &groups[a->place], &groups[b->place],
			    comparison->metric);
	pair.unit = layout.unit;
	pair.is_over_rounds = layout.is_over_rounds;
	pair.n_rounds = layout.n_drill_rounds;
	pair.is_over_time = c->is_over_time;
	pair.n_a = layout.a.n_units;
	pair.n_b = layout.b.n_units;
	describe_values(&a->trials, &b->trials, comparison, &pair.trials);
	test_layout(&layout, &a->trials, &b->trials, comparison, &pair);
	if (layout.unit == COMPARE_DRILL && layout.is_in_rounds)
		test_staggered(&layout, c->model, &pair);
	compare_layout_done(&layout);

	vec_for (trial, &groups[a->place].trials)
		clocks_add(&clocks, c->model, &c->model->trials.v[*trial], comparison->metric);
	vec_for (trial, &groups[b->place].trials)
		clocks_add(&clocks, c->model, &c->model->trials.v[*trial], comparison->metric);
	pair.clock_conflict = clocks_conflict(clocks);
	pair.has_mixed_roles = study_sizes_mix_roles(c->model, comparison->metric);
	if (!pair.clock_conflict && !pair.has_mixed_roles)
		pair.apart = is_apart(&a->trials, &b->trials, comparison->metric) -
			     is_apart(&b->trials, &a->trials, comparison->metric);
	if (a->drill == b->drill && a->drill != SIZE_MAX)
		pair.after = mann_whitney(&a->positions, &b->positions).superiority;
	return pair;
}

static void add_pairs(const struct comparisons *c, struct comparison *comparison)
{
	size_t n = comparison->groups.n;
	mem_auto struct group_sample *all = mem_alloc(n * sizeof *all);

	for (size_t i = 0; i < n; i++)
		group_sample_init(&all[i], c, comparison->groups.v[i].place, comparison->metric);
	for (size_t i = 0; i < n; i++)
		for (size_t k = i + 1; k < n; k++)
			keep_push(&comparison->pairs, pair_of(c, comparison, &all[i], &all[k]));
	for (size_t i = 0; i < n; i++) {
		sample_done(&all[i].trials);
		vec_done(&all[i].positions);
	}
}

/* All groups at once must count the largest unit that the first needs with any other. */
static void choose_unit(const struct comparisons *c, struct comparison *comparison)
{
	const struct group *groups = c->grouping->groups.v;

	vec_for (pair, &comparison->pairs) {
		if (pair->a != comparison->groups.v[0].place)
			break;
		if (pair->unit > comparison->unit)
			comparison->unit = pair->unit;
		comparison->is_over_rounds |= pair->is_over_rounds;
	}
	for (size_t i = 1; !comparison->pairs.n && i < comparison->groups.n; i++) {
		struct compare_layout layout;

		compare_layout_init(&layout, c->model, &groups[comparison->groups.v[0].place],
				    &groups[comparison->groups.v[i].place], comparison->metric);
		if (layout.unit > comparison->unit)
			comparison->unit = layout.unit;
		comparison->is_over_rounds |= layout.is_over_rounds;
		compare_layout_done(&layout);
	}
}

static void test_all_at_once(const struct comparisons *c, struct comparison *comparison)
{
	size_t n = comparison->groups.n;
	mem_auto struct sample *all = mem_alloc(n * sizeof *all);
	mem_auto struct stats_times *times = mem_alloc(n * sizeof *times);
	mem_auto struct stats_sample *sorted = mem_alloc(n * sizeof *sorted);
	vec_auto group_trials values = {0};
	struct stats_test test = {0};

	for (size_t i = 0; i < n; i++) {
		compare_collect(c->model, &c->grouping->groups.v[comparison->groups.v[i].place],
				comparison->metric, comparison->unit, &values);
		sample_init(&all[i], &values);
		times[i] = (struct stats_times){all[i].times.v, all[i].n};
		sorted[i] = (struct stats_sample){all[i].sorted.v, all[i].n};
	}
	if (comparison->censored) {
		comparison->test = compare_test_names[COMPARE_LOG_RANK];
		stats_logrank(times, n, &test);
	} else {
		comparison->test = "Kruskal-Wallis";
		stats_kruskal(sorted, n, &test);
	}
	comparison->statistic = test.statistic;
	comparison->p = test.p;
	comparison->df = test.df;
	for (size_t i = 0; i < n; i++)
		sample_done(&all[i]);
}

static bool has_three_in_turns(const struct comparison *comparison)
{
	vec_for (pair, &comparison->pairs)
		if (pair->test != COMPARE_PAIRED_T || isnan(pair->p))
			return false;
	return comparison->groups.n == 3;
}

/* Tests three groups at once, if they have enough rounds in common. That protects their pairs. */
static void test_three_in_turns(const struct comparisons *c, struct comparison *comparison)
{
	const struct group *groups[3];
	struct compare_side sides[3];
	blocked_values values[3] = {0};
	struct stats_blocked_sample samples[3];
	struct stats_blocks result;
	size_t n_rounds;

	for (size_t i = 0; i < 3; i++)
		groups[i] = &c->grouping->groups.v[comparison->groups.v[i].place];
	n_rounds =
		compare_common_turns(c->model, groups, comparison->metric, comparison->unit, sides);
	for (size_t i = 0; i < 3; i++)
		samples[i] = sort_side(&sides[i], shortest_limit_s(sides, 3), &values[i]);
	if (n_rounds >= COMPARE_UNITS_NEEDED) {
		stats_blocks_all(samples, 3, n_rounds, &result);
		comparison->is_protected = true;
		comparison->test = "F of ranks by round";
		comparison->statistic = result.statistic;
		comparison->p = result.p;
		comparison->df = 2;
	}
	for (size_t i = 0; i < 3; i++) {
		vec_done(&values[i]);
		compare_side_done(&sides[i]);
	}
}

void compare_pairs_test(const struct comparisons *c, struct comparison *comparison)
{
	const struct compare_pair *pair;

	if (comparison->groups.n <= COMPARE_MAX_GROUPS)
		add_pairs(c, comparison);
	choose_unit(c, comparison);
	if (has_three_in_turns(comparison))
		test_three_in_turns(c, comparison);
	if (comparison->is_protected)
		return;
	if (comparison->pairs.n != 1) {
		test_all_at_once(c, comparison);
		return;
	}
	pair = &comparison->pairs.v[0];
	comparison->test = compare_test_names[pair->test];
	comparison->statistic = pair->statistic;
	comparison->p = pair->p;
	comparison->df = pair->test == COMPARE_LOG_RANK && !isnan(pair->p) ? 1 : 0;
}

static struct stats_shift shift_of_layout(const struct compare_layout *layout,
					  const struct compare_pair *pair)
{
	struct stats_shift shift;
	struct sample a, b;

	if (pair->test != COMPARE_MANN_WHITNEY) {
		struct stats_blocks result = compare_blocks(layout, 1 - pair->level);

		return (struct stats_shift){
			.shift = result.shift, .lo = result.lo, .hi = result.hi};
	}
	sample_init(&a, &layout->a.values);
	sample_init(&b, &layout->b.values);
	shift = shift_of(&a.sorted, &b.sorted, 1 - pair->level);
	sample_done(&a);
	sample_done(&b);
	return shift;
}

void compare_pair_estimate(const struct comparisons *c, const struct comparison *comparison,
			   struct compare_pair *pair)
{
	const struct group *groups = c->grouping->groups.v;
	bool is_decided = pair->verdict == COMPARE_SHOWN || pair->verdict == COMPARE_NOT_SHOWN;
	struct compare_layout layout;
	struct stats_shift shift;

	pair->shift_s = pair->values.shift_s;
	if (!is_decided || pair->test == COMPARE_LOG_RANK)
		return;
	/* The level is known only after all pairs were tested, and their samples are not kept. */
	compare_layout_init(&layout, c->model, &groups[pair->a], &groups[pair->b],
			    comparison->metric);
	shift = shift_of_layout(&layout, pair);
	compare_layout_done(&layout);
	pair->shift_s = shift.shift;
	pair->shift_lo_s = shift.lo;
	pair->shift_hi_s = shift.hi;
}
