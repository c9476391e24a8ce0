#include "collector/driver/kubernetes/find.h"
#include "collector/driver/follow.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <arpa/inet.h>
#include <string.h>

enum { SHOWN_PODS = 5, MAX_ADDRESS = 64 };

/* ---- where a URL leads ----------------------------------------------------------------------- */

/* Returns the address that the pod or its machine must have: the one that the node gives to other
 * nodes, else the one that its URL leads to. NULL if both are this machine's, as with kubectl
 * port-forward, or if the node did not answer. */
static char *address_of(const struct plan_host *host)
{
	const char *own = host->process.address;
	plan_texts of_url = {0};
	char *found;

	if (!host->process.started_utc_us && !own)
		return NULL;
	if (own && !address_is_loopback(own))
		return mem_strdup(own);
	if (!address_is_loopback(host->url))
		follow_resolve(NULL, host->url, &of_url);
	found = of_url.n ? mem_strdup(of_url.v[0]) : NULL;
	vec_free(&of_url);
	return found;
}

/* Java writes an IPv6 address in full, Kubernetes in its shortest form. The caller frees it. */
static char *shorten_address(const char *address)
{
	struct in6_addr bytes;
	char text[MAX_ADDRESS];

	if (address && inet_pton(AF_INET6, address, &bytes) == 1 &&
	    inet_ntop(AF_INET6, &bytes, text, sizeof text))
		return mem_strdup(text);
	return mem_strdup(address);
}

/* ---- what speaks for a pod ------------------------------------------------------------------- */

struct search {
	const struct plan_host *host;
	const char *name; /* the expected name of the pod */
	char *address;	  /* see address_of */
	kube_pods fitting;
	struct str why_not; /* of the pods that do not fit */
};

static void search_done(struct search *search)
{
	free(search->address);
	kube_pods_done(&search->fitting);
	str_done(&search->why_not);
}

static struct search search_for(const struct plan_kubernetes *plan, const struct plan_host *host)
{
	mem_auto char *address = address_of(host);
	const char *pod = plan_map_get(&plan->pods, host->name);

	return (struct search){
		.host = host, .name = pod ? pod : host->name, .address = shorten_address(address)};
}

enum place { PLACE_UNKNOWN, PLACE_POD, PLACE_MACHINE, PLACE_ELSEWHERE };

/* Whose address the node has. */
static enum place place_of(const struct search *search, const struct kube_pod *pod)
{
	if (!search->address)
		return PLACE_UNKNOWN;
	if (vec_has_text(&pod->addresses, search->address))
		return pod->uses_machine_network ? PLACE_MACHINE : PLACE_POD;
	if (vec_has_text(&pod->machine_addresses, search->address))
		return PLACE_MACHINE;
	return PLACE_ELSEWHERE;
}

/* An address alone never decides. Adds to ret_why why the pod is not the node's. */
static bool pod_fits(const struct search *search, const struct kube_pod *pod, struct str *ret_why)
{
	enum place place = place_of(search, pod);
	bool has_name =
		str_same(pod->name, search->name) || str_same(pod->node_name, search->host->name);

	if (place == PLACE_ELSEWHERE) {
		str_add(ret_why, "has another address");
		return false;
	}
	/* Many pods have their machine's address, such as kube-proxy. */
	if (place == PLACE_MACHINE && !has_name) {
		str_add(ret_why, "only matches by its host IP");
		return false;
	}
	if (kube_pod_contradicts(pod, search->host, ret_why))
		return false;
	/* Another Kubernetes gives the same addresses to other pods. */
	if (!has_name && !pod->runs_server) {
		str_add(ret_why,
			"has another name, and does not appear to run Elasticsearch or OpenSearch");
		return false;
	}
	return true;
}

void kube_prove(const struct plan_kubernetes *plan, const struct plan_host *host,
		const struct kube_pod *pod, struct str *ret_proof)
{
	struct search search = search_for(plan, host);
	enum place place = place_of(&search, pod);

	if (place == PLACE_POD)
		str_addf(ret_proof, "pod %s in namespace %s has the node's address", pod->name,
			 pod->namespace);
	if (place == PLACE_MACHINE)
		str_addf(ret_proof,
			 "pod %s in namespace %s has the node's name, and its host has the node's "
			 "address",
			 pod->name, pod->namespace);
	search_done(&search);
}

/* ---- the choice ------------------------------------------------------------------------------ */

