/* zones: which zone each trial took, and what became of the cluster without it. */
#ifndef REJOIN_REPORT_MODEL_ZONES_H
#define REJOIN_REPORT_MODEL_ZONES_H

#include "report/model/model.h"

struct zone_trial {
	int64_t trial_id;
	const char *zone;
	int64_t n_nodes;
	/* Whether the other zones had a master meanwhile. Neither is set if that is not known. */
	bool had_master, had_no_master;
};

/* Sorted by trial_id. It has only trials that took a zone, also those that the model left out. */
typedef VEC(struct zone_trial) zone_trials;

int zones_load(struct store *store, zone_trials *ret_trials, struct err *err);
/* Returns NULL if the trial took no zone. */
const struct zone_trial *zones_find(const zone_trials *trials, const struct model_trial *trial);
/* Returns "zone north" for such a trial, and else the target of its set-up. */
const char *zones_target_text(const zone_trials *trials, const struct model_trial *trial,
			      const struct model_arm *arm);

#endif
