/* service_pods: finds the pods behind a Service of Kubernetes, before the cluster has let rejoin
 * in.
 *
 * From outside Kubernetes, users forward one port to the Service, but a drill needs one for each
 * pod. The cluster lists its nodes only with credentials. Its certificate names the Service at
 * once, so the first advice can already contain the forwards. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SERVICE_PODS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SERVICE_PODS_H

#include "collector/inspect/discover/remedy.h"

/* Adds a forwarded port for each pod behind the Service with this DNS name, "search.logs.svc".
 * Adds nothing if Kubernetes does not list such pods, or if rejoin runs in a pod itself. */
void service_pods_forward(const struct plan_kubernetes *plan, const char *service_name,
			  struct remedy *remedy);

#endif
