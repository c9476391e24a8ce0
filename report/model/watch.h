/* watch: what happened to a cluster that rejoin only watched.
 *
 * A watch records each window of time as a trial. A window may be quiet, may begin long before its
 * event, or may continue the event of the window before it. Reports for people therefore speak of
 * events, and never count windows. */
#ifndef REJOIN_REPORT_MODEL_WATCH_H
#define REJOIN_REPORT_MODEL_WATCH_H

#include "report/model/model.h"

/* Dates each event by its first sign, and marks red health and the outages that were not timed. The
 * trials and their metrics must have been loaded. */
int watch_load(struct model *model, struct store *store, struct err *err);

/* What a watch has seen. All members are zero for another drill. */
struct watch_counts {
	size_t n_events;
	size_t n_red;	    /* events in which health turned red */
	bool has_lost_node; /* Some node went away. */
	bool was_unhealthy; /* Some window began with an unhealthy cluster. */
	bool began_unhealthy, ends_unhealthy;
	/* The last window that ended while the cluster was unhealthy; NULL: there is none. */
	const struct model_trial *last_unhealthy;
};
/* study is an index into model.studies, or MODEL_ALL_STUDIES. */
struct watch_counts watch_count(const struct model *model, size_t study);

/* "the cluster was still unhealthy at the end (n2 does not respond)". NULL: it has always recovered
 * in time. */
const char *watch_unhealthy_reason(const struct model *model, size_t study);

/* Like model_outcome_name, but a window has "recovered", "no event" or "not healthy". */
const char *watch_outcome_words(const struct model *model, const struct model_trial *trial);

#endif
