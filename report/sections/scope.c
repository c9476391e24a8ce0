/* Which trials the sections of a report are about. */
#include "report/sections/sections.h"

struct report section_compared(const struct report *report)
{
	const struct answer *answer = &report->findings->answer;
	struct report compared = *report;
	struct recording *recording = keep_alloc(sizeof *recording);

	*recording = *report->recording;
	recording->model = *answer->table.model;
	recording->grouping = *answer->table.grouping;
	compared.recording = recording;
	return compared;
}

const struct report *section_whole(const struct report *report)
{
	struct report *whole;

	if (!report->recording->whole)
		return report;
	whole = keep_alloc(sizeof *whole);
	*whole = (struct report){report->recording->whole, report->findings->whole, report->output,
				 report->trial};
	return whole;
}

bool section_is_single(const struct recording *r)
{
	enum metric subject = model_subject(&r->model);
	size_t n = 0, n_failed = 0;

	vec_for (group, &r->grouping.groups) {
		n += compare_is_noop(&r->model, group) ? 0 : group->estimates[subject].n;
		n_failed += group->n_trials - group->n_recovered;
	}
	return !r->metrics_asked && (n == 1 || n + n_failed == 0);
}

void section_cut_short_note(const struct report *report, struct section *ret)
{
	size_t n = 0;

	vec_for (trial, &report->recording->model.trials)
		n += trial->cut_short && trial->cut_short->outage.present;
	if (n)
		section_note(ret, "%s out any trial that was cut short.",
			     report->output == IN_TERMINAL
				     ? "This table leaves"
				     : "The statistics and their charts leave");
}
