/* engines: where the user's container engines listen, as the programs docker and podman would find
 * them. Only a survey looks this far. A plan without cluster.docker.host has one default. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_ENGINES_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_ENGINES_H

#include "collector/plan/plan.h"

/* Adds the addresses to ask, in that order. Adds none if nothing points to an engine. Returns how
 * many of them those programs would use; the rest are sockets that the current context hides. */
size_t engines_list(plan_texts *ret_addresses);

#endif
