#include "schema/types/require.h"
#include "lib/clock.h"
#include "lib/format/units.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

static const char *const gate_count_names[N_GATE_COUNTS + 1] = {
	[GATE_FAILED] = "failed",
	[GATE_CENSORED] = "censored",
	[GATE_CONTESTED] = "contested",
	[GATE_LOST_WRITES] = "lost_writes",
	[GATE_N] = "n",
	[GATE_INCIDENTS] = "incidents",
	[GATE_FALSE_CHANGES] = "false_changes",
	[GATE_SLOW_SEARCHES] = "slow_searches",
	[GATE_PARTIAL_SEARCHES] = "partial_searches",
	[GATE_FAILED_SEARCHES] = "failed_searches",
	[GATE_FAILED_CHECKS] = "failed_checks",
};

struct requirement_reader {
	const char *text, *at;
	char *word; /* the word read last */
	struct err *err;
};

static void skip_blanks(struct requirement_reader *r)
{
	r->at += strspn(r->at, " \t");
}

static int refuse(struct requirement_reader *r, const char *where, const char *what)
{
	return err_set(r->err, ERR_USAGE, "'%s': character %zu: %s", r->text,
		       (size_t)(where - r->text) + 1, what);
}

static int suggest_name(struct requirement_reader *r, const char *where, const char *word,
			const char *meant)
{
	mem_auto char *what = mem_printf("'%s': did you mean '%s'?", word, meant);

	return refuse(r, where, what);
}

/* Refuses a word that is not in names, and suggests the nearest one. names NULL: suggests nothing.
 * expected describes the names. */
static int refuse_word(struct requirement_reader *r, const char *where, const char *word,
		       const char *const *names, const char *expected)
{
	const char *nearest = *word && names ? str_nearest(word, names) : NULL;
	mem_auto char *what = *word ? mem_printf("expected %s, got '%s'", expected, word)
				    : mem_printf("expected %s", expected);

	return nearest ? suggest_name(r, where, word, nearest) : refuse(r, where, what);
}

static const char *read_word(struct requirement_reader *r)
{
	const char *from = r->at;

	while (isalnum((unsigned char)*r->at) || *r->at == '_' || *r->at == '-')
		r->at++;
	free(r->word);
	return r->word = mem_strndup(from, (size_t)(r->at - from));
}

static int read_figure(struct requirement_reader *r, struct requirement *ret)
{
	const char *from = ++r->at, *word = read_word(r);
	int figure = strcmp(word, "median") == 0 ? STATS_P50 : str_find(stats_names, word);

	if (figure >= N_BOUNDED_STATS)
		return refuse(r, from,
			      "mean and sd have no reliable confidence interval for these times; "
			      "use a percentile");
	if (figure < 0)
		return refuse_word(r, from, word, NULL,
				   "a figure (min, p25, median, p75, p90, p95, p99, max)");
	ret->figure = (enum stats_figure)figure;
	return 0;
}

static int read_check(struct requirement_reader *r, struct requirement *ret)
{
	ret->check = ++r->at;
	ret->check_length = strlen(read_word(r));
	return ret->check_length ? 0 : refuse(r, r->at, "expected the name of a check");
}

/* The name is neither a metric nor a count, so suggest the nearest of both. */
static int refuse_name(struct requirement_reader *r, const char *from, const char *word)
{
	const char *names[2 * N_TRIAL_METRICS + N_GATE_COUNTS + 1] = {NULL};
	size_t n = 0;

	for (int i = 0; i < N_TRIAL_METRICS; i++) {
		names[n++] = metric_names[i];
		if (metric_aliases[i])
			names[n++] = metric_aliases[i];
	}
	for (int i = 0; i < N_GATE_COUNTS; i++)
		names[n++] = gate_count_names[i];
	return refuse_word(r, from, word, names,
			   "a metric (failover.max) or a count (failed, censored, contested, "
			   "lost_writes, n, incidents, false_changes, slow_searches, "
			   "partial_searches, failed_searches, failed_checks)");
}

static int read_name(struct requirement_reader *r, struct requirement *ret)
{
	const char *from = r->at, *word = read_word(r);
	int metric = metric_by_option(word), count = str_find(gate_count_names, word);
	mem_auto char *words = mem_strndup(from, strcspn(from, ".<>="));
	const char *meant = metric_name_for_words(words);

	/* The count slow_searches has the same words as the time "slow searches". */
	if (meant && str_find(gate_count_names, words) < 0)
		return suggest_name(r, from, words, meant);
	if (metric == METRIC_MASTERLESS)
		return refuse(
			r, from,
			"'masterless' is measured per node and cannot be used in a requirement");
	if (metric >= 0 && *r->at != '.')
		return refuse(r, r->at, "add a statistic, e.g. .p50, .p95 or .max");
	if (metric < 0 && count < 0)
		return refuse_name(r, from, word);
	ret->is_count = metric < 0;
	if (ret->is_count)
		ret->count = (enum gate_count)count;
	else
		ret->metric = (enum metric)metric;
	if (count == GATE_FAILED_CHECKS && *r->at == '.')
		return read_check(r, ret);
	return ret->is_count ? 0 : read_figure(r, ret);
}

