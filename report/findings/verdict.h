/* verdict: decides the result of each drill in a recording. Every verb that shows a result or
 * exits with one takes it from here.
 *
 * A drill goes through a list of checks: its requirements, its objective, its failed trials and its
 * open items. The worst result is its verdict, and the verb gate prints the list. No check looks at
 * another drill, so merging changes no verdict. */
#ifndef REJOIN_REPORT_FINDINGS_VERDICT_H
#define REJOIN_REPORT_FINDINGS_VERDICT_H

#include "report/gate/gate.h"
#include "schema/types/verdict.h"

struct verdicts {
	enum verdict *of_study; /* one for each of model.studies */
	enum verdict *of_arm; /* The same, but other arms' trials and requirements do not count. */
	enum verdict worst;   /* VERDICT_NOT_FINISHED if there is no study */
	struct gate requirements; /* the results of study.require */
};

struct verdicts verdicts_make(const struct recording *recording);

/* The worst verdict of its arms. */
enum verdict verdicts_of_group(const struct verdicts *verdicts, const struct group *group);

/* Whether any plan has something to pass: study.rto, study.require or a required probe. */
bool verdicts_have_objective(const struct model *model);

/* Returns the checks on which the exit code of gate depends. If there are n > 0 requirements from
 * the command line, these replace the objective and the requirements of every plan. */
struct gate verdicts_make_gate(const struct recording *recording, const struct requirement *asked,
			       size_t n);

#endif
