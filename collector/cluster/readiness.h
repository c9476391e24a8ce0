/* readiness: waits until the platform sends clients to the nodes again.
 *
 * Kubernetes and Docker probe a node by themselves, often only every 10 or 30 s. So a pod becomes
 * Ready, and a container healthy, well after its node has joined. Nothing is timed meanwhile. */
#ifndef REJOIN_COLLECTOR_CLUSTER_READINESS_H
#define REJOIN_COLLECTOR_CLUSTER_READINESS_H

#include "collector/driver/driver.h"

/* The nodes that were not ready when a stop was nevertheless allowed, by index in driver.nodes. */
struct unready_nodes {
	bool has[TRACK_MAX_NODES];
};

/* Lets the driver look at each node once. */
void readiness_look(struct driver *driver);
/* Call this when the cluster is opened. It waits for the first probes of the nodes that have just
 * started, because a broken probe cannot be told from a late one before that. A signal ends the
 * wait. */
void readiness_await_starting(struct driver *driver);
/* Waits until all nodes but the excused ones are ready: for limit_us, or longer if a probe is not
 * due by then. If a node is still not ready, it returns a sentence that the caller frees: "pod
 * shop/es-0 is not Ready". It returns NULL otherwise, and also after a signal, or if the platform
 * could not be read. */
char *readiness_await_return(struct driver *driver, const struct unready_nodes *excused,
			     int64_t limit_us);

#endif
