#include "report/findings/problems.h"
#include "report/model/cut_short.h"
#include "report/model/rebuilds.h"
#include "report/out/phrase.h"
#include <inttypes.h>

/* The most serious comes last. */
enum rank {
	RANK_NO_FAILURE,
	RANK_PROBE,
	RANK_REQUIREMENT,
	RANK_OBJECTIVE,
	RANK_UNPLANNED,
	RANK_NOT_REBUILT,
	RANK_LEFT_WORSE,
	RANK_NO_REJOIN,
	RANK_NO_REELECTION,
	RANK_LOST_WRITES,
};

struct severity {
	enum rank rank;
	double excess_s; /* by how much a time was too long; otherwise 0 */
};

struct problems {
	const char *text;
	struct severity worst;
};

static bool is_worse(struct severity a, struct severity b)
{
	return a.rank != b.rank ? a.rank > b.rank : a.excess_s > b.excess_s;
}

static void add_problem(struct problems *problems, enum rank rank, double excess_s,
			const char *text)
{
	struct severity severity = {rank, excess_s};

	problems->text = problems->text ? textf("%s; %s", problems->text, text) : text;
	if (is_worse(severity, problems->worst))
		problems->worst = severity;
}

static enum rank rank_of_outcome(const struct model_trial *trial)
{
	if (trial->outcome == OUTCOME_NO_REELECTION)
		return RANK_NO_REELECTION;
	if (trial->outcome == OUTCOME_NO_REJOIN)
		return RANK_NO_REJOIN;
	if (trial->failed & 1U << FAILED_UNPLANNED)
		return RANK_UNPLANNED;
	if (trial->failed & 1U << FAILED_OUTCOME && !outcome_is_inconclusive(trial->outcome))
		return RANK_UNPLANNED;
	return RANK_NO_FAILURE;
}

const char *problems_time_text(const struct model_value *value)
{
	if (value->censored > 0)
		return value->lo_us ? phrase_at_least(model_least_s(value)) : "an unknown time";
	return phrase_range((double)value->lo_us / 1e6, (double)value->hi_us / 1e6);
}

static void add_missed_objective(const struct model *model, const struct model_trial *trial,
				 struct problems *problems)
{
	const struct study_record *record = &model->studies.v[trial->study].record;
	double rto_s = (double)record->rto_us / 1e6;
	struct rto_counts counts = {0};

	if (!study_has_missed_rto(model, trial))
		return;
	study_count_rto(model, trial, &counts);
	add_problem(problems, RANK_OBJECTIVE, model_least_s(counts.worst) - rto_s,
		    textf("%s took %s, but the objective is %.10g s",
			  counts.worst == study_later_outage(trial) ? "a later outage"
								    : study_rto_subject(record),
			  problems_time_text(counts.worst), rto_s));
}

/* A requirement such as rejoin.p95<60s fails because of the trials that took longer than that. */
static void add_missed_requirement(const struct recording *recording,
				   const struct gate_result *result,
				   const struct model_trial *trial, struct problems *problems)
{
	const struct requirement *requirement = result->requirement;
	const struct model_value *value;

	if (result->verdict != GATE_FAIL || !requirement_is_upper_time_limit(requirement))
		return;
	if (result->group == GATE_NO_GROUP ||
	    !group_has_arm(&recording->grouping.groups.v[result->group], trial->arm))
		return;
	value = model_after_fault(trial, requirement->metric);
	if (!value && result->is_of_cut_short)
		value = cut_short_time(trial, requirement->metric);
	if (value && !value->is_given_up && (double)value->lo_us / 1e6 > requirement->limit)
		add_problem(problems, RANK_REQUIREMENT, model_least_s(value) - requirement->limit,
			    textf("the %s was %s, and the plan requires %s",
				  phrase_metric(requirement->metric), problems_time_text(value),
				  requirement->text));
}

static const char *not_rebuilt_text(const struct model *model, const struct model_trial *trial)
{
	vec_for (incident, &model->studies.v[trial->study].incident_list)
		if (incident->trial_id == trial->id &&
		    incident_is(incident->kind, INCIDENT_NOT_REBUILT))
			return textf("the rebuild was given up, because %s", incident->detail);
	return "the rebuild was given up";
}

