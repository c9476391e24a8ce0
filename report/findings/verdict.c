/* verdict: has the drill passed? One word for the headline, and the finding that says why. */
#include "report/findings/writer.h"
#include <inttypes.h>

static const struct {
	const char *state;
	enum headline_tone tone;
	const char *lead; /* how the finding begins if all trials recovered */
} verdicts[N_VERDICTS] = {
	[VERDICT_FAILED] = {"Failed", HEADLINE_BAD, NULL},
	[VERDICT_FROM_LOGS] = {"From logs", HEADLINE_PLAIN, NULL},
	[VERDICT_WATCHED] = {"Watched", HEADLINE_PLAIN, NULL},
	[VERDICT_REJECTED_IN_PART] = {"Rejected in part", HEADLINE_BAD,
				      "Rejected in part, although"},
	[VERDICT_REJECTED] = {"Rejected", HEADLINE_BAD, "Rejected, although"},
	[VERDICT_NOT_FINISHED] = {"Not finished", HEADLINE_PLAIN, "So far,"},
	[VERDICT_UNDECIDED] = {"Undecided", HEADLINE_PLAIN, "Undecided:"},
	[VERDICT_PASSED] = {"Passed", HEADLINE_GOOD, "Passed:"},
	[VERDICT_NO_OBJECTIVE] = {NULL, HEADLINE_PLAIN, NULL},
};

/* ---- why it has failed ---- */

static void add_reason(struct str *reasons, const char *reason)
{
	if (reasons->n)
		str_add(reasons, "; ");
	str_add(reasons, reason);
}

/* Adds "1 of 3 trials WHAT" unless n is 0. */
static void add_trials(struct str *reasons, size_t n, size_t n_all, const char *what)
{
	if (n)
		add_reason(reasons, textf("%zu of %zu trial%s %s", n, n_all, plural(n_all), what));
}

static void add_failed_trials(const struct finding_writer *w, const struct outcomes *o,
			      struct str *reasons)
{
	size_t n = o->n - o->n_recovered;

	if (model_is_logged(w->model)) {
		add_reason(reasons, textf("%zu of %zu outage%s %s no end in the logs", n, o->n,
					  plural(o->n), n == 1 ? "has" : "have"));
		return;
	}
	add_trials(reasons, n - o->n_disturbed - o->n_not_begun, o->n, "did not recover");
	add_trials(reasons, o->n_disturbed, o->n, "did not go as planned");
	add_trials(reasons, o->n_not_begun, o->n, "could not begin");
}

/* Returns all reasons, with semicolons between them. */
static const char *failure_reasons(const struct finding_writer *w, const struct outcomes *o)
{
	struct str reasons = STR_INIT;

	if (o->n_lost_writes)
		add_reason(&reasons, textf("%" PRId64 " acknowledged %s lost", o->n_lost_writes,
					   o->n_lost_writes == 1 ? "write was" : "writes were"));
	if (o->n_recovered < o->n)
		add_failed_trials(w, o, &reasons);
	else if (o->has_anomaly) /* It was in a warm-up or an interrupted trial, which do not count.
				  */
		add_reason(&reasons, "the drill did not go as planned");
	else if (o->n_failed_warmups)
		add_reason(&reasons, textf("%zu warm-up%s did not go as planned",
					   o->n_failed_warmups, plural(o->n_failed_warmups)));
	if (o->probe_failure)
		add_reason(&reasons, o->probe_failure);
	if (o->n_missed)
		add_reason(&reasons, textf("the objective was missed in %zu trial%s", o->n_missed,
					   plural(o->n_missed)));
	if (o->gate.n_of[GATE_FAIL])
		add_reason(&reasons, "a requirement was not met");
	return keep_str(&reasons);
}

enum verdict verdict_of(const struct finding_writer *w, const struct outcomes *o)
{
	size_t n_rejected = w->open_items.n_of[OPEN_ITEM_REJECTED];

	for (enum fail_cause cause = 0; cause < N_FAIL_CAUSES; cause++)
		if (model_has_failed(w->model, cause))
			return VERDICT_FAILED;
	if (!o->n)
		return VERDICT_NO_TRIAL;
	if (o->n_missed || o->gate.n_of[GATE_FAIL])
		return VERDICT_FAILED;

	/* Nobody planned these events, so there is nothing to pass. */
	if (model_is_logged(w->model))
		return VERDICT_FROM_LOGS;
	if (model_is_watched(w->model))
		return VERDICT_WATCHED;

