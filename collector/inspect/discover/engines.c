#include "collector/driver/docker/engine.h"
#include "collector/inspect/discover/impl.h"
#include "lib/cli/self.h"
#include "lib/crypto/hash.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* An empty variable counts as one that is not set. */
static const char *variable(const char *name)
{
	const char *value = getenv(name);

	return value && *value ? value : NULL;
}

/* Returns a text from a JSON file in docker's folder, or NULL. The caller frees it. */
static char *read_docker_setting(const char *file, const char *key)
{
	const char *folder = variable("DOCKER_CONFIG"), *home = variable("HOME");
	mem_auto char *path = folder ? mem_printf("%s/%s", folder, file)
				     : mem_printf("%s/.docker/%s", home ? home : "", file);
	json_auto_t *json = json_load_file(path, 0, NULL);

	return mem_strdup(json_text_at(json, key));
}

/* Returns NULL for the context "default", which has no file. The caller frees the address. */
static char *address_of_docker_context(void)
{
	mem_auto char *context = mem_strdup(variable("DOCKER_CONTEXT")), *file = NULL;
	char hash[HASH_HEX_SIZE];

	if (!context)
		context = read_docker_setting("config.json", "currentContext");
	if (!context)
		return NULL;
	hash_sha256_hex(context, strlen(context), hash);
	file = mem_printf("contexts/meta/%s/meta.json", hash);
	return read_docker_setting(file, "Endpoints.docker.Host");
}

/* Returns the address of a rootless engine's socket. The caller frees it. */
static char *rootless_address(const char *socket)
{
	const char *folder = variable("XDG_RUNTIME_DIR");

	if (folder)
		return mem_printf("unix://%s/%s", folder, socket);
	return mem_printf("unix:///run/user/%u/%s", geteuid(), socket);
}

static void add_if_present(plan_texts *addresses, const char *address)
{
	if (access(address + strlen("unix://"), F_OK) == 0)
		vec_push(addresses, mem_strdup(address));
}

/* Leaves out the address of the context, which may be NULL. */
static void add_docker_sockets(plan_texts *addresses, const char *of_context)
{
	mem_auto char *rootless = rootless_address("docker.sock");

	if (!str_same(of_context, rootless))
		add_if_present(addresses, rootless);
	if (!str_same(of_context, docker_engine_address()))
		add_if_present(addresses, docker_engine_address());
}

static void add_podman(plan_texts *addresses)
{
	static const char rootful[] = "unix:///run/podman/podman.sock";
	mem_auto char *rootless = rootless_address("podman/podman.sock");
	mem_auto char *program = self_find_in_path("podman");
	size_t n_before = addresses->n;

	if (variable("CONTAINER_HOST")) {
		vec_push(addresses, mem_strdup(variable("CONTAINER_HOST")));
		return;
	}
	add_if_present(addresses, rootless);
	add_if_present(addresses, rootful);
	/* Podman runs containers without its socket, so the user must hear that it is missing. */
	if (program && addresses->n == n_before)
		vec_push(addresses, mem_strdup(geteuid() ? rootless : rootful));
}

size_t engines_list(plan_texts *ret_addresses)
{
	mem_auto char *of_context = address_of_docker_context();
	size_t n_in_use;

	if (variable("DOCKER_HOST")) {
		vec_push(ret_addresses, mem_strdup(docker_engine_address()));
		return 1;
	}
	if (of_context)
		vec_push(ret_addresses, mem_strdup(of_context));
	else
		add_docker_sockets(ret_addresses, NULL);
	add_podman(ret_addresses);
	n_in_use = ret_addresses->n;
	/* A context may be left over from an engine that is gone, such as Docker Desktop. */
	if (of_context)
		add_docker_sockets(ret_addresses, of_context);
	return n_in_use;
}
