#include "report/model/rebuilds.h"
#include "lib/clock.h"
#include "report/out/column.h"
#include "report/out/phrase.h"
#include "schema/sql.h"
#include "schema/types/setting_value.h"
#include <math.h>

/* If no node reports its health for longer, the polls do not show that it was never red. */
#define MAX_HEALTH_GAP_US (10 * US_PER_S)

/* ---- the data nodes ---- */

struct common_rate {
	const char *value; /* the first; NULL: there is none */
	bool varies;
};

static void note_rate(struct common_rate *common, const char *value)
{
	if (!value)
		return;
	if (!common->value)
		common->value = value;
	else if (setting_value_bytes(value) != setting_value_bytes(common->value))
		common->varies = true;
}

static const char *only_rate(const struct common_rate *common)
{
	if (!common->value || common->varies)
		return NULL;
	return setting_value_bytes(common->value) > 0 ? common->value : NULL;
}

static void load_data_nodes(struct model_cluster *cluster, struct store *store, struct err *err)
{
	struct common_rate stored = {0}, of_data_nodes = {0}, of_all = {0};
	int64_t n_known = 0, n_data_nodes = 0;
	bool lacks_rate = false;

	store_for (row, store, SQL_REPORT_DATA_NODES, err, STORE_INT(cluster->id)) {
		const char *rate = text_column(row, REPORT_DATA_NODES_RATE);

		n_known += store_int(row, REPORT_DATA_NODES_HAS_ROLES);
		note_rate(store_int(row, REPORT_DATA_NODES_IS_RATE_STORED) ? &stored : &of_all,
			  rate);
		if (!store_int(row, REPORT_DATA_NODES_IS_DATA))
			continue;
		n_data_nodes++;
		note_rate(&of_data_nodes, rate);
		lacks_rate |= !rate;
	}
	if (n_known == cluster->n_nodes)
		cluster->n_data_nodes = n_data_nodes;
	/* A stored setting also holds for nodes that were not polled. In a large cluster, a node
	 * has no row if its default repeats the value of any other node. */
	if (stored.value)
		cluster->recovery_rate = only_rate(&stored);
	else if (cluster->n_data_nodes && of_data_nodes.value)
		cluster->recovery_rate = only_rate(lacks_rate ? &of_all : &of_data_nodes);
}

/* ---- the trials ---- */

static double number_or_nan(const struct store_row *row, int column)
{
	return store_is_null(row, column) ? NAN : store_double(row, column);
}

static const struct model_rebuild *rebuild_of(const struct store_row *row, const char *rate,
					      bool is_running)
{
	struct model_rebuild *rebuild = keep_alloc(sizeof *rebuild);
	int64_t waited_us = store_int(row, REPORT_REBUILD_WAITED_US);
	int64_t finished_us = store_int(row, REPORT_REBUILD_FINISHED_US);

	*rebuild = (struct model_rebuild){
		.node = text_column(row, REPORT_REBUILD_NAME),
		.held_bytes = number_or_nan(row, REPORT_REBUILD_HELD_BYTES),
		.n_receivers = store_int(row, REPORT_REBUILD_RECEIVERS),
		.delay_us = store_int(row, REPORT_REBUILD_DELAY_US),
		.minimum_s = number_or_nan(row, REPORT_REBUILD_LEAST_US) / US_PER_S,
		.fullest_share = number_or_nan(row, REPORT_REBUILD_FULLEST_SHARE),
		.lacked_write_copy = store_int(row, REPORT_REBUILD_LACKED_WRITE_COPY),
		.waited = {.lo_us = waited_us,
			   .censored = 1,
			   .present = waited_us > 0 && !is_running},
		.finished = {.lo_us = waited_us < finished_us ? waited_us : finished_us,
			     .hi_us = finished_us,
			     .present = finished_us > 0},
	};
	/* Without an estimate, the setting may not be the rate in force. */
	if (!isnan(rebuild->minimum_s))
		rebuild->recovery_rate = rate;
	if (!isnan(rebuild->fullest_share))
		rebuild->fullest_node = text_column(row, REPORT_REBUILD_FULLEST_NODE);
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
	struct model_cluster *cluster;
	struct model_trial *trial;

	vec_each (cluster, &model->clusters)
		if (model_study_subject(model, cluster->study) == METRIC_REBUILD)
			load_data_nodes(cluster, store, err);
	vec_each (trial, &model->trials) {
		const struct model_arm *arm = &model->arms.v[trial->arm];
		const char *rate = NULL;
		bool is_running = trial->outcome == OUTCOME_UNFINISHED &&
				  model->studies.v[trial->study].is_running;

		if (!model_awaits_rebuild(arm))
			continue;
		if (arm->cluster != MODEL_NO_CLUSTER)
			rate = model->clusters.v[arm->cluster].recovery_rate;
		store_for (row, store, SQL_REPORT_REBUILD, err, STORE_INT(trial->id),
			   STORE_TEXT(origin_names[model->from]))
			trial->rebuild = rebuild_of(row, rate, is_running);
		if (model_is_not_rebuilt(trial) && !is_running)
			set_given_up(model, trial);
	}
	return err->code;
}

/* ---- questions ---- */

double rebuilds_rate_mib(const struct model_rebuild *rebuild)
{
	return rebuild->recovery_rate ? setting_value_bytes(rebuild->recovery_rate) / 0x1p20 : NAN;
}

const char *rebuilds_time_text(const struct model_value *time)
{
	double lo_s = (double)time->lo_us / US_PER_S, hi_s = (double)time->hi_us / US_PER_S;

	if (interval_is_vague(lo_s, hi_s))
		return phrase_range(lo_s, hi_s);
	return phrase_time_of(METRIC_REBUILD, model_value_s(time));
}

enum rebuild_health rebuilds_read_health(const struct model *model, struct store *store,
					 const struct model_trial *trial)
{
	struct err ignored = ERR_INIT; /* The health is then not known. */
	int64_t gap_us = INT64_MAX;
	bool was_red = false;

	store_for (row, store, SQL_REPORT_HEALTH_POLLS, &ignored, STORE_INT(trial->id)) {
		was_red = store_int(row, REPORT_HEALTH_POLLS_WAS_RED);
		gap_us = store_int_or(row, REPORT_HEALTH_POLLS_LONGEST_GAP_US, INT64_MAX);
	}
	if (was_red)
		return REBUILD_WAS_RED;
	if (gap_us > MAX_HEALTH_GAP_US || model_has_incident(model, trial, INCIDENT_NO_CONTACT))
		return REBUILD_HEALTH_UNKNOWN;
	return REBUILD_NEVER_RED;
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
	return model_has_incident(model, last, INCIDENT_CAME_BACK);
}
