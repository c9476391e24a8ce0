/* probes: what the searches, alerts and checks of one trial saw. model_load calls probes_load,
 * which keeps only sums; a timeline reads the intervals of its trial with probes_load_intervals.
 * probe_tally.h adds up several trials.
 *
 * Times are in seconds from when the fault was issued. Texts have been through text_clean, and can
 * be long. */
#ifndef REJOIN_REPORT_MODEL_PROBES_H
#define REJOIN_REPORT_MODEL_PROBES_H

#include "report/model/model.h"
#include "schema/derive/probe_times.h"

/* A time between lo_s and hi_s. hi_s INFINITY: its end was not seen. */
struct probe_time {
	double lo_s, hi_s;
};

/* All alerts of one name and one cause. They differ in their labels, or fired several times. */
struct probe_alert {
	const char *name;
	enum alert_cause cause;
	struct probe_time began; /* the first of them; only of ALERT_AFTER_FAULT */
	const char *labels;	 /* of the first, as JSON */
};

/* A row of table probe_interval. Its times count from the outage, as in a timeline. */
struct probe_interval {
	enum probe_state state;
	enum alert_cause cause;		     /* only of PROBE_FIRING */
	const char *alert, *labels, *detail; /* NULL: none */
	int64_t n_answers;
	struct probe_time begin; /* lo_s -INFINITY: it was so at the first answer */
	struct probe_time end;
};

struct model_probe {
	const char *name, *subject;
	enum probe_kind kind;
	bool is_required;
	double period_s; /* 0: it was asked once, after the trial */

	/* These include the answers before the fault. */
	int64_t n_answers[N_PROBE_STATES];
	const char *details[N_PROBE_STATES]; /* why the first answer had this state; or NULL */
	double slowest_s;		     /* NAN: there was no answer */

	double outage_s; /* when the outage began; 0 if there was none */
	double observed_s;
	bool has_gap;	  /* It could not tell for some time, or not at all. */
	double unknown_s; /* for how long, at most; 0 if it was asked once */
	/* For how long it was slow, partial or failed. lo_s is 0 unless that was seen. */
	struct probe_time totals[N_PROBE_STATES];

	/* Only of alerts: */
	struct probe_time first_alert; /* from 0 to INFINITY if nothing is known */
	double answered_until_s;       /* without a break */
	bool has_unresolved;	       /* Alerts of the trial before still fired at the fault. */
	VEC(struct probe_alert) alerts;

	VEC(struct probe_interval) intervals; /* empty unless probes_load_intervals made it */
};

/* Gives each trial its probes. The model must have its trials and incidents. */
void probes_load(struct model *model, struct store *store, struct err *err);
/* Returns the trial's probes once more, with their intervals. */
model_probes probes_load_intervals(struct store *store, const struct model_trial *trial,
				   struct err *err);

/* Whether any trial has a probe. */
bool probes_exist(const struct model *model);
/* Whether an alert fired because of the fault. */
bool probe_has_alerted(const struct model_probe *alerts);
/* Whether a search or a check gave an answer that was partial or failed. */
bool probe_has_failed(const struct model_probe *probe);
/* The first alert, counted from where the failover time begins. It must have fired. */
struct probe_time probe_alert_since_outage(const struct model_probe *alerts);

#endif
