/* rebuilds: how long a rebuild took, and what a reader must know beside that time. */
#include "report/model/rebuilds.h"
#include "lib/format/quantity.h"
#include "report/findings/headline.h"
#include "report/findings/writer.h"
#include "report/model/cut_short.h"
#include <inttypes.h>
#include <math.h>

/* ---- the result ---- */

struct rebuild_tally {
	const struct model_trial *slowest; /* of those that finished; NULL: none has */
	size_t n_finished, n_given_up;
};

static struct rebuild_tally tally_rebuilds(const struct model *model)
{
	struct rebuild_tally tally = {0};

	vec_for (trial, &model->trials) {
		const struct model_value *time = model_after_fault(trial, METRIC_REBUILD);

		if (!time || !trial->rebuild)
			continue;
		if (time->censored > 0) {
			tally.n_given_up++;
			continue;
		}
		tally.n_finished++;
		if (!tally.slowest ||
		    model_value_s(time) > model_value_s(&tally.slowest->values[METRIC_REBUILD]))
			tally.slowest = trial;
	}
	return tally;
}

static const char *name_slowest(const struct rebuild_tally *tally)
{
	if (tally->n_finished == 1)
		return tally->n_given_up ? "the only finished rebuild" : "the rebuild";
	return textf("the slowest of %zu %srebuilds", tally->n_finished,
		     tally->n_given_up ? "finished " : "");
}

/* "With hot-2 (120 GB) stopped, the rebuild took 52 min, including a delay of 1 min." */
static void describe_slowest(const struct model *model, const struct rebuild_tally *tally,
			     struct str *text)
{
	const struct model_rebuild *rebuild = tally->slowest->rebuild;
	const struct model_value *time = &tally->slowest->values[METRIC_REBUILD];
	enum fault fault = fault_by_name(model->arms.v[tally->slowest->arm].fault);
	const char *done = fault < N_FAULTS ? fault_rows[fault].done : NULL;

	str_addf(text, "With %s", rebuild->node);
	if (!isnan(rebuild->held_bytes))
		str_addf(text, " (%s)", quantity_size(rebuild->held_bytes).s);
	str_addf(text, " %s, %s took %s", done ? done : "down", name_slowest(tally),
		 rebuilds_time_text(time));
	/* The delay of an index can be lowered during the trial. */
	if (rebuild->delay_us && rebuild->delay_us <= time->hi_us)
		str_addf(text, ", including a delay of %s", quantity_time(rebuild->delay_us).s);
	str_add(text, ".");
}

/* Adds nothing unless the polls of every trial show it. */
static void describe_health(const struct finding_writer *w, struct str *text)
{
	size_t n_of[REBUILD_WAS_RED + 1] = {0}, n = 0;

	vec_for (trial, &w->model->trials) {
		if (!trial->rebuild || !w->r->store)
			continue;
		n_of[rebuilds_read_health(w->model, w->r->store, trial)]++;
		n++;
	}
	if (!n || (!n_of[REBUILD_WAS_RED] && n_of[REBUILD_HEALTH_UNKNOWN]))
		return;
	str_add(text, text->n ? " " : "");
	if (!n_of[REBUILD_WAS_RED])
		str_addf(text, "Health was never red%s.",
			 factor_varies(w->model, "until") ? " in a rebuild drill" : "");
	else if (n == 1)
		str_add(text, "Health was red for a while.");
	else
		str_addf(text, "Health was red in %zu of %zu trials with a rebuild.",
			 n_of[REBUILD_WAS_RED], n);
}

static void say_result(struct finding_writer *w)
{
	struct rebuild_tally tally = tally_rebuilds(w->model);
	str_auto struct str text = STR_INIT;

	if (tally.slowest)
		describe_slowest(w->model, &tally, &text);
	describe_health(w, &text);
	if (!text.n)
		return;
	if (tally.slowest && w->to->answer.subject == METRIC_REBUILD && headline_is_longest_time(w))
		w->rebuild_result = keep_copy(text.s);
	add_fact(w, w->rebuild_result ? FINDING_HEADLINE : FINDING_PROBE, "%s", text.s);
}

/* ---- what qualifies it ---- */

static const struct remark {
	enum incident kind;
	const char *addition; /* to the incident's detail */
} remarks[] = {
	{INCIDENT_ALREADY_MOVING, ""},
	{INCIDENT_DISK_UNREAD, ""},
	{INCIDENT_HIGH_WATERMARK, " The cluster moves shards away from such a disk."},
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
		const struct model_value *waited = cut_short_time(trial, METRIC_REBUILD);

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
	bool has_rebuilds = model_has_rebuilds(w->model);

	if (has_rebuilds) {
		say_result(w);
		say_unfinished_rebuild(w);
	}
	/* Any drill can lose contact. */
	for (size_t i = 0; i < sizeof remarks / sizeof *remarks; i++)
		if (has_rebuilds || remarks[i].kind == INCIDENT_NO_CONTACT)
			say_remark(w, &remarks[i]);
}
