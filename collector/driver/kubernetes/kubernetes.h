/* driver_kubernetes: private parts of the kubernetes driver. Its nodes are pods, which something
 * replaces when they end.
 *
 * kubernetes.c has the operations. It finds the pods with find.c, asks assess.c for their risks,
 * and acts on them with node.c. All requests go through api.c.
 *
 * A stop deletes the pod, by its uid: never another of that name. A kill ends the JVM in the pod's
 * container. A start does nothing but wait until a pod that was asked to end is replaced.
 *
 * From a stop or kill on, the driver looks at the pod until it runs again, and tells where it is
 * then. Kubernetes notes an end up to a second late. So a node ended between the request and the
 * first look that says so.
 *
 * A request that has failed may still take effect, as after any 5xx. The driver then looks at the
 * pod, too, and a start waits until the pod is replaced or the request can no longer come. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_KUBERNETES_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_KUBERNETES_H

#include "collector/driver/driver.h"
#include "collector/driver/kubernetes/api.h"

struct kube_node {
	struct kube *kube;
	int index;	     /* into driver.nodes */
	const char *name;    /* node.name; driver.nodes owns it */
	struct kube_pod pod; /* as last seen before it ended */
	/* In heal: why the pod was not found. Every action fails for this reason. NULL: it was
	 * found. */
	char *why_not;
	/* Which of the pod's addresses its URL led to, and must go on leading to; -1: none. */
	int followed_address;

	struct http_call *delete_call;
	int n_deletes;		       /* how often it was sent */
	struct loop_timer retry_timer; /* to send it again */
	struct subprocess *kill;
	/* Until then, a failed request may still end the node. 0: there is no such doubt. */
	int64_t doubt_until_us;
	int64_t issued_us;   /* of the last stop or kill */
	bool awaits_end;     /* of the node, after that */
	bool is_deleted;     /* by that request, so a restart of its container is not that end */
	bool awaits_start;   /* a start is under way */
	int64_t start_us;    /* when it began */
	bool awaits_address; /* of the new pod */
	int64_t looked_us;   /* when the API last told of the pod */
	struct http_call *look_call;
	struct loop_timer timer;

	int64_t mark_utc_us;	    /* where read_log begins */
	struct http_call *log_call; /* reads the log to its end */
	struct str last_words;	    /* of the process that has ended */
};

struct kube {
	struct driver base;
	struct kube_api *api;
	int64_t opened_us;	     /* the cluster */
	VEC(struct kube_node) nodes; /* in the order of base.nodes */
};

#endif