static int read_op(struct requirement_reader *r, struct requirement *ret)
{
	static const struct {
		const char *sign;
		enum gate_op op;
	} ops[] = {{"<=", GATE_AT_MOST}, {">=", GATE_AT_LEAST}, {"==", GATE_EQUAL},
		   {"<", GATE_LESS},	 {">", GATE_MORE},	{"=", GATE_EQUAL}};

	skip_blanks(r);
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		if (str_starts(r->at, ops[i].sign)) {
			ret->op = ops[i].op;
			r->at += strlen(ops[i].sign);
			return 0;
		}
	return refuse(r, r->at, "expected <, <=, >, >= or =");
}

/* Clopper-Pearson limits are never equal, the lower one is always below 100% and the upper one
 * above 0%. A requirement that needs anything else could never be decided. */
static int read_share(struct requirement_reader *r, struct requirement *ret)
{
	const char *from = r->at++;
	bool below = ret->op == GATE_LESS || ret->op == GATE_AT_MOST;
	bool above = ret->op == GATE_MORE || ret->op == GATE_AT_LEAST;

	ret->is_share = true;
	ret->limit /= 100;
	if (ret->count > GATE_CONTESTED)
		return refuse(r, from,
			      "only failed, censored and contested can be given as a percentage");
	if (ret->limit > 1)
		return refuse(r, from, "a percentage must be between 0% and 100%");
	if (ret->op == GATE_EQUAL)
		return refuse(r, from,
			      "a percentage is never known exactly; use <, <=, >, >=, or a number "
			      "without %");
	if (below && ret->limit <= 0)
		return refuse(r, from,
			      "no number of trials can prove a rate of 0%; use a higher limit, or "
			      "a number without %");
	if (above && ret->limit >= 1)
		return refuse(r, from,
			      "no number of trials can prove a rate of 100%; use a lower limit, or "
			      "a number without %");
	return 0;
}

static int read_unit(struct requirement_reader *r, struct requirement *ret)
{
	static const char *const units[] = {"ms", "s", "m", "h", NULL};
	static const double seconds[] = {1e-3, 1, 60, 3600};
	const char *from = r->at;
	int unit;

	if (ret->is_count)
		return *from == '%' ? read_share(r, ret) : 0;
	unit = str_find(units, read_word(r));
	if (unit < 0)
		return refuse_word(r, from, r->word, NULL, "a unit (ms, s, m, h)");
	ret->limit *= seconds[unit];
	return 0;
}

/* Returns the length of a decimal number. strtod alone would also accept hexadecimal numbers and
 * "inf". */
static size_t number_length(const char *s)
{
	static const char digits[] = "0123456789";
	size_t n = strspn(s, digits), e;

	if (s[n] == '.')
		n += 1 + strspn(s + n + 1, digits);
	if (s[n] != 'e' && s[n] != 'E')
		return n;
	e = n + 1 + (s[n + 1] == '-' || s[n + 1] == '+');
	return isdigit((unsigned char)s[e]) ? e + strspn(s + e, digits) : n;
}

static int read_number(struct requirement_reader *r, double *ret)
{
	size_t n = number_length(r->at);
	mem_auto char *number = mem_strndup(r->at, n);
	char *end;

	errno = 0;
	*ret = strtod(number, &end);
	if (end == number || *end || errno || !isfinite(*ret))
		return refuse(r, r->at, "expected a number");
	r->at += n;
	return 0;
}

/* A recording keeps its requirements as text, which earlier versions and audit.py must be able to
 * read. So they accept fewer spellings of a duration than a plan does. */
static void advise_spelling(struct requirement_reader *r, const char *duration)
{
	str_auto struct str advice = STR_INIT;
	int64_t us;

	if (!units_parse(duration, units_of_time, &us) || us % US_PER_MS)
		return;
	str_add(&advice, "write this duration as ");
	units_add(&advice, us, units_of_time);
	*r->err = (struct err)ERR_INIT;
	refuse(r, duration, advice.s);
}

static int read_limit(struct requirement_reader *r, struct requirement *ret)
{
	const char *from;

	skip_blanks(r);
	from = r->at;
	if (read_number(r, &ret->limit))
		return r->err->code;
	skip_blanks(r);
	if (ret->is_count && *r->at != '%' && ret->limit != floor(ret->limit))
		return refuse(r, from, "expected a whole number");
	if (read_unit(r, ret) == 0) {
		skip_blanks(r);
		if (*r->at)
			refuse(r, r->at, "unexpected text");
	}
	if (r->err->code && !ret->is_count)
		advise_spelling(r, from);
	return r->err->code;
}

int requirement_parse(const char *text, struct requirement *ret, struct err *err)
{
	struct requirement_reader r = {.text = text, .at = text, .err = err};

	*ret = (struct requirement){.text = text};
	skip_blanks(&r);
	if (!read_name(&r, ret) && !read_op(&r, ret))
		read_limit(&r, ret);
	free(r.word);
	return err->code;
}

bool requirement_is_upper_time_limit(const struct requirement *r)
{
	return !r->is_count && (r->op == GATE_LESS || r->op == GATE_AT_MOST);
}

/* For a share: how many trials without the event bring its upper limit below the bound. */
size_t requirement_needs(const struct requirement *r)
{
	bool below = r->op == GATE_LESS || r->op == GATE_AT_MOST;

	if (r->is_share && below && r->limit > 0 && r->limit < 1)
		return (size_t)ceil(log((1 - REQUIRE_CONFIDENCE) / 2) / log1p(-r->limit));
	if (r->is_count || r->figure == STATS_MIN || r->figure == STATS_MAX)
		return 1;
	return stats_interval_needs(stats_share_of[r->figure], REQUIRE_CONFIDENCE);
}
