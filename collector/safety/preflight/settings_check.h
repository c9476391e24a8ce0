/* settings_check: checks the settings that a study will vary, as far as asking can. Only setting a
 * value shows whether the cluster accepts it. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_SETTINGS_CHECK_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_SETTINGS_CHECK_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* Does nothing unless the plan has factors.settings. session->driver has the nodes' URLs. */
void settings_check(const struct session *session, ready_lines *lines);

#endif
