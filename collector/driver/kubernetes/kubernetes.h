/* driver_kubernetes: private parts of the kubernetes driver. Its nodes are pods, which something
 * replaces when they end.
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
	struct call *kill;
	/* Until then, a failed request may still end the node. 0: there is no such doubt. */
	int64_t doubt_until_us;
	int64_t issued_us;   /* of the last stop or kill */
	bool awaits_end;     /* of the node, after that */
	bool awaits_start;   /* a start is under way */
	int64_t start_us;    /* when it began */
	bool awaits_address; /* of the new pod */
	struct http_call *look_call;
	struct loop_timer timer;

	int64_t mark_utc_us;	    /* where read_log begins */
	struct http_call *log_call; /* reads the log to its end */
	struct str last_words;	    /* of the process that has ended */
};

struct kube {
	struct driver base;
	struct kube_api *api;
	VEC(struct kube_node) nodes; /* in the order of base.nodes */
};

/* Finds the pod of one node (find.c). ERR_ENV says which pods may be it, and what to set. */
int kube_find(struct kube_api *api, const struct plan_host *host, struct kube_pod *ret_pod,
	      struct err *err);
/* Adds how the pod is known to be the running node's. Adds nothing if only its name says so. */
void kube_prove(const struct plan_kubernetes *plan, const struct plan_host *host,
		const struct kube_pod *pod, struct str *ret_proof);
/* Returns the index of the pod's address that the URL leads to; -1: it leads to none. */
int kube_address_behind(const struct plan *plan, const char *url, const struct kube_pod *pod);

/* foresee.c */
bool kube_deletes_pods(const struct plan *plan); /* a kill leaves the pod in place */
void kube_foresee(struct driver *driver, int index, const plan_texts *data_folders,
		  struct risks *ret_risks);

/* node.c */
int kube_begin(struct driver *driver, int index, enum action action, struct err *err);
/* ERR_ENV if the pod's successor would have another name, so that nobody could wait for it. */
int kube_check_stop(const struct kube_node *node, struct err *err);
/* ERR_ENV if the node's container is not known. Also if the node is process 1 of it, as in
 * OpenSearch's images: no KILL from inside reaches that one. */
int kube_check_kill(const struct kube_node *node, struct err *err);
/* For heal: the drill acted on the node at this time, and its request may still be under way. */
void kube_node_recall(struct kube_node *node, int64_t acted_utc_us);
void kube_node_done(struct kube_node *node);

#endif
