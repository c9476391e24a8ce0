#include "collector/inspect/discover/login.h"
#include "collector/driver/command/check.h"
#include "collector/driver/command/run.h"
#include "collector/driver/subprocess.h"
#include "collector/inspect/discover/reach.h"
#include "collector/plan/template.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define LIMIT_US (10 * US_PER_S)
enum { MAX_BYTES = 1 << 24 };

/* ---- asking ssh ------------------------------------------------------------------------------ */

/* Returns what the program prints, or NULL if it fails. The caller frees it. */
static char *run_program(const char *const *argv, char *const *env, struct err *err)
{
	struct subprocess_result result = {0};
	const struct subprocess_spec spec = {.argv = (char *const *)argv,
					     .envp = env,
					     .timeout_us = LIMIT_US,
					     .max_out_bytes = MAX_BYTES};
	const struct str *why = &result.why;
	struct loop *loop = NULL;
	char *output = NULL;

	if (loop_open(&loop, err) || subprocess_run(loop, spec, false, &result, err))
		goto out;
	if (subprocess_worked(&result))
		output = mem_strdup(result.out.n ? result.out.s : "");
	else
		err_set(err, ERR_ENV, "%.*s", (int)why->n - str_ends(why->s, "."), why->s);
	if (result.code == EXIT_SSH)
		err->cause = subprocess_failure(&result);
out:
	subprocess_result_done(&result);
	loop_close(loop);
	return output;
}

static char *output_of(const char *const *argv)
{
	return run_program(argv, environ, &(struct err)ERR_INIT);
}

/* Returns the settings that ssh would use, one on each line, or NULL. The caller frees them. */
static char *read_config(const char *destination)
{
	/* The name may come from a server, and ssh may pass it to a shell. */
	if (!destination || !command_is_plain(destination))
		return NULL;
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

static bool has_host_key(const char *config)
{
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
	const char *mapped = plan_map_get(addresses, host);

	if (by == LOGIN_BY_NODE)
		return mem_strdup(node->name);
	if (mapped)
		return mem_strdup(mapped);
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
		mem_auto char *config = read_config(destination);

		if (!has_host_key(config))
			return false;
	}
	return true;
}

static enum login_by choose_destinations(const struct plan_host *nodes, size_t n,
					 const plan_settings *addresses)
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

/* Returns a text that nodes of one machine have in common: "" for this one. */
static char *machine_of(const struct plan_host *host)
{
	const char *address = host->process.address;

	if (address)
		return mem_strdup(address_is_own(address) ? "" : address);
	return address_is_loopback(host->url) ? mem_strdup("") : address_host(host->url);
}

/* Returns false if the list has the text already. */
static bool add_once(plan_texts *list, const char *text)
{
	if (vec_has_text(list, text))
		return false;
	vec_push(list, mem_strdup(text));
	return true;
}

/* The caller frees it. */
static char *chosen_destination(const struct login *login, const struct plan_host *node)
{
	if (login->aliases.n)
		return mem_strdup(plan_map_get(&login->aliases, node->name));
	return destination_of(node, login->by, login->addresses);
}

/* A configuration may be meant for logins at a terminal. scp turns off the same settings. */
static void adapt_to_config(struct login *login, const char *config)
{
	static const struct {
		const char *line, *option;
	} overrides[] = {
		{"\nremotecommand ", "-oRemoteCommand=none"},
		{"\nrequesttty force", "-oRequestTTY=no"},
		{"\nlocalforward ", "-oClearAllForwardings=yes"},
		{"\nremoteforward ", "-oClearAllForwardings=yes"},
		{"\ndynamicforward ", "-oClearAllForwardings=yes"},
		{"\npermitlocalcommand yes", "-oPermitLocalCommand=no"},
	};

	for (size_t i = 0; config && i < sizeof overrides / sizeof *overrides; i++)
		if (strstr(config, overrides[i].line))
			add_once(&login->options, overrides[i].option);
}

/* ssh fails if it cannot create the socket of a shared connection. */
static bool can_create_socket(const char *path)
{
	/* A socket's path has at most 107 bytes, of which ssh adds 17. */
	enum { MAX_PATH_BYTES = 90 };
	mem_auto char *folder = mem_printf("%.*s.", (int)(str_base_name(path) - path), path);

	/* Old versions of ssh print the path before they expand it. */
	if (strpbrk(folder, "~%"))
		return true;
	return strlen(path) <= MAX_PATH_BYTES && access(folder, W_OK) == 0;
}

