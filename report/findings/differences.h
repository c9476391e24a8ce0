/* differences: findings about set-ups that differ, and about times that changed during the drill.
 */
#ifndef REJOIN_REPORT_FINDINGS_DIFFERENCES_H
#define REJOIN_REPORT_FINDINGS_DIFFERENCES_H

#include "report/findings/writer.h"

/* Says what w->to->answer has found, and what else may explain it. */
void differences_add_set_ups(struct finding_writer *w);
/* Says so if later trials took more or less time than earlier ones. */
void differences_add_drift(struct finding_writer *w);

#endif
