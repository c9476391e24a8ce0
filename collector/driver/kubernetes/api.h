/* kube_api: the way to Kubernetes, and questions about pods.
 *
 * In a pod, rejoin speaks to the API server itself, as the pod's service account. Elsewhere, or if
 * the plan names a context, it starts `kubectl proxy`, which knows every kind of login, and speaks
 * to that over a unix socket.
 *
 * Every kubectl gets the same context: the plan's, or the one that was current at the start.
 */
#ifndef REJOIN_COLLECTOR_DRIVER_KUBERNETES_API_H
#define REJOIN_COLLECTOR_DRIVER_KUBERNETES_API_H

#include "collector/driver/kubernetes/pod.h"
#include "collector/driver/service.h"
#include "collector/driver/subprocess.h"

#define KUBE_ACCOUNT "/var/run/secrets/kubernetes.io/serviceaccount"

struct kube_api {
	struct service service;
	const struct plan_kubernetes *plan;
	char *token_file; /* NULL: the proxy adds what is needed */
	char *namespace;  /* the only one that rejoin may look at; NULL: all */
	char *context;	  /* of kubectl; NULL: not asked yet, or it has none */
	/* In heal: where the nodes that respond have their pods. It decides between namesakes. */
	char *namespace_of_peers;
	/* Why the plan's context cannot be used, if the pod's own account is used instead. */
	char *no_context;
	char *folder; /* with the proxy's socket; NULL: no proxy was started */
	struct subprocess_slot proxy;
};

typedef VEC(struct kube_pod) kube_pods;
void kube_pods_done(kube_pods *pods);

/* Makes an API, but asks it nothing yet. ERR_USAGE for a cluster.kubernetes.host that is none. */
int kube_api_new(const struct plan_kubernetes *plan, struct loop *loop, struct kube_api **ret_api,
		 struct err *err);
void kube_api_free(struct kube_api *api); /* ends the proxy; NULL is fine */

/* Returns false if neither the plan, a service account nor a context names a Kubernetes. */
bool kube_api_find_configuration(struct kube_api *api);
/* Finds the way, and waits until somebody answers there. ERR_ENV says what is missing. */
int kube_api_connect(struct kube_api *api, struct err *err);
/* Sets api->context to kubectl's current one, unless it has one, or is a pod's account. */
void kube_api_pin_context(struct kube_api *api);
/* Runs kubectl. Returns what it prints, or NULL if it fails. The caller frees it. */
char *kube_ask_kubectl(const struct kube_api *api, const char *const *argv);

/* Makes a request, as service_call does. */
struct http_call *kube_call(struct kube_api *api, const char *method, const char *path,
			    const char *body, int64_t limit_us, http_fn *fn, void *arg);
/* Asks and waits, as service_get does. */
int kube_get(struct kube_api *api, const char *path, json_t **ret_json, long *ret_status,
	     struct err *err);
/* Returns "/api/v1/namespaces/logging/pods/es-0". The caller frees it. */
char *kube_pod_path(const struct kube_pod *pod);

/* Limits kube_list to the namespace that kubectl would use. Returns false if it changes nothing. */
bool kube_use_context_namespace(struct kube_api *api);
/* Lists the pods whose field has this value, such as "status.podIP": in
 * cluster.kubernetes.namespace, or in all namespaces that rejoin may look at. */
int kube_list(struct kube_api *api, const char *field, const char *value, kube_pods *ret_pods,
	      struct err *err);
/* Reads the log of the pod's container. `which` selects its lines: "tailLines=200". */
int kube_read_log(struct kube_api *api, const struct kube_pod *pod, const char *which,
		  size_t max_bytes, struct str *ret_text, bool *ret_cut, struct err *err);
/* Begins to read what the container logs from since_utc_us until it ends. */
struct http_call *kube_follow_log(struct kube_api *api, const struct kube_pod *pod,
				  int64_t since_utc_us, http_fn *fn, void *arg);
/* ERR_ENV, with the missing right, unless rejoin may delete the pod. */
int kube_check_rights(struct kube_api *api, const struct kube_pod *pod, struct err *err);

/* kubectl reads its configuration anew each time, and knows a pod only by its name. This begins a
 * kubectl that exits with 0 only if it reaches the pod with this uid. */
int kube_confirm(struct kube_api *api, const struct kube_pod *pod, subprocess_fn *fn, void *arg,
		 struct subprocess **ret_call, struct err *err);
/* ERR_ENV unless kubectl is installed, reaches this very pod, and may signal a JVM in it. */
int kube_check_exec(struct kube_api *api, const struct kube_pod *pod, const char *fault,
		    struct err *err);

/* For sh: the JVMs that a signal from inside the container reaches. Process 1 is not among them. */
#define KUBE_JVMS "$(grep -lx java /proc/[0-9]*/comm | cut -d/ -f3 | grep -vx 1)"

/* Begins `kubectl exec` with a script for sh in the pod's container. */
int kube_exec(struct kube_api *api, const struct kube_pod *pod, const char *script,
	      subprocess_fn *fn, void *arg, struct subprocess **ret_call, struct err *err);

#endif
