/* outcomes: how the trials ended, and whether they met the objective. verdict.h and next_step.h
 * draw their conclusions from these counts. */
#ifndef REJOIN_REPORT_FINDINGS_OUTCOMES_H
#define REJOIN_REPORT_FINDINGS_OUTCOMES_H

#include "report/findings/writer.h"

struct outcomes {
	size_t n, n_recovered;
	size_t n_no_reelection, n_no_rejoin;
	size_t n_unmeasured;
	size_t n_disturbed, n_not_begun; /* both are among n_unmeasured */
	int64_t n_lost_writes;
	size_t n_missed;	   /* trials that missed the RTO */
	const char *probe_failure; /* probes_failure_reason */
	size_t fewest;		   /* trials of the set-up that has the fewest */
	struct gate gate;	   /* of the plans' requirements */
	bool has_objective;	   /* an RTO, requirements, or a required probe */
	bool is_signed;		   /* somebody has accepted or rejected every study */
	bool has_mishap;	   /* something was not planned, or the cluster was left worse */
};

struct outcomes outcomes_count(const struct finding_writer *w);

/* Adds the findings that explain the verdict, and those about clients and the loss of several
 * nodes. */
void outcomes_add_findings(struct finding_writer *w, const struct outcomes *o);

#endif
