/* containers: asks the container engine whether the nodes of a survey are its containers. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTAINERS_H

#include "collector/inspect/discover/guess.h"
#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Returns true if there is a container for each node, and sets found->container. Otherwise
 * found->no_container says why not.
 *
 * A node that answers at a port which its container publishes gets that URL, with the scheme of
 * `from`. ret_reached, which has an element for each node, is then true for it. */
bool containers_find(const struct reach *r, const char *from, enum container_search search,
		     struct survey *found, bool *ret_reached);

#endif
