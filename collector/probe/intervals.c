#include "collector/probe/intervals.h"
#include "collector/probe/kind.h"
#include "lib/mem.h"

char *intervals_alert_key(const char *name, const char *labels)
{
	/* JSON has no line end, so the two parts cannot be confused. */
	return mem_printf("%s\n%s", labels, name);
}

void intervals_add_alert(struct intervals *intervals, const char *name, const char *labels)
{
	mem_auto char *key = intervals_alert_key(name, labels);
	const json_t *known = json_object_get(intervals->alert_index, key);
	int64_t answer = intervals->n_answers + 1;

	if (known) {
		intervals->alerts.v[json_integer_value(known)].listed_in = answer;
		return;
	}
	if (intervals->alerts.n == PROBE_MAX_ALERTS) {
		intervals->has_too_many = true;
		return;
	}
	if (!intervals->alert_index)
		intervals->alert_index = json_object();
	json_object_set_new_nocheck(intervals->alert_index, key,
				    json_integer((json_int_t)intervals->alerts.n));
	vec_push(&intervals->alerts,
		 (struct intervals_alert){mem_strdup(name), mem_strdup(labels), answer, -1});
}

const struct intervals_row *intervals_last(const struct intervals *intervals)
{
	return intervals->n_answers ? &intervals->rows.v[intervals->last_row] : NULL;
}

/* Returns the index of the new row. */
static size_t begin_row(struct intervals *intervals, enum probe_state state, struct interval begin)
{
	vec_push(&intervals->rows,
		 (struct intervals_row){
			 .times = {.state = state, .begin = begin, .end = INTERVAL_NEVER}});
	return intervals->rows.n - 1;
}

static void extend_row(struct intervals_row *row, struct interval span)
{
	row->n_answers++;
	row->times.end.lo_us = span.lo_us;
}

static void follow_state(struct intervals *intervals, enum probe_state state, struct interval span,
			 const char *detail)
{
	bool is_first = intervals->n_answers == 0;

	if (is_first || intervals->rows.v[intervals->last_row].times.state != state) {
		struct interval change = {is_first ? TRACK_NEVER : intervals->last_us, span.hi_us};

		if (!is_first)
			intervals->rows.v[intervals->last_row].times.end = change;
		intervals->last_row = begin_row(intervals, state, change);
		intervals->rows.v[intervals->last_row].detail = mem_strdup(detail);
	}
	extend_row(&intervals->rows.v[intervals->last_row], span);
}

/* Time in which the monitoring gave no answer widens the bounds of what began or ended in it. */
static void follow_alerts(struct intervals *intervals, struct interval span)
{
	int64_t before_us = intervals->n_in_state[PROBE_OK] ? intervals->last_ok_us : TRACK_NEVER;

	for (size_t i = 0; i < intervals->alerts.n; i++) {
		struct intervals_alert *alert = &intervals->alerts.v[i];
		bool is_listed = alert->listed_in == intervals->n_answers + 1;

		if (is_listed && alert->open_row < 0) {
			alert->open_row = (int64_t)begin_row(
				intervals, PROBE_FIRING, (struct interval){before_us, span.hi_us});
			intervals->rows.v[alert->open_row].alert = i;
		}
		if (is_listed) {
			extend_row(&intervals->rows.v[alert->open_row], span);
		} else if (alert->open_row >= 0) {
			intervals->rows.v[alert->open_row].times.end.hi_us = span.hi_us;
			alert->open_row = -1;
		}
	}
}

void intervals_add_answer(struct intervals *intervals, enum probe_state state, struct interval span,
			  const char *detail)
{
	if (state == PROBE_OK && intervals->has_too_many) {
		state = PROBE_UNKNOWN;
		detail = "too many different alerts; filter them with probe.alerts.match";
	}
	intervals->has_too_many = false;

	follow_state(intervals, state, span, detail);
	if (state == PROBE_OK) {
		follow_alerts(intervals, span);
		intervals->last_ok_us = span.lo_us;
	}
	intervals->last_us = span.lo_us;
	intervals->n_in_state[state]++;
	intervals->n_answers++;
}

void intervals_done(struct intervals *intervals)
{
	vec_for (row, &intervals->rows)
		free(row->detail);
	vec_for (alert, &intervals->alerts) {
		free(alert->name);
		free(alert->labels);
	}
	vec_done(&intervals->rows);
	vec_done(&intervals->alerts);
	json_decref(intervals->alert_index);
	*intervals = (struct intervals){0};
}
