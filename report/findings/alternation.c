#include "report/findings/alternation.h"
#include "report/compare/compare_strata.h"
#include "report/out/phrase.h"

enum { MAX_PAIRS = 3 }; /* that a sentence names */

typedef VEC(const struct compare_pair *) pair_list;

/* Any drills before and after a change make one round, so that is no start of a study. */
static size_t rounds_run(const struct compare_pair *pair)
{
	return pair->n_rounds > 1 ? pair->n_rounds : 0;
}

/* ret_most_rounds is about all pairs that could alternate. */
static pair_list pairs_lacking_rounds(const struct answer *answer, const struct comparisons *of,
				      size_t *ret_most_rounds)
{
	pair_list pairs = {0};

	*ret_most_rounds = 0;
	vec_for (comparison, &of->all)
		vec_for (pair, &comparison->pairs) {
			if (comparison->metric != answer->subject ||
			    !answer_could_alternate(answer, pair))
				continue;
			if (rounds_run(pair) > *ret_most_rounds)
				*ret_most_rounds = rounds_run(pair);
			if (compare_lacks_rounds(pair))
				keep_push(&pairs, pair);
		}
	return pairs;
}

/* Lists the pairs with fewer rounds than this: "\"a\" with \"b\"". NULL: there is none. */
static const char *pairs_text(const struct comparisons *of, const pair_list *pairs, size_t n_rounds)
{
	struct str text = STR_INIT;
	factor_names names = {0};

	vec_for (pair, pairs)
		if (rounds_run(*pair) < n_rounds)
			factor_add(&names, textf("\"%s\" with \"%s\"", compare_name(of, (*pair)->a),
						 compare_name(of, (*pair)->b)));
	if (!names.n)
		return NULL;
	str_add_list(&text, names.v, names.n, MAX_PAIRS);
	return keep_str(&text);
}

/* Returns a sentence and a space, or "". */
static const char *reason_text(const struct comparisons *of, const pair_list *pairs,
			       size_t most_rounds)
{
	bool has_tested_pair = most_rounds >= COMPARE_UNITS_NEEDED;
	const char *named = pairs_text(of, pairs, has_tested_pair ? COMPARE_UNITS_NEEDED : 1);

	if (most_rounds && named)
		return textf("Some variants did not alternate%s: %s. ",
			     has_tested_pair ? " enough for a test" : "", named);
	/* Single drills had no chance to alternate. */
	vec_for (pair, pairs)
		if (!most_rounds && compare_n_units(*pair) > 1)
			return "The drills did not alternate. ";
	return "";
}

const char *alternation_advice(const struct answer *answer, const struct comparisons *of,
			       const struct compare_pair *open, const char *what)
{
	size_t most_rounds, n_rounds = 0;
	pair_list pairs = pairs_lacking_rounds(answer, of, &most_rounds);
	factor_names variants = {0};

	/* Its trials do not overlap, but its rounds were too few to show that. */
	if (!pairs.n && open && answer_could_alternate(answer, open))
		return textf("More rounds are needed to %s.", what);
	if (!pairs.n)
		return NULL;
	if (answer->kind == ANSWER_OF_EACH_DRILL)
		return textf("To %s, set a study.name for each variant. Then run %d rounds with "
			     "one drill of each, in random order.",
			     what, COMPARE_UNITS_NEEDED);
	vec_for (pair, &pairs) {
		factor_add(&variants, compare_name(of, (*pair)->a));
		factor_add(&variants, compare_name(of, (*pair)->b));
		if (COMPARE_UNITS_NEEDED - rounds_run(*pair) > n_rounds)
			n_rounds = COMPARE_UNITS_NEEDED - rounds_run(*pair);
	}
	return textf(
		"%sTo %s, run %zu more drills: %s with one drill of each variant, in random order.",
		reason_text(of, &pairs, most_rounds),
		most_rounds >= COMPARE_UNITS_NEEDED ? "compare these" : what, n_rounds * variants.n,
		phrase_count(n_rounds, "round", "rounds"));
}
