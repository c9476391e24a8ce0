/* clearing: which drill can clear the failure of another, if both ran on the same cluster.
 *
 * Only an arm of the same kind can (model_kind_of_arm). If the cluster failed, it is enough that
 * this arm recovered. If an objective was missed, it must pass an objective on the same metric.
 * A study clears nothing, because it restores the cluster that has failed. */
#ifndef REJOIN_REPORT_FINDINGS_CLEARING_H
#define REJOIN_REPORT_FINDINGS_CLEARING_H

#include "report/findings/verdict.h"

/* Something that an arm can pass or fail. A pass clears the failures that have its key. */
struct clearing_check {
	const char *key;
	const char *failure; /* "failed", "missed its RTO" */
	bool has_failed;
};
typedef VEC(struct clearing_check) clearing_checks;

/* Returns what the arm has failed, or else what it has passed. Returns nothing if its verdict is
 * neither. The verdicts must have been made with this grouping. */
clearing_checks clearing_checks_of_arm(const struct model *model, const struct grouping *grouping,
				       const struct verdicts *verdicts, size_t arm);

#endif
