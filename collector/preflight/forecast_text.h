/* forecast_text: asks a running cluster for what collector/forecast needs, and passes on its lines.
 */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_FORECAST_TEXT_H
#define REJOIN_COLLECTOR_PREFLIGHT_FORECAST_TEXT_H

#include "collector/forecast/forecast.h"
#include "collector/preflight/ready.h"

#define OUTLOOK_HEAD FORECAST_HEAD

/* Adds the READY_OUTLOOK lines of session->cluster, or one READY_UNCHECKED line that says why there
 * are none. session->driver is the plan's. The other nodes must have a quorum. */
void outlook_tell(const struct session *session, const struct state_size *state,
		  ready_lines *lines);

#endif
