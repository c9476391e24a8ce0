/* decision: which variants of a study have met the RTO, and what applying one may cost. The
 * variants may be those of an existing cluster or of local ones. */
#include "lib/format/json.h"
#include "report/findings/headline.h"
#include "report/findings/study_result.h"
#include "report/model/study_variants.h"

enum { MOST_NAMED = 12 };

/* A variant has a row for each of its faults, and passes only with all of them. */
struct variant {
	const char *name;    /* in quotes */
	const char *setting; /* whose value is the name; NULL: the name is clear by itself */
	enum verdict verdict;
	struct rto_counts rto;
	bool changes_detection;
};
typedef VEC(struct variant) variant_list;

/* ---- the variants ---- */

static bool is_of_detection(const char *setting)
{
	return str_starts(setting, "transport.tcp.keep_") ||
	       str_starts(setting, "cluster.fault_detection.");
}

static bool changes_detection(const struct model *model, const struct model_arm *arm)
{
	const struct model_study *study = &model->studies.v[arm->study];
	const struct variants *all = study_variants_seen(study);
	const struct variant_seen *seen =
		all ? variants_find(all, study_variants_label(model, arm)) : NULL;
	const char *setting;
	json_t *value;

	if (str_same(arm->label, study->variant_as_found))
		return false;
	json_object_foreach (arm->factors, setting, value)
		if (is_of_detection(setting) && !json_is_null(value))
			return true;
	if (!seen)
		return false;
	json_object_foreach (all->changed, setting, value)
		if (is_of_detection(setting) && variants_value(seen->settings, setting) &&
		    variants_differ_in(all, setting))
			return true;
	return false;
}

static struct variant variant_of(const struct grouping *grouping, const struct group *group)
{
	bool *is_named = keep_alloc(grouping->names.n + 1);
	struct variant variant = {.verdict = N_VERDICTS};

	for (size_t i = 0; i < grouping->names.n; i++) {
		const char *factor = grouping->names.v[i];

		is_named[i] = !factor_is_of_fault(factor) && grouping_varies(grouping, factor);
		if (is_named[i] && !str_same(factor, FACTOR_VARIANT) &&
		    grouping_names_variants(grouping, factor))
			variant.setting = factor;
	}
	variant.name = textf("\"%s\"", group_label(grouping, group, is_named));
	return variant;
}

static struct variant *find_or_add(variant_list *variants, struct variant wanted)
{
	struct variant *variant;

	vec_each (variant, variants)
		if (str_same(variant->name, wanted.name))
			return variant;
	keep_push(variants, wanted);
	return &variants->v[variants->n - 1];
}

/* Returns none unless a single drill compares settings. */
static variant_list list_variants(const struct finding_writer *w)
{
	const struct answer *answer = &w->to->answer;
	variant_list variants = {0};

	if (w->model->studies.n != 1 || !w->to->advice.of)
		return variants;
	vec_for (group, &answer->grouping->groups) {
		struct variant *variant =
			find_or_add(&variants, variant_of(answer->grouping, group));
		enum verdict verdict = verdicts_of_group(&w->to->verdicts, group);

		if (verdict < variant->verdict)
			variant->verdict = verdict;
		variant->changes_detection |=
			changes_detection(w->model, &w->model->arms.v[group->arms.v[0]]);
		vec_for (place, &group->trials)
			study_count_rto(w->model, &w->model->trials.v[*place], &variant->rto);
	}
	return variants;
}

/* NULL: no variant is one of them. */
static const char *names_of(const variant_list *variants, bool (*is_one)(const struct variant *))
{
	struct str text = STR_INIT;
	factor_names names = {0};

	vec_for (variant, variants)
		if (is_one(variant))
			keep_push(&names, variant->name);
	str_add_list(&text, names.v, names.n, MOST_NAMED);
	return names.n ? keep_str(&text) : NULL;
}

static bool has_passed(const struct variant *variant)
{
	return variant->verdict == VERDICT_PASSED || variant->verdict == VERDICT_RECOVERED;
}

static bool has_failed(const struct variant *variant)
{
	return verdict_is_failure(variant->verdict);
}

static bool has_met_rto(const struct variant *variant)
{
	return variant->rto.n && variant->rto.kept == variant->rto.n;
}

static bool has_missed_rto(const struct variant *variant)
{
	return variant->rto.missed > 0;
}

