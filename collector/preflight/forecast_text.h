/* forecast_text: what the failures of a master would cost, in words. Nobody has to try them: see
 * forecast.h. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_FORECAST_TEXT_H
#define REJOIN_COLLECTOR_PREFLIGHT_FORECAST_TEXT_H

#include "collector/preflight/forecast.h"
#include "collector/preflight/ready.h"

/* Stands above the lines. */
#define OUTLOOK_HEAD "if the master fails: time until the cluster works again"

/* Adds a READY_OUTLOOK line for each kind of failure. Each begins with label. */
void outlook_say(const struct forecast_settings *settings, const char *label, ready_lines *lines);

/* The same for session->cluster. Asks the first host for its settings. Adds nothing if it does not
 * tell them, or if the forecast does not know its version. The other nodes must have a quorum. */
void outlook_tell(const struct session *session, ready_lines *lines);

#endif
