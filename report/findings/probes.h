/* probes: who would have noticed? A sentence for the alerts, the searches and each check, and one
 * more wherever a probe could not tell. */
#ifndef REJOIN_REPORT_FINDINGS_PROBES_H
#define REJOIN_REPORT_FINDINGS_PROBES_H

#include "report/findings/writer.h"

/* Adds findings of the kind FINDING_PROBE; none if no trial has a probe. */
void probes_add_findings(struct finding_writer *w);

/* Whether a plan requires a probe, which gives the drill something to pass. */
bool probes_are_required(const struct model *model);
/* For the verdict: "the required check 'shop' did not pass in 2 trials". NULL: all passed. */
const char *probes_failure_reason(const struct model *model);

#endif
