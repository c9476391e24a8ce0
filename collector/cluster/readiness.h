/* readiness: waits until the platform sends clients to the nodes again.
 *
 * Kubernetes and Docker probe a node by themselves, often only every 10 or 30 s. So a pod becomes
 * Ready, and a container healthy, well after its node has joined. Nothing is timed meanwhile. */
#ifndef REJOIN_COLLECTOR_CLUSTER_READINESS_H
#define REJOIN_COLLECTOR_CLUSTER_READINESS_H

#include "collector/driver/driver.h"

/* Lets the driver look at each node once. */
void readiness_look(struct driver *driver);
/* Call this when the cluster is opened. It finds out which nodes are ready, and gives those that
 * have just started some time to become so. A signal ends the wait. */
void readiness_await_starting(struct driver *driver, int64_t deadline_us);
/* Waits until each node that was ready is ready again. If one is not by the deadline, it returns a
 * sentence that the caller frees: "pod shop/es-0 is not Ready". It returns NULL otherwise, and also
 * after a signal, or if the platform could not be read. */
char *readiness_await_return(struct driver *driver, int64_t deadline_us);

#endif
