#include "lib/cli/access.h"
#include "lib/cli/opt_help.h"
#include "lib/cli/out.h"
#include "lib/net/address.h"

static int count_secrets(const struct auth *auth)
{
	return !!auth->password_env + !!auth->password_file + !!auth->api_key_env +
	       !!auth->api_key_file + !!auth->bearer_env + !!auth->bearer_file;
}

int access_check(const struct access_options *access, struct err *err)
{
	const struct auth *auth = &access->auth;
	int n_secrets = count_secrets(auth);
	bool has_password = auth->password_env || auth->password_file;

	if (n_secrets > 1)
		return err_set(err, ERR_USAGE, "%d kinds of credentials were given; use only one",
			       n_secrets);
	if (has_password && !auth->user)
		return err_set(err, ERR_USAGE, "a password needs --user");
	if (!has_password && auth->user)
		return err_set(
			err, ERR_USAGE,
			"--user must be used together with --password-env or --password-file");
	if (access->ca_file && access->insecure)
		return err_set(err, ERR_USAGE, "--ca and --insecure cannot be combined");
	if (access->server_name && !address_is_name(access->server_name))
		return err_set(err, ERR_USAGE,
			       "--server-name: expected a host name without a port, got '%s'",
			       access->server_name);
	if (access->key_file && !access->cert_file)
		return err_set(err, ERR_USAGE,
			       "--key requires a client certificate; add --cert FILE, or use "
			       "--api-key-env if you meant an API key");
	return 0;
}

bool access_has_credentials(const struct access_options *access)
{
	return access->auth.user || count_secrets(&access->auth);
}

bool access_has_tls(const struct access_options *access)
{
	return access->ca_file || access->cert_file || access->key_file || access->server_name ||
	       access->insecure;
}

static int print_topic(const char *part, struct err *err)
{
	struct access_options access = {0};
	const struct opt opts[] = {ACCESS_OPTS(&access), OPT_END};
	str_auto struct str text = STR_INIT;

	str_add(&text,
		"Every command that connects to a cluster takes these options. They name a\n"
		"variable or a file instead of the secret, so that ps cannot show it. init writes\n"
		"them into the plan; for those keys, run 'rejoin help plan credentials'.\n");
	opt_help_section(&text, "Options", opts, OPT_SECTION_ACCESS);
	str_add(&text, "\nExamples:\n"
		       "  rejoin check https://es1:9200 --ca http_ca.crt --api-key-env ES_KEY\n");
	out_text(text.s);
	return 0;
}

const struct opt_topic access_topic = {"credentials", print_topic, "TLS, passwords and API keys"};
