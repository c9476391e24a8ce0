/* The times of single metrics, and how they are distributed. */
#include "report/sections/sections.h"
#include "report/sections/spread.h"

/* Says what the metric means and from which instant it counts. */
static void add_meaning(const struct model *model, enum metric metric, struct section *to)
{
	const char *meaning = metric_meanings[metric];

	if (metric_default_origin(metric) != ORIGIN_FAULT_ISSUED)
		section_text(to, "Time %s.", meaning);
	else
		section_text(to, "Time %s; measured from %s.", meaning, model_from_text(model));
}

static void add_spread(const struct recording *r, enum metric metric, struct section *to)
{
	struct spread *spread = keep_alloc(sizeof *spread);

	*spread = spread_make(r, metric);
	if (spread->series.n)
		add_meaning(&r->model, metric, to);
	vec_for (series, &spread->series)
		if (series->n_observed > 1)
			to->has_nothing_new = false;
	section_chart(to, BLOCK_SPREAD)->spread = spread;
}

/* If the cluster always stayed green, for example, there is no distribution to draw. */
static bool is_always_zero(const struct model *model, enum metric metric)
{
	vec_for (trial, &model->trials) {
		const struct model_value *value = &trial->values[metric];

		if (value->present && (value->censored || value->hi_us))
			return false;
	}
	return true;
}

void section_distributions(const struct report *report, struct section *ret, struct err *err)
{
	struct report compared = section_compared(report);
	metric_list metrics = answer_main_metrics(report->recording);

	ret->has_nothing_new = true;
	vec_for (metric, &metrics) {
		if (!compared.recording->model.has[*metric])
			continue;
		if (!report->recording->metrics_asked &&
		    is_always_zero(&compared.recording->model, *metric))
			continue;
		section_title(ret, "%s", metric_titles[*metric]);
		add_spread(compared.recording, *metric, ret);
	}
}

void section_lasting(const struct report *report, struct section *ret, struct err *err)
{
	add_spread(report->recording, METRIC_LASTING, ret);
}

void section_rejoin(const struct report *report, struct section *ret, struct err *err)
{
	add_spread(report->recording, METRIC_REJOIN, ret);
}

void section_reelection(const struct report *report, struct section *ret, struct err *err)
{
	add_spread(report->recording, METRIC_REELECTION, ret);
}

void section_metrics(const struct report *report, struct section *ret, struct err *err)
{
	const struct recording *r = report->recording;

	if (section_begins_with_set_ups(report))
		return;
	for (enum metric m = 0; r->metrics_asked && m < N_TRIAL_METRICS; m++)
		if (r->metrics[m] && r->model.has[m] && m != section_first_metric(report))
			section_times(report, m, ret);
}
