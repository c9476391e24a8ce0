/* pods: asks Kubernetes for the pod of each node of a survey. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_PODS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_PODS_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* For both, nodes has an element for each node. */

/* Gives each node that has no pod_name the one that its pod probably has. */
void pods_guess_names(const struct survey *found, struct reach_node *nodes);

/* Sets found->namespace, found->pods and each pod_name, from the pods up to the first failure, and
 * found->no_api if there is one. Returns true if it has found any pod. */
bool pods_find(const struct reach *r, bool writes_plan, struct survey *found,
	       struct reach_node *nodes);

#endif
