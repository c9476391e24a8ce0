#include "report/model/probes.h"
#include "report/out/column.h"
#include "schema/sql.h"
#include <math.h>
#include <string.h>

/* A probe while its intervals are read. */
struct probe_reader {
	struct model_probe *probe;
	int64_t fault_us, outage_us;
	bool keeps_intervals;
	struct probe_row answers; /* without the alerts */
};

static struct probe_time time_from(struct interval at, int64_t zero_us)
{
	return (struct probe_time){
		at.lo_us == TRACK_NEVER ? -INFINITY : (double)(at.lo_us - zero_us) / 1e6,
		interval_was_seen(at) ? (double)(at.hi_us - zero_us) / 1e6 : INFINITY};
}

/* The rows of an alert follow each other, so only the last entries can have its name. */
static void add_alert(struct probe_reader *reader, const struct store_row *row,
		      const struct probe_interval_row *firing)
{
	struct model_probe *probe = reader->probe;
	mem_auto char *name = text_clean(store_text(row, REPORT_PROBE_INTERVALS_ALERT));
	enum alert_cause cause = probe_times_alert_cause(firing, reader->fault_us);
	struct interval began = interval_after(firing->begin, reader->fault_us);

	if (!name || store_is_null(row, REPORT_PROBE_INTERVALS_LABELS))
		return;
	for (size_t i = probe->alerts.n; i-- && str_same(probe->alerts.v[i].name, name);)
		if (probe->alerts.v[i].cause == cause)
			return;
	keep_push(&probe->alerts,
		  (struct probe_alert){.name = keep_copy(name),
				       .cause = cause,
				       .began = time_from(began, reader->fault_us),
				       .labels = text_column(row, REPORT_PROBE_INTERVALS_LABELS)});
}

static void add_answers(struct probe_reader *reader, const struct store_row *row,
			const struct probe_interval_row *answers)
{
	struct model_probe *probe = reader->probe;

	vec_push(&reader->answers.intervals, *answers);
	store_int_add(&probe->n_answers[answers->state],
		      store_int(row, REPORT_PROBE_INTERVALS_N_ANSWERS));
	if (!probe->details[answers->state])
		probe->details[answers->state] = text_column(row, REPORT_PROBE_INTERVALS_DETAIL);
}

static void keep_interval(struct probe_reader *reader, const struct store_row *row,
			  const struct probe_interval_row *times)
{
	keep_push(&reader->probe->intervals,
		  (struct probe_interval){
			  .state = times->state,
			  .cause = probe_times_alert_cause(times, reader->fault_us),
			  .alert = text_column(row, REPORT_PROBE_INTERVALS_ALERT),
			  .labels = text_column(row, REPORT_PROBE_INTERVALS_LABELS),
			  .detail = text_column(row, REPORT_PROBE_INTERVALS_DETAIL),
			  .n_answers = store_int(row, REPORT_PROBE_INTERVALS_N_ANSWERS),
			  .begin = time_from(times->begin, reader->outage_us),
			  .end = time_from(times->end, reader->outage_us),
		  });
}

/* Returns -1 for NULL, and for a word of a later version. */
static int word_column(const struct store_row *row, int column, const char *const *words)
{
	const char *word = store_text(row, column);

	return word ? str_find(words, word) : -1;
}

static void read_interval(struct probe_reader *reader, const struct store_row *row)
{
	int state = word_column(row, REPORT_PROBE_INTERVALS_STATE, probe_state_names);
	struct probe_interval_row times = {
		.state = state < 0 ? PROBE_UNKNOWN : (enum probe_state)state,
		.begin = {store_int_or(row, REPORT_PROBE_INTERVALS_BEGIN_LO_US, TRACK_NEVER),
			  store_int(row, REPORT_PROBE_INTERVALS_BEGIN_HI_US)},
		.end = {store_int(row, REPORT_PROBE_INTERVALS_END_LO_US),
			store_int_or(row, REPORT_PROBE_INTERVALS_END_HI_US, TRACK_NEVER)},
	};

	if (times.state == PROBE_FIRING)
		add_alert(reader, row, &times);
	else
		add_answers(reader, row, &times);
	if (reader->keeps_intervals)
		keep_interval(reader, row, &times);
}

/* The metrics are made by the same functions, so a single check's times agree with them. */
static void add_totals(struct probe_reader *reader)
{
	struct model_probe *probe = reader->probe;
	const struct probe_row *answers = &reader->answers;
	struct interval length;
	bool could_tell;

	for (enum probe_state state = PROBE_SLOW; state <= PROBE_FAILED; state++) {
		probe_times_total(answers, 1, state, reader->fault_us, &length);
		probe->totals[state] = time_from(length, 0);
	}
	could_tell = probe_times_total(answers, 1, PROBE_UNKNOWN, reader->fault_us, &length);
	probe->has_gap = !could_tell || length.hi_us > 0;
	if (answers->period_us)
		probe->unknown_s = fmin((double)length.hi_us / 1e6, probe->observed_s);
	probe->answered_until_s =
		time_from(probe_times_first_alert(answers, reader->fault_us), reader->fault_us)
			.lo_s;
}

