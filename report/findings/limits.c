/* limits: trials that did not get a new master, or their node back, within the plan's limit. */
#include "report/findings/writer.h"
#include "schema/types/reasons.h"
#include <math.h>
#include <string.h>

enum { N_AWAITED = 3 };

/* The words about a return follow the name of the node. */
static const struct limit {
	enum outcome outcome;
	const char *key;
	enum metric awaited[N_AWAITED]; /* all are needed; reports lead with the first */
	const char *late, *never;	/* the time follows these words */
	const char *otherwise;		/* of a trial that did not fail by this limit */
} limits[] = {
	{OUTCOME_NO_REELECTION,
	 "limits.reelection",
	 {METRIC_USABLE, METRIC_LASTING, METRIC_AGREEMENT},
	 "a new master took",
	 "no new master was ready after",
	 "there was no stable master before the timeout"},
	{OUTCOME_NO_REJOIN,
	 "limits.rejoin",
	 {METRIC_REJOIN, METRIC_BOOT, METRIC_REJOIN_ALL},
	 "came back, but only after",
	 "was still not back after",
	 "did not come back in time"},
};

/* How long a trial waited, and whether it saw what it waited for. */
struct wait {
	double seconds;
	bool has_ended;
};

/* Trials that missed a limit in the same way. */
struct misses {
	size_t n;
	double least_s, most_s;
	const char *node; /* that did not return; NULL: the limit is not about a node */
};

/* Returns the longest wait that did not end, or else the first time that is beyond the limit. */
static struct wait wait_of(const struct model_trial *trial, const struct limit *limit,
			   double limit_s)
{
	double late_s = 0, open_s = -1;

	for (size_t i = 0; i < N_AWAITED; i++) {
		const struct model_value *value = model_counted(trial, limit->awaited[i]);

		if (!value)
			continue;
		if (value->censored > 0)
			open_s = fmax(open_s, model_least_s(value));
		else if (late_s < limit_s)
			late_s = model_value_s(value);
	}
	return open_s >= 0 ? (struct wait){open_s, false} : (struct wait){late_s, true};
}

/* The change after a fault of a given length has limits.rejoin, for example. Only the reason,
 * which is sealed in the recording, says which limit expired. */
static bool blames_other_limit(const struct model_trial *trial, const struct limit *limit)
{
	return trial->reason && strstr(trial->reason, "limits.") &&
	       !strstr(trial->reason, limit->key);
}

/* Of several victims, only the sealed reason tells which one did not return. */
static const char *missing_node(const struct model_trial *trial)
{
	static const char *const predicates[] = {REASON_EXITED_AGAIN, REASON_NOT_BACK,
						 REASON_ONLY_RUNNING, REASON_CANNOT_JOIN};
	const char *reason = trial->reason ? trial->reason : "";

	for (size_t i = 0; i < sizeof predicates / sizeof *predicates; i++) {
		const char *end = strstr(reason, textf(" %s", predicates[i]));

		if (end && end < reason + strcspn(reason, ";:"))
			return textf("%.*s", (int)(end - reason), reason);
	}
	return "a node";
}

static bool has_exited_again(const struct model_trial *trial)
{
	return trial->outcome == OUTCOME_NO_REJOIN && trial->reason &&
	       strstr(trial->reason, REASON_EXITED_AGAIN);
}

static const char *clause_of(const struct misses *misses, const char *what)
{
	return misses->node ? textf("%s %s", misses->node, what) : what;
}

static void add_miss(struct misses *misses, const struct model_trial *trial, double seconds)
{
	if (trial->outcome == OUTCOME_NO_REJOIN) {
		const char *node = missing_node(trial);

		misses->node = !misses->n || str_same(misses->node, node) ? node : "a node";
	}
	misses->least_s = misses->n ? fmin(misses->least_s, seconds) : seconds;
	misses->most_s = fmax(misses->most_s, seconds);
	misses->n++;
}

/* "189 s", "189 s to 203 s" */
static const char *times_text(const struct misses *misses)
{
	const char *least = phrase_time(misses->least_s), *most = phrase_time(misses->most_s);

	return str_same(least, most) ? least : textf("%s to %s", least, most);
}

static void say_misses(struct finding_writer *w, size_t study, const struct misses *misses,
		       const char *what, const char *limit)
{
	if (misses->n)
		add_caution(w, FINDING_RESULT, "%sIn %zu trial%s, %s %s; %s.",
			    writer_study_prefix(w, study), misses->n, plural(misses->n),
			    clause_of(misses, what), times_text(misses), limit);
}

static bool has_raised_limits(const struct model_study *study)
{
	vec_for (incident, &study->incident_list)
		if (incident_is(incident->kind, INCIDENT_LIMITS_RAISED))
			return true;
	return false;
}

/* Adds the study's trials that have this outcome for another reason to exited and others. */
static void say_limit(struct finding_writer *w, size_t study, const struct limit *limit,
		      struct misses *exited, struct misses *others)
{
	const struct model_study *s = &w->model->studies.v[study];
	double limit_s =
		limit->outcome == OUTCOME_NO_REJOIN ? s->rejoin_limit_s : s->reelection_limit_s;
	const char *limit_text = textf("%s %s %.10g s", limit->key,
				       has_raised_limits(s) ? "was initially" : "is", limit_s);
	struct misses late = {0}, never = {0};

	vec_for (trial, &w->model->trials) {
		struct wait wait;

		if (trial->study != study || trial->outcome != limit->outcome ||
		    model_is_extra(trial))
			continue;
		wait = wait_of(trial, limit, limit_s);
		if (has_exited_again(trial))
			add_miss(exited, trial, 0);
		else if (limit_s <= 0 || wait.seconds < limit_s || blames_other_limit(trial, limit))
			add_miss(others, trial, 0);
		else
			add_miss(wait.has_ended ? &late : &never, trial, wait.seconds);
	}
	say_misses(w, study, &never, limit->never, limit_text);
	say_misses(w, study, &late, limit->late, limit_text);
}

void limits_add_findings(struct finding_writer *w)
{
	for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
		struct misses exited = {0}, others = {0};

		for (size_t study = 0; study < w->model->studies.n; study++)
			say_limit(w, study, &limits[i], &exited, &others);
		writer_add_count(w, FINDING_RESULT, FINDING_CAUTION, exited.n,
				 clause_of(&exited, REASON_EXITED_AGAIN));
		writer_add_count(w, FINDING_RESULT, FINDING_CAUTION, others.n,
				 clause_of(&others, limits[i].otherwise));
	}
}
