/* kube_pod: what Kubernetes says of one pod, and whether a node can live in it. Pure. */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_POD_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_POD_H

#include "collector/plan/plan.h"
#include "lib/str.h"
#include <jansson.h>

/* The annotation that names the container which kubectl uses. */
#define KUBE_DEFAULT_CONTAINER "kubectl.kubernetes.io/default-container"

struct kube_pod {
	char *uid, *name, *namespace;
	char *host; /* its name in DNS: "es-0.es.logging"; NULL: none */
	/* One for each family, in the order that all pods have. Empty: none yet. */
	plan_texts addresses;
	plan_texts machine_addresses;
	bool uses_machine_network; /* so its addresses are those of other pods, too */
	char *machine;		   /* NULL: none yet */
	char *owner_kind, *owner;  /* what makes a new pod if this one ends; NULL: nothing does */
	char *revision;		   /* of the owner's template that it was made from */

	char *container;	   /* in which the node runs */
	bool is_container_guessed; /* another one is as likely */
	bool runs_server;	   /* that container looks like Elasticsearch's or OpenSearch's */
	char *node_name;	   /* that its environment sets; NULL: none, or not as plain text */
	int64_t restarts;	   /* of that container */
	bool is_running;	   /* that container, as far as its machine has told */
	int64_t exit_code; /* of that container; 0 also if it runs, or nobody has seen its exit */
	bool is_going;	   /* it was asked to end, which cannot be taken back */
	bool has_hook;	   /* it does something else before the node is asked to end */
	bool is_ready;	   /* its Services send it clients */
	bool is_enrolled;  /* that container has RISK_ENROLLMENT_VARIABLE */
	bool is_killed_if_hung;	 /* by a liveness probe; the kernel answers a tcpSocket one */
	bool sees_all_processes; /* of its machine */
	int64_t probing_us;	 /* how long its probes may take to find a sound node ready */
	int64_t grace_us;	 /* how long it may take to end */
	int64_t started_utc_us;	 /* the container; 0: it does not run */
	char *why_not;		 /* why the container does not run; NULL: it does, or nobody says */
};

/* Reads a pod. Its uid is NULL if it is none. */
void kube_pod_read(const json_t *json, struct kube_pod *ret_pod);
void kube_pod_done(struct kube_pod *pod);

/* Returns the container of this name in the spec of a pod or template; NULL: it has none. */
const json_t *kube_pod_container(const json_t *spec, const char *name);
/* True if the pod that replaces this one has another name, as in a Deployment. */
bool kube_pod_is_renamed(const struct kube_pod *pod);

/* True if the node cannot live in this pod. Adds the reason to ret_why: "was started after the
 * node". */
bool kube_pod_contradicts(const struct kube_pod *pod, const struct plan_host *host,
			  struct str *ret_why);

#endif
