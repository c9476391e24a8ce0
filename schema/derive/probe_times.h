/* probe_times: the times that follow from searches, alerts and checks. Pure.
 *
 * Time in which a probe could not tell is never taken as time without an alert or a failure. It
 * widens the interval of a metric, or leaves the metric out if it has no bound. */
#ifndef REJOIN_SCHEMA_DERIVE_PROBE_TIMES_H
#define REJOIN_SCHEMA_DERIVE_PROBE_TIMES_H

#include "schema/derive/derive.h"

/* Adds "first alert" and the totals of searches and checks, for the probes that ran. Call it after
 * replay_trial. */
void probe_times_add_metrics(const struct trial_rows *rows, struct derived *to);

/* Finds for how long after fault_us at least one of the probes was in that state.
 *
 * It is exactly 0 if none ever was and all could tell all the time. lo_us is 0 only if none was
 * seen in that state. hi_us is TRACK_NEVER if one still was at its last answer. Returns false if
 * no probe could tell anything after the fault. */
bool probe_times_total(const struct probe_row *probes, size_t n_probes, enum probe_state state,
		       int64_t fault_us, struct interval *ret_length);

/* Whether the fault can have raised the alert of a row. */
enum alert_cause {
	ALERT_BEFORE_FAULT, /* it was firing already, so it does not count */
	ALERT_UNCLEAR,	    /* nobody looked for a while, so it may have begun before the fault */
	ALERT_AFTER_FAULT,
};
enum alert_cause probe_times_alert_cause(const struct probe_interval_row *firing, int64_t fault_us);

/* Finds when the first alert after fault_us began to fire. lo_us is the end of the time in which
 * it is known that none fired, and at least fault_us. hi_us is TRACK_NEVER if none was seen. */
struct interval probe_times_first_alert(const struct probe_row *alerts, int64_t fault_us);

#endif
