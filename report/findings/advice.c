#include "report/findings/advice.h"
#include "report/compare/compare_strata.h"
#include "report/compare/compare_words.h"
#include "report/gate/gate.h"
#include "report/out/phrase.h"
#include <inttypes.h>
#include <math.h>
#include <string.h>

/* ---- the pair that tells most ---- */

/* A pair, and what it compares. */
struct contrast {
	const struct comparisons *of;
	enum metric metric;
	const struct compare_pair *pair; /* NULL: there is none */
};

enum weight {
	WEIGHT_NONE,
	WEIGHT_UNTESTED, /* too few units for a test, but the medians can be told */
	WEIGHT_NOT_SHOWN,
	WEIGHT_APART,
	WEIGHT_SHOWN,
};

/* How much longer b took than a: the shift, or the difference of the medians if there was no test.
 * NAN: trials timed out. */
static double difference_s(const struct contrast *contrast)
{
	const struct group *groups = contrast->of->grouping->groups.v;
	const struct compare_pair *pair = contrast->pair;

	if (pair->verdict == COMPARE_SHOWN)
		return pair->shift_s;
	return groups[pair->b].estimates[contrast->metric].of[STATS_P50].value -
	       groups[pair->a].estimates[contrast->metric].of[STATS_P50].value;
}

/* Whether each trial of one set-up took longer than each of the other, however little. */
static bool are_trials_in_order(const struct compare_values *trials)
{
	return trials->n_a > 1 && trials->n_b > 1 &&
	       (trials->superiority <= 0 || trials->superiority >= 1);
}

static enum weight weight_of(const struct answer *answer, const struct contrast *contrast)
{
	const struct compare_pair *pair = contrast->pair;

	if (!pair)
		return WEIGHT_NONE;
	if (pair->verdict == COMPARE_SHOWN)
		return WEIGHT_SHOWN;
	if (pair->apart)
		return WEIGHT_APART;
	/* Otherwise the longest time would win, because its noise is the largest. */
	if (contrast->metric != answer->subject && !are_trials_in_order(&pair->trials))
		return WEIGHT_NONE;
	return pair->verdict == COMPARE_TOO_FEW ? WEIGHT_UNTESTED : WEIGHT_NOT_SHOWN;
}

/* If trials timed out, the difference may have any size. */
static double size_s(const struct contrast *contrast)
{
	return isnan(difference_s(contrast)) ? INFINITY : fabs(difference_s(contrast));
}

/* Clients notice the failover, and hardly the other times. */
static double cost_s(const struct answer *answer, const struct contrast *contrast)
{
	enum { SUBJECT_COUNTS_TIMES = 10 };

	return size_s(contrast) * (contrast->metric == answer->subject ? SUBJECT_COUNTS_TIMES : 1);
}

static void keep_heavier(const struct answer *answer, struct contrast *best, struct contrast other)
{
	enum weight weight = weight_of(answer, &other);

	if (weight == WEIGHT_NONE || weight < weight_of(answer, best))
		return;
	if (weight > weight_of(answer, best) || cost_s(answer, &other) > cost_s(answer, best))
		*best = other;
}

/* NULL: the rows are not named after their drills. */
static const char *name_of_drills(const struct comparisons *of, size_t group)
{
	return json_string_value(json_object_get(of->grouping->groups.v[group].factors, "name"));
}

/* Nobody knows what else a name stands for, so such rows are only held against the first. */
static bool can_tell_of(const struct comparisons *of, size_t a, size_t b)
{
	if (of->strata[a] != of->strata[b])
		return false;
	return !name_of_drills(of, a) || a == of->strata[a] || b == of->strata[b];
}

static struct contrast heaviest_contrast(const struct answer *answer, const struct comparisons *of)
{
	struct comparisons of_times = compare_select(of, &answer->times);
	struct contrast best = {.of = of};

	vec_for (comparison, &of_times.all)
		vec_for (pair, &comparison->pairs)
			if (can_tell_of(of, pair->a, pair->b))
				keep_heavier(answer, &best,
					     (struct contrast){of, comparison->metric, pair});
	return best;
}

