#include "report/model/zones.h"
#include "report/out/column.h"
#include "schema/sql.h"

int zones_load(struct store *store, zone_trials *ret_trials, struct err *err)
{
	*ret_trials = (zone_trials){0};
	store_for (row, store, SQL_REPORT_ZONES, err) {
		bool is_known = !store_is_null(row, REPORT_ZONES_HAD_MASTER);
		bool had_master = store_int(row, REPORT_ZONES_HAD_MASTER) != 0;
		const struct zone_trial trial = {.trial_id = store_int(row, REPORT_ZONES_TRIAL_ID),
						 .zone = text_column(row, REPORT_ZONES_ZONE),
						 .n_nodes = store_int(row, REPORT_ZONES_N_LOST),
						 .had_master = is_known && had_master,
						 .had_no_master = is_known && !had_master};

		if (trial.zone)
			keep_push(ret_trials, trial);
	}
	return err->code;
}

static int by_trial_id(const void *id, const void *element)
{
	int64_t wanted = *(const int64_t *)id;
	const struct zone_trial *trial = element;

	return (wanted > trial->trial_id) - (wanted < trial->trial_id);
}

const struct zone_trial *zones_find(const zone_trials *trials, const struct model_trial *trial)
{
	int64_t id = trial->id;

	if (!trials->n)
		return NULL;
	return bsearch(&id, trials->v, trials->n, sizeof *trials->v, by_trial_id);
}

const char *zones_target_text(const zone_trials *trials, const struct model_trial *trial,
			      const struct model_arm *arm)
{
	const struct zone_trial *found = zones_find(trials, trial);

	return found ? textf("zone %s", found->zone) : arm->target;
}
