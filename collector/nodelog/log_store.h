/* log_store: stores what a node's log says during a trial: its lines, and their events. */
#ifndef REJOIN_COLLECTOR_NODELOG_LOG_STORE_H
#define REJOIN_COLLECTOR_NODELOG_LOG_STORE_H

#include "collector/nodelog/events.h"
#include "schema/store/store.h"

/* Returns when, on the trial's clock, a line logged at utc_us can have been written. */
typedef struct interval log_place_fn(void *arg, int64_t utc_us);

/* events are those that events_parse found in text. */
int log_store(struct store *store, int64_t trial_id, int64_t node_id, const struct str *text,
	      int64_t n_lines, const log_events *events, log_place_fn *place, void *arg,
	      struct err *err);

#endif
