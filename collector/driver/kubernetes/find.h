/* kube_find: finds the pod that a node lives in, by its address or its name. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_FIND_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_FIND_H

#include "collector/driver/kubernetes/api.h"

/* Finds the pod of one node. ERR_ENV says which pods may be it, and what to set. */
int kube_find(struct kube_api *api, const struct plan_host *host, struct kube_pod *ret_pod,
	      struct err *err);
/* Adds how the pod is known to be the running node's. Adds nothing if only its name says so. */
void kube_prove(const struct plan_kubernetes *plan, const struct plan_host *host,
		const struct kube_pod *pod, struct str *ret_proof);

/* Finds the pods of the nodes that have responded, because only those are known by more than a
 * name. ERR_ENV if there are such nodes, but no pod of theirs is found. */
int kube_find_responding(struct kube_api *api, const struct plan_cluster *cluster,
			 kube_pods *ret_pods, struct err *err);
/* Returns NULL if the pods are in several namespaces, or if there are none. */
const char *kube_common_namespace(const kube_pods *pods);

#endif
