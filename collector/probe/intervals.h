/* intervals: turns the answers of one probe in one trial into the rows of table probe_interval.
 * Pure.
 *
 * Each answer shows what was so at some instant of a span of time. So a change lies between the
 * beginning of the last span before it and the end of the first span after it.
 *
 * All zeros is an empty struct intervals. */
#ifndef REJOIN_COLLECTOR_PROBE_INTERVALS_H
#define REJOIN_COLLECTOR_PROBE_INTERVALS_H

#include "lib/vec.h"
#include "schema/types/rows.h"
#include <jansson.h>

/* An alert that an answer has listed. */
struct intervals_alert {
	char *name, *labels;
	int64_t listed_in; /* the last answer that did, counted from 1 */
	int64_t open_row;  /* index of the row while it fires; -1: it does not */
};

struct intervals_row {
	struct probe_interval_row times; /* with the state */
	int64_t n_answers;
	char *detail; /* of its first answer; NULL: none */
	size_t alert; /* PROBE_FIRING: index into alerts */
};

struct intervals {
	VEC(struct intervals_row) rows; /* in the order in which they began */
	VEC(struct intervals_alert) alerts;
	json_t *alert_index; /* intervals_alert_key -> index into alerts */
	bool has_too_many;   /* the answer that is being read lists alerts that found no room */
	int64_t n_answers, n_in_state[N_PROBE_STATES];
	size_t last_row;    /* of the last answer, if there was one */
	int64_t last_us;    /* where the span of the last answer began */
	int64_t last_ok_us; /* the same of the last one that was PROBE_OK, if there was one */
};

/* Says that the next answer lists this alert. Both texts are copied. */
void intervals_add_alert(struct intervals *intervals, const char *name, const char *labels);
/* Adds the next answer, in the order of the questions. Only PROBE_OK begins and ends alerts.
 * detail may be NULL, and is copied. */
void intervals_add_answer(struct intervals *intervals, enum probe_state state, struct interval span,
			  const char *detail);
/* Forgets everything. */
void intervals_done(struct intervals *intervals);

/* Returns the row of the last answer, or NULL if there was none. */
const struct intervals_row *intervals_last(const struct intervals *intervals);
/* Returns one text that tells the alert from all others. The caller frees it. */
char *intervals_alert_key(const char *name, const char *labels);

#endif
