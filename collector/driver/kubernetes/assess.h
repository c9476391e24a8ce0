/* kube_assess: what would go wrong if a pod were deleted, or its container killed: see risk.h. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_ASSESS_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_ASSESS_H

#include "collector/driver/kubernetes/kubernetes.h"

bool kube_deletes_pods(const struct plan *plan); /* a kill leaves the pod in place */
void kube_assess(struct driver *driver, int index, const plan_texts *data_folders,
		 struct risks *ret_risks);

#endif
