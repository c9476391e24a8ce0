/* The times of single metrics, and how they are distributed. */
#include "report/sections/sections.h"
#include "report/sections/spread.h"

/* Says what the metric means and from which instant it counts. */
static void add_meaning(const struct model *model, enum metric metric, struct section *to)
{
	const char *meaning = metric_meanings[metric];

	if (metric == METRIC_DUAL_MASTER)
		section_text(to, "F%s.", meaning + 1); /* "For how long" */
	else if (metric_default_origin(metric) != ORIGIN_FAULT_ISSUED)
		section_text(to, "Time %s.", meaning);
	else
		section_text(to, "Time %s; counted from %s.", meaning, model_from_text(model));
}

static void add_spread(const struct recording *r, enum metric metric, struct section *to)
{
	struct spread *spread = keep_alloc(sizeof *spread);

	*spread = spread_make(r, metric);
	if (spread->series.n)
		add_meaning(&r->model, metric, to);
	section_chart(to, BLOCK_SPREAD)->spread = spread;
}

/* Adds a dot for each trial, unless the report begins with them, and folds the distribution. */
static void add_metric(const struct report *report, enum metric metric, struct section *to)
{
	const struct recording *r = report->recording;

	if (!r->model.has[metric])
		return;
	if (metric != section_first_metric(r) && !section_compares(report))
		section_times(report, metric, to);
	section_begin(to, PART_FOLDED, textf("%s: distribution", metric_titles[metric]));
	add_spread(r, metric, to);
	section_end(to, PART_FOLDED);
}

/* The workbook has these sheets whatever --metric says. */
static bool is_asked(const struct report *report, enum metric metric)
{
	return report->output == IN_WORKBOOK || !report->recording->metrics_asked ||
	       report->recording->metrics[metric];
}

void section_distributions(const struct report *report, struct section *ret, struct err *err)
{
	struct report compared = section_compared(report);

	for (enum answer_time time = 0; time < N_ANSWER_TIMES; time++)
		add_spread(compared.recording, report->findings->answer.metrics[time], ret);
}

void section_lasting(const struct report *report, struct section *ret, struct err *err)
{
	if (is_asked(report, METRIC_LASTING))
		add_spread(report->recording, METRIC_LASTING, ret);
}

void section_rejoin(const struct report *report, struct section *ret, struct err *err)
{
	if (is_asked(report, METRIC_REJOIN))
		add_metric(report, METRIC_REJOIN, ret);
}

void section_reelection(const struct report *report, struct section *ret, struct err *err)
{
	add_spread(report->recording, METRIC_REELECTION, ret);
}

void section_metrics(const struct report *report, struct section *ret, struct err *err)
{
	const struct recording *r = report->recording;

	for (enum metric m = 0; r->metrics_asked && m < N_TRIAL_METRICS; m++)
		if (m != METRIC_LASTING && m != METRIC_REJOIN && r->metrics[m])
			add_metric(report, m, ret);
}
