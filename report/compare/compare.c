/* Compares the groups of each stratum, corrects the tests for their number, and gives verdicts. */
#include "report/compare/compare.h"
#include "report/compare/compare_pair.h"
#include "report/stats/dist.h"
#include <math.h>
#include <string.h>

const char *const compare_test_names[] = {"Mann-Whitney", "log-rank", "paired t of ranks",
					  "van Elteren"};

double compare_least_p(size_t n_a, size_t n_b)
{
	double least = 2;

	for (size_t i = 1; i <= n_a && least > 0; i++)
		least *= (double)i / (double)(n_b + i);
	return fmin(1, least);
}

size_t compare_fewest(size_t n_tested)
{
	size_t n = COMPARE_UNITS_NEEDED;

	while (compare_least_p(n, n) * (double)n_tested >= COMPARE_ALPHA)
		n++;
	return n;
}

static bool is_within_blocks(const struct compare_pair *pair)
{
	return pair->test == COMPARE_PAIRED_T || pair->test == COMPARE_VAN_ELTEREN;
}

int compare_longer(const struct compare_pair *pair)
{
	double superiority = pair->values.superiority;
	int by_rank = (superiority > 0.5) - (superiority < 0.5);
	int by_events = (pair->excess < 0) - (pair->excess > 0);

	if (pair->verdict != COMPARE_SHOWN)
		return 0;
	if (is_within_blocks(pair))
		by_rank = pair->statistic > 0 ? 1 : -1;
	else if (isnan(superiority))
		return 0;
	/* The curves cross, so the ranks and the log-rank test disagree. */
	if (!isnan(pair->excess) && by_rank != by_events)
		return 0;
	return by_rank;
}

/* least_p is the least possible p of the pair, corrected by Holm's method like p_holm. */
static enum compare_verdict verdict_of_pair(const struct compare_pair *pair, double least_p)
{
	bool is_few = pair->n_a < COMPARE_UNITS_NEEDED || pair->n_b < COMPARE_UNITS_NEEDED;

	/* No round of a rolling restart is whole. */
	if (!pair->n_a || !pair->n_b)
		return COMPARE_TOO_FEW;
	if (!pair->n_ended)
		return COMPARE_UNKNOWN;
	/* Too few turns are not tested, so a p that is missing does not mean equal values. */
	if (pair->unit >= COMPARE_TURN && is_few)
		return COMPARE_TOO_FEW;
	if (isnan(pair->p))
		return pair->test == COMPARE_LOG_RANK ? COMPARE_UNKNOWN : COMPARE_EQUAL;
	if (is_few || least_p >= COMPARE_ALPHA)
		return COMPARE_TOO_FEW;
	return pair->p_holm < COMPARE_ALPHA ? COMPARE_SHOWN : COMPARE_NOT_SHOWN;
}

/* The statistic grows with the root of the number of units. The last term is Guenther's correction
 * for a variance that is estimated (The American Statistician 35, 1981). */
static size_t needed_within_blocks(const struct compare_pair *pair, double alpha)
{
	double z_alpha = stats_normal_quantile(1 - alpha / 2);
	double ratio = (z_alpha + stats_normal_quantile(COMPARE_POWER)) / pair->statistic;
	double n =
		ceil((double)(pair->n_a + pair->n_b) / 2 * ratio * ratio + z_alpha * z_alpha / 2);

	return n <= 1e9 ? (size_t)n : 0; /* false for NAN and INFINITY */
}

/* Returns n_needed: at least as many units as can show a difference at all. */
static size_t units_needed(const struct compare_pair *pair, size_t n_pairs)
{
	double alpha = COMPARE_ALPHA / (double)n_pairs;
	size_t fewest = pair->unit == COMPARE_TURN ? COMPARE_UNITS_NEEDED : compare_fewest(n_pairs),
	       n;

	if (is_within_blocks(pair)) {
		n = needed_within_blocks(pair, alpha);
	} else if (pair->test == COMPARE_LOG_RANK) {
		double p_ended = (double)pair->n_ended / (double)(pair->n_a + pair->n_b);
		/* (O - E)^2 / V divided by O - E */
		double log_hazard_ratio = pair->statistic / pair->excess;

		n = stats_trials_needed_logrank(log_hazard_ratio, p_ended, alpha, COMPARE_POWER);
	} else {
		n = stats_trials_needed(pair->values.superiority, alpha, COMPARE_POWER);
	}
	return n && n < fewest ? fewest : n;
}

static double least_p_of(const struct compare_pair *pair)
{
	if (isnan(pair->p))
		return NAN;
	return pair->unit == COMPARE_TURN ? 0 : compare_least_p(pair->n_a, pair->n_b);
}

static void add_p(group_values *to, double value)
{
	vec_push(to, value);
}

/* Adds the p of all pairs of the metric, and the least that each could have. Returns how many pairs
 * were tested. */