/* Returns which set-up took longer: 1 is b, -1 is a. 0: neither. */
static int longer_side(const struct contrast *contrast)
{
	const struct compare_pair *pair = contrast->pair;

	if (pair->verdict == COMPARE_SHOWN)
		return compare_longer(pair);
	if (pair->apart)
		return pair->apart;
	/* Without a test, the difference must exceed the measurement error, and hold for most
	 * trials. */
	if (!(fabs(pair->trials.superiority - 0.5) >= 0.25))
		return 0;
	if (pair->trials.bound_lo_s > 0 && difference_s(contrast) > 0)
		return 1;
	return pair->trials.bound_hi_s < 0 && difference_s(contrast) < 0 ? -1 : 0;
}

/* "0.23 s ", or "" if trials timed out. */
static const char *amount_text(const struct contrast *contrast)
{
	return isnan(difference_s(contrast)) ? "" : textf("%s ", phrase_time(size_s(contrast)));
}

static const char *rounds_text(const struct compare_pair *pair)
{
	return pair->is_over_rounds && pair->verdict == COMPARE_SHOWN
		       ? ", summed over a rolling restart"
		       : "";
}

const char *advice_doubt(const struct compare_pair *pair, const char *what)
{
	if (!pair || (pair->verdict != COMPARE_TOO_FEW && !compare_is_only_apart(pair)))
		return NULL;
	if (pair->unit != COMPARE_DRILL)
		return textf("More trials are needed to %s.", what);
	return textf("%sYou would need to repeat the drills to %s.",
		     pair->n_a == 1 && pair->n_b == 1 ? "Each row is a single drill. " : "", what);
}

/* ---- which level is faster ---- */

/* What a sentence calls two set-ups: "timeout 5s" and "30s". */
struct names {
	const char *first, *second;
};

static bool does_level_differ(const struct comparisons *of, size_t factor, size_t a, size_t b)
{
	const struct group *groups = of->grouping->groups.v;

	return !str_same(group_level_text(of->grouping, &groups[a], factor),
			 group_level_text(of->grouping, &groups[b], factor));
}

/* Names only what differs between the two. The names of drills come last, as they tell least. */
static struct names names_of(const struct comparisons *of, size_t first, size_t second)
{
	const struct grouping *grouping = of->grouping;
	bool *which = keep_alloc(grouping->names.n + 1);
	size_t n = 0, last = 0;
	const char *label, *level;

	for (size_t i = 0; i < grouping->names.n; i++) {
		which[i] = does_level_differ(of, i, first, second) &&
			   !str_same(grouping->names.v[i], "name");
		n += which[i];
		last = which[i] ? i : last;
	}
	if (!n && name_of_drills(of, first))
		return (struct names){textf("\"%s\"", name_of_drills(of, first)),
				      textf("\"%s\"", name_of_drills(of, second))};
	if (*compare_noun(of))
		return (struct names){textf("%s%s", compare_name(of, first), compare_noun(of)),
				      compare_name(of, second)};
	label = group_label(grouping, &grouping->groups.v[second], which);
	level = group_level_text(grouping, &grouping->groups.v[second], last);
	return (struct names){group_label(grouping, &grouping->groups.v[first], which),
			      n == 1 && str_ends(label, level) ? level : label};
}

/* "The failover time is 50.1 s shorter with cluster.publish.timeout 5s than with 30s." */
static const char *faster_sentence(const struct answer *answer, const struct contrast *contrast)
{
	const struct comparisons *of = contrast->of;
	const struct compare_pair *pair = contrast->pair;
	int longer = longer_side(contrast);
	size_t first = longer < 0 ? pair->b : pair->a, second = longer < 0 ? pair->a : pair->b;
	const char *time = phrase_metric(contrast->metric);
	struct names names = names_of(of, first, second);
	const char *with = names.first;
	const char *than =
		textf("%s%s%s", names.second, rounds_text(pair), compare_stratum_suffix(of, first));

	if (weight_of(answer, contrast) == WEIGHT_NOT_SHOWN) {
		struct answer_choice choice = answer_choose(of, contrast->metric);

		return textf("There is no significant difference in %s between %s.",
			     answer->times.n > 1 ? "any time" : textf("the %s", time),
			     choice.pairs.n ? compare_levels_text(&choice)
					    : textf("%s and %s", with, than));
	}
	if (pair->verdict == COMPARE_SHOWN && !longer)
		return textf("The %s differs between %s and %s, but neither is consistently "
			     "faster.",
			     time, with, than);
	if (pair->verdict == COMPARE_SHOWN)
		return textf("The %s is %sshorter with %s than with %s.", time,
			     amount_text(contrast), with, than);
	if (longer)
		return textf("The median %s was %sshorter with %s than with %s.", time,
			     amount_text(contrast), with, than);
	if (isnan(difference_s(contrast)))
		return textf("Trials timed out, so it is not known whether %s or %s is faster.",
			     with, than);
	return textf("Neither %s nor %s was clearly faster.", with, than);
}

