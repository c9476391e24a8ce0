#include "collector/cluster/api/credentials.h"
#include "lib/net/auth.h"
#include "lib/str.h"
#include <sys/prctl.h>

/* Names the option that the user has typed, or else the key of the plan. */
static int blame_setting(const char *option, const char *section, const char *key, struct err *err)
{
	return option ? err_wrap(err, "%s", option) : err_wrap(err, "%s.%s", section, key);
}

static struct auth auth_of(const struct plan_access *a)
{
	return (struct auth){.user = a->user,
			     .password_env = a->password_env,
			     .password_file = a->password_file,
			     .api_key_env = a->api_key_env,
			     .api_key_file = a->api_key_file,
			     .bearer_env = a->bearer_env,
			     .bearer_file = a->bearer_file};
}

char *credentials_secret(const struct plan *plan)
{
	const struct auth auth = auth_of(&plan->access);

	return auth_secret(&auth);
}

/* urls are all the servers that http will ask. */
static int apply_access(const struct plan_access *a, const char *section, const char *const *urls,
			size_t n_urls, struct http *http, struct err *err)
{
	const struct auth auth = auth_of(a);
	/* The servers of probes often have a public CA, and are connected to anew during a trial.
	 */
	bool is_for_probe = !str_same(section, "cluster");
	char *header;
	if (a->ca_file && auth_check_ca(a->ca_file, err))
		return blame_setting(a->options.ca, section, "tls.ca", err);
	if (a->cert_file && auth_check_client_cert(a->cert_file, a->key_file, err))
		return is_for_probe ? err_wrap(err, "%s: client certificate", section)
				    : err_wrap(err, "client certificate");
	if (auth_header(&auth, &header, err))
		return blame_setting(a->options.credentials, section, "auth", err);
	for (size_t i = 0; header && i < n_urls; i++)
		auth_check_url(urls[i], err);
	if (is_for_probe)
		err_wrap(err, "%s", section);
	if (header || a->cert_file)
		/* keep the secret out of core dumps and away from other processes */
		prctl(PR_SET_DUMPABLE, 0);
	if (!err->code)
		http_set_access(http, &(struct http_access){.ca_file = a->ca_file,
							    .cert_file = a->cert_file,
							    .key_file = a->key_file,
							    .pin = a->pin,
							    .server_name = a->server_name,
							    .insecure = a->insecure,
							    .options = a->options,
							    .ignores_ca_folder = is_for_probe,
							    .authorization = header});
	vec_for (address, &a->addresses)
		http_add_address(http, address->key, address->value);
	auth_wipe(header);
	return err->code;
}

int credentials_apply(const struct plan *plan, struct http *http, struct err *err)
{
	vec_auto VEC(const char *) urls = {0};

	vec_for (cluster, &plan->clusters)
		vec_for (host, &cluster->hosts)
			vec_push(&urls, host->url);
	return apply_access(&plan->access, "cluster", urls.v, urls.n, http, err);
}

int credentials_apply_to(const struct plan_access *access, const char *section, const char *url,
			 struct http *http, struct err *err)
{
	return apply_access(access, section, &url, 1, http, err);
}