static size_t collect_p(const struct comparisons *c, enum metric metric, group_values *ret_p,
			group_values *ret_least)
{
	size_t n = 0;

	vec_for (comparison, &c->all) {
		if (comparison->metric != metric)
			continue;
		vec_for (tested, &comparison->pairs) {
			add_p(ret_p, tested->p);
			add_p(ret_least, least_p_of(tested));
			n += !isnan(tested->p);
		}
		if (!comparison->pairs.n) { /* there are too many: only the groups are tested */
			add_p(ret_p, comparison->p);
			add_p(ret_least, NAN);
		}
	}
	return n;
}

/* Corrects the pairs of all comparisons of the metric together, because a report makes one sentence
 * of them. */
static void correct_pairs(struct comparisons *c, enum metric metric)
{
	vec_auto group_values p = {0}, least = {0};
	struct comparison *comparison;
	struct compare_pair *pair;
	size_t n = collect_p(c, metric, &p, &least), i = 0;

	if (!p.v || !least.v)
		return;
	stats_holm(p.v, p.n);
	stats_holm(least.v, least.n);
	vec_each (comparison, &c->all) {
		if (comparison->metric != metric)
			continue;
		comparison->n_tested = n;
		vec_each (pair, &comparison->pairs) {
			pair->p_holm = pair->p_of_all = p.v[i];
			pair->verdict = verdict_of_pair(pair, least.v[i]);
			/* The three pairs of a protected comparison need only one share. */
			pair->n_needed =
				units_needed(pair, comparison->is_protected ? (p.n + 2) / 3 : p.n);
			i++;
		}
		if (!comparison->pairs.n) {
			comparison->p_holm = p.v[i];
			i++;
		}
	}
}

/* What takes a share of the level: one pair, or a whole comparison if that is protected or has no
 * pairs. */
struct shared_test {
	struct comparison *comparison;
	struct compare_pair *pair; /* NULL: the whole comparison */
	size_t n_shares;
	double p;
};
typedef VEC(struct shared_test) shared_tests;

static bool is_decidable(const struct compare_pair *pair)
{
	return pair->verdict == COMPARE_SHOWN || pair->verdict == COMPARE_NOT_SHOWN;
}

/* A protected comparison hands on its share only once all its pairs show a difference. */
static double largest_p(const struct comparison *comparison)
{
	double p = comparison->p;

	vec_for (pair, &comparison->pairs)
		p = fmax(p, pair->p);
	return p;
}

static void list_tests(struct comparison *comparison, shared_tests *tests)
{
	struct compare_pair *pair;

	if (comparison->is_protected) {
		vec_push(tests, (struct shared_test){comparison, NULL, comparison->pairs.n,
						     largest_p(comparison)});
		return;
	}
	if (!comparison->pairs.n && !isnan(comparison->p))
		vec_push(tests, (struct shared_test){comparison, NULL, 1, comparison->p});
	vec_each (pair, &comparison->pairs)
		if (is_decidable(pair))
			vec_push(tests, (struct shared_test){comparison, pair, 1, pair->p});
}

static void set_p_of_all(struct compare_pair *pair, double p)
{
	pair->p_of_all = p;
	pair->verdict = p < COMPARE_ALPHA ? COMPARE_SHOWN : COMPARE_NOT_SHOWN;
}

/* share is the part of the level that the test has before any other hands on its own. */
static void correct_test(const struct shared_test *test, double corrected_p, double share)
{
	struct comparison *comparison = test->comparison;
	struct compare_pair *pair;

	if (test->pair)
		set_p_of_all(test->pair, fmax(test->pair->p_holm, corrected_p));
	else if (!comparison->is_protected)
		comparison->p_holm = fmax(comparison->p_holm, corrected_p);
	else
		vec_each (pair, &comparison->pairs)
			set_p_of_all(pair, fmin(corrected_p, fmax(comparison->p, pair->p) / share));
}

void compare_together(struct comparisons *all, size_t n, const double weights[N_METRICS])
{
	vec_auto shared_tests tests = {0};
	vec_auto group_values p = {0}, shares = {0};
	size_t n_shares_of[N_METRICS] = {0};
	struct comparison *comparison;
	double whole = 0;

	for (size_t i = 0; i < n; i++)
		vec_each (comparison, &all[i].all)
			list_tests(comparison, &tests);
	vec_for (test, &tests)
		n_shares_of[test->comparison->metric] += test->n_shares;
	vec_for (test, &tests) {
		enum metric metric = test->comparison->metric;
		double share =
			weights[metric] * (double)test->n_shares / (double)n_shares_of[metric];

		add_p(&p, test->p);
		add_p(&shares, share);
		whole += share;
	}
	stats_holm_weighted(p.v, shares.v, p.n);
	for (size_t i = 0; i < p.n; i++)
		correct_test(&tests.v[i], p.v[i], shares.v[i] / whole);
}

typedef VEC(struct compare_group *) group_list;

static void add_groups(group_list *to, struct comparison *comparisons, size_t n)
{
	struct compare_group *group;

	for (size_t i = 0; i < n; i++)
		vec_each (group, &comparisons[i].groups)
			vec_push(to, group);
}

