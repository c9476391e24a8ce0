/* probe_tally: what each probe saw in several trials, of one set-up or of all. Sentences, tables
 * and JSON all take their figures from here. Begin with probe_tallies_of. */
#ifndef REJOIN_REPORT_AGGREGATE_PROBE_TALLY_H
#define REJOIN_REPORT_AGGREGATE_PROBE_TALLY_H

#include "report/aggregate/group.h"
#include "report/model/probes.h"

/* One time from each of n trials. */
struct probe_range {
	size_t n;
	double lo_s, hi_s;	/* All lie between these. hi_s INFINITY: one has no known end. */
	double least_s, most_s; /* of their middles; the lower end stands for one without an end */
	double error_s;		/* half of the widest interval */
	bool is_vague;		/* the middle of one would mislead */
};

/* Trials in which something happened. */
struct probe_cases {
	size_t n;
	VEC(size_t) groups; /* that have one, as indexes into the grouping */
};

/* What the monitoring system did in a trial with a fault. */
enum alert_result {
	ALERT_FIRED,
	ALERT_SILENT,  /* It answered all the time, and no alert fired. */
	ALERT_UNKNOWN, /* No alert was seen, but that proves nothing. */
	N_ALERT_RESULTS,
};

struct alert_tally {
	struct probe_cases results[N_ALERT_RESULTS];
	struct probe_range first; /* from the fault, of ALERT_FIRED */
	double silent_s; /* the shortest time for which an ALERT_SILENT trial was observed */
	/* How long before or after the end of the outage (model_subject) the first alert fired. A
	 * trial is in neither if there was no outage, or if the order is not known. */
	struct probe_range before, after;
	size_t n_close;	  /* the order is not known */
	size_t n_endless; /* It fired during an outage that had no end in the trial. */
	/* Why trials are ALERT_UNKNOWN although the monitoring system answered: */
	size_t n_unresolved, n_unclear;
	bool has_old_alerts; /* some fired before the fault */

	/* Trials without a fault are in none of the above. */
	size_t n_controls, n_false_alarms, n_quiet;
	double quiet_s; /* for how long those without an alert were observed, together */
};

struct probe_tally {
	const char *name;
	enum probe_kind kind;
	bool is_required; /* in some trial */
	size_t n_trials;  /* that observed it */
	size_t n_once;	  /* of them: only once, after the trial */

	int64_t n_answers[N_PROBE_STATES];
	const char *details[N_PROBE_STATES]; /* of the first such answer; or NULL */
	double slowest_s;		     /* NAN: there was no answer */
	struct probe_cases failed;	     /* with an answer that was partial or failed */
	/* For how long it was slow, partial or failed, in the trials in which it was after the
	 * fault. Not of checks that ran once. */
	struct probe_range totals[N_PROBE_STATES];

	/* Trials in which it could not tell for some time, and the sums over them. */
	struct probe_cases gaps;
	double unknown_s, gaps_observed_s;
	size_t n_hiding_gaps; /* of alerts: gaps in which the first alert may have fired */

	struct alert_tally alerts;
};

typedef VEC(struct probe_tally) probe_tallies;

#define PROBE_ALL_GROUPS SIZE_MAX
/* Returns a tally for each probe that the trials of a group observed, in the order of model_probes.
 * Aborted and unfinished trials are left out, as everywhere. */
probe_tallies probe_tallies_of(const struct model *model, const struct grouping *grouping,
			       size_t group);
/* How many answers were judged, so those of PROBE_UNKNOWN are left out. */
int64_t probe_tally_n_judged(const struct probe_tally *tally);

/* The alerts of one name and cause in several trials. */
struct named_alert {
	const char *name, *labels; /* labels: of the earliest */
	enum alert_cause cause;
	struct probe_range began; /* Its n counts the trials; the times need ALERT_AFTER_FAULT. */
};
typedef VEC(struct named_alert) named_alerts;
/* Those of the fault come first, the earliest at the top. The caller frees ret with vec_done. */
void probe_tally_alerts(const struct model *model, const struct grouping *grouping, size_t group,
			named_alerts *ret_alerts);

#endif
