#include "collector/inspect/discover/containers.h"
#include "collector/driver/docker/find.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include <string.h>

/* From outside, a container answers at the port that it publishes on the engine's machine. */
static void add_port_urls(const struct reach *r, const struct docker_engine *engine,
			  const struct docker_container *container, plan_texts *urls)
{
	const char *scheme = address_is_tls(r->from) ? "https" : "http";
	const char *machine = engine->host ? engine->host : "localhost";

	vec_for (port, &container->ports)
		vec_push(urls, mem_printf("%s://%s:%d", scheme, machine, port->number));
}

static void check_place(const struct docker_engine *engine, const struct plan_host *host,
			const struct docker_container *container, struct err *err)
{
	const struct docker_sought sought = {host, engine->url};

	if (!(docker_match_signs(&sought, container) & (SIGN_ADDRESS | SIGN_PORT)))
		err_set(err, ERR_ENV,
			"docker: container %s does not match the address or the port of %s",
			container->name, host->name);
}

/* Sets found->container to what the names of all containers have in common, if each has its node's
 * name in it. */
static void set_name_pattern(struct survey *found, const struct docker_container *containers)
{
	for (size_t i = 0; i < found->hosts.n; i++) {
		char *name = signs_name_pattern(containers[i].name, found->hosts.v[i].name);
		bool fits = strstr(name, "{node}") && (!i || str_same(name, found->container));

		free(found->container);
		found->container = fits ? name : NULL;
		if (!fits) {
			free(name);
			return;
		}
	}
}

/* The driver refuses containers that it knows only by their addresses, which they lose when they
 * stop. So name them, as the plan will. Returns false if there are none. */
static bool name_containers(const struct reach *r, struct survey *found,
			    struct docker_container *containers)
{
	for (size_t i = 0; i < found->hosts.n; i++) {
		const char *node = found->hosts.v[i].name, *name = containers[i].name;

		if (containers[i].loses_signs) {
			vec_push(&found->containers,
				 (struct plan_setting){mem_strdup(node), mem_strdup(name)});
			vec_push(&r->plan->docker.containers,
				 (struct plan_setting){mem_strdup(node), mem_strdup(name)});
		}
		docker_container_done(&containers[i]);
		containers[i] = (struct docker_container){0};
	}
	return found->containers.n > 0;
}

static int find_containers(const struct reach *r, struct docker_engine *engine,
			   struct survey *found, struct docker_container *ret_containers,
			   struct err *err)
{
	const struct plan_docker *plan = &r->plan->docker;
	struct err first = ERR_INIT;

	if (docker_find(engine, plan, found->hosts.v, found->hosts.n, ret_containers, &first) == 0)
		return 0;
	if (!name_containers(r, found, ret_containers))
		return err_set(err, first.code, "%s", first.text);
	return docker_find(engine, plan, found->hosts.v, found->hosts.n, ret_containers, err);
}

static int match_containers(const struct reach *r, struct docker_engine *engine,
			    enum container_search search, struct survey *found,
			    struct docker_container *ret_containers, struct err *err)
{
	if (docker_engine_connect(engine, err) ||
	    find_containers(r, engine, found, ret_containers, err))
		return err->code;
	if (search == SEARCH_BY_PLACE)
		for (size_t i = 0; i < found->hosts.n; i++)
			check_place(engine, &found->hosts.v[i], &ret_containers[i], err);
	return err->code;
}

bool containers_find(const struct reach *r, enum container_search search, struct survey *found,
		     struct reach_node *nodes)
{
	mem_auto struct docker_container *containers =
		mem_alloc(found->hosts.n * sizeof *containers);
	struct docker_engine *engine = NULL;
	struct err why = ERR_INIT;

	if (docker_engine_new(r->plan->docker.host, r->loop, &engine, &why) ||
	    match_containers(r, engine, search, found, containers, &why)) {
		found->no_container = mem_strdup(why.text);
		goto out;
	}
	set_name_pattern(found, containers);
	for (size_t i = 0; i < found->hosts.n; i++)
		add_port_urls(r, engine, &containers[i], &nodes[i].port_urls);
out:
	for (size_t i = 0; i < found->hosts.n; i++)
		docker_container_done(&containers[i]);
	docker_engine_free(engine);
	return !why.code;
}
