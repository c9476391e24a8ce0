#include "collector/driver/kubernetes/find.h"
#include "collector/inspect/discover/impl.h"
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

		if (!nodes[i].pod_name && dash && address_is_name(pod) && address_is_ip(published))
			nodes[i].pod_name =
				mem_printf("%s.%.*s-headless", pod, (int)(dash - pod), pod);
	}
}

/* If nothing else suggests pods, one that merely has the node's name belongs to another cluster. */
static int find_pod(struct kube_api *api, const struct survey *found, const struct plan_host *host,
		    struct kube_pod *ret_pod, struct err *err)
{
	str_auto struct str proof = STR_INIT;

	if (kube_find(api, host, ret_pod, err) || found->hosting == HOSTING_PODS)
		return err->code;
	kube_prove(api->plan, host, ret_pod, &proof);
	if (proof.n)
		return 0;
	return err_set(err, ERR_ENV, "kubernetes: no pod has the address of node %s", host->name);
}

static int find_pods(struct kube_api *api, const struct survey *found, kube_pods *ret_pods,
		     struct err *err)
{
	kube_pods_done(ret_pods);
	vec_for (host, &found->hosts) {
		struct kube_pod pod = {0};

		if (find_pod(api, found, host, &pod, err)) {
			kube_pod_done(&pod);
			break;
		}
		vec_push(ret_pods, pod);
	}
	return err->code;
}

/* An account may be limited to one namespace, and several namespaces may have pods of these names.
 * Only init narrows the search as kubectl would, because it can write the namespace into the plan.
 */
static int search_namespaces(struct kube_api *api, bool writes_plan, const struct survey *found,
			     kube_pods *ret_pods, struct err *err)
{
	struct err everywhere = ERR_INIT;

	if (find_pods(api, found, ret_pods, &everywhere) == 0)
		return 0;
	if (writes_plan && !ret_pods->n && kube_use_context_namespace(api) &&
	    find_pods(api, found, ret_pods, &(struct err)ERR_INIT) == 0)
		return 0;
	return err_add(err, &everywhere);
}

bool pods_find(const struct reach *r, bool writes_plan, struct survey *found,
	       struct reach_node *nodes)
{
	struct kube_api *api = NULL;
	struct err why = ERR_INIT;
	kube_pods pods = {0};
	bool has_any;

	if (kube_api_new(&r->plan->kubernetes, r->loop, &api, &why))
		goto out;
	/* The user's current Kubernetes may have nothing to do with these nodes. */
	if (found->hosting != HOSTING_PODS) {
		api->service.limit_us = SURVEY_ASK_LIMIT_US;
		if (!kube_api_find_configuration(api))
			goto out;
	}
	if (kube_api_connect(api, &why) == 0)
		search_namespaces(api, writes_plan, found, &pods, &why);
	for (size_t i = 0; i < pods.n; i++) {
		add_pod(found, &found->hosts.v[i], &pods.v[i], i == 0);
		nodes[i].pod_name = mem_strdup(pods.v[i].host);
	}
out:
	if (why.code)
		found->no_api = mem_strdup(why.text);
	has_any = pods.n > 0;
	kube_pods_done(&pods);
	kube_api_free(api);
	return has_any;
}
