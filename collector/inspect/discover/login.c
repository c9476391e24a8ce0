#include "collector/inspect/discover/login.h"
#include "collector/driver/subprocess.h"
#include "collector/inspect/discover/reach.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include <string.h>
#include <unistd.h>

#define LIMIT_US (10 * US_PER_S)
enum { MAX_BYTES = 1 << 16 };

/* ---- asking ssh ------------------------------------------------------------------------------ */

/* Returns what the program prints, or NULL if it fails. The caller frees it. */
static char *output_of(const char *const *argv)
{
	struct subprocess_slot slot = {0};
	const struct subprocess_spec spec = {.argv = (char *const *)argv,
					     .envp = environ,
					     .timeout_us = LIMIT_US,
					     .max_out_bytes = MAX_BYTES,
					     .fn = subprocess_fill_slot,
					     .arg = &slot};
	struct err err = ERR_INIT;
	struct loop *loop = NULL;
	char *output = NULL;

	if (loop_open(&loop, &err) == 0 && subprocess_begin(loop, &spec, &slot.call, &err) == 0 &&
	    subprocess_wait(loop, &slot, false, &err) == 0 && subprocess_worked(&slot.result))
		output = str_take(&slot.result.out);
	subprocess_result_done(&slot.result);
	loop_close(loop);
	return output;
}

/* Returns the settings that ssh would use, one on each line, or NULL. The caller frees them. */
static char *read_config(const char *destination)
{
	return output_of((const char *const[]){"ssh", "-G", "--", destination, NULL});
}

/* Returns the value of a setting, or NULL. config may be NULL. The caller frees it. */
static char *setting_in(const char *config, const char *key)
{
	mem_auto char *head = mem_printf("\n%s ", key);
	const char *line = config ? strstr(config, head) : NULL;

	if (!line)
		return NULL;
	line += strlen(head);
	return mem_strndup(line, strcspn(line, "\n"));
}

/* Returns the host as it stands in known_hosts, or NULL. The caller frees it. */
static char *host_key_name(const char *config)
{
	mem_auto char *host = setting_in(config, "hostname"), *port = setting_in(config, "port");
	char *alias = setting_in(config, "hostkeyalias");

	if (alias || !host || !port)
		return alias;
	return str_same(port, "22") ? mem_strdup(host) : mem_printf("[%s]:%s", host, port);
}

/* key is a setting that lists files of known hosts. */
static bool is_in_files(const char *config, const char *key, const char *host)
{
	mem_auto char *files = setting_in(config, key);
	char *rest = files;

	for (const char *file = strsep(&rest, " "); file; file = strsep(&rest, " ")) {
		mem_auto char *found = NULL;

		if (access(file, R_OK) == 0)
			found = output_of(
				(const char *const[]){"ssh-keygen", "-F", host, "-f", file, NULL});
		if (found)
			return true;
	}
	return false;
}

static bool has_host_key(const char *destination)
{
	mem_auto char *config = destination ? read_config(destination) : NULL;
	mem_auto char *host = host_key_name(config);

	return host && (is_in_files(config, "userknownhostsfile", host) ||
			is_in_files(config, "globalknownhostsfile", host));
}

bool login_has_node_name(const struct plan_host *node)
{
	mem_auto char *config = address_is_name(node->name) ? read_config(node->name) : NULL;
	mem_auto char *host = setting_in(config, "hostname");

	return host && reach_is_name_of(host, node);
}

/* ---- the choice ------------------------------------------------------------------------------ */

/* Returns what ssh would get, or NULL. The caller frees it. */
static char *destination_of(const struct plan_host *node, enum login_by by,
			    const plan_settings *addresses)
{
	mem_auto char *host = address_host(node->url);

	if (by == LOGIN_BY_NODE)
		return mem_strdup(node->name);
	vec_for (pair, addresses)
		if (str_same(pair->key, host))
			return mem_strdup(pair->value);
	if (by == LOGIN_BY_HOST || address_is_ip(host))
		return mem_strdup(host);
	/* The URL must still lead to the node if its name stands for this address. */
	if (node->process.address && !address_is_loopback(host)) {
		const struct plan_host by_url = {.url = node->url};

		if (reach_is_name_of(node->process.address, &by_url))
			return mem_strdup(node->process.address);
	}
	return NULL;
}

static bool knows_all(const struct plan_host *nodes, size_t n, enum login_by by,
		      const plan_settings *addresses)
{
	for (size_t i = 0; i < n; i++) {
		mem_auto char *destination = destination_of(&nodes[i], by, addresses);

		if (!has_host_key(destination))
			return false;
	}
	return true;
}

enum login_by login_choose(const struct plan_host *nodes, size_t n, const plan_settings *addresses)
{
	/* An alias comes first, because it may bring the user, key and jump host along. */
	enum login_by first = LOGIN_BY_NODE;

	for (size_t i = 0; i < n && first == LOGIN_BY_NODE; i++)
		if (!login_has_node_name(&nodes[i]))
			first = LOGIN_BY_HOST;
	for (enum login_by by = first; by <= LOGIN_BY_ADDRESS; by++)
		if (knows_all(nodes, n, by, addresses))
			return by;
	return first;
}
