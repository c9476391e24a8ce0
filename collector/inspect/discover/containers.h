/* containers: asks the container engine whether the nodes of a survey are its containers. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H

#include "collector/inspect/discover/guess.h"
#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Returns true if there is a container for each node, and sets found->container and
 * found->containers. Otherwise found->no_container says why not. nodes has an element for each
 * node, which gets the URLs of the ports that its container publishes. */
bool containers_find(const struct reach *r, enum container_search search, struct survey *found,
		     struct reach_node *nodes);

#endif
