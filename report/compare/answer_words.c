#include "report/compare/answer_words.h"
#include "report/compare/compare_strata.h"
#include "report/compare/compare_words.h"
#include "report/out/phrase.h"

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

static bool has_too_many_set_ups(const struct answer *answer)
{
	vec_for (comparison, &answer->of.v[0].all)
		if (comparison->metric == answer->metrics[ANSWER_SUBJECT] && !comparison->pairs.n)
			return true;
	return false;
}

static const char *time_sentence(const struct answer *answer)
{
	const struct compare_pair *pair = answer_main_pair(answer);
	enum metric subject = answer->metrics[ANSWER_SUBJECT];

	if (pair)
		return compare_headline(answer->of.v, subject, pair);
	if (has_too_many_set_ups(answer))
		return textf("There are too many rows to compare in pairs; choose up to %d with "
			     "--where.",
			     COMPARE_MAX_GROUPS);
	return textf("No two rows have a time for \"%s\" to compare.", metric_words[subject]);
}

const char *answer_advice(const struct answer *answer)
{
	if (!answer->rows.n)
		return NULL;
	if (!compares_sizes(answer) || most_survived(answer) < 0)
		return time_sentence(answer);
	return textf("%s %s", losses_sentence(answer), time_sentence(answer));
}

/* "A comparison needs 6 drills on each side, not 2." */
static const char *too_few_note(const struct answer *answer, const struct compare_pair *pair)
{
	size_t n_trials = answer_trials_for_test(answer);
	const char *needs = textf("A comparison needs %d %s on each side", COMPARE_UNITS_NEEDED,
				  compare_counted_name(pair));

	if (pair->unit != COMPARE_TURN)
		return textf("%s, not %zu.", needs, compare_n_units(pair));
	return textf("%s. Consecutive trials are alike and count as one, which leaves %zu.%s",
		     needs, compare_n_units(pair),
		     n_trials ? textf(" Run %zu trials each to get enough.", n_trials) : "");
}

const char *answer_method(const struct answer *answer)
{
	static const char *const reasons[] = {
		[COMPARE_TRIAL] = "which ran in a random order",
		[COMPARE_ROUND] = "each with the sum of its times",
		[COMPARE_TURN] = "because consecutive trials are alike and count as one",
		[COMPARE_DRILL] = "each with its median, because trials of one drill are alike",
	};
	const struct compare_pair *fewest = NULL;
	bool all_alike = true;

	vec_for (row, &answer->rows) {
		const struct compare_pair *pair = row->pairs[ANSWER_SUBJECT];

		if (!pair)
			continue;
		all_alike &= pair->n_a == pair->n_b && (!fewest || pair->n_a == fewest->n_a);
		if (!fewest || compare_n_units(pair) < compare_n_units(fewest))
			fewest = pair;
	}
	if (!fewest)
		return NULL;
	if (compare_n_units(fewest) < COMPARE_UNITS_NEEDED)
		return too_few_note(answer, fewest);
	return textf("The tests count %s%zu %s on each side, %s. Each time is tested by itself, "
		     "at 5 %%.",
		     all_alike ? "" : "at least ", compare_n_units(fewest),
		     compare_counted_name(fewest), reasons[fewest->unit]);
}
