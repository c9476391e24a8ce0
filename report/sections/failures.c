/* The trials that failed or were aborted, including warm-ups, and what went wrong in each. */
#include "report/model/incidents.h"
#include "report/sections/sections.h"

static void add_problem(struct str *problems, const char *text)
{
	str_addf(problems, "%s%s", problems->n ? "; " : "", text);
}

/* Returns NULL if nothing went wrong. */
static const char *problems_of(const struct model *model, const struct model_trial *trial)
{
	static const char *const causes[N_FAIL_CAUSES] = {
		[FAILED_LEFT_WORSE] = "the cluster was not left as it was",
		[FAILED_LOST_WRITES] = "acknowledged writes were lost",
		[FAILED_PROBE] = "a required search, alert or check failed",
	};
	struct str problems = STR_INIT;

	if (trial->outcome != OUTCOME_RECOVERED)
		add_problem(&problems, trial->reason ? trial->reason : "no reason was recorded");
	else if (trial->failed & 1U << FAILED_UNPLANNED)
		add_problem(&problems, "something unplanned happened");
	for (enum fail_cause cause = 0; cause < N_FAIL_CAUSES; cause++)
		if (causes[cause] && trial->failed & 1U << cause)
			add_problem(&problems, causes[cause]);
	if (study_has_missed_rto(model, trial))
		add_problem(&problems, "the objective was missed");
	return problems.n ? keep_str(&problems) : NULL;
}

static const char *set_up_of(const struct grouping *grouping, const struct model_trial *trial)
{
	vec_for (group, &grouping->groups)
		vec_for (arm, &group->arms)
			if (*arm == trial->arm)
				return group_label(grouping, group, NULL);
	return NULL;
}

void section_failures(const struct report *report, struct section *ret, struct err *err)
{
	const struct model *model = &report->recording->model;
	struct section_table *table = NULL;

	vec_for (trial, &model->trials) {
		const char *problems = problems_of(model, trial);

		if (!problems)
			continue;
		/* A trial that is still running has not failed. */
		if (trial->outcome == OUTCOME_UNFINISHED &&
		    model->studies.v[trial->study].is_running)
			continue;
		if (!table)
			table = SECTION_TABLE(ret, "What went wrong in each trial",
					      COL_KEY("set-up"), COL(COUNT, "trial"),
					      COL(TEXT, "outcome"), COL(TEXT, "problem"),
					      COL(TEXT, "node"), COL(TEXT, "started [UTC]"));
		section_cell(table, set_up_of(&report->recording->grouping, trial));
		section_number(table, (double)trial->id);
		section_cell(table, textf("%s%s", incident_words(outcome_names[trial->outcome]),
					  trial->warmup ? " (warm-up)" : ""));
		section_cell(table, problems);
		section_cell(table, trial->victim);
		section_cell(table, trial->started);
	}
}
