/* kube_foresee: what would go wrong if a pod were deleted, or its container killed: see risk.h. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_FORESEE_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_FORESEE_H

#include "collector/driver/kubernetes/kubernetes.h"

bool kube_deletes_pods(const struct plan *plan); /* a kill leaves the pod in place */
void kube_foresee(struct driver *driver, int index, const plan_texts *data_folders,
		  struct risks *ret_risks);

#endif
