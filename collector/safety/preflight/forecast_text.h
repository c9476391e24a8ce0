/* forecast_text: asks a running cluster for what collector/inspect/forecast needs, and passes on
 * its lines.
 */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_FORECAST_TEXT_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_FORECAST_TEXT_H

#include "collector/inspect/forecast/forecast.h"
#include "collector/safety/preflight/ready.h"

/* Adds the READY_FORECAST lines of session->cluster, or one READY_UNCHECKED line that says why
 * there are none. A plan for a drill gets a brief forecast of its own faults, and this sets
 * the cluster's advice. session->driver is the plan's. The other nodes must have a quorum. */
void forecast_text_add(const struct session *session, const struct state_size *state,
		       ready_lines *lines);
/* True if the cluster's advice is about this arm's fault. */
bool forecast_text_advises_on(const struct plan_arm *arm);

#endif
