/* spares_check: chooses the spares of a study of sizes, which are the dedicated masters that it
 * stops for its smaller sizes. It checks each of these sizes in advance, and says what they cost.
 * restart/seeds.c checks that the nodes find their cluster without the spares. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_SPARES_CHECK_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_SPARES_CHECK_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* Fills plan->spares, and the hosts of the smaller sizes. Does nothing for any other plan, or if
 * the spares are chosen already. session->driver has the URLs of the full cluster. */
void spares_check(const struct session *session, ready_lines *lines);

#endif
