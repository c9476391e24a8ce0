#include "report/compare/answer_words.h"
#include "report/compare/compare_strata.h"
#include "report/out/phrase.h"
#include <math.h>

static bool compares_sizes(const struct answer *answer)
{
	return compare_is_of_sizes(&answer->of.v[0]);
}

static int64_t most_survived(const struct answer *answer)
{
	int64_t most = -1;

	vec_for (row, &answer->rows)
		most = row->survives > most ? row->survives : most;
	return most;
}

/* Returns the sizes that survive this number of losses, as "3 and 4", or NULL if none does. */
static const char *sizes_surviving(const struct answer *answer, int64_t losses)
{
	struct str text = STR_INIT;
	factor_names sizes = {0};

	vec_for (row, &answer->rows) {
		const char *size = phrase_integer((uint64_t)row->master_eligible);

		if (row->survives == losses && !factor_has(&sizes, size))
			keep_push(&sizes, size);
	}
	str_add_list(&text, sizes.v, sizes.n, sizes.n);
	return sizes.n ? keep_str(&text) : NULL;
}

static const char *count_word(int64_t n)
{
	static const char *const words[] = {"none", "one", "two", "three", "four"};

	return n < (int64_t)(sizeof words / sizeof *words) ? words[n] : phrase_integer((uint64_t)n);
}

/* "5 master-eligible nodes survive two losses at once, 3 and 4 only one." */
static const char *losses_sentence(const struct answer *answer)
{
	int64_t most = most_survived(answer);
	struct str text = STR_INIT;

	str_addf(&text, "%s master-eligible nodes survive ", sizes_surviving(answer, most));
	if (most > 1)
		str_addf(&text, "%s losses at once", count_word(most));
	else
		str_add(&text, most ? "one loss" : "no loss");
	for (int64_t losses = most - 1; losses >= 0; losses--)
		if (sizes_surviving(answer, losses))
			str_addf(&text, ", %s %s%s", sizes_surviving(answer, losses),
				 losses ? "only " : "", count_word(losses));
	str_add(&text, ".");
	return keep_str(&text);
}

/* How much a row has to tell. Of sizes, it is what more nodes can cost; otherwise a difference
 * matters in either direction. INFINITY: the trials set no limit. */
static double weight_of(const struct answer *answer, const struct answer_difference *d)
{
	if (d->verdict == ANSWER_SHOWN || d->verdict == ANSWER_APART)
		return isnan(d->shift_s) ? INFINITY : fabs(d->shift_s);
	if (isnan(d->hi_s))
		return INFINITY;
	return compares_sizes(answer) ? d->hi_s : fmax(d->hi_s, -d->lo_s);
}

static bool tells_more(const struct answer *answer, const struct answer_row *row,
		       const struct answer_row *other)
{
	/* An open question comes before a limit, which would not hold for it. */
	static const int ranks[] = {[ANSWER_NONE] = 0,
				    [ANSWER_NOT_SHOWN] = 1,
				    [ANSWER_TOO_FEW] = 2,
				    [ANSWER_APART] = 3,
				    [ANSWER_SHOWN] = 4};
	const struct answer_difference *d = &row->differences[ANSWER_SUBJECT];
	const struct answer_difference *of_other = &other->differences[ANSWER_SUBJECT];

	/* A planner asks what the size costs that survives the most. */
	if (compares_sizes(answer) && row->survives != other->survives)
		return row->survives > other->survives;
	if (d->verdict != of_other->verdict)
		return ranks[d->verdict] > ranks[of_other->verdict];
	return weight_of(answer, d) > weight_of(answer, of_other);
}

/* The row that the advice is about. NULL: none has a difference. */
static const struct answer_row *main_row(const struct answer *answer)
{
	const struct answer_row *chosen = NULL;

	vec_for (row, &answer->rows)
		if (row->differences[ANSWER_SUBJECT].pair &&
		    (!chosen || tells_more(answer, row, chosen)))
			chosen = row;
	return chosen;
}

/* The parts of a sentence about a row. */
struct row_words {
	const char *with, *than; /* "5", "3" */
	const char *what;	 /* "the cluster works again" */
	const char *in;		 /* " (kill)", if other factors vary too */
};

static struct row_words words_of(const struct answer *answer, const struct compare_pair *pair)
{
	const struct comparisons *of = &answer->of.v[0];
	const char *stratum = compare_stratum_of(of, pair->a);
	const char *noun = compares_sizes(answer) ? "" : compare_noun(of);
	bool is_usable = answer->metrics[ANSWER_SUBJECT] == METRIC_USABLE;
	const char *what = is_usable ? "the cluster works again" : "a lasting master takes over";

	return (struct row_words){textf("%s%s", compare_name(of, pair->b), noun),
				  compare_name(of, pair->a), what,
				  *stratum ? textf(" (%s)", stratum) : ""};
}

static const char *over_what(const struct compare_pair *pair)
{
	return pair->is_over_rounds ? ", summed over a rolling restart" : "";
}

