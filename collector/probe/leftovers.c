#include "collector/probe/leftovers.h"
#include "lib/mem.h"
#include "schema/sql.h"

/* An alert that was raised once stays so. */
static void remember_alert(struct leftovers *leftovers, const char *name, const char *labels,
			   bool was_raised)
{
	mem_auto char *key = intervals_alert_key(name, labels);

	if (!leftovers->was_raised)
		leftovers->was_raised = json_object();
	if (was_raised || !json_object_get(leftovers->was_raised, key))
		json_object_set_new_nocheck(leftovers->was_raised, key, json_boolean(was_raised));
}

int leftovers_resume(struct leftovers *leftovers, struct store *store, int64_t study_id,
		     struct err *err)
{
	/* A collector that was killed has left no rows of its last trial. */
	leftovers->has_had_fault = true;
	store_for (seen, store, SQL_ALERTS_OF_STUDY, err, STORE_INT(study_id)) {
		remember_alert(leftovers, store_long_text(seen, ALERTS_OF_STUDY_ALERT),
			       store_long_text(seen, ALERTS_OF_STUDY_LABELS),
			       store_int(seen, ALERTS_OF_STUDY_WAS_RAISED) != 0);
	}
	return err->code;
}

void leftovers_learn(struct leftovers *leftovers, const struct intervals *trial, int64_t fault_us)
{
	leftovers->has_had_fault = true;
	vec_for (row, &trial->rows) {
		const struct intervals_alert *alert;
		bool is_before = row->times.begin.hi_us <= fault_us;

		if (row->times.state != PROBE_FIRING)
			continue;
		/* If the first answer came after the fault, it may be either. */
		if (!is_before && row->times.begin.lo_us == TRACK_NEVER)
			continue;
		alert = &trial->alerts.v[row->alert];
		remember_alert(leftovers, alert->name, alert->labels, !is_before);
	}
}

bool leftovers_has(const struct leftovers *leftovers, const struct intervals_alert *alert)
{
	mem_auto char *key = intervals_alert_key(alert->name, alert->labels);

	if (!leftovers->has_had_fault)
		return false;
	return !json_is_false(json_object_get(leftovers->was_raised, key));
}

void leftovers_done(struct leftovers *leftovers)
{
	json_decref(leftovers->was_raised);
	*leftovers = (struct leftovers){0};
}
