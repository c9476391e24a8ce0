/* next_step: the one thing that a reader should do next, if possible with its command. */
#ifndef REJOIN_REPORT_FINDINGS_NEXT_STEP_H
#define REJOIN_REPORT_FINDINGS_NEXT_STEP_H

#include "report/findings/outcomes.h"

/* Adds the step that follows from the trials, if there is one. */
void next_step_add(struct finding_writer *w, const struct outcomes *o);
/* If nothing else has been proposed and there is no objective, proposes to test against one. */
void next_step_add_objective(struct finding_writer *w, const struct outcomes *o);

#endif
