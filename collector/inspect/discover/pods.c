#include "collector/inspect/discover/pods.h"
#include "collector/driver/kubernetes/find.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include <string.h>

static void add_pod(struct survey *found, const struct plan_host *host, const struct kube_pod *pod,
		    bool is_first)
{
	if (is_first)
		found->namespace = mem_strdup(pod->namespace);
	else if (!str_same(found->namespace, pod->namespace)) {
		free(found->namespace);
		found->namespace = NULL;
	}
	if (strcmp(pod->name, host->name) != 0)
		vec_push(&found->pods,
			 (struct plan_setting){mem_strdup(host->name), mem_strdup(pod->name)});
}

/* The charts of Elastic and OpenSearch publish addresses, and call the pod es-0 "es-0.es-headless".
 */
void pods_guess_names(const struct survey *found, struct reach_node *nodes)
{
	for (size_t i = 0; i < found->hosts.n; i++) {
		const char *pod = found->hosts.v[i].name, *dash = strrchr(pod, '-');
		mem_auto char *published = address_host(found->hosts.v[i].url);

		if (dash && address_is_name(pod) && address_is_ip(published))
			nodes[i].pod_name =
				mem_printf("%s.%.*s-headless", pod, (int)(dash - pod), pod);
	}
}

void pods_find(const struct reach *r, struct survey *found, struct reach_node *nodes)
{
	struct kube_api *api = NULL;
	struct err why = ERR_INIT;

	if (kube_api_new(&r->plan->kubernetes, r->loop, &api, &why) == 0)
		kube_api_connect(api, &why);
	for (size_t i = 0; i < found->hosts.n && !why.code; i++) {
		struct kube_pod pod = {0};

		if (kube_find(api, &found->hosts.v[i], &pod, &why) == 0) {
			add_pod(found, &found->hosts.v[i], &pod, i == 0);
			if (pod.host) {
				free(nodes[i].pod_name);
				nodes[i].pod_name = mem_strdup(pod.host);
			}
		}
		kube_pod_done(&pod);
	}
	if (why.code)
		found->no_api = mem_strdup(why.text);
	kube_api_free(api);
}
