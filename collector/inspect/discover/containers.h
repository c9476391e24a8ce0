/* containers: asks container engines whether the nodes of a survey are their containers. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Returns true if one of the engines at these addresses has a container for each node, and sets
 * found->engine, found->container and found->containers. Otherwise found->no_container and
 * found->engine_failure say why not. nodes has an element for each node, which gets the URLs of the
 * ports that its container publishes. n_in_use is what engines_list returns. */
bool containers_find(const struct reach *r, const plan_texts *engines, size_t n_in_use,
		     struct survey *found, struct reach_node *nodes);

#endif