/* A difference in what was copied gets a sentence if it is at least so large. */
#define MORE_COPIED_RATIO 2
#define MORE_COPIED_BYTES 1e6

/* "With timeout 0ms, a trial typically copied 64.0 MB of shard files; with 1m, none." NULL: all
 * set-ups copied about as much. */
static const char *copied_sentence(const struct comparisons *of)
{
	double most_bytes = 0, least_bytes = 0;
	size_t most = 0, least = 0;
	struct names names;

	for (size_t a = 0; a < of->grouping->groups.n; a++)
		for (size_t b = 0; b < of->grouping->groups.n; b++) {
			const struct group *groups = of->grouping->groups.v;
			double a_bytes, b_bytes;

			if (!can_tell_of(of, a, b))
				continue;
			a_bytes = groups[a].amounts[AMOUNT_COPIED_BYTES].median;
			b_bytes = groups[b].amounts[AMOUNT_COPIED_BYTES].median;
			if (!(a_bytes - b_bytes > most_bytes - least_bytes))
				continue;
			most = a;
			most_bytes = a_bytes;
			least = b;
			least_bytes = b_bytes;
		}
	if (most_bytes < fmax(MORE_COPIED_RATIO * least_bytes, least_bytes + MORE_COPIED_BYTES))
		return NULL;
	names = names_of(of, most, least);
	return textf(
		"With %s, a trial typically copied %s of shard files; with %s, it copied %s%s.",
		names.first, phrase_bytes(most_bytes), names.second,
		least_bytes > 0 ? phrase_bytes(least_bytes) : "none",
		compare_stratum_suffix(of, most));
}

static bool is_clear(const struct contrast *contrast)
{
	return compare_is_different(contrast->pair) || are_trials_in_order(&contrast->pair->trials);
}

static bool has_too_many_set_ups(const struct comparisons *of, enum metric metric)
{
	vec_for (comparison, &of->all)
		if (comparison->metric == metric && !comparison->pairs.n)
			return true;
	return false;
}

static struct advice advise_level(const struct answer *answer, const struct comparisons *of)
{
	struct contrast contrast = heaviest_contrast(answer, of);
	const char *copied = copied_sentence(of),
		   *doubt = advice_doubt(contrast.pair, "rule out chance");

	/* Times that may be noise would distract from what was copied. */
	if (copied && contrast.pair && !is_clear(&contrast))
		return (struct advice){.text = copied, .doubt = doubt};
	if (copied && contrast.pair)
		return (struct advice){textf("%s %s", faster_sentence(answer, &contrast), copied),
				       doubt, contrast.pair};
	if (contrast.pair)
		return (struct advice){faster_sentence(answer, &contrast), doubt, contrast.pair};
	if (has_too_many_set_ups(of, answer->subject))
		return (struct advice){.text = textf("There are too many rows to compare pairwise; "
						     "use --where to select at most %d.",
						     COMPARE_MAX_GROUPS)};
	return (struct advice){
		.text = textf("Fewer than two rows have a %s, so there is nothing to compare.",
			      phrase_metric(answer->subject))};
}

/* ---- which size to use ---- */

/* How a size did in all its trials. The worst counts. */
enum size_result { SIZE_NOT_DRILLED, SIZE_RECOVERED, SIZE_LOST_QUORUM, SIZE_FAILED };

struct size {
	int64_t master_eligible, tolerates;
	enum size_result result;
};
typedef VEC(struct size) size_list;

static enum size_result result_of_trial(const struct model *model, const struct model_trial *trial)
{
	unsigned failed = trial->failed;