/* Adds the user's ControlPath to hosts_by_path, if there is one. Returns false if the plan must not
 * open a connection there. */
static bool add_control_path(const char *config, plan_settings *hosts_by_path)
{
	mem_auto char *path = setting_in(config, "controlpath"), *host = host_key_name(config);
	const char *other_host;

	if (!path || str_same(path, "none"))
		return true;
	other_host = plan_map_get(hosts_by_path, path);
	/* With one path for two hosts, the commands for both would run on the first. */
	if (other_host && !str_same(other_host, host) && !strchr(path, '%'))
		return false;
	vec_push(hosts_by_path, (struct plan_setting){mem_strdup(path), mem_strdup(host)});
	return can_create_socket(path);
}

static void choose_options(struct login *login, const struct survey *found)
{
	/* Kerberos, paths in the configuration, and a ProxyCommand may need these. */
	static const char *const variables[] = {"KRB5CCNAME", "XDG_RUNTIME_DIR", "AWS_PROFILE",
						"AWS_REGION", NULL};
	plan_settings hosts_by_path = {0};
	bool are_paths_usable = true;

	add_once(&login->options, "-oBatchMode=yes");
	vec_for (node, &found->hosts) {
		mem_auto char *destination = chosen_destination(login, node);
		mem_auto char *config = read_config(destination);

		adapt_to_config(login, config);
		are_paths_usable &= add_control_path(config, &hosts_by_path);
	}
	login->has_control_path = hosts_by_path.n && are_paths_usable;
	plan_map_done(&hosts_by_path);
	add_once(&login->variables, "SSH_AUTH_SOCK");
	for (const char *const *name = variables; *name; name++)
		if (getenv(*name))
			add_once(&login->variables, *name);
}

static void compare_machines(const struct survey *found, struct login *ret_login)
{
	plan_texts machines = {0};

	*ret_login = (struct login){.by = LOGIN_NONE, .addresses = &found->addresses};
	vec_for (node, &found->hosts) {
		mem_auto char *machine = machine_of(node);

		if (!add_once(&machines, machine))
			ret_login->is_host_shared = true;
		if (*machine)
			ret_login->by = LOGIN_BY_NODE;
		if (*machine && address_is_loopback(node->url))
			ret_login->is_forwarded = true;
	}
	plan_texts_done(&machines);
}

void login_choose(const struct survey *found, struct login *ret_login)
{
	compare_machines(found, ret_login);
	if (ret_login->by == LOGIN_NONE)
		return;
	if (!ret_login->is_forwarded)
		ret_login->by =
			choose_destinations(found->hosts.v, found->hosts.n, &found->addresses);
	choose_options(ret_login, found);
}

void login_done(struct login *login)
{
	plan_map_done(&login->aliases);
	plan_texts_done(&login->options);
	plan_texts_done(&login->variables);
}

/* ---- aliases --------------------------------------------------------------------------------- */

/* Adds the first name of each Host block in a file, with the block's HostName. */
static void read_aliases(const char *path, plan_settings *aliases)
{
	FILE *in = fopen(path, "re");
	char line[1024], keyword[16], value[256], alias[sizeof value] = "";

	if (!in)
		return;
	while (fgets(line, sizeof line, in)) {
		if (sscanf(line, " %15[A-Za-z]%*[ \t=\"]%255[^ \t\r\n\"]", keyword, value) != 2)
			continue;
		if (strcasecmp(keyword, "host") == 0)
			str_format(alias, sizeof alias, "%s", value);
		else if (strcasecmp(keyword, "match") == 0)
			alias[0] = '\0';
		else if (strcasecmp(keyword, "hostname") == 0 && command_is_plain(alias) &&
			 !plan_map_get(aliases, alias))
			vec_push(aliases,
				 (struct plan_setting){mem_strdup(alias), mem_strdup(value)});
	}
	fclose(in);
}

/* ssh cannot list its aliases, but it names the files that it reads, also the included ones. */
static void list_aliases(plan_settings *ret_aliases)
{
	static const char prefix[] = "debug1: Reading configuration data ";
	mem_auto char *output =
		output_of((const char *const *)SUBPROCESS_SHELL("ssh -G -v localhost 2>&1"));
	char *rest = output;

	for (const char *line = strsep(&rest, "\r\n"); line; line = strsep(&rest, "\r\n"))
		if (str_starts(line, prefix))
			read_aliases(line + strlen(prefix), ret_aliases);
}

