/* How the set-ups differ, in page and workbook: what was found, then a chart for each time. The
 * tests behind it are in differences.c. */
#include "report/compare/answer_words.h"
#include "report/compare/compare_strata.h"
#include "report/sections/dots.h"
#include <math.h>

enum { MAX_SHIFTS = 24 }; /* in a chart */

/* "fault stop: 4 against 3" */
static const char *pair_name(const struct comparisons *all, const struct comparison *c,
			     const struct compare_pair *pair)
{
	const char *stratum = compare_stratum(all, c);

	return textf("%s%s%s against %s", stratum, *stratum ? ": " : "",
		     compare_label(all, pair->b), compare_label(all, pair->a));
}

static struct section_shift shift_of(const struct comparisons *all, const struct comparison *c,
				     const struct compare_pair *pair)
{
	struct answer_difference difference = answer_difference_of(pair);

	return (struct section_shift){
		.name = pair_name(all, c, pair),
		.value = difference.shift_s,
		.lo = difference.lo_s,
		.hi = difference.hi_s,
		.difference = difference.text,
		.is_shown = difference.verdict == ANSWER_SHOWN,
	};
}

/* Adds the pairs of all factors. Returns false if there are none. */
static bool add_shifts(const struct report *report, enum metric metric, struct section *to)
{
	struct section_shifts *shifts = keep_alloc(sizeof *shifts);
	size_t n = 0;

	shifts->title = dots_title(metric);
	vec_for (all, &report->findings->answer.of)
		vec_for (c, &all->all)
			vec_for (pair, &c->pairs) {
				struct section_shift shift;

				if (c->metric != metric)
					continue;
				shift = shift_of(all, c, pair);
				/* The page has only a chart, the workbook also a table. */
				if (report->output == IN_PAGE && !isfinite(shift.value))
					continue;
				if (n++ < MAX_SHIFTS)
					keep_push(&shifts->rows, shift);
			}
	if (n)
		section_chart(to, BLOCK_SHIFTS)->shifts = shifts;
	if (n > MAX_SHIFTS)
		section_note(to, "The first %d of %zu pairs.", MAX_SHIFTS, n);
	return n > 0;
}

void section_tests(const struct report *report, struct section *ret, struct err *err)
{
	struct comparisons shown;

	if (!report->findings->answer.of.n)
		return;
	shown = compare_select(report->findings->answer.of.v, report->recording->metrics);
	section_differences(&shown, ret);
}

static bool is_in_first_table(const struct answer *answer, enum metric metric)
{
	return metric == answer->metrics[ANSWER_SUBJECT] ||
	       metric == answer->metrics[ANSWER_REJOIN];
}

/* The page folds the other times and the tests. The workbook has them on a hidden sheet. */
static void add_details(const struct report *report, struct section *to, struct err *err)
{
	if (report->output == IN_WORKBOOK) {
		section_note(to, "To see the other times and all tests, unhide the sheet Compare.");
		return;
	}
	section_begin(to, PART_FOLDED, "All differences, and how they were tested");
	for (enum metric m = 0; !report->recording->metrics_asked && m < N_TRIAL_METRICS; m++)
		if (report->recording->metrics[m] &&
		    !is_in_first_table(&report->findings->answer, m))
			add_shifts(report, m, to);
	section_tests(report, to, err);
	section_end(to, PART_FOLDED);
}

void section_contrasts(const struct report *report, struct section *ret, struct err *err)
{
	const struct recording *r = report->recording;
	const struct answer *answer = &report->findings->answer;

	section_findings_of(report->findings, FINDING_DIFFERENCE, ret);
	if (!answer->of.n)
		return;
	for (enum answer_time time = 0; !r->metrics_asked && time < N_ANSWER_TIMES; time++)
		add_shifts(report, answer->metrics[time], ret);
	for (enum metric m = 0; r->metrics_asked && m < N_TRIAL_METRICS; m++)
		if (r->metrics[m])
			add_shifts(report, m, ret);
	if (report->output == IN_WORKBOOK)
		section_put(ret, BLOCK_NOTE, answer_method(answer));
	add_details(report, ret, err);
}