static bool is_rto_undecided(const struct variant *variant)
{
	return !has_met_rto(variant) && !has_missed_rto(variant);
}

static bool has_failed_otherwise(const struct variant *variant)
{
	return has_failed(variant) && !has_missed_rto(variant);
}

static bool may_cause_elections(const struct variant *variant)
{
	return has_passed(variant) && variant->changes_detection;
}

/* ---- the sentences ---- */

/* "63.2 s", or "63.2 s or more" if the outage has no known end. */
static const char *excess_text(const struct model_value *outage, int64_t rto_us)
{
	struct model_value excess = *outage;

	excess.lo_us -= rto_us;
	excess.hi_us -= rto_us;
	return study_outage_text(&excess);
}

static const char *headline_of(const variant_list *variants, int64_t rto_us)
{
	const char *met = names_of(variants, has_met_rto);
	const char *undecided = names_of(variants, is_rto_undecided);
	const char *otherwise = names_of(variants, has_failed_otherwise);
	const struct variant *closest = NULL, *furthest = NULL;
	struct str text = STR_INIT;
	int64_t spare_us = rto_us;

	vec_for (variant, variants) {
		if (has_met_rto(variant) && rto_us - variant->rto.longest->hi_us < spare_us)
			spare_us = rto_us - variant->rto.longest->hi_us;
		if (!has_missed_rto(variant))
			continue;
		if (!closest || variant->rto.worst->lo_us < closest->rto.worst->lo_us)
			closest = variant;
		if (!furthest || variant->rto.worst->lo_us > furthest->rto.worst->lo_us)
			furthest = variant;
	}
	if (!closest)
		return NULL;
	if (met && variants->v->setting)
		str_addf(&text, "%s ", variants->v->setting);
	if (met)
		str_addf(&text, "%s met the RTO of %.10g s with %s to spare.", met,
			 (double)rto_us / 1e6, phrase_time((double)spare_us / 1e6));
	else
		str_addf(&text, "No variant %s the RTO of %.10g s.",
			 undecided ? "is known to meet" : "met", (double)rto_us / 1e6);
	if (met || undecided)
		str_addf(&text, " %s missed it by up to %s.", names_of(variants, has_missed_rto),
			 excess_text(furthest->rto.worst, rto_us));
	else
		str_addf(&text, " %s came closest, and missed it by up to %s.", closest->name,
			 excess_text(closest->rto.worst, rto_us));
	if (undecided)
		str_addf(&text, " It is undecided for %s.", undecided);
	if (otherwise)
		str_addf(&text, " %s did not meet a requirement.", otherwise);
	return keep_str(&text);
}

/* Whatever else went wrong matters more than a choice between the variants. */
static bool are_objectives_only_trouble(const struct finding_writer *w)
{
	if (w->r->whole || w->open_items.all.n || !headline_begins_with_figures(w))
		return false;
	for (size_t arm = 0; arm < w->model->arms.n; arm++) {
		enum verdict_cause cause = w->to->verdicts.cause_of_arm[arm];

		if (cause != CAUSE_RTO && cause != CAUSE_REQUIREMENT && cause != CAUSE_NONE)
			return false;
	}
	return w->to->verdicts.worst == VERDICT_OBJECTIVE_MISSED;
}

static struct decision decide(const struct finding_writer *w, const variant_list *variants)
{
	if (variants->n < 2 || !are_objectives_only_trouble(w))
		return (struct decision){0};

	const struct model_study *study = w->model->studies.v;
	struct decision decision = {.headline = headline_of(variants, study->record.rto_us),
				    .cures = names_of(variants, has_passed)};
	const char *restoration = model_varies_one_cluster(study)
					  ? textf(" %s", study_result_restoration(study))
					  : "";

	if (!decision.headline)
		return (struct decision){0};
	decision.verdict = decision.cures ? textf("The study's verdict is %s only because of %s.%s",
						  verdict_rows[VERDICT_OBJECTIVE_MISSED].words,
						  names_of(variants, has_failed), restoration)
					  : textf("No variant has passed.%s", restoration);
	return decision;
}

struct decision decision_make(const struct finding_writer *w)
{
	variant_list variants = list_variants(w);
	struct decision decision = decide(w, &variants);
	const char *risky = names_of(&variants, may_cause_elections);

	if (risky)
		decision.risk = textf("With the failure detection of %s, brief interruptions can "
				      "cause elections.",
				      risky);
	return decision;
}
