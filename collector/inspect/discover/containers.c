#include "collector/driver/docker/find.h"
#include "collector/inspect/discover/impl.h"
#include "collector/plan/template.h"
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

/* If the nodes may be services, a container of the same name may belong to another cluster. */
static bool needs_same_place(const struct survey *found)
{
	if (found->hosting == HOSTING_CONTAINERS || found->signs.containers)
		return false;
	return found->signs.services || found->signs.root_group;
}

static char *common_name(const struct survey *found, const struct docker_container *containers)
{
	vec_auto plan_settings names = {0};

	/* init puts the name into commands for a shell. */
	for (size_t i = 0; i < found->hosts.n; i++)
		if (!command_is_plain(containers[i].name))
			return NULL;
	for (size_t i = 0; i < found->hosts.n; i++)
		vec_push(&names, (struct plan_setting){found->hosts.v[i].name, containers[i].name});
	return signs_common_name(&names);
}

static bool has_lasting_signs(const struct survey *found, const struct docker_container *containers)
{
	for (size_t i = 0; i < found->hosts.n; i++)
		if (containers[i].loses_signs)
			return false;
	return true;
}

/* Also clears the containers for the next search. */
static void name_containers(struct survey *found, struct docker_container *containers)
{
	for (size_t i = 0; i < found->hosts.n; i++) {
		if (containers[i].loses_signs)
			vec_push(&found->containers,
				 (struct plan_setting){mem_strdup(found->hosts.v[i].name),
						       mem_strdup(containers[i].name)});
		docker_container_done(&containers[i]);
	}
}

/* The driver refuses containers that it knows only by their addresses, which they lose when they
 * stop. So name them in found->containers, as the plan will, and search again. */
static int find_containers(const struct reach *r, struct docker_engine *engine,
			   struct survey *found, struct docker_container *ret_containers,
			   struct err *err)
{
	struct plan_docker plan = r->plan->docker;
	vec_auto plan_settings named = {0};
	struct err first = ERR_INIT;

	docker_find(engine, &plan, found->hosts.v, found->hosts.n, ret_containers, &first);
	if (has_lasting_signs(found, ret_containers))
		return err_add(err, &first);
	name_containers(found, ret_containers);
	vec_for (pair, &plan.containers)
		vec_push(&named, *pair);
	vec_for (pair, &found->containers)
		vec_push(&named, *pair);
	plan.containers = named;
	return docker_find(engine, &plan, found->hosts.v, found->hosts.n, ret_containers, err);
}

/* A container that merely has a node's name is no reason to give up on the nodes' hosts. */
static enum engine_failure judge_failure(const struct docker_engine *engine,
					 const struct survey *found,
					 const struct docker_container *containers)
{
	for (size_t i = 0; i < found->hosts.n && containers[i].id; i++) {
		struct err elsewhere = ERR_INIT;

		if (needs_same_place(found))
			check_place(engine, &found->hosts.v[i], &containers[i], &elsewhere);
		if (!elsewhere.code && docker_check_restartable(&containers[i], &found->hosts.v[i],
								&(struct err)ERR_INIT))
			return ENGINE_CANNOT_RESTART;
	}
	return ENGINE_LACKS_NODES;
}

static enum engine_failure ask_engine(const struct reach *r, const char *address,
				      struct survey *found, struct reach_node *nodes,
				      struct err *err)
{
	mem_auto struct docker_container *containers =
		mem_alloc(found->hosts.n * sizeof *containers);
	enum engine_failure failure = ENGINE_NOT_ASKED;
	struct docker_engine *engine = NULL;

	if (docker_engine_new(address, r->loop, &engine, err))
		goto out;
	engine->service.limit_us = SURVEY_ASK_LIMIT_US;
	if (docker_engine_connect(engine, err))
		goto out;
	/* An engine that is there may be busy. */
	engine->service.limit_us = SERVICE_LIMIT_US;
	if (find_containers(r, engine, found, containers, err) == 0 && needs_same_place(found))
		for (size_t i = 0; i < found->hosts.n; i++)
			check_place(engine, &found->hosts.v[i], &containers[i], err);
	if (err->code) {
		failure = judge_failure(engine, found, containers);
		plan_map_done(&found->containers);
		goto out;
	}
	failure = ENGINE_NO_FAILURE;
	found->engine = mem_strdup(address);
	found->container = common_name(found, containers);
	for (size_t i = 0; i < found->hosts.n; i++)
		add_port_urls(r, engine, &containers[i], &nodes[i].port_urls);
out:
	for (size_t i = 0; i < found->hosts.n; i++)
		docker_container_done(&containers[i]);
	docker_engine_free(engine);
	return failure;
}

bool containers_find(const struct reach *r, const plan_texts *engines, size_t n_in_use,
		     struct survey *found, struct reach_node *nodes)
{
	enum engine_failure gravest = ENGINE_LACKS_NODES;
	str_auto struct str reasons = STR_INIT;

	vec_for (address, engines) {
		struct err why = ERR_INIT;
		enum engine_failure failure = ask_engine(r, *address, found, nodes, &why);

		if (failure == ENGINE_NO_FAILURE)
			return true;
		/* An engine that the user does not use is no reason to skip the nodes' hosts. */
		if (failure == ENGINE_NOT_ASKED && address >= engines->v + n_in_use)
			failure = ENGINE_LACKS_NODES;
		if (failure > gravest)
			gravest = failure;
		if (failure == ENGINE_CANNOT_RESTART)
			str_clear(&reasons);
		str_addf(&reasons, "%s%s", reasons.n ? ". " : "", why.text);
		if (failure == ENGINE_CANNOT_RESTART)
			break;
	}
	if (!engines->n)
		str_add(&reasons, "neither Docker nor Podman has a socket on this machine; if the "
				  "containers run here, set DOCKER_HOST to their engine's address");
	found->engine_failure = gravest;
	found->no_container = str_take(&reasons);
	return false;
}
