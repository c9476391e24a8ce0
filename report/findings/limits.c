/* limits: trials that did not get a new master, or their node back, within the plan's limit. */
#include "report/findings/writer.h"
#include <math.h>
#include <string.h>

enum { N_AWAITED = 3 };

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
	 "the node came back, but only after",
	 "the node was still not back after",
	 "the node did not come back in time"},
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

static void add_miss(struct misses *misses, double seconds)
{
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
			    writer_study_prefix(w, study), misses->n, plural(misses->n), what,
			    times_text(misses), limit);
}

static bool has_raised_limits(const struct model_study *study)
{
	vec_for (incident, &study->incident_list)
		if (incident_is(incident->kind, INCIDENT_LIMITS_RAISED))
			return true;
	return false;
}

/* Returns how many trials of the study have this outcome although they did not miss the limit. */
static size_t say_limit(struct finding_writer *w, size_t study, const struct limit *limit)
{
	const struct model_study *s = &w->model->studies.v[study];
	double limit_s =
		limit->outcome == OUTCOME_NO_REJOIN ? s->rejoin_limit_s : s->reelection_limit_s;
	const char *limit_text = textf("%s %s %.10g s", limit->key,
				       has_raised_limits(s) ? "was initially" : "is", limit_s);
	struct misses late = {0}, never = {0};
	size_t n_others = 0;

	vec_for (trial, &w->model->trials) {
		struct wait wait;

		if (trial->study != study || trial->outcome != limit->outcome ||
		    model_is_extra(trial))
			continue;
		wait = wait_of(trial, limit, limit_s);
		if (limit_s <= 0 || wait.seconds < limit_s || blames_other_limit(trial, limit))
			n_others++;
		else
			add_miss(wait.has_ended ? &late : &never, wait.seconds);
	}
	say_misses(w, study, &never, limit->never, limit_text);
	say_misses(w, study, &late, limit->late, limit_text);
	return n_others;
}

void limits_add_findings(struct finding_writer *w)
{
	for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
		size_t n_others = 0;

		for (size_t study = 0; study < w->model->studies.n; study++)
			n_others += say_limit(w, study, &limits[i]);
		writer_add_count(w, FINDING_RESULT, FINDING_CAUTION, n_others, limits[i].otherwise);
	}
}
