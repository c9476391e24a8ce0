/* probing: the place of searches, alerts and checks in a trial.
 *
 * They run from the baseline to the end. The trial waits for them before the fault, and after the
 * cluster is whole again. In between, only probe.alerts.keep_down depends on them.
 *
 * All of these do nothing if the plan has no probes. */
#ifndef REJOIN_COLLECTOR_TRIAL_PROBING_H
#define REJOIN_COLLECTOR_TRIAL_PROBING_H

#include "collector/trial/state.h"

/* Starts the probes, and waits until each has an answer, the required ones pass, and the alerts of
 * earlier trials have resolved. Later calls in a trial only wait for the required ones. Returns
 * false, after failing the trial, if no fault may follow. */
bool probing_await_ready(struct trial *trial);
/* True if the last answer of each required probe has passed. For trial_wait, too. */
bool probing_required_pass(void *arg);
/* Call this just before each round of the fault, also in a trial without one. */
void probing_note_fault(struct trial *trial);

/* Until when the victims stay down for the sake of the alerts. 0: the plan does not ask for it. */
int64_t probing_keep_down_until_us(const struct trial *trial);
/* True once an alert has fired, or the monitoring cannot tell. For trial_wait. */
bool probing_lets_victims_return(void *trial);

/* True if the trial must go on for the probes, now that it has settled. */
bool probing_needs_time(const struct trial *trial);
/* Waits until searches and checks pass again, runs the checks that come after the trial, and waits
 * for late alerts. A signal or an anomaly ends this at once. */
void probing_finish(struct trial *trial);
/* Adds the required searches and checks that have failed since the fault, or nothing. */
void probing_describe_failures(const struct trial *trial, struct str *text);
/* Gives up what is still under way, and judges the required probes. Call it however the trial has
 * ended. */
void probing_end(struct trial *trial);

/* Stores probes, intervals and incidents. Call it within a transaction, before derive. */
void probing_record(struct trial *trial);
/* Adds what searches and checks showed to the trial's line: ", 3 of 80 searches failed". */
void probing_add_summary(const struct trial *trial, struct str *line);

#endif