static const char *shown_sentence(const struct answer_difference *d, const struct row_words *words)
{
	int longer = compare_longer(d->pair);
	const char *by = isnan(d->shift_s) ? "" : textf(" %s", phrase_time(fabs(d->shift_s)));

	if (!longer)
		return textf("The times with %s and with %s differ, but neither is consistently "
			     "longer%s.",
			     words->with, words->than, words->in);
	return textf("With %s, %s%s %s than with %s%s%s.", words->with, words->what, by,
		     longer > 0 ? "later" : "sooner", words->than, over_what(d->pair), words->in);
}

static const char *apart_sentence(const struct answer_difference *d, const struct row_words *words)
{
	return textf(
		"With %s, %s %s than with %s in every trial%s, but the %ss are too few to rule "
		"out chance.",
		words->with, words->what, d->pair->apart > 0 ? "later" : "sooner", words->than,
		words->in, compare_unit_names[d->unit]);
}

static const char *open_sentence(const struct answer *answer, const struct answer_difference *d,
				 const struct row_words *words)
{
	double most_s = weight_of(answer, d);
	const char *lead = "There is no significant difference";

	if (d->verdict == ANSWER_TOO_FEW)
		lead = textf("There are too few %ss to show a difference in time",
			     compare_unit_names[d->unit]);
	if (isinf(most_s))
		return textf("%s between %s and %s%s.", lead, words->than, words->with, words->in);
	if (!compares_sizes(answer))
		return textf("%s; one of up to %s is possible.", lead, phrase_bound(most_s));
	if (d->verdict == ANSWER_TOO_FEW)
		return textf("%s; %s may be up to %s slower than %s.", lead, words->with,
			     phrase_bound(most_s), words->than);
	return textf("With %s, %s %s later than with %s%s.", words->with, words->what,
		     most_s > 0 ? textf("at most %s", phrase_bound(most_s)) : "no", words->than,
		     over_what(d->pair));
}

static bool has_too_many_set_ups(const struct answer *answer)
{
	vec_for (comparison, &answer->of.v[0].all)
		if (comparison->metric == answer->metrics[ANSWER_SUBJECT] && !comparison->pairs.n)
			return true;
	return false;
}

static const char *time_sentence(const struct answer *answer)
{
	const struct answer_row *row = main_row(answer);
	const struct answer_difference *d;
	struct row_words words;

	if (!row && has_too_many_set_ups(answer))
		return textf("There are too many set-ups to compare in pairs; choose up to %d with "
			     "--where.",
			     COMPARE_MAX_GROUPS);
	if (!row)
		return textf("No two set-ups have a time for \"%s\" to compare.",
			     metric_words[answer->metrics[ANSWER_SUBJECT]]);
	d = &row->differences[ANSWER_SUBJECT];
	words = words_of(answer, d->pair);
	if (d->verdict == ANSWER_SHOWN)
		return shown_sentence(d, &words);
	if (d->verdict == ANSWER_APART)
		return apart_sentence(d, &words);
	return open_sentence(answer, d, &words);
}

const char *answer_advice(const struct answer *answer)
{
	if (!answer->rows.n)
		return NULL;
	if (!compares_sizes(answer) || most_survived(answer) < 0)
		return time_sentence(answer);
	return textf("%s %s", losses_sentence(answer), time_sentence(answer));
}

/* Each interval stands by itself, but the tests share the 5 %. */
static const char *note_on_intervals(const struct answer *answer)
{
	vec_for (row, &answer->rows) {
		const struct answer_difference *d = &row->differences[ANSWER_SUBJECT];

		if (d->verdict == ANSWER_NOT_SHOWN && (d->lo_s > 0 || d->hi_s < 0))
			return " With so many comparisons, an interval can exclude 0 by chance, so "
			       "that alone is not significant.";
	}
	return "";
}

const char *answer_method(const struct answer *answer)
{
	static const char *const reasons[] = {
		[COMPARE_TRIAL] = "which ran in a random order",
		[COMPARE_ROUND] = "each with the sum of its times",
		[COMPARE_TURN] = "paired by round, because trials in a row are alike",
		[COMPARE_DRILL] = "each with its median, because trials of one drill are alike",
	};
	const struct answer_difference *fewest = NULL;
	bool all_alike = true;
	const char *unit;

	vec_for (row, &answer->rows) {
		const struct answer_difference *d = &row->differences[ANSWER_SUBJECT];

		if (!d->pair)
			continue;
		all_alike &= d->pair->n_a == d->pair->n_b && (!fewest || d->n == fewest->n);
		if (!fewest || d->n < fewest->n)
			fewest = d;
	}
	if (!fewest)
		return NULL;
	unit = compare_unit_names[fewest->unit];
	return textf("Differences count %s%s of each set-up, %s.%s%s", all_alike ? "" : "at least ",
		     phrase_count(fewest->n, unit, textf("%ss", unit)), reasons[fewest->unit],
		     fewest->n < COMPARE_UNITS_NEEDED
			     ? textf(" A test needs %d.", COMPARE_UNITS_NEEDED)
			     : "",
		     note_on_intervals(answer));
}
