#include "collector/inspect/discover/service_pods.h"
#include "collector/driver/kubernetes/api.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A longer list of commands would not fit into an error. */
enum { MAX_PODS = 9 };

/* Returns the EndpointSlices of the Service, or NULL. */
static json_t *ask_slices(const struct plan_kubernetes *plan, const char *namespace,
			  const char *service)
{
	mem_auto char *path = mem_printf("/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices"
					 "?labelSelector=kubernetes.io/service-name=%s",
					 namespace, service);
	struct err ignored = ERR_INIT;
	struct loop *loop = NULL;
	struct kube_api *api = NULL;
	json_t *slices = NULL;

	if (loop_open(&loop, &ignored) || loop_catch_signals(loop, &ignored) ||
	    kube_api_new(plan, loop, &api, &ignored) || kube_api_connect(api, &ignored))
		goto out;
	/* Only a pod has a token, and from there the other pods need no forwarding. */
	if (!api->token_file)
		kube_get(api, path, &slices, NULL, &ignored);
out:
	kube_api_free(api);
	loop_close(loop);
	return slices;
}

/* Charts and operators call the port for clients "http" or "https". Returns 0 if there is none. */
static int find_http_port(const json_t *slice)
{
	const json_t *port;
	size_t i;

	json_array_foreach (json_object_get(slice, "ports"), i, port) {
		const char *name = json_text_at(port, "name");

		if (str_same(name, "http") || str_same(name, "https"))
			return (int)json_integer_value(json_object_get(port, "port"));
	}
	return 0;
}

static void list_pods(const json_t *slice, plan_texts *pods)
{
	const json_t *endpoint;
	size_t i;

	json_array_foreach (json_object_get(slice, "endpoints"), i, endpoint) {
		const char *name = json_text_at(endpoint, "targetRef.name");

		if (name && address_is_name(name))
			vec_push(pods, mem_strdup(name));
	}
}

void service_pods_forward(const struct plan_kubernetes *plan, const char *service_name,
			  struct remedy *remedy)
{
	char service[64], namespace[64];
	json_auto_t *slices = NULL;
	mem_auto char *url = NULL;
	plan_texts pods = {0};
	const json_t *slice;
	int port;

	if (sscanf(service_name, "%63[^.].%63[^.].", service, namespace) != 2)
		return;
	slices = ask_slices(plan, namespace, service);
	/* One slice holds up to 100 pods. A second one repeats them for IPv6. */
	slice = json_array_get(json_object_get(slices, "items"), 0);
	port = find_http_port(slice);
	list_pods(slice, &pods);
	if (port && pods.n && pods.n <= MAX_PODS) {
		url = mem_printf("https://%s:%d", service_name, port);
		vec_sort(&pods, str_order);
		remedy_begin_pod_forwards(remedy, plan->context, namespace);
		vec_for (pod, &pods)
			remedy_forward_pod(remedy, url, *pod);
	}
	plan_texts_done(&pods);
}