/* Looks at the pods whose field has this value, and keeps those that fit. */
static int search_by(struct kube_api *api, struct search *search, const char *field,
		     const char *value, struct err *err)
{
	kube_pods pods = {0};
	struct kube_pod *pod;

	kube_list(api, field, value, &pods, err);
	vec_each (pod, &pods) {
		str_auto struct str why = STR_INIT;

		str_addf(&why, "%s/%s ", pod->namespace, pod->name);
		if (pod_fits(search, pod, &why)) {
			vec_push(&search->fitting, *pod);
			*pod = (struct kube_pod){0};
		} else if (!search->why_not.n) {
			str_add(&search->why_not, why.s);
		} else if (!strstr(search->why_not.s, why.s)) { /* both searches may find it */
			str_addf(&search->why_not, ", %s", why.s);
		}
	}
	kube_pods_done(&pods);
	return err->code;
}

/* Returns NULL unless one pod fits, or one of those that fit has the expected name. namespace
 * decides between several of that name, and may be NULL. */
static struct kube_pod *only_pod(const struct search *search, const char *namespace)
{
	struct kube_pod *pod, *named = NULL;
	size_t n_named = 0;

	if (search->fitting.n == 1)
		return &search->fitting.v[0];
	vec_each (pod, &search->fitting) {
		if (!str_same(pod->name, search->name))
			continue;
		if (str_same(pod->namespace, namespace))
			return pod;
		named = pod;
		n_named++;
	}
	return n_named == 1 ? named : NULL;
}

static int fail_search(const struct search *search, struct err *err)
{
	const kube_pods *pods = &search->fitting;
	const char *node = search->host->name;
	str_auto struct str names = STR_INIT;

	vec_for (pod, pods)
		if (pod - pods->v < SHOWN_PODS)
			str_addf(&names, "%s%s/%s", names.n ? ", " : "", pod->namespace, pod->name);
	if (pods->n > SHOWN_PODS)
		str_add(&names, ", ...");
	if (pods->n)
		return err_set(err, ERR_ENV,
			       "kubernetes: several pods match node %s: %s; set "
			       "cluster.kubernetes.namespace, or choose one with "
			       "cluster.kubernetes.pods: {%s: POD}",
			       node, names.s, node);
	if (search->why_not.n)
		return err_set(err, ERR_ENV,
			       "kubernetes: no pod matches node %s: %s; check "
			       "cluster.kubernetes.context and cluster.kubernetes.pods",
			       node, str_cut(search->why_not.s, 600));
	if (search->address)
		return err_set(
			err, ERR_ENV,
			"kubernetes: no pod has the address %s (node %s) or the name %s; set "
			"cluster.kubernetes.context if this is the wrong Kubernetes cluster, or "
			"specify the pod with cluster.kubernetes.pods: {%s: POD}",
			search->address, node, search->name, node);
	return err_set(err, ERR_ENV,
		       "kubernetes: no pod is named %s; specify the pod with "
		       "cluster.kubernetes.pods: {%s: POD}",
		       search->name, node);
}

int kube_find(struct kube_api *api, const struct plan_host *host, struct kube_pod *ret_pod,
	      struct err *err)
{
	struct search search = search_for(api->plan, host);
	struct kube_pod *found;

	if (search.address)
		search_by(api, &search, "status.podIP", search.address, err);
	/* Kubernetes selects pods by their first address only, and not by their machine's. */
	if (!err->code && !search.fitting.n)
		search_by(api, &search, "metadata.name", search.name, err);
	found = only_pod(&search, api->namespace_of_peers);

	/* The plan names another Kubernetes, so a name is not enough in this one. */
	if (api->no_context && host->process.started_utc_us &&
	    (!found || place_of(&search, found) != PLACE_POD))
		err_set(err, ERR_ENV, "%s", api->no_context);
	if (!found) {
		fail_search(&search, err);
	} else if (!err->code) {
		*ret_pod = *found;
		*found = (struct kube_pod){0};
	}
	search_done(&search);
	return err->code;
}

int kube_find_responding(struct kube_api *api, const struct plan_cluster *cluster,
			 kube_pods *ret_pods, struct err *err)
{
	struct err failure = ERR_INIT;

	vec_for (host, &cluster->hosts) {
		struct err one = ERR_INIT;
		struct kube_pod pod;

		if (!host->process.started_utc_us)
			continue;
		if (kube_find(api, host, &pod, &one) == 0)
			vec_push(ret_pods, pod);
		else if (!failure.code)
			failure = one;
	}
	if (!ret_pods->n)
		*err = failure;
	return err->code;
}

const char *kube_common_namespace(const kube_pods *pods)
{
	vec_for (pod, pods)
		if (!str_same(pod->namespace, pods->v[0].namespace))
			return NULL;
	return pods->n ? pods->v[0].namespace : NULL;
}