	/* A command that did not work says nothing about the size. */
	if (trial->outcome == OUTCOME_INSTRUMENT_ERROR)
		failed &= ~(1U << FAILED_OUTCOME);
	if (failed || study_has_missed_rto(model, trial))
		return SIZE_FAILED;
	if (model_is_extra(trial) || !outcome_counts(trial->outcome) ||
	    trial->outcome == OUTCOME_INSTRUMENT_ERROR)
		return SIZE_NOT_DRILLED;
	if (trial->outcome != OUTCOME_RECOVERED)
		return SIZE_FAILED;
	if (fault_by_name(model->arms.v[trial->arm].fault) == FAULT_NOOP)
		return SIZE_NOT_DRILLED;
	/* A short fault may end before the election does, which is no loss of the quorum. */
	if (model_after_fault(trial, METRIC_RECOVERY) && !model_is_brief(model))
		return SIZE_LOST_QUORUM;
	return SIZE_RECOVERED;
}

static void note_result(size_list *sizes, const struct model *model,
			const struct model_trial *trial, enum size_result result)
{
	struct size *size;

	vec_each (size, sizes)
		if (size->master_eligible == model->arms.v[trial->arm].master_eligible &&
		    result > size->result)
			size->result = result;
}

static void note_failed_requirements(size_list *sizes, const struct recording *recording)
{
	const struct model *model = &recording->model;
	struct gate gate = gate_make_planned(recording);

	vec_for (result, &gate.results) {
		if (result->verdict != GATE_FAIL || result->group == GATE_NO_GROUP)
			continue;
		vec_for (trial, &recording->grouping.groups.v[result->group].trials)
			note_result(sizes, model, &model->trials.v[*trial], SIZE_FAILED);
	}
}

static int by_size(const void *a, const void *b)
{
	const struct size *x = a, *y = b;

	return (x->master_eligible > y->master_eligible) -
	       (x->master_eligible < y->master_eligible);
}

static bool has_size(const size_list *sizes, int64_t master_eligible)
{
	vec_for (size, sizes)
		if (size->master_eligible == master_eligible)
			return true;
	return false;
}

/* Returns the sizes of the rows, ascending. */
static size_list sizes_of(const struct recording *recording, const struct answer *answer)
{
	const struct model *model = &recording->model;
	size_list sizes = {0};

	vec_for (row, &answer->rows)
		if (!has_size(&sizes, row->master_eligible))
			keep_push(&sizes, (struct size){row->master_eligible, row->survives,
							SIZE_NOT_DRILLED});
	vec_sort(&sizes, by_size);
	vec_for (trial, &model->trials)
		note_result(&sizes, model, trial, result_of_trial(model, trial));
	note_failed_requirements(&sizes, recording);
	return sizes;
}

/* Returns the smallest size that did well and tolerates more failures than that; NULL: none. */
static const struct size *next_size(const size_list *sizes, int64_t tolerates)
{
	vec_for (size, sizes)
		if (size->result == SIZE_RECOVERED && size->tolerates > tolerates)
			return size;
	return NULL;
}

static int64_t size_of_group(const struct comparisons *of, size_t group)
{
	return json_integer_value(
		json_object_get(of->grouping->groups.v[group].factors, "master_eligible"));
}

static struct contrast contrast_of_sizes(const struct answer *answer, const struct size *smaller,
					 const struct size *larger)
{
	const struct comparisons *of = answer->of.v;
	struct contrast best = {.of = of};

	vec_for (comparison, &of->all)
		vec_for (pair, &comparison->pairs)
			if (comparison->metric == answer->subject &&
			    size_of_group(of, pair->a) == smaller->master_eligible &&
			    size_of_group(of, pair->b) == larger->master_eligible)
				keep_heavier(answer, &best,
					     (struct contrast){of, comparison->metric, pair});
	return best;
}

/* "; a failover then takes 0.23 s longer". "": the trials do not tell. */
static const char *cost_clause(const struct answer *answer, const struct contrast *contrast)
{
	enum weight weight = weight_of(answer, contrast);
	const char *time = phrase_metric(answer->subject), *suffix;
	int longer;

	if (weight == WEIGHT_NOT_SHOWN)
		return textf("; there is no significant difference in the %s", time);
	if (!contrast->pair || weight < WEIGHT_APART || !longer_side(contrast))
		return "";
	longer = longer_side(contrast);
	suffix = textf("%s%s", rounds_text(contrast->pair),
		       compare_stratum_suffix(contrast->of, contrast->pair->a));
	if (weight == WEIGHT_APART)
		return textf("; the median %s was then %s%s%s", time, amount_text(contrast),
			     longer > 0 ? "longer" : "shorter", suffix);
	if (answer->subject == METRIC_USABLE && longer > 0)
		return textf("; a failover then takes %slonger%s", amount_text(contrast), suffix);
	return textf("; the %s is then %s%s%s", time, amount_text(contrast),
		     longer > 0 ? "longer" : "shorter", suffix);
}

