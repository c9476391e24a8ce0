/* pods: asks Kubernetes for the pod of each node of a survey. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_PODS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_PODS_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Sets found->namespace and found->pods, from the pods up to the first failure, and found->no_api
 * if there is one. ret_dns_names has an element for each node, which gets the name of its pod in
 * DNS if it has one. The caller frees these. */
void pods_find(const struct reach *r, struct survey *found, char **ret_dns_names);

#endif
