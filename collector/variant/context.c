/* Keeps hooks.apply and hooks.restore in the drill's kubectl context and its namespace, even if the
 * user switches to another one while a hook runs.
 *
 * kubectl merges the files in KUBECONFIG, and the first one wins. So each hook gets a file of its
 * own in front, which names the current context and repeats its entry. It has no credentials. */
#include "collector/driver/subprocess.h"
#include "collector/variant/impl.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* v->context is {"name": ..., "namespace": ...}, where null means kubectl's default. */
static void keep_context(struct variation *v, const char *name, const char *namespace)
{
	struct plan_kubernetes *kubernetes = &v->session->plan->kubernetes;

	v->context = json_pack("{s:s, s:s?}", "name", name, "namespace", namespace);
	/* A driver that is made later would take the context that is current by then. */
	if (!kubernetes->context)
		kubernetes->context = mem_strdup(name);
}

void context_read(struct variation *v, const json_t *earlier)
{
	struct driver *driver = v->session->driver;
	const json_t *entry = driver->ops->read_context ? driver->ops->read_context(driver) : NULL;
	const char *name = json_text_at(entry, "name");

	if (!name)
		return;
	/* The driver has found the nodes in this context, but it would do so with any namespace. */
	if (str_same(name, json_text_at(earlier, "name")))
		keep_context(v, name, json_text_at(earlier, "namespace"));
	else
		keep_context(v, name, json_text_at(entry, "context.namespace"));
}

void context_recall(struct variation *v, json_t *recorded)
{
	if (json_text_at(recorded, "name"))
		keep_context(v, json_text_at(recorded, "name"),
			     json_text_at(recorded, "namespace"));
}

/* Returns the context's entry with the drill's namespace, or NULL. A recording of 1.10.0 has at
 * most the plan's context. */
static json_t *read_entry(const struct variation *v, struct err *err)
{
	const struct session *s = v->session;
	struct driver *driver = s->driver;
	json_t *entry;

	if (!s->plan->kubernetes.context || !driver_ops_by_name(s->plan->driver)->read_context)
		return NULL;
	if (!driver && driver_new(s->plan, s->loop, NULL, &driver, err))
		return NULL;
	entry = json_deep_copy(driver->ops->read_context(driver));
	if (driver != s->driver)
		driver->ops->free(driver);
	if (!entry && v->context)
		err_set(err, ERR_ENV,
			"kubectl does not have the drill's context %s; set KUBECONFIG as for the "
			"drill",
			s->plan->kubernetes.context);
	if (entry && v->context)
		json_object_set(json_object_get(entry, "context"), "namespace",
				json_object_get(v->context, "namespace"));
	return entry;
}

/* The hook may run in another folder, and a colon separates the files in KUBECONFIG. */
static const char *temporary_folder(void)
{
	const char *folder = getenv("TMPDIR");

	return folder && folder[0] == '/' && !strchr(folder, ':') ? folder : "/tmp";
}

static void put_first_in_kubeconfig(plan_texts *env, const char *path)
{
	const char *others = getenv("KUBECONFIG"), *home = getenv("HOME");
	mem_auto char *list = others && *others
				      ? mem_printf("%s:%s", path, others)
				      : mem_printf("%s:%s/.kube/config", path, home ? home : "");

	subprocess_set_env(env, "KUBECONFIG", list);
}

int context_write(const struct variation *v, plan_texts *env, char **ret_path, struct err *err)
{
	json_auto_t *entry = read_entry(v, err), *config = NULL;
	int fd;

	if (!entry)
		return err->code;
	config = json_pack("{s:s, s:s, s:O, s:[O]}", "apiVersion", "v1", "kind", "Config",
			   "current-context", json_object_get(entry, "name"), "contexts", entry);
	*ret_path = mem_printf("%s/rejoin-context-XXXXXX", temporary_folder());
	fd = mkostemp(*ret_path, O_CLOEXEC);
	if (fd < 0 || json_dumpfd(config, fd, 0) != 0)
		err_set(err, ERR_ENV, "cannot write %s: %s", *ret_path, strerror(errno));
	if (fd >= 0)
		close(fd);
	put_first_in_kubeconfig(env, *ret_path);
	return err->code;
}
