#include "collector/inspect/discover/containers.h"
#include "collector/driver/docker/find.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include <string.h>

/* From outside, a container answers at the port that it publishes on the engine's machine. */
static bool try_published_ports(const struct reach *r, const char *from,
				const struct docker_engine *engine,
				const struct docker_container *container, struct plan_host *host)
{
	const char *scheme = address_is_tls(from) ? "https" : "http";
	const char *machine = engine->host ? engine->host : "localhost";

	vec_for (port, &container->ports) {
		mem_auto char *url = mem_printf("%s://%s:%d", scheme, machine, port->number);
		struct err ignored = ERR_INIT;

		if (reach_adopt_url(r, url, host, &ignored) == 0)
			return true;
	}
	return false;
}

static void check_place(const struct docker_engine *engine, const struct plan_host *host,
			const struct docker_container *container, struct err *err)
{
	const struct docker_sought sought = {host, engine->url};

	if (!(docker_match_signs(&sought, container) & (SIGN_ADDRESS | SIGN_PORT)))
		err_set(err, ERR_ENV,
			"docker: container %s has neither the address nor the port of %s",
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

static int match_containers(const struct reach *r, struct docker_engine *engine,
			    enum container_search search, const struct survey *found,
			    struct docker_container *ret_containers, struct err *err)
{
	if (docker_engine_connect(engine, err) ||
	    docker_find(engine, &r->plan->docker, found->hosts.v, found->hosts.n, ret_containers,
			err))
		return err->code;
	if (search == SEARCH_BY_PLACE)
		for (size_t i = 0; i < found->hosts.n; i++)
			check_place(engine, &found->hosts.v[i], &ret_containers[i], err);
	return err->code;
}

bool containers_find(const struct reach *r, const char *from, enum container_search search,
		     struct survey *found, bool *ret_reached)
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
	if (r->all_given)
		goto out; /* the user's URLs come first */
	for (size_t i = 0; i < found->hosts.n; i++)
		ret_reached[i] =
			try_published_ports(r, from, engine, &containers[i], &found->hosts.v[i]);
out:
	for (size_t i = 0; i < found->hosts.n; i++)
		docker_container_done(&containers[i]);
	docker_engine_free(engine);
	return !why.code;
}
