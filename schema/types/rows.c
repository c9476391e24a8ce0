#include "schema/types/rows.h"
#include <stdlib.h>

const char *const step_role_names[N_STEP_ROLES + 1] = {
	[STEP_ENDS] = "ends",	    [STEP_SILENCES] = "silences", [STEP_VOTE] = "vote",
	[STEP_CHANGES] = "changes", [STEP_RETURNS] = "returns",	  [STEP_NOTHING] = "nothing",
};

int64_t rows_last_answer_us(const struct trial_rows *rows, int node, int64_t until_us)
{
	int64_t sent_us = TRACK_NEVER;

	vec_for (sample, &rows->samples)
		if (sample->node == node && sample->view &&
		    sample_done_us(rows, sample) <= until_us)
			sent_us = sample_sent_us(rows, sample);
	return sent_us;
}

bool trial_can_last(int64_t us)
{
	return us >= 0 && us <= INT64_C(1) << 40;
}

static void free_probes(struct trial_rows *rows)
{
	vec_done(&rows->writes);
	vec_done(&rows->changes);
	vec_done(&rows->old_master_changes);
	for (size_t i = 0; i < rows->probes.n; i++)
		vec_done(&rows->probes.v[i].intervals);
	vec_done(&rows->probes);
}

void trial_rows_done(struct trial_rows *rows)
{
	for (size_t i = 0; i < rows->n_nodes; i++)
		free((char *)rows->names[i]);
	vec_done(&rows->healths);
	free_probes(rows);
	vec_done(&rows->steps);
	vec_done(&rows->rounds);
	vec_done(&rows->elections);
	vec_done(&rows->applied);
	free((char *)rows->fault);
	free((char *)rows->outcome);
}
