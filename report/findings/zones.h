/* zones: findings about the zones that a drill took, and about the votes that it moved. */
#ifndef REJOIN_REPORT_FINDINGS_ZONES_H
#define REJOIN_REPORT_FINDINGS_ZONES_H

#include "report/findings/findings.h"

void zones_add_findings(const struct recording *recording, struct findings *findings);
/* True if these findings speak for incidents of this kind. */
bool zones_tells(const char *incident_kind);

#endif
