/* leftovers: tells the alerts that an earlier trial may have raised from those that fire anyway,
 * such as a watchdog.
 *
 * An alert that is still firing cannot fire again, so a trial must wait for the former. Before the
 * study's first fault there are none. Later, an alert is a leftover if a trial saw it begin after
 * the fault, or if no trial has seen it yet: it may have come late. One of the latter that outlasts
 * the wait is taken to fire anyway from then on.
 *
 * All zeros is a study without a fault so far. */
#ifndef REJOIN_COLLECTOR_PROBE_LEFTOVERS_H
#define REJOIN_COLLECTOR_PROBE_LEFTOVERS_H

#include "collector/probe/intervals.h"
#include "schema/store/store.h"

struct leftovers {
	bool has_had_fault;
	json_t *was_raised; /* intervals_alert_key -> true or false, of every alert seen */
};

/* Learns from the trials that a study has in its recording. */
int leftovers_resume(struct leftovers *leftovers, struct store *store, int64_t study_id,
		     struct err *err);
/* Learns from a trial that has ended. */
void leftovers_learn(struct leftovers *leftovers, const struct intervals *trial, int64_t fault_us);
bool leftovers_has(const struct leftovers *leftovers, const struct intervals_alert *alert);
void leftovers_done(struct leftovers *leftovers);

#endif
