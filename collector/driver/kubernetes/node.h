/* kube_node: actions on a pod, and the looks at it until it runs again. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_NODE_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_NODE_H

#include "collector/driver/kubernetes/kubernetes.h"

int kube_begin(struct driver *driver, int index, enum action action, struct err *err);
/* ERR_ENV if the pod's successor would have another name, so that nobody could wait for it. */
int kube_check_stop(const struct kube_node *node, struct err *err);
/* For a kill or a pause: ERR_ENV if the signal would miss the node, or hit others. Also if a probe
 * would end the pause. */
int kube_check_signal(const struct kube_node *node, enum action action, struct err *err);
/* For heal: the drill has acted on the node, and its request may still be under way. */
void kube_node_recall(struct kube_node *node, const struct plan_host *host);
/* json is the pod that has the name of the node's pod now. Goes on with that one, and follows it to
 * its address. Returns false if it is another pod, which neither the drill nor a hook explains. */
bool kube_node_adopt(struct kube_node *node, const json_t *json);
void kube_node_done(struct kube_node *node);

#endif