/* Returns NULL if there is none, or more than one. */
static const char *only_alias_of(const plan_settings *aliases, const struct plan_host *node)
{
	mem_auto char *host = address_is_loopback(node->url) ? NULL : address_host(node->url);
	const char *found = NULL;

	vec_for (alias, aliases) {
		if (!str_same(alias->value, host) && !str_same(alias->value, node->process.address))
			continue;
		if (found)
			return NULL;
		found = alias->key;
	}
	return found;
}

bool login_choose_aliases(const struct survey *found, struct login *ret_login)
{
	plan_settings all = {0};
	bool has_other_names = false;

	compare_machines(found, ret_login);
	if (ret_login->by == LOGIN_NONE)
		return false;
	list_aliases(&all);
	vec_for (node, &found->hosts) {
		const char *alias = only_alias_of(&all, node);

		if (!alias)
			break;
		has_other_names |= !str_same(alias, node->name);
		vec_push(&ret_login->aliases,
			 (struct plan_setting){mem_strdup(node->name), mem_strdup(alias)});
	}
	plan_map_done(&all);
	if (ret_login->aliases.n < found->hosts.n || !has_other_names)
		return false;
	choose_options(ret_login, found);
	return true;
}

/* ---- commands -------------------------------------------------------------------------------- */

char *login_template(const struct login *login)
{
	struct str text = STR_INIT;

	if (login->by == LOGIN_NONE)
		return mem_strdup("sh, -c");
	str_add(&text, "ssh, ");
	vec_for (option, &login->options)
		str_addf(&text, "%s, ", *option);
	/* The commands for a host share one login, because a firewall may limit logins, and each
	 * takes time. The keep-alives end that connection if the machine dies. */
	str_add(&text, "-oConnectTimeout=10, -oServerAliveInterval=5, -oControlPersist=5m, "
		       "-oControlMaster=auto, ");
	/* The user's own connection may be the only way in, as with a second factor. */
	if (!login->has_control_path)
		str_add(&text, "\"-oControlPath={control_path}\", ");
	if (login->aliases.n)
		str_add(&text, "\"{login}\"");
	else
		str_add(&text, login->by == LOGIN_BY_NODE ? "\"{node}\"" : "\"{host}\"");
	return str_take(&text);
}

/* Would ssh accept this host without asking, and add it to the user's known hosts? */
static bool would_store_host_key(const char *destination)
{
	mem_auto char *config = read_config(destination);
	mem_auto char *checking = setting_in(config, "stricthostkeychecking");

	if (!str_same(checking, "false") && !str_same(checking, "accept-new"))
		return false;
	return !has_host_key(config);
}

typedef VEC(const char *) word_list;

static void add_word(word_list *words, const char *word)
{
	vec_push(words, word);
}

static char *run_through_ssh(const struct login *login, const char *destination, const char *script,
			     char *const *env, struct err *err)
{
	/* The user's shell need not be a POSIX shell. */
	mem_auto char *command = mem_printf("sh -c '%s'", script);
	vec_auto word_list argv = {0};

	if (!command_is_plain(destination)) {
		err_set(err, ERR_ENV, "'%s' is not a host name", destination);
		return NULL;
	}
	add_word(&argv, "ssh");
	vec_for (option, &login->options)
		add_word(&argv, *option);
	add_word(&argv, "-oConnectTimeout=5");
	add_word(&argv, "-oControlMaster=no");
	add_word(&argv, "-oUpdateHostKeys=no");
	if (would_store_host_key(destination))
		add_word(&argv, "-oUserKnownHostsFile=/dev/null");
	add_word(&argv, destination);
	add_word(&argv, command);
	add_word(&argv, NULL);
	return run_program(argv.v, env, err);
}

/* The script gets the environment of the plan's commands. That has no DISPLAY, so not even the ssh
 * for a jump host can open a prompt. */
char *login_run(const struct login *login, const struct plan_host *node, const char *script,
		struct err *err)
{
	plan_texts env = {0};
	char *output;

	command_make_env(&login->variables, &env);
	if (login->by == LOGIN_NONE) {
		output = run_program((const char *const *)SUBPROCESS_SHELL(script), env.v, err);
	} else {
		mem_auto char *destination = chosen_destination(login, node);
		str_auto struct str advice = STR_INIT;
		struct err why = ERR_INIT;

		output =
			run_through_ssh(login, destination ? destination : "", script, env.v, &why);
		command_add_ssh_advice(&advice, destination, node->process.address, why.cause);
		if (why.code)
			err_set(err, why.code, "%s%s", why.text, advice.n ? advice.s : "");
		err->cause = why.cause;
	}
	vec_free(&env);
	return output;
}