/* A report makes one warning of all drifts. */
static void correct_drifts(struct comparisons *c)
{
	vec_auto group_list groups = {0};
	vec_auto group_values p = {0};

	add_groups(&groups, c->all.v, c->all.n);
	add_groups(&groups, c->alone.v, c->alone.n);
	for (size_t i = 0; i < groups.n; i++) {
		const struct compare_group *group = groups.v[i];

		add_p(&p, group->n < COMPARE_DRIFT_NEEDS ? NAN : group->trend.kendall_p);
	}
	if (!p.v)
		return;
	stats_holm(p.v, p.n);
	for (size_t i = 0; i < groups.n; i++)
		groups.v[i]->trend_p_holm = p.v[i];
}

/* The groups are copied, because their drifts are corrected anew. */
static struct comparison copy_comparison(const struct comparison *comparison)
{
	struct comparison copy = *comparison;

	memset(&copy.groups, 0, sizeof copy.groups);
	vec_for (group, &comparison->groups)
		keep_push(&copy.groups, *group);
	return copy;
}

struct comparisons compare_select(const struct comparisons *c, const bool *metrics)
{
	struct comparisons copy = *c;

	memset(&copy.all, 0, sizeof copy.all);
	memset(&copy.alone, 0, sizeof copy.alone);
	vec_for (comparison, &c->all)
		if (metrics[comparison->metric])
			keep_push(&copy.all, copy_comparison(comparison));
	vec_for (comparison, &c->alone)
		if (metrics[comparison->metric])
			keep_push(&copy.alone, copy_comparison(comparison));
	correct_drifts(&copy);
	return copy;
}

bool compare_has_interval(const struct compare_pair *pair)
{
	return isfinite(pair->shift_lo_s) &&
	       (pair->verdict != COMPARE_TOO_FEW || pair->unit == COMPARE_TURN);
}

bool compare_is_few(const struct comparisons *comparisons)
{
	vec_for (c, &comparisons->all)
		vec_for (group, &c->groups)
			if (group->n >= STATS_FEW)
				return false;
	return true;
}

bool compare_is_shown_of_all(const struct comparison *comparison)
{
	return !comparison->pairs.n && comparison->p_holm < COMPARE_ALPHA;
}

bool compare_is_too_few(const struct comparison *comparison)
{
	vec_for (pair, &comparison->pairs)
		if (pair->verdict != COMPARE_TOO_FEW || pair->apart)
			return false;
	return comparison->pairs.n > 1;
}

/* The trend is that of a drill. Between drills, other things change. */
static struct compare_group describe_group(const struct comparisons *c, enum metric metric,
					   size_t place)
{
	struct compare_group ret = {.place = place, .trend = {NAN, NAN, NAN}};
	vec_auto group_trials trials = {0};
	vec_auto group_values in_order = {0};
	bool is_one = true;

	group_collect(c->model, &c->grouping->groups.v[place], metric, &trials);
	vec_for (t, &trials) {
		ret.n_censored += t->censored;
		vec_push(&in_order, t->censored ? INFINITY : t->value);
		is_one &= c->model->trials.v[t->place].study ==
			  c->model->trials.v[trials.v->place].study;
	}
	ret.n = trials.n;
	if (is_one)
		stats_trend(in_order.v, in_order.n, &ret.trend);
	return ret;
}

bool compare_is_noop(const struct model *model, const struct group *group)
{
	return group->trials.n &&
	       strcmp(model->arms.v[model->trials.v[group->trials.v[0]].arm].fault, "noop") == 0;
}

/* Whether the group belongs to the stratum, and has values of the metric that can be compared. */
static bool has_values(const struct comparisons *c, enum metric metric, size_t stratum,
		       size_t place)
{
	const struct group *group = &c->grouping->groups.v[place];

	return c->strata[place] == stratum && group->estimates[metric].n &&
	       !compare_is_noop(c->model, group);
}

/* Adds the comparison of a stratum's groups, without tests. first is its first group. */
static void add_stratum(struct comparisons *c, enum metric metric, size_t first)
{
	struct comparison comparison = {.metric = metric,
					.is_hidden = c->is_hidden[metric],
					.test = "",
					.statistic = NAN,
					.p = NAN};

	for (size_t g = first; g < c->grouping->groups.n; g++)
		if (has_values(c, metric, first, g))
			keep_push(&comparison.groups, describe_group(c, metric, g));
	vec_for (group, &comparison.groups)
		comparison.censored |= group->n_censored > 0;
	if (comparison.groups.n >= 2)
		keep_push(&c->all, comparison);
	else if (comparison.groups.n == 1)
		keep_push(&c->alone, comparison);
}

void compare_add_trends(struct comparisons *c, enum metric metric)
{
	for (size_t g = 0; g < c->grouping->groups.n; g++)
		if (c->strata[g] == g)
			add_stratum(c, metric, g);
	correct_drifts(c);
}

void compare_add(struct comparisons *c, enum metric metric)
{
	size_t first_new = c->all.n;

	compare_add_trends(c, metric);
	for (size_t i = first_new; i < c->all.n; i++)
		compare_pairs_test(c, &c->all.v[i]);
	correct_pairs(c, metric);
}
