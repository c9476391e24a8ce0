/* Makes the kubeconfig of hooks: one file with all of the user's contexts, of which the current one
 * leads to the drill's pods. A list of files would not do, because kubectl takes the current
 * context from the first file, and the Python client from the last. */
#include "collector/driver/kubernetes/find.h"
#include "collector/driver/kubernetes/kubernetes.h"
#include "lib/format/json.h"
#include "lib/net/auth.h"
#include <stdlib.h>
#include <string.h>

#define ACCOUNT_NAME "rejoin-service-account"
/* These two do not exist, so a command that relies on them fails, and its error names the cause. */
#define NO_CONTEXT "kubectl-does-not-reach-the-pods"
#define NO_NAMESPACE "the-pods-are-in-several-namespaces"

static const char *const lists[] = {"clusters", "users", "contexts", NULL};

static json_t *entry_named(const json_t *config, const char *list, const char *name)
{
	json_t *entry;
	size_t i;

	json_array_foreach (json_object_get(config, list), i, entry)
		if (str_same(json_text_at(entry, "name"), name))
			return entry;
	return NULL;
}

static json_t *ask_json(const struct kube_api *api, const char *const *argv)
{
	char *text = kube_ask_kubectl(api, argv);
	json_t *json = text ? json_loads(text, 0, NULL) : NULL;

	auth_wipe(text);
	return json;
}

/* ---- the user's files ------------------------------------------------------------------------ */

static void make_absolute(json_t *object, const char *key, const char *folder)
{
	const char *path = json_text_or_empty(object, key);

	if (!folder || !path[0] || path[0] == '/')
		return;
	mem_auto char *absolute = mem_printf("%s/%s", folder, path);

	json_set_new(object, key, json_from_text(absolute));
}

/* Certificates and tokens stay in their files, where others may renew them. */
static void make_paths_absolute(json_t *entry, const char *folder)
{
	json_t *user = json_object_get(entry, "user"), *login = json_object_get(user, "exec");

	make_absolute(json_object_get(entry, "cluster"), "certificate-authority", folder);
	make_absolute(user, "client-certificate", folder);
	make_absolute(user, "client-key", folder);
	make_absolute(user, "tokenFile", folder);
	/* A name without a slash is searched for in PATH. */
	if (strchr(json_text_or_empty(login, "command"), '/'))
		make_absolute(login, "command", folder);
}

/* As in kubectl, the first file that has a name wins, and paths are relative to their own file. */
static void add_file(const struct kube_api *api, const char *file, bool is_default, json_t *config)
{
	mem_auto char *option = is_default ? NULL : mem_printf("--kubeconfig=%s", file);
	const char *argv[] = {"kubectl", "config", "view", "--raw", "--output=json", option, NULL};
	mem_auto char *beside = mem_printf("%.*s.", (int)(str_base_name(file) - file), file);
	mem_auto char *folder = realpath(beside, NULL);
	json_auto_t *own = ask_json(api, argv);
	json_t *entry;
	size_t i;

	for (const char *const *list = lists; *list; list++) {
		json_array_foreach (json_object_get(own, *list), i, entry) {
			if (entry_named(config, *list, json_text_at(entry, "name")))
				continue;
			make_paths_absolute(entry, folder);
			json_array_append(json_object_get(config, *list), entry);
		}
	}
}

static void add_users_files(const struct kube_api *api, json_t *config)
{
	const char *home = getenv("HOME");
	mem_auto char *files = mem_strdup(getenv("KUBECONFIG"));
	mem_auto char *usual = mem_printf("%s/.kube/config", home ? home : "");

	/* Only kubectl knows its default. That of k3s, for example, is another file. */
	if (!files || !*files)
		add_file(api, usual, true, config);
	for (char *rest = files; rest;) {
		const char *file = strsep(&rest, ":");

		if (*file)
			add_file(api, file, false, config);
	}
}

/* ---- the current context --------------------------------------------------------------------- */

/* Takes over value. */
static void add_account_entry(json_t *config, const char *list, const char *kind, json_t *value)
{
	json_array_append_new(json_object_get(config, list),
			      json_build("{s:s, s:o}", "name", ACCOUNT_NAME, kind, value));
}

static void add_account(const struct kube_api *api, json_t *config)
{
	add_account_entry(config, "clusters", "cluster",
			  json_build("{s:s, s:s}", "server", api->service.base,
				     "certificate-authority", KUBE_ACCOUNT "/ca.crt"));
	add_account_entry(config, "users", "user",
			  json_build("{s:s}", "tokenFile", api->token_file));
	add_account_entry(config, "contexts", "context",
			  json_build("{s:s, s:s}", "cluster", ACCOUNT_NAME, "user", ACCOUNT_NAME));
}

/* The proxy of cluster.kubernetes.host may lead elsewhere than kubectl does. */
static bool does_kubectl_reach(const struct kube_api *api, const struct kube_pod *pod)
{
	mem_auto char *path = kube_pod_path(pod),
		      *option = mem_printf("--context=%s", api->context);
	const char *argv[] = {"kubectl", "get", option, "--raw", path, NULL};
	json_auto_t *seen = ask_json(api, argv);

	return str_same(json_text_at(seen, "metadata.uid"), pod->uid);
}

/* Returns NULL if no context is known to lead to this pod. */
static const char *choose_context(struct kube_api *api, const struct kube_pod *pod, json_t *config)
{
	if (api->token_file) {
		add_account(api, config);
		return ACCOUNT_NAME;
	}
	kube_api_pin_context(api);
	if (!entry_named(config, "contexts", api->context))
		return NULL;
	return !api->plan->host || does_kubectl_reach(api, pod) ? api->context : NULL;
}

int kube_bind(struct driver *driver, const struct plan_cluster *cluster, const char *namespace,
	      struct plan_binding *ret_binding, struct err *err)
{
	struct kube_api *api = ((struct kube *)driver)->api;
	json_auto_t *config = json_build("{s:s, s:s, s:[], s:[], s:[]}", "apiVersion", "v1", "kind",
					 "Config", "clusters", "users", "contexts");
	kube_pods pods = {0};
	const char *context, *chosen;

	if (kube_api_connect(api, err) || kube_find_responding(api, cluster, &pods, err))
		return err->code;
	if (!pods.n)
		return err_set(err, ERR_ENV, "no node responds");
	add_users_files(api, config);
	context = choose_context(api, &pods.v[0], config);
	chosen = namespace ? namespace : kube_common_namespace(&pods);
	json_set_new(config, "current-context", json_from_text(context ? context : NO_CONTEXT));
	json_set_new(json_object_get(entry_named(config, "contexts", context), "context"),
		     "namespace", json_from_text(chosen ? chosen : NO_NAMESPACE));
	*ret_binding = (struct plan_binding){.kubeconfig = json_compact(json_incref(config)),
					     .context = mem_strdup(context),
					     .namespace = mem_strdup(chosen),
					     .uses_account = api->token_file != NULL};
	kube_pods_done(&pods);
	return 0;
}