static struct problems problems_of(const struct recording *recording,
				   const struct verdicts *verdicts, const struct model_trial *trial)
{
	struct problems problems = {0};

	/* A trial that is still running has not failed. */
	if (trial->outcome == OUTCOME_UNFINISHED &&
	    recording->model.studies.v[trial->study].is_running)
		return problems;
	if (trial->outcome != OUTCOME_RECOVERED)
		add_problem(&problems, rank_of_outcome(trial), 0,
			    trial->reason ? trial->reason : "no reason was recorded");
	else if (trial->failed & 1U << FAILED_UNPLANNED)
		add_problem(&problems, RANK_UNPLANNED, 0, "something unplanned happened");
	if (model_is_not_rebuilt(trial))
		add_problem(&problems, RANK_NOT_REBUILT, 0,
			    not_rebuilt_text(&recording->model, trial));
	if (trial->failed & 1U << FAILED_LEFT_WORSE)
		add_problem(&problems, RANK_LEFT_WORSE, 0, "the cluster was not left as it was");
	if (trial->failed & 1U << FAILED_LOST_WRITES)
		add_problem(&problems, RANK_LOST_WRITES, 0, "acknowledged writes were lost");
	if (trial->failed & 1U << FAILED_PROBE)
		add_problem(&problems, RANK_PROBE, 0, "a required search, alert or check failed");
	add_missed_objective(&recording->model, trial, &problems);
	vec_for (result, &verdicts->requirements.results)
		add_missed_requirement(recording, result, trial, &problems);
	return problems;
}

const char *problems_text(const struct recording *recording, const struct verdicts *verdicts,
			  const struct model_trial *trial)
{
	return problems_of(recording, verdicts, trial).text;
}

static const char *cut_short_outages_text(const struct model *model)
{
	const struct model_value *longest = NULL;
	const char *trials;
	bool is_in_warmup = false;
	size_t n = 0;

	vec_for (trial, &model->trials) {
		const struct model_value *outage;

		if (!trial->cut_short)
			continue;
		n++;
		outage = &trial->cut_short->outage;
		if (outage->present && (!longest || outage->lo_us > longest->lo_us)) {
			longest = outage;
			is_in_warmup = trial->warmup;
		}
	}
	if (!n)
		return NULL;
	trials = phrase_count(n, "trial was cut short after its fault",
			      "trials were cut short after their faults");
	if (!longest)
		return textf("%s, and no outage was recorded for %s, which does not rule one out.",
			     trials, n == 1 ? "it" : "them");
	return textf("%s, and %s outage lasted %s%s.", trials,
		     n == 1 ? "its" : "their longest recorded", problems_time_text(longest),
		     is_in_warmup ? " (in a warm-up)" : "");
}

static const char *why_uncounted(const struct model *model, const struct model_trial *trial)
{
	if (trial->outcome == OUTCOME_UNFINISHED && model->studies.v[trial->study].is_running)
		return " until the trial has finished";
	if (trial->outcome == OUTCOME_DISTURBED)
		return ", because the trial did not go as planned";
	return ", because the trial was cut short";
}

/* Each of these times has cost two copies of a node's data, so none is left out. */
static void add_uncounted_rebuilds(const struct model *model, struct str *text)
{
	vec_for (trial, &model->trials) {
		const struct model_value *time = rebuilds_uncounted_time(trial);

		if (time)
			str_addf(text,
				 "%sThe rebuild of %s in trial %" PRId64
				 " took %s, but does not count%s.",
				 text->n ? " " : "", trial->rebuild->node, trial->id,
				 rebuilds_time_text(time), why_uncounted(model, trial));
	}
}

const char *problems_cut_short_text(const struct model *model)
{
	const char *outages = cut_short_outages_text(model);
	struct str text = STR_INIT;

	if (outages)
		str_add(&text, outages);
	add_uncounted_rebuilds(model, &text);
	return text.n ? keep_str(&text) : NULL;
}

const struct model_trial *problems_worst_trial(const struct recording *recording,
					       const struct verdicts *verdicts)
{
	const struct model_trial *worst = NULL;
	struct severity of_worst = {0};

	vec_for (trial, &recording->model.trials) {
		struct severity severity = problems_of(recording, verdicts, trial).worst;

		if (is_worse(severity, of_worst)) {
			worst = trial;
			of_worst = severity;
		}
	}
	return worst;
}
