#include "report/model/cut_short.h"
#include "lib/keep.h"
#include "report/model/rebuilds.h"
#include "schema/sql.h"
#include "schema/types/fault.h"
#include "schema/types/version.h"

static bool was_given_up(const struct model *model, const struct model_trial *trial)
{
	if (trial->outcome == OUTCOME_UNFINISHED)
		return !model->studies.v[trial->study].is_running;
	return trial->outcome == OUTCOME_ABORTED || trial->outcome == OUTCOME_INSTRUMENT_ERROR;
}

static struct model_value read_metric(const struct model *model, const struct model_trial *trial,
				      enum metric metric, struct store *store, struct err *err)
{
	struct model_value value = {0};

	store_for (row, store, SQL_CUT_SHORT_METRIC, err, STORE_INT(trial->id),
		   STORE_TEXT(metric_names[metric]),
		   STORE_TEXT(origin_names[metric_origin(metric, model->from)]))
		value = (struct model_value){.lo_us = store_int(row, CUT_SHORT_METRIC_LO_US),
					     .hi_us = store_int(row, CUT_SHORT_METRIC_HI_US),
					     .censored = store_int(row, CUT_SHORT_METRIC_CENSORED),
					     .present = true};
	return value;
}

static struct model_value read_masterless(const struct model_trial *trial, struct store *store,
					  struct err *err)
{
	int64_t us = 0;

	store_query_int(store, SQL_CUT_SHORT_MASTERLESS, &STORE_INT(trial->id), 1, &us, err);
	return (struct model_value){.lo_us = us, .censored = 1, .present = us > 0};
}

static void keep_longer(struct model_value *longest, struct model_value other)
{
	if (other.present && (!longest->present || other.lo_us > longest->lo_us))
		*longest = other;
}

static struct model_value read_first_outage(const struct model *model,
					    const struct model_trial *trial, struct store *store,
					    struct err *err)
{
	enum metric rto_of = model->studies.v[trial->study].record.rto_of;
	struct model_value outage = read_metric(model, trial, rto_of, store, err);

	/* An update that waited in vain shows an outage. An election that did not come does not,
	 * because the old master may have worked on while its stop hung. */
	if (outage.censored > 0 && rto_of != METRIC_USABLE)
		outage.present = false;
	if (!outage.present || outage.censored > 0)
		keep_longer(&outage, read_masterless(trial, store, err));
	return outage;
}

static struct model_cut_short judge_fault(const struct model *model,
					  const struct model_trial *trial,
					  const struct store_row *fault, struct store *store,
					  struct err *err)
{
	int version = version_number(store_text(fault, CUT_SHORT_FAULT_TOOL_VERSION));
	struct model_cut_short judged = {.can_miss_rto = version >= SINCE_CUT_SHORT_OUTAGES};

	/* The side that is cut off keeps the quorum, so the survivors tell nothing of an outage. */
	if (fault_by_name(model->arms.v[trial->arm].fault) == FAULT_PARTITION &&
	    store_int(fault, CUT_SHORT_FAULT_TAKES_MAJORITY))
		return (struct model_cut_short){0};
	/* Neither has a failover that could be timed from the fault. */
	if (store_int(fault, CUT_SHORT_FAULT_HAS_FAILED) ||
	    store_int(fault, CUT_SHORT_FAULT_TAKES_QUORUM))
		return (struct model_cut_short){.outage = read_masterless(trial, store, err)};
	judged.outage = read_first_outage(model, trial, store, err);
	if (version >= SINCE_CUT_SHORT_MAXIMUM)
		judged.for_maximum = judged.outage;
	/* As in a finished trial, a later outage can miss the RTO, but is no failover time. */
	keep_longer(&judged.outage, read_metric(model, trial, METRIC_LATER_OUTAGE, store, err));
	return judged;
}

int cut_short_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;

	vec_each (trial, &model->trials) {
		if (!was_given_up(model, trial))
			continue;
		store_for (row, store, SQL_CUT_SHORT_FAULT, err, STORE_INT(trial->id)) {
			trial->cut_short = keep_alloc(sizeof *trial->cut_short);
			*trial->cut_short = judge_fault(model, trial, row, store, err);
		}
	}
	return err->code;
}

/* A trial in which another node failed was cut short too, as far as its rebuild is concerned. */
static const struct model_value *unmeasured_wait(const struct model_trial *trial)
{
	if (!trial->rebuild || model_counted(trial, METRIC_REBUILD))
		return NULL;
	return trial->rebuild->waited.present ? &trial->rebuild->waited : NULL;
}

const struct model_value *cut_short_time(const struct model *model, const struct model_trial *trial,
					 enum metric metric)
{
	if (model_is_extra(trial))
		return NULL;
	if (metric == METRIC_REBUILD)
		return unmeasured_wait(trial);
	if (!trial->cut_short || metric != model->studies.v[trial->study].record.rto_of)
		return NULL;
	return trial->cut_short->for_maximum.present ? &trial->cut_short->for_maximum : NULL;
}