/* "3 or 4"; NULL: no size has this result. */
static const char *sizes_text(const size_list *sizes, enum size_result result)
{
	struct str text = STR_INIT;

	vec_for (size, sizes)
		if (size->result == result)
			str_addf(&text, "%s%" PRId64, text.n ? " or " : "", size->master_eligible);
	return text.n ? keep_str(&text) : NULL;
}

static const char *count_word(int64_t n)
{
	static const char *const words[] = {"no", "one", "two", "three", "four"};

	return n < (int64_t)(sizeof words / sizeof *words) ? words[n] : phrase_integer((uint64_t)n);
}

/* Returns the next size that did well, if no size tolerates more than the advised one. */
static const struct size *size_without_gain(const size_list *sizes, const struct size *advised)
{
	if (next_size(sizes, advised->tolerates))
		return NULL;
	vec_for (size, sizes)
		if (size > advised && size->result == SIZE_RECOVERED)
			return size;
	return NULL;
}

static struct advice advise_size(const struct answer *answer, const size_list *sizes)
{
	const struct size *advised = next_size(sizes, 0);
	const struct size *no_gain = size_without_gain(sizes, advised);
	struct contrast contrast = {0};
	struct str text = STR_INIT;

	str_addf(&text, "Use %" PRId64 " master-eligible nodes.", advised->master_eligible);
	for (const struct size *size = next_size(sizes, advised->tolerates); size;
	     size = next_size(sizes, size->tolerates)) {
		contrast = contrast_of_sizes(answer, advised, size);
		str_addf(&text, " Use %" PRId64 " to tolerate %s failures at once%s.",
			 size->master_eligible, count_word(size->tolerates),
			 cost_clause(answer, &contrast));
	}
	if (no_gain) {
		contrast = contrast_of_sizes(answer, advised, no_gain);
		str_addf(&text,
			 " Going to %" PRId64
			 " does not let the cluster tolerate more simultaneous failures%s.",
			 no_gain->master_eligible, cost_clause(answer, &contrast));
	}
	if (sizes_text(sizes, SIZE_LOST_QUORUM))
		str_addf(&text, " With %s master-eligible, the cluster lost quorum.",
			 sizes_text(sizes, SIZE_LOST_QUORUM));
	if (sizes_text(sizes, SIZE_FAILED))
		str_addf(&text, " With %s master-eligible, the drill failed.",
			 sizes_text(sizes, SIZE_FAILED));
	return (struct advice){
		.text = keep_str(&text),
		.doubt = advice_doubt(contrast.pair, "tell which cluster size is faster")};
}

/* ---- which question the study asks ---- */

/* Whether the factor says how the cluster was set up, and not what was done to it. */
static bool is_setting(const char *factor)
{
	static const char *const others[] = {"master_eligible", "fault", "target",
					     "pause",		"for",	 NULL};

	return str_find(others, factor) < 0;
}

static const struct comparisons *comparisons_of_setting(const struct answer *answer)
{
	vec_for (of, &answer->of)
		for (size_t i = 0; i < of->grouping->names.n; i++)
			if (of->is_compared[i] && !of->is_joined[i] && of->varies[i] &&
			    is_setting(of->grouping->names.v[i]))
				return of;
	return NULL;
}

static bool compares_sizes(const struct comparisons *of)
{
	for (size_t i = 0; i < of->grouping->names.n; i++)
		if (str_same(of->grouping->names.v[i], "master_eligible"))
			return of->is_compared[i] && !of->is_joined[i] && of->varies[i];
	return false;
}

struct advice advice_make(const struct recording *recording, const struct answer *answer)
{
	const struct comparisons *of_setting = comparisons_of_setting(answer);
	size_list sizes;

	if (!answer->rows.n)
		return (struct advice){0};
	if (of_setting && !answer->is_factor_asked)
		return advise_level(answer, of_setting);
	if (!compares_sizes(answer->of.v))
		return advise_level(answer, answer->of.v);
	sizes = sizes_of(recording, answer);
	if (!next_size(&sizes, 0))
		return (struct advice){
			.text = "No cluster size can be recommended based on this drill."};
	return advise_size(answer, &sizes);
}
