#include "report/model/rebuilds.h"
#include "report/out/column.h"
#include "schema/sql.h"

static const struct model_rebuild *rebuild_of(const struct store_row *row, bool is_running)
{
	struct model_rebuild *rebuild = keep_alloc(sizeof *rebuild);
	int64_t waited_us = store_int(row, REPORT_REBUILD_WAITED_US);
	int64_t finished_us = store_int(row, REPORT_REBUILD_FINISHED_US);

	*rebuild = (struct model_rebuild){
		.node = text_column(row, REPORT_REBUILD_NAME),
		.n_shards = store_int(row, REPORT_REBUILD_SHARDS),
		.held_bytes = store_int_or(row, REPORT_REBUILD_HELD_BYTES, -1),
		.delay_us = store_int(row, REPORT_REBUILD_DELAY_US),
		.lacked_write_copy = store_int(row, REPORT_REBUILD_LACKED_WRITE_COPY),
		.waited = {.lo_us = waited_us,
			   .censored = 1,
			   .present = waited_us > 0 && !is_running},
		.finished = {.lo_us = waited_us < finished_us ? waited_us : finished_us,
			     .hi_us = finished_us,
			     .present = finished_us > 0},
	};
	if (!store_is_null(row, REPORT_REBUILD_FULLEST_SHARE)) {
		rebuild->fullest_node = text_column(row, REPORT_REBUILD_FULLEST_NODE);
		rebuild->fullest_share = store_double(row, REPORT_REBUILD_FULLEST_SHARE);
	}
	return rebuild;
}

static void set_given_up(struct model *model, struct model_trial *trial)
{
	/* --resume does not repeat this trial, so it must count although it was interrupted. */
	if (!outcome_counts(trial->outcome)) {
		trial->outcome = OUTCOME_DISTURBED;
		trial->reason = "rejoin was interrupted after it had given up the rebuild";
	}
	trial->values[METRIC_REBUILD] =
		(struct model_value){.lo_us = trial->rebuild ? trial->rebuild->waited.lo_us : 0,
				     .censored = 1,
				     .present = true,
				     .is_given_up = true};
	model->has[METRIC_REBUILD] = true;
}

int rebuilds_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;

	vec_each (trial, &model->trials) {
		bool is_running = trial->outcome == OUTCOME_UNFINISHED &&
				  model->studies.v[trial->study].is_running;

		if (!model_awaits_rebuild(&model->arms.v[trial->arm]))
			continue;
		store_for (row, store, SQL_REPORT_REBUILD, err, STORE_INT(trial->id),
			   STORE_TEXT(origin_names[model->from]))
			trial->rebuild = rebuild_of(row, is_running);
		if (model_is_not_rebuilt(trial) && !is_running)
			set_given_up(model, trial);
	}
	return err->code;
}

const struct model_value *rebuilds_uncounted_time(const struct model_trial *trial)
{
	if (!trial->rebuild || !trial->rebuild->finished.present)
		return NULL;
	return outcome_is_measured(trial->outcome) ? NULL : &trial->rebuild->finished;
}

bool rebuilds_came_back_early(const struct model *model, size_t study)
{
	const struct model_trial *last = NULL;

	vec_for (trial, &model->trials)
		if (trial->study == study && (!last || trial->id > last->id))
			last = trial;
	if (!last || last->outcome != OUTCOME_INSTRUMENT_ERROR)
		return false;
	if (!last->rebuild || last->rebuild->finished.present)
		return false;
	vec_for (incident, &model->studies.v[study].incident_list)
		if (incident->trial_id == last->id &&
		    incident_is(incident->kind, INCIDENT_CAME_BACK))
			return true;
	return false;
}
