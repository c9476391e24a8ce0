#include "schema/store/failed_trials.h"
#include "lib/mem.h"

int failed_trials_read(struct store *store, int64_t study_id, failed_trials *ret_failed,
		       struct err *err)
{
	store_for (row, store, SQL_FAILED_TRIALS, err, STORE_INT(study_id)) {
		struct failed_trial failed = {
			.trial_id = store_int(row, FAILED_TRIALS_TRIAL_ID),
			.cause = (enum fail_cause)store_int(row, FAILED_TRIALS_CAUSE),
			.detail = mem_strdup(store_text(row, FAILED_TRIALS_DETAIL))};

		vec_push(ret_failed, failed);
	}
	return err->code;
}

void failed_trials_done(failed_trials *failed)
{
	vec_for (one, failed)
		free(one->detail);
	vec_done(failed);
}
