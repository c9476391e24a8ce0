/* headline: what a reader should know if it is the only line they read. */
#ifndef REJOIN_REPORT_FINDINGS_HEADLINE_H
#define REJOIN_REPORT_FINDINGS_HEADLINE_H

#include "report/findings/writer.h"

/* Sets the text and the advice of the headline. Call this when all findings have been added. */
void headline_write(struct finding_writer *w);
/* Whether the headline will give the longest time. The verdict must be among the findings. */
bool headline_is_longest_time(const struct finding_writer *w);
/* Whether the headline of a failure gives the comparison first, because the failure is its result.
 */
bool headline_begins_with_figures(const struct finding_writer *w);

#endif
