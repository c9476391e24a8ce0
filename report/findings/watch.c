/* watch: what rejoin has seen of a cluster on which it did not act, by polls or in logs. */
#include "report/model/watch.h"
#include "report/findings/writer.h"

/* "11 elections. There was no master for 41.8 s in total." */
static const char *logged_sentence(const struct model *model, size_t n)
{
	double all_s = 0;
	bool is_open = false;

	vec_for (trial, &model->trials) {
		const struct model_value *lasting = &trial->values[METRIC_LASTING];

		if (!lasting->present)
			continue;
		all_s += model_least_s(lasting);
		if (lasting->censored > 0)
			is_open = true;
	}
	if (is_open && all_s == 0)
		return textf("%zu election%s. The logs do not show how long there was no master.",
			     n, plural(n));
	return textf("%zu election%s. There was no master for %s%s%s.", n, plural(n),
		     phrase_time(all_s), is_open ? " or more" : "", n > 1 ? " in total" : "");
}

const char *watch_recovered_sentence(const struct model *model, const struct outcomes *o)
{
	if (model_is_logged(model))
		return logged_sentence(model, o->n);

	struct watch_counts counts = watch_count(model, MODEL_ALL_STUDIES);
	size_t n_events = counts.n_events;

	vec_for (trial, &model->trials)
		n_events += !model_is_window(model, trial); /* an election from logs */
	/* A requirement such as failed<=1 has allowed for that. */
	if (counts.last_unhealthy)
		return textf("%s.",
			     phrase_upper_first(watch_unhealthy_reason(model, MODEL_ALL_STUDIES)));
	if (!n_events && counts.was_unhealthy)
		return "The cluster was not healthy for a while, and recovered.";
	/* Before 2.1.0, red health began no event, so nothing more is known of a quiet window. */
	if (!n_events)
		return "No node went away, and the master did not change.";
	return textf("The cluster recovered from %s%s.", phrase_all(n_events, "event", "events"),
		     counts.has_lost_node ? ", and every node came back" : "");
}

void watch_add_findings(struct finding_writer *w)
{
	writer_add_count(w, FINDING_RESULT, FINDING_CAUTION,
			 watch_count(w->model, MODEL_ALL_STUDIES).n_red, "health turned red");
	/* rejoin logs keeps its warnings in the remarks. */
	for (size_t i = 0; i < w->model->studies.n; i++) {
		const char *remarks = w->model->studies.v[i].record.texts[STUDY_REMARKS];

		if (remarks && model_has_fault(w->model, i, FAULT_LOGGED))
			add_caution(w, FINDING_RESULT, "%s%s", writer_study_prefix(w, i), remarks);
	}
}
