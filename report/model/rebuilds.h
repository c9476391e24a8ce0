/* rebuilds: the trials that kept a data node down until its shards were rebuilt (factors.until).
 *
 * If rejoin gave up waiting, the trial has failed whatever its outcome is. Its lower bound can be
 * short, so statistics take the rebuild time as infinite, and reports show NOT_REBUILT instead.
 * report/archive/audit.py has the same rules. */
#ifndef REJOIN_REPORT_MODEL_REBUILDS_H
#define REJOIN_REPORT_MODEL_REBUILDS_H

#include "report/model/model.h"

struct model_rebuild {
	const char *node;
	int64_t n_shards, held_bytes; /* held_bytes is -1 if it is not known. */
	int64_t delay_us;
	bool lacked_write_copy;	  /* The write probe's index had no copy on the node. */
	const char *fullest_node; /* NULL: no disk was read */
	double fullest_share;
	/* A lower bound of the rebuild time. It is absent while the trial runs. */
	struct model_value waited;
	struct model_value
		finished; /* its time, whatever became of the trial; absent if it did not finish */
};

/* Sets rebuild of each trial. Call it after the failures, metrics and cut_short are loaded. */
int rebuilds_load(struct model *model, struct store *store, struct err *err);

/* Returns the time of a rebuild that has finished but is in no statistic, or NULL. */
const struct model_value *rebuilds_uncounted_time(const struct model_trial *trial);
/* True if the study's last trial measured nothing, because others started the node too early. */
bool rebuilds_came_back_early(const struct model *model, size_t study);

#endif
