#include "collector/cluster/credentials.h"
#include "lib/auth.h"
#include <sys/prctl.h>

static int check_hosts(const struct plan *plan, struct err *err)
{
	for (size_t i = 0; i < plan->clusters.n; i++)
		for (size_t k = 0; k < plan->clusters.v[i].hosts.n; k++)
			if (auth_check_url(plan->clusters.v[i].hosts.v[k].url, err))
				return err->code;
	return 0;
}

int credentials_apply(const struct plan *plan, struct http *http, struct err *err)
{
	const struct plan_access *a = &plan->access;
	const struct auth auth = {.user = a->user,
				  .password_env = a->password_env,
				  .password_file = a->password_file,
				  .api_key_env = a->api_key_env,
				  .api_key_file = a->api_key_file,
				  .bearer_env = a->bearer_env,
				  .bearer_file = a->bearer_file};
	char *header;
	if (a->ca_file && auth_check_ca(a->ca_file, err))
		return err_wrap(err, "cluster.tls.ca");
	if (a->cert_file && auth_check_client_cert(a->cert_file, a->key_file, err))
		return err_wrap(err, "client certificate");
	if (auth_header(&auth, &header, err))
		return err_wrap(err, "cluster.auth");
	if (header)
		check_hosts(plan, err);
	if (header || a->cert_file)
		/* keep the secret out of core dumps and away from other processes */
		prctl(PR_SET_DUMPABLE, 0);
	if (!err->code)
		http_set_access(http, &(struct http_access){.ca_file = a->ca_file,
							    .cert_file = a->cert_file,
							    .key_file = a->key_file,
							    .pin = a->pin,
							    .insecure = a->insecure,
							    .authorization = header});
	vec_for (address, &a->addresses)
		http_add_address(http, address->key, address->value);
	auth_wipe(header);
	return err->code;
}