static struct model_probe read_probe(struct store *store, const struct store_row *of,
				     enum probe_kind kind, int64_t outage_us, bool keeps_intervals,
				     struct err *err)
{
	struct interval first_alert = {store_int_or(of, REPORT_PROBES_ALERT_LO_US, 0),
				       store_int_or(of, REPORT_PROBES_ALERT_HI_US, TRACK_NEVER)};
	int64_t slowest_us = store_int_or(of, REPORT_PROBES_SLOWEST_US, -1);
	struct model_probe probe;
	struct probe_reader reader = {
		.probe = &probe,
		.fault_us = store_int(of, REPORT_PROBES_FAULT_US),
		.outage_us = outage_us,
		.keeps_intervals = keeps_intervals,
		.answers = {.kind = kind,
			    .period_us = store_int_or(of, REPORT_PROBES_PERIOD_US, 0),
			    .end_us = store_int(of, REPORT_PROBES_END_US)},
	};

	probe = (struct model_probe){
		.name = text_column(of, REPORT_PROBES_NAME),
		.subject = text_column(of, REPORT_PROBES_SUBJECT),
		.kind = kind,
		.is_required = store_int(of, REPORT_PROBES_REQUIRED),
		.period_s = (double)reader.answers.period_us / 1e6,
		.slowest_s = slowest_us < 0 ? NAN : (double)slowest_us / 1e6,
		.observed_s = fmax(0, (double)(reader.answers.end_us - reader.fault_us) / 1e6),
		.outage_s = (double)(outage_us - reader.fault_us) / 1e6,
		.first_alert = time_from(first_alert, 0),
	};
	store_for (row, store, SQL_REPORT_PROBE_INTERVALS, err,
		   STORE_INT(store_int(of, REPORT_PROBES_TRIAL_ID)),
		   STORE_TEXT(store_text(of, REPORT_PROBES_NAME)))
		read_interval(&reader, row);
	add_totals(&reader);
	vec_done(&reader.answers.intervals);
	return probe;
}

static model_probes read_trial(struct store *store, int64_t trial_id, bool keeps_intervals,
			       struct err *err)
{
	model_probes probes = {0};
	int64_t outage_us = 0;

	store_for (row, store, SQL_TIMELINE_TRIAL, err, STORE_INT(trial_id))
		outage_us = store_int_or(row, TIMELINE_TRIAL_OUTAGE_US, 0);
	store_for (row, store, SQL_REPORT_PROBES, err, STORE_INT(trial_id)) {
		int kind = word_column(row, REPORT_PROBES_KIND, probe_kind_names);

		/* Without a fault, the trial ended before there was anything to observe. */
		if (store_is_null(row, REPORT_PROBES_FAULT_US))
			continue;
		if (kind < 0 || !store_text(row, REPORT_PROBES_NAME))
			continue;
		if (!probes.cap) {
			/* Arrays that grow would keep much unused room for each trial. */
			probes.cap = (size_t)store_int(row, REPORT_PROBES_N_PROBES);
			probes.v = keep_alloc(probes.cap * sizeof *probes.v);
		}
		keep_push(&probes, read_probe(store, row, (enum probe_kind)kind, outage_us,
					      keeps_intervals, err));
	}
	return probes;
}

void probes_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;
	struct model_probe *probe;
	int64_t has_probes = 0;

	if (err->code || store_query_int(store, SQL_REPORT_HAS_PROBES, NULL, 0, &has_probes, err) ||
	    !has_probes)
		return;
	vec_each (trial, &model->trials) {
		trial->probes = read_trial(store, trial->id, false, err);
		vec_each (probe, &trial->probes)
			if (probe->kind == PROBE_ALERTS)
				probe->has_unresolved = model_has_incident(
					model, trial, INCIDENT_ALERTS_UNRESOLVED);
	}
}

model_probes probes_load_intervals(struct store *store, const struct model_trial *trial,
				   struct err *err)
{
	return trial->probes.n ? read_trial(store, trial->id, true, err) : trial->probes;
}

bool probes_exist(const struct model *model)
{
	vec_for (trial, &model->trials)
		if (trial->probes.n)
			return true;
	return false;
}

bool probe_has_alerted(const struct model_probe *alerts)
{
	return isfinite(alerts->first_alert.hi_s);
}

struct probe_time probe_alert_since_outage(const struct model_probe *alerts)
{
	struct probe_time alert = alerts->first_alert;
	double seen_s = INFINITY, shutdown_s;

	vec_for (each, &alerts->alerts)
		if (each->cause == ALERT_AFTER_FAULT)
			seen_s = fmin(seen_s, each->began.hi_s);
	/* first_alert counts from when the fault reached the node, so it includes a slow shutdown.
	 */
	shutdown_s = fmax(0, alerts->outage_s - (seen_s - alert.hi_s));
	return (struct probe_time){alert.lo_s - shutdown_s, alert.hi_s - shutdown_s};
}

bool probe_has_failed(const struct model_probe *probe)
{
	return probe->n_answers[PROBE_PARTIAL] || probe->n_answers[PROBE_FAILED];
}
