#include "collector/plan/access.h"
#include "collector/plan/impl.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* An option with its value, and the key of a plan that it stands for. */
struct given {
	const char *option, *key;
	const char *value; /* NULL: the option was not given */
};

/* The errors do not quote a value, because it may be the secret itself. */
static int check_given(const struct given *given, struct err *err)
{
	if (str_ends(given->option, "-env") && !auth_is_variable(given->value))
		return err_set(err, ERR_USAGE,
			       "%s: expected the name of an environment variable, e.g. ES_PASSWORD",
			       given->option);
	if (strcmp(given->key, "user") == 0 && strchr(given->value, ':'))
		return err_set(
			err, ERR_USAGE,
			"--user: expected only a user name; put the password in an environment "
			"variable and pass the variable's name to --password-env");
	return json_check_text(given->option, given->value, err);
}

/* One set for the whole map, so that no other credentials of the plan remain. */
static int add_credentials(const struct auth *auth, plan_texts *sets, struct err *err)
{
	const struct given all[] = {
		{"--user", "user", auth->user},
		{"--password-env", "password_env", auth->password_env},
		{"--password-file", "password_file", auth->password_file},
		{"--api-key-env", "api_key_env", auth->api_key_env},
		{"--api-key-file", "api_key_file", auth->api_key_file},
		{"--bearer-env", "bearer_env", auth->bearer_env},
		{"--bearer-file", "bearer_file", auth->bearer_file},
	};
	str_auto struct str members = STR_INIT;

	for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
		if (!all[i].value)
			continue;
		if (check_given(&all[i], err))
			return err->code;
		str_addf(&members, "%s%s: ", members.n ? ", " : "", all[i].key);
		plan_add_text(&members, all[i].value, false);
	}
	if (members.n)
		vec_push(sets, mem_printf("cluster.auth={%s}", members.s));
	return 0;
}

int access_make_sets(const struct access_options *options, plan_texts *ret_sets, struct err *err)
{
	const struct given texts[] = {
		{"--ca", "cluster.tls.ca", options->ca_file},
		{"--cert", "cluster.tls.cert", options->cert_file},
		{"--key", "cluster.tls.key",
		 options->key_file ? options->key_file : options->cert_file},
		{"--server-name", "cluster.tls.server_name", options->server_name},
	};

	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		struct str set = STR_INIT;

		if (!texts[i].value)
			continue;
		if (check_given(&texts[i], err))
			return err->code;
		str_addf(&set, "%s=", texts[i].key);
		plan_add_text(&set, texts[i].value, false);
		vec_push(ret_sets, str_take(&set));
	}
	if (options->insecure)
		vec_push(ret_sets, mem_strdup("cluster.tls.insecure=true"));
	return add_credentials(&options->auth, ret_sets, err);
}

/* Returns NULL if the command line has no credentials. */
static const char *credential_options(const struct auth *auth)
{
	if (auth->user)
		return auth->password_env ? "--user and --password-env"
					  : "--user and --password-file";
	if (auth->api_key_env || auth->api_key_file)
		return auth->api_key_env ? "--api-key-env" : "--api-key-file";
	if (auth->bearer_env || auth->bearer_file)
		return auth->bearer_env ? "--bearer-env" : "--bearer-file";
	return NULL;
}

struct http_options access_name_options(const struct access_options *options)
{
	return (struct http_options){.ca = options->ca_file ? "--ca" : NULL,
				     .server_name = options->server_name ? "--server-name" : NULL,
				     .credentials = credential_options(&options->auth)};
}

void access_add_options(const struct plan_access *access, struct str *ret_text)
{
	const struct given all[] = {
		{.option = "--ca", .value = access->ca_file},
		{.option = "--cert", .value = access->cert_file},
		{.option = "--key", .value = access->key_file},
		{.option = "--server-name", .value = access->server_name},
		{.option = "--user", .value = access->user},
		{.option = "--password-env", .value = access->password_env},
		{.option = "--password-file", .value = access->password_file},
		{.option = "--api-key-env", .value = access->api_key_env},
		{.option = "--api-key-file", .value = access->api_key_file},
		{.option = "--bearer-env", .value = access->bearer_env},
		{.option = "--bearer-file", .value = access->bearer_file},
	};

	for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
		if (!all[i].value)
			continue;
		str_addf(ret_text, " %s ", all[i].option);
		str_add_quoted(ret_text, all[i].value, strlen(all[i].value));
	}
	str_add(ret_text, access->insecure ? " --insecure" : "");
}

static void replace_text(char **text, const char *value)
{
	free(*text);
	*text = mem_strdup(value);
}

void access_override(struct plan_access *access, const struct access_options *options)
{
	const struct auth *auth = &options->auth;

	access->options = access_name_options(options);
	if (access_has_credentials(options)) {
		replace_text(&access->user, auth->user);
		replace_text(&access->password_env, auth->password_env);
		replace_text(&access->password_file, auth->password_file);
		replace_text(&access->api_key_env, auth->api_key_env);
		replace_text(&access->api_key_file, auth->api_key_file);
		replace_text(&access->bearer_env, auth->bearer_env);
		replace_text(&access->bearer_file, auth->bearer_file);
	}
	if (options->ca_file || options->insecure) {
		replace_text(&access->ca_file, options->ca_file);
		access->insecure = options->insecure;
	}
	if (options->server_name)
		replace_text(&access->server_name, options->server_name);
	if (options->cert_file) {
		replace_text(&access->cert_file, options->cert_file);
		replace_text(&access->key_file, options->key_file);
	}
}

bool plan_access_has_credentials(const struct plan_access *access)
{
	return access->user || access->api_key_env || access->api_key_file || access->bearer_env ||
	       access->bearer_file;
}

bool plan_access_has_role(const struct plan_access *access)
{
	return plan_access_has_credentials(access) || access->cert_file;
}

bool plan_access_misses_relative_file(const struct plan_access *plan_access)
{
	const char *const paths[] = {plan_access->ca_file,	plan_access->cert_file,
				     plan_access->key_file,	plan_access->password_file,
				     plan_access->api_key_file, plan_access->bearer_file};

	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
		if (paths[i] && paths[i][0] != '/' && access(paths[i], F_OK) != 0)
			return true;
	return false;
}
