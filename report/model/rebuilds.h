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
	double held_bytes; /* NAN: not known */
	int64_t n_receivers, delay_us;
	double minimum_s;	   /* as estimated before the fault; NAN: not known */
	const char *recovery_rate; /* on which that estimate rests; NULL: no single one is known */
	bool lacked_write_copy;	   /* The write probe's index had no copy on the node. */
	const char *fullest_node;  /* NULL: no disk was read */
	double fullest_share;	   /* NAN in that case */
	/* A lower bound of the rebuild time. It is absent while the trial runs. */
	struct model_value waited;
	/* Its time, whatever became of the trial. It is absent if the rebuild did not finish. */
	struct model_value finished;
};

/* Sets rebuild of each trial, and describes the data nodes of their clusters. Call it after the
 * failures, metrics and cut_short are loaded. */
int rebuilds_load(struct model *model, struct store *store, struct err *err);

/* Returns the recovery rate in the servers' "mb" per second, or NAN. */
double rebuilds_rate_mib(const struct model_rebuild *rebuild);

/* A finished rebuild's time for people: "65.4 s", "52 min". */
const char *rebuilds_time_text(const struct model_value *time);

/* What the polls show of the cluster's health during a trial with a rebuild. */
enum rebuild_health { REBUILD_NEVER_RED, REBUILD_HEALTH_UNKNOWN, REBUILD_WAS_RED };
enum rebuild_health rebuilds_read_health(const struct model *model, struct store *store,
					 const struct model_trial *trial);

/* Returns the time of a rebuild that has finished but is in no statistic, or NULL. */
const struct model_value *rebuilds_uncounted_time(const struct model_trial *trial);
/* True if the study's last trial measured nothing, because others started the node too early. */
bool rebuilds_came_back_early(const struct model *model, size_t study);

#endif
