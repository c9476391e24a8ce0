/* incidents: reads what went wrong with the measurement.
 *
 * While the collector stands still, every node misses polls. Then one incident,
 * INCIDENT_STOOD_STILL, stands for all of them. No recording has it: it is worked out from the
 * polls. */
#ifndef REJOIN_REPORT_MODEL_INCIDENTS_H
#define REJOIN_REPORT_MODEL_INCIDENTS_H

#include "report/model/model.h"

#define INCIDENT_STOOD_STILL "stood_still"
#define INCIDENT_CLOCK_STEP "clock_step"
#define INCIDENT_STOP_DELAYED "stop_delayed"

/* Fills the incidents of the studies, which must have been loaded. */
int incidents_load(struct model *model, struct store *store, struct err *err);

/* Returns a name with underscores, such as a kind or an outcome, for people: "skipped polls". */
const char *incident_words(const char *kind);
/* Returns what the reference says about a kind, or NULL if it does not list it. */
const char *incident_meaning(const char *kind);
/* Returns the detail after "In trial 3, " or "Outside the trials, ", without a full stop. */
const char *incident_sentence(const struct model_incident *incident);
/* Returns what follows the first of n incidents: " (and 2 more: see the incidents)", or "". */
const char *incident_and_more(size_t n);

/* Tells whether a poll was late or left out. The reported measurement error accounts for that. */
bool incident_is_of_missed_polls(const char *kind);
/* The same, or polls of a quiet cluster were not kept. */
bool incident_is_of_polls(const char *kind);
/* The same, or a vote has moved without harm. Nearly every trial may have these. */
bool incident_is_routine(const char *kind);

#endif
