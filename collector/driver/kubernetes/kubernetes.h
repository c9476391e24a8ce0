/* driver_kubernetes: the private parts of the kubernetes driver, which controls pods that a
 * controller replaces when they terminate.
 *
 * kubernetes.c has the table of operations. It finds the pods with find.c, assesses their risks
 * with assess.c, and acts on them with node.c. All requests go through api.c.
 *
 * A stop deletes the pod by its UID, so it cannot hit a later pod with the same name. A kill kills
 * the JVM in the pod's container. A start only waits until the terminating pod has been replaced.
 *
 * A pause sends SIGSTOP to the JVM. Others may end a paused pod, so the driver polls it until the
 * resume. If it has ended, the resume waits for its replacement, as a start does.
 *
 * After a stop or kill, the driver polls the pod until it is running again, and then reports its
 * address. Kubernetes records a termination up to a second late. So the node exited between the
 * request and the first poll that shows the termination. The polls go on while the trial waits for
 * the node, to detect a crash of its new container.
 *
 * A failed request may still take effect, for example after a 5xx status. The driver then polls the
 * pod too, and a start waits until the pod is replaced or the request can no longer take effect. */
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
	struct subprocess *kubectl;    /* for a kill, a pause or a resume */
	enum action action;	       /* the last one that was begun */
	/* Until then, a failed request may still end the node. 0: there is no such doubt. */
	int64_t doubt_until_us;
	int64_t issued_us;   /* of the last stop, kill or pause */
	bool awaits_end;     /* of the node, after that */
	bool is_deleted;     /* by that request, so a restart of its container is not that end */
	bool awaits_start;   /* a start is under way */
	int64_t start_us;    /* when it began */
	bool awaits_address; /* of the new pod */
	bool is_booting;     /* The old container has exited, and its successor has not. */
	int64_t expected_restarts; /* of the pod, once that successor runs */
	int64_t looked_us;	   /* when the API last told of the pod */
	struct http_call *look_call;
	struct loop_timer timer;

	int64_t mark_utc_us;	    /* where read_log begins */
	struct http_call *log_call; /* reads the log to its end */
	struct str last_words;	    /* of the process that has ended */
};

struct kube {
	struct driver base;
	struct kube_api *api;
	struct err no_peer;	     /* In heal: why the pod of no responding node was found. */
	VEC(struct kube_node) nodes; /* in the order of base.nodes */
};

/* kubeconfig.c: the operation bind. */
int kube_bind(struct driver *driver, const struct plan_cluster *cluster, const char *namespace,
	      struct plan_binding *ret_binding, struct err *err);

/* ---- assess.c -------------------------------------------------------------------------------- */

/* What would go wrong if a pod were deleted, or its container killed: see risk.h. */

bool kube_deletes_pods(const struct plan *plan); /* a kill leaves the pod in place */
void kube_assess(struct driver *driver, int index, const plan_texts *data_folders,
		 struct risks *ret_risks);

/* ---- node.c ---------------------------------------------------------------------------------- */

/* Actions on a pod, and the looks at it until it runs again. */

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