	/* A rejected or unfinished study has not passed, although all its trials recovered. */
	if (n_rejected)
		return n_rejected < w->model->studies.n ? VERDICT_REJECTED_IN_PART
							: VERDICT_REJECTED;
	if (w->open_items.n_of[OPEN_ITEM_MISSING])
		return VERDICT_NOT_FINISHED;
	if (o->gate.n_of[GATE_UNDECIDED] || w->open_items.n_of[OPEN_ITEM_UNSEALED])
		return VERDICT_UNDECIDED;
	return o->has_objective ? VERDICT_PASSED : VERDICT_NO_OBJECTIVE;
}

/* ---- the sentence on which it rests ---- */

/* "11 elections. There was no master for 41.8 s in all." */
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
		return textf("%zu election%s. The logs do not tell how long there was no master.",
			     n, plural(n));
	return textf("%zu election%s. There was no master for %s%s%s.", n, plural(n),
		     phrase_time(all_s), is_open ? " or more" : "", n > 1 ? " in all" : "");
}

static const char *nodes_back_clause(const struct finding_writer *w)
{
	return w->open_items.n_of[OPEN_ITEM_LEFT] ? "" : ", and every node came back";
}

static bool was_found_unhealthy(const struct model *model)
{
	vec_for (study, &model->studies)
		vec_for (incident, &study->incident_list)
			if (incident_is(incident->kind, INCIDENT_UNDER_WAY))
				return true;
	return false;
}

/* Of a watch, only the windows count in which something happened. */
static const char *watched_sentence(const struct finding_writer *w)
{
	size_t n = 0;

	vec_for (trial, &w->model->trials)
		if (model_is_event(w->model, trial) && outcome_counts(trial->outcome))
			n++;
	if (!n && was_found_unhealthy(w->model))
		return "The cluster was not healthy for a while, and recovered.";
	if (!n)
		return "Nothing happened while rejoin watched.";
	return textf("The cluster recovered from %s%s.", phrase_all(n, "event", "events"),
		     nodes_back_clause(w));
}

static const char *recovered_sentence(const struct finding_writer *w, const struct outcomes *o)
{
	return textf("%s recovered%s.", phrase_all(o->n, "trial", "trials"), nodes_back_clause(w));
}

static void say_no_trial(struct finding_writer *w)
{
	if (model_is_logged(w->model))
		add_fact(w, FINDING_VERDICT, "No election was found in the logs.");
	else if (w->model->studies.n)
		add_caution(w, FINDING_VERDICT, "No trial has finished yet.");
	else
		add_caution(w, FINDING_VERDICT, "The recording contains no study.");
}

void verdict_add_finding(struct finding_writer *w, enum verdict verdict, const struct outcomes *o)
{
	struct headline *headline = &w->to->headline;
	const char *sentence;

	switch (verdict) {
	case VERDICT_NO_TRIAL:
		say_no_trial(w);
		return;
	case VERDICT_FAILED:
		sentence = textf("%s.", failure_reasons(w, o));
		add_caution(w, FINDING_VERDICT, "Failed: %s", sentence);
		break;
	case VERDICT_FROM_LOGS:
		sentence = logged_sentence(w->model, o->n);
		add_fact(w, FINDING_VERDICT, "%s", sentence);
		break;
	case VERDICT_WATCHED:
		sentence = watched_sentence(w);
		add_fact(w, FINDING_VERDICT, "%s", sentence);
		break;
	case VERDICT_NO_OBJECTIVE:
		sentence = recovered_sentence(w, o);
		add_fact(w, FINDING_VERDICT, "%s No objective was set.",
			 phrase_upper_first(sentence));
		break;
	default:
		sentence = recovered_sentence(w, o);
		writer_add(w, FINDING_VERDICT,
			   o->gate.n_of[GATE_UNDECIDED] ? FINDING_CAUTION : FINDING_FACT, "%s %s",
			   verdicts[verdict].lead, sentence);
		break;
	}
	headline->state = verdicts[verdict].state;
	headline->tone = verdicts[verdict].tone;
	headline->sentence = phrase_upper_first(sentence);
}

void verdict_withdraw(struct findings *findings)
{
	struct headline *headline = &findings->headline;
	struct finding *finding;

	if (!headline->sentence || headline->tone == HEADLINE_BAD)
		return;
	headline->state = "Not verified";
	headline->tone = HEADLINE_BAD;
	vec_each (finding, &findings->all) {
		if (finding->kind != FINDING_VERDICT)
			continue;
		finding->severity = FINDING_CAUTION;
		finding->text = textf("Not verified: %s", phrase_lower_first(headline->sentence));
		return;
	}
}
