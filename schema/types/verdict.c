#include "schema/types/verdict.h"

const struct verdict_row verdict_rows[N_VERDICTS] = {
	[VERDICT_CLUSTER_FAILED] = {"cluster_failed", "Failed (cluster)"},
	[VERDICT_NODE_LEFT_DOWN] = {"node_left_down", "Failed (node left down)"},
	[VERDICT_OBJECTIVE_MISSED] = {"objective_missed", "Failed (objective)"},
	[VERDICT_INCONCLUSIVE] = {"inconclusive", "Inconclusive"},
	[VERDICT_REJECTED] = {"rejected", "Rejected"},
	[VERDICT_NOT_VERIFIED] = {"not_verified", "Not verified"},
	[VERDICT_NOT_FINISHED] = {"not_finished", "Not finished"},
	[VERDICT_UNDECIDED] = {"undecided", "Undecided"},
	[VERDICT_PASSED] = {"passed", "Passed"},
	[VERDICT_RECOVERED] = {"recovered", "Recovered (no objective)"},
	[VERDICT_WATCHED] = {"watched", "Watched"},
	[VERDICT_FROM_LOGS] = {"from_logs", "From logs"},
};

bool verdict_is_failure(enum verdict verdict)
{
	return verdict <= VERDICT_OBJECTIVE_MISSED;
}

bool verdict_is_trouble(enum verdict verdict)
{
	return verdict <= VERDICT_INCONCLUSIVE;
}
