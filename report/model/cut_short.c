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

/* A trial that was cut short, with its row of SQL_CUT_SHORT_FAULT. */
struct reader {
	const struct model *model;
	const struct model_trial *trial;
	struct store *store;
	struct err *err;
	int64_t down_us;
	bool is_quorum_cut_off, takes_quorum, is_return_in_doubt, was_undone_early;
};

static struct model_value read_time(const struct reader *r, enum metric metric)
{
	return read_metric(r->model, r->trial, metric, r->store, r->err);
}

/* For the metrics that last from the fault until there is a new master. */
static struct model_value read_first_outage(const struct reader *r, enum metric metric)
{
	struct model_value outage = read_time(r, metric);

	/* An update that waited in vain shows an outage. An election that did not come does not,
	 * because the old master may have worked on while its stop hung. */
	if (outage.censored > 0 && metric != METRIC_USABLE)
		outage.present = false;
	if (!outage.present || outage.censored > 0)
		keep_longer(&outage, read_masterless(r->trial, r->store, r->err));
	return outage;
}

static bool has_failover(const struct reader *r)
{
	return !r->is_quorum_cut_off && !r->takes_quorum;
}

static bool outlasts_fault(const struct reader *r, enum metric metric)
{
	struct model_value time = read_time(r, metric);

	return time.present && (time.censored > 0 || time.lo_us > r->down_us);
}

/* A node that is started during the failover or the rebuild has to wait for its end. */
static bool was_undone_early(const struct reader *r)
{
	if (outlasts_fault(r, METRIC_REBUILD))
		return true;
	return has_failover(r) &&
	       (outlasts_fault(r, METRIC_LASTING) || outlasts_fault(r, METRIC_USABLE));
}

/* Leaves out whatever the interruption itself, or a failed command, may have made longer. */
static struct model_value read_for_maximum(const struct reader *r, enum metric metric)
{
	const struct model_value none = {0};
	struct model_value time;

	switch (metric) {
	case METRIC_REELECTION:
	case METRIC_AGREEMENT:
	case METRIC_LASTING:
	case METRIC_USABLE:
		return has_failover(r) ? read_first_outage(r, metric) : none;
	case METRIC_DETECTION:
		time = read_time(r, metric);
		/* The old master may have worked on here too. */
		return time.censored > 0 ? none : time;
	case METRIC_SHUTDOWN:
		return read_time(r, metric);
	case METRIC_FIRST_ALERT:
		time = read_time(r, metric);
		/* No alert is due once the fault is undone. */
		if (time.censored > 0 && time.lo_us > r->down_us)
			time.lo_us = r->down_us;
		return time;
	default:
		break;
	}
	if (r->is_return_in_doubt)
		return none;
	if (r->is_quorum_cut_off && metric_awaits_survivors_master(metric))
		return none;
	if (metric_default_origin(metric) == ORIGIN_START_ISSUED && r->was_undone_early)
		return none;
	return read_time(r, metric);
}

static void judge_fault(struct reader *r, const struct store_row *fault,
			struct model_cut_short *ret_judged)
{
	int version = version_number(store_text(fault, CUT_SHORT_FAULT_TOOL_VERSION));
	enum metric rto_of = r->model->studies.v[r->trial->study].record.rto_of;
	bool has_failed = store_int(fault, CUT_SHORT_FAULT_HAS_FAILED);

	r->down_us = store_int(fault, CUT_SHORT_FAULT_DOWN_US);
	r->takes_quorum = store_int(fault, CUT_SHORT_FAULT_TAKES_QUORUM);
	r->is_return_in_doubt = store_int(fault, CUT_SHORT_FAULT_IS_RETURN_IN_DOUBT);
	r->is_quorum_cut_off =
		fault_by_name(r->model->arms.v[r->trial->arm].fault) == FAULT_PARTITION &&
		store_int(fault, CUT_SHORT_FAULT_TAKES_MAJORITY);
	ret_judged->has_only_failover = version >= SINCE_CUT_SHORT_ZONE &&
					store_int(fault, CUT_SHORT_FAULT_HAS_MISSED_MASTER);
	if (version >= SINCE_CUT_SHORT_TIMES && !has_failed) {
		r->was_undone_early = was_undone_early(r);
		for (enum metric metric = 0; metric < N_TRIAL_METRICS; metric++)
			ret_judged->for_maximum[metric] = read_for_maximum(r, metric);
	}

	/* The side that is cut off keeps the quorum, so the survivors tell nothing of an outage. */
	if (r->is_quorum_cut_off)
		return;
	/* Neither has a failover that could be timed from the fault. */
	if (has_failed || r->takes_quorum) {
		ret_judged->outage = read_masterless(r->trial, r->store, r->err);
		return;
	}
	ret_judged->can_miss_rto = version >= SINCE_CUT_SHORT_OUTAGES;
	ret_judged->outage = read_first_outage(r, rto_of);
	if (version >= SINCE_CUT_SHORT_MAXIMUM)
		ret_judged->for_maximum[rto_of] = ret_judged->outage;
	/* As in a finished trial, a later outage can miss the RTO, but is no failover time. */
	keep_longer(&ret_judged->outage, read_time(r, METRIC_LATER_OUTAGE));
}

static void read_lost_writes(struct model_trial *trial, struct store *store, struct err *err)
{
	store_for (row, store, SQL_CUT_SHORT_LOST_WRITES, err, STORE_INT(trial->id))
		if (version_number(store_text(row, CUT_SHORT_LOST_WRITES_TOOL_VERSION)) >=
		    SINCE_CUT_SHORT_LOST_WRITES)
			trial->lost_if_cut_short = store_int(row, CUT_SHORT_LOST_WRITES_N);
}

int cut_short_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;

	vec_each (trial, &model->trials) {
		struct reader reader = {.model = model, .trial = trial, .store = store, .err = err};

		if (!was_given_up(model, trial))
			continue;
		if (store_index_incidents(store, err))
			break;
		read_lost_writes(trial, store, err);
		store_for (row, store, SQL_CUT_SHORT_FAULT, err, STORE_INT(trial->id)) {
			trial->cut_short = keep_alloc(sizeof *trial->cut_short);
			judge_fault(&reader, row, trial->cut_short);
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

const struct model_value *cut_short_time(const struct model_trial *trial, enum metric metric)
{
	const struct model_value *time;

	if (model_is_extra(trial))
		return NULL;
	if (metric == METRIC_REBUILD)
		return unmeasured_wait(trial);
	if (!trial->cut_short || metric >= N_TRIAL_METRICS)
		return NULL;
	time = &trial->cut_short->for_maximum[metric];
	return time->present ? time : NULL;
}
