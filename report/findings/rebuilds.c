/* rebuilds: what a reader must know beside a rebuild time. */
#include "report/model/rebuilds.h"
#include "report/findings/writer.h"
#include "report/model/cut_short.h"
#include <inttypes.h>
#include <math.h>

static const struct remark {
	enum incident kind;
	const char *addition; /* to the incident's detail */
} remarks[] = {
	{INCIDENT_ALREADY_MOVING, ""},
	{INCIDENT_DISK_UNREAD, ""},
	{INCIDENT_NO_CONTACT, " The cause may be its own network or the cluster, and a gap between "
			      "writes can include that time."},
	{INCIDENT_ENDED_EARLY, ""},
};

bool rebuilds_tell_incident(const char *kind)
{
	for (size_t i = 0; i < sizeof remarks / sizeof *remarks; i++)
		if (incident_is(kind, remarks[i].kind))
			return true;
	return incident_is(kind, INCIDENT_REBUILT);
}

static bool is_trial_chosen(const struct model *model, int64_t trial_id)
{
	vec_for (trial, &model->trials)
		if (trial->id == trial_id)
			return true;
	return false;
}

/* Quotes the latest incident of its kind. */
static void say_remark(struct finding_writer *w, const struct remark *remark)
{
	const struct model_incident *last = NULL;
	size_t study = 0, n = 0;

	for (size_t i = 0; i < w->model->studies.n; i++)
		vec_for (incident, &w->model->studies.v[i].incident_list) {
			if (!incident_is(incident->kind, remark->kind) ||
			    !is_trial_chosen(w->model, incident->trial_id))
				continue;
			last = incident;
			study = i;
			n++;
		}
	if (last)
		add_caution(w, FINDING_PROBE, "%sIn trial %" PRId64 ", %s%s.%s",
			    writer_study_prefix(w, study), last->trial_id, last->detail,
			    n > 1 ? textf(" (and %zu more: see the incidents)", n - 1) : "",
			    remark->addition);
}

/* problems_cut_short_text has the rebuilds that did finish. */
static void say_unfinished_rebuild(struct finding_writer *w)
{
	double longest_s = 0;

	vec_for (trial, &w->model->trials) {
		const struct model_value *waited = cut_short_time(w->model, trial, METRIC_REBUILD);

		if (waited && !rebuilds_uncounted_time(trial))
			longest_s = fmax(longest_s, model_least_s(waited));
	}
	if (longest_s > 0)
		add_fact(w, FINDING_PROBE,
			 "The statistics leave out a trial that was cut short, in which the "
			 "rebuild took %s.",
			 phrase_at_least(longest_s));
}

void rebuilds_add_findings(struct finding_writer *w)
{
	if (!model_has_rebuilds(w->model))
		return;
	say_unfinished_rebuild(w);
	for (size_t i = 0; i < sizeof remarks / sizeof *remarks; i++)
		say_remark(w, &remarks[i]);
}
