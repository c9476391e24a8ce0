#include "collector/inspect/discover/contact.h"
#include "collector/driver/follow.h"
#include "collector/inspect/discover/given.h"
#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/remedy.h"
#include "collector/inspect/discover/security.h"
#include "collector/inspect/discover/service_pods.h"
#include "collector/plan/adhoc.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

/* What a new installation of each product has. */
struct defaults {
	const char *ca, *ca_path, *user, *variable;
};
static const struct defaults elasticsearch_defaults = {
	"http_ca.crt", "/etc/elasticsearch/certs/http_ca.crt", "elastic", "ES_PASSWORD"};
static const struct defaults opensearch_defaults = {"root-ca.pem", "/etc/opensearch/root-ca.pem",
						    "admin", "OPENSEARCH_PASSWORD"};

/* ---- the address ----------------------------------------------------------------------------- */

static bool is_file(const char *path)
{
	struct stat ignored;

	return lstat(path, &ignored) == 0;
}

static bool may_be_host_name(const char *word)
{
	static const char *const endings[] = {".yml", ".yaml", ".json", ".sqlite"};
	const char *dot = strrchr(word, '.');

	for (size_t i = 0; dot && i < sizeof endings / sizeof *endings; i++)
		if (strcasecmp(dot, endings[i]) == 0)
			return false;
	return address_is_name(word);
}

/* True for "es1:9200", "localhost" and "[::1]". A path or more hosts may follow a port. */
static bool begins_with_endpoint(const char *text)
{
	mem_auto char *first = mem_strndup(text, strcspn(text, ",")), *host = address_host(first);
	const char *colon = strchr(first, ':');
	size_t n_digits = colon ? strspn(colon + 1, "0123456789") : 0;

	if (strchr(first, ' '))
		return false;
	if (address_is_ip(host) || str_same(host, "localhost"))
		return true;
	return may_be_host_name(host) && n_digits && strchr("/", colon[1 + n_digits]);
}

bool contact_is_address(const char *argument)
{
	const char *at = strrchr(argument, '@');

	if (is_file(argument))
		return false;
	if (address_has_scheme(argument))
		return true;
	if (at && memchr(argument, ':', (size_t)(at - argument)))
		return true;
	return begins_with_endpoint(at ? at + 1 : argument);
}

static bool may_be_bare_host(const char *argument)
{
	return !is_file(argument) && may_be_host_name(argument);
}

void contact_advise_hosts(const char *argument, struct err *err)
{
	if (may_be_bare_host(argument))
		err_advise(err, "if you meant a node, use --hosts %s", argument);
}

int contact_take_address(const struct opt_args *args, struct adhoc *adhoc, struct err *err)
{
	if (!args->n && !adhoc->hosts)
		return err_set(err, ERR_USAGE,
			       "missing argument; specify a node, e.g. localhost:9200");
	if (!args->n)
		return 0;
	if (adhoc->hosts)
		return err_set(err, ERR_USAGE, "unexpected argument '%s'", args->v[0]);
	if (!contact_is_address(args->v[0]) && !may_be_bare_host(args->v[0]))
		return err_set(err, ERR_USAGE,
			       "expected an address such as localhost:9200, got %s'%s'",
			       is_file(args->v[0]) ? "the file " : "", args->v[0]);
	adhoc->hosts = args->v[0];
	return 0;
}

/* Returns the user of [scheme://]user:password@host. Returns NULL if the text has another form, in
 * which a secret could be mistaken for a user or a host. The caller frees it. */
static char *user_in_address(const char *address)
{
	const char *user = address_after_scheme(address), *at = strrchr(address, '@');
	const char *colon = user + strcspn(user, ":/");

	/* The "://" may be a part of the password. */
	if (user != address && !str_starts(address + strspn(address, "htpsHTPS"), "://"))
		return NULL;
	if (*colon != ':' || colon == user || colon + 1 >= at || !at[1])
		return NULL;
	if (memchr(user, ',', (size_t)(at - user)))
		return NULL;
	return mem_strndup(user, (size_t)(colon - user));
}

/* They are not used, because ps and the shell's history show them. */
static int refuse_credentials(const struct contact *contact, struct err *err)
{
	const char *address = contact->typed_hosts, *variable = elasticsearch_defaults.variable;
	mem_auto char *user = user_in_address(address);
	struct remedy remedy = {.contact = contact};

	err_set(err, ERR_USAGE,
		"an address cannot contain credentials; use --user and --password-env, or "
		"--api-key-env");
	if (!user)
		return err->code;
	str_add_n(&remedy.hosts, address, (size_t)(address_after_scheme(address) - address));
	str_add(&remedy.hosts, strrchr(address, '@') + 1);
	if (!access_has_credentials(&contact->access)) {
		remedy_add_step(&remedy, "Export the password as %s.", variable);
		str_add(&remedy.options, " --user ");
		str_add_quoted(&remedy.options, user, strlen(user));
		str_addf(&remedy.options, " --password-env %s", variable);
	}
	remedy_append(&remedy, "Remove them from the address.", err);
	return err->code;
}

/* ---- the options ----------------------------------------------------------------------------- */

/* Returns the value of --hosts with a scheme for each host. One that a host has stays, unless
 * replaces is set. */
static char *hosts_with_scheme(const char *hosts, const char *scheme, bool replaces)
{
	struct str text = STR_INIT;

	str_add(&text, "");
	for (hosts += strspn(hosts, ", \t\n"); *hosts; hosts += strspn(hosts, ", \t\n")) {
		size_t n = strcspn(hosts, ", \t\n");
		mem_auto char *host = mem_strndup(hosts, n), *url = adhoc_url_of(host);

		str_add(&text, text.n ? "," : "");
		if (replaces || !address_has_scheme(host))
			str_addf(&text, "%s://%s", scheme, address_after_scheme(url));
		else
			str_add(&text, host);
		hosts += n;
	}
	return str_take(&text);
}

int contact_apply(struct contact *contact, struct adhoc *adhoc, struct err *err)
{
	contact->adhoc = adhoc;
	contact->typed_hosts = adhoc->hosts;
	contact->n_typed_sets = adhoc->sets.n;
	adhoc->options = access_name_options(&contact->access);
	if (access_check(&contact->access, err) ||
	    access_make_sets(&contact->access, &contact->sets, err))
		return err->code;
	if (adhoc->hosts && strchr(adhoc->hosts, '@'))
		return refuse_credentials(contact, err);
	vec_for (set, &contact->sets)
		vec_push(&adhoc->sets, *set);
	if (adhoc->hosts && access_has_tls(&contact->access)) {
		contact->hosts = hosts_with_scheme(adhoc->hosts, "https", false);
		adhoc->hosts = contact->hosts;
	}
	return 0;
}

void contact_done(struct contact *contact)
{
	free(contact->hosts);
	plan_texts_done(&contact->sets);
}

/* ---- the advice ------------------------------------------------------------------------------ */

static const struct defaults *defaults_of(const struct security *security)
{
	return security->is_opensearch ? &opensearch_defaults : &elasticsearch_defaults;
}

/* Adds "https://, a client certificate and credentials", or nothing if nothing is missing. */
static void add_needs(struct str *text, const struct security *security)
{
	const char *needs[5];
	size_t n = 0;

	if (security->scheme)
		needs[n++] = strcmp(security->scheme, "https") == 0 ? "https://" : "http://";
	if (security->needs_ca)
		needs[n++] = "its CA certificate";
	if (*security->server_name)
		needs[n++] = "the host name from its certificate";
	if (security->needs_cert)
		needs[n++] = "a client certificate";
	if (security->needs_credentials)
		needs[n++] = "credentials";
	str_add_list(text, needs, n, n);
}

/* On Kubernetes, the CA is in a Secret, which ECK and Elastic's chart name after the Service. */
static void add_ca_step(struct remedy *remedy, const struct security *security)
{
	const struct defaults *defaults = defaults_of(security);
	char service[64], namespace[64];

	if (sscanf(security->service_name, "%63[^.].%63[^.].", service, namespace) != 2)
		remedy_add_step(remedy,
				"Copy the CA certificate from a node to this directory; its "
				"default location is %s.",
				defaults->ca_path);
	else if (security->is_opensearch)
		remedy_add_step(
			remedy,
			"Copy the CA certificate from its Secret in the namespace %s to ./%s.",
			namespace, defaults->ca);
	else
		remedy_add_step(remedy,
				"Copy the CA certificate (by default, ca.crt in the Secret %s-%s "
				"of the namespace %s) to ./%s.",
				service, str_ends(service, "-es-http") ? "certs-public" : "certs",
				namespace, defaults->ca);
}

/* Adds the steps and options for all that is missing, except the scheme. */
static void add_access(struct remedy *remedy, const struct security *security, bool is_name_in_url)
{
	const struct defaults *defaults = defaults_of(security);

	if (security->needs_ca) {
		add_ca_step(remedy, security);
		str_addf(&remedy->options, " --ca %s", defaults->ca);
	}
	if (*security->server_name && !is_name_in_url) {
		remedy_add_step(remedy,
				"The node's certificate is for %s. Make sure that this name "
				"belongs to your cluster.",
				security->server_name);
		str_addf(&remedy->options, " --server-name %s", security->server_name);
	}
	if (security->needs_cert) {
		remedy_add_step(
			remedy,
			"Save a client certificate and its key as client.crt and client.key "
			"(PEM). Credentials may be needed, too.");
		str_add(&remedy->options, " --cert client.crt --key client.key");
	}
	if (security->needs_credentials) {
		remedy_add_step(remedy, "Export the password of the user %s as %s%s.",
				defaults->user, defaults->variable,
				security->is_opensearch ? ""
							: ", or use an API key with --api-key-env");
		str_addf(&remedy->options, " --user %s --password-env %s", defaults->user,
			 defaults->variable);
	}
}

/* Returns the URL with the name of its certificate, if that leads to the same server; else NULL.
 * Unlike --server-name, this also works if each node has a name of its own. The caller frees it. */
static char *url_with_server_name(const struct contact *contact, const char *url,
				  const struct security *security)
{
	mem_auto char *named =
		mem_printf("https://%s:%d", security->server_name, address_port(url));

	if (!*security->server_name || !contact->typed_hosts || strchr(contact->typed_hosts, ','))
		return NULL;
	return reach_same_server(url, named) ? mem_strdup(named) : NULL;
}

/* Has the user given one port of this machine that leads to a Service of Kubernetes? */
static bool is_forwarded_service(const struct contact *contact, const char *url,
				 const struct security *security)
{
	if (!contact->typed_hosts || strchr(contact->typed_hosts, ','))
		return false;
	return *security->service_name && address_is_loopback(url);
}

static void append_needs(const struct contact *contact, const struct plan *plan, const char *url,
			 const struct security *security, struct err *err)
{
	struct remedy remedy = {.contact = contact};
	mem_auto char *otherwise =
		mem_printf("Run 'rejoin help %s' to see the relevant options.", contact->argv[0]);
	mem_auto char *named_url = url_with_server_name(contact, url, security);

	if (contact->needs_every_node && is_forwarded_service(contact, url, security))
		service_pods_forward(&plan->kubernetes, security->service_name, &remedy);
	if (remedy.hosts.n) {
		add_access(&remedy, security, false);
		remedy_append(&remedy, otherwise, err);
		return;
	}
	if (named_url) {
		remedy_add_host(&remedy, named_url);
	} else if (security->scheme && contact->typed_hosts) {
		mem_auto char *hosts =
			hosts_with_scheme(contact->typed_hosts, security->scheme, true);

		remedy_add_host(&remedy, hosts);
	} else if (security->scheme) {
		remedy_add_step(&remedy, "In the plan, change the URLs of the hosts to %s://.",
				security->scheme);
	}
	add_access(&remedy, security, named_url != NULL);
	remedy_append(&remedy, otherwise, err);
}

/* Credentials may go to a port of this machine without TLS. */
static void append_tunnels(const struct contact *contact, const struct plan *plan,
			   const struct security *security, struct err *err)
{
	static const char otherwise[] = "Forward a local port to each node, for example with 'ssh "
					"-L', and use those ports as the hosts.";
	struct remedy remedy = {.contact = contact};

	if (!contact->typed_hosts) {
		remedy_append_line(err, otherwise);
		return;
	}
	remedy_add_step(&remedy, "Forward a local port to each host that you listed:");
	vec_for (host, &plan->clusters.v[0].hosts) {
		mem_auto char *name = address_host(host->url);
		mem_auto char *url = mem_printf("http://%s", address_after_scheme(host->url));
		plan_texts addresses = {0};

		/* On its own machine, the name may stand for a loopback address. */
		follow_resolve(plan, url, &addresses);
		if (address_is_loopback(url))
			remedy_add_host(&remedy, url);
		else
			remedy_add_tunnel(&remedy, url, name, addresses.n ? addresses.v[0] : name);
		vec_free(&addresses);
	}
	add_access(&remedy, security, false);
	remedy_append(&remedy, otherwise, err);
}

/* Replaces err by advice. Returns false if it has none. */
static bool explain_host(const struct contact *contact, const struct plan *plan, const char *url,
			 struct err *err)
{
	str_auto struct str needs = STR_INIT;
	struct security security;
	bool needs_tunnels;

	security_detect(&plan->access, url, &security);
	add_needs(&needs, &security);
	needs_tunnels = security.is_plain && !address_is_loopback(url) &&
			(security.needs_credentials || plan_access_has_credentials(&plan->access));
	if (!security.why_no_node.code && !needs.n && !needs_tunnels)
		return false;
	*err = (struct err)ERR_INIT;
	if (security.why_no_node.code) {
		err_set(err, ERR_ENV, "%s: %s", url, security.why_no_node.text);
	} else if (str_same(security.scheme, "http") && access_has_tls(&contact->access)) {
		/* The user expects TLS, so do not propose a command that gives it up. */
		err_set(err, ERR_ENV,
			"%s: this port does not use TLS; use http:// and remove the TLS options",
			url);
	} else if (needs_tunnels) {
		err_set(err, ERR_ENV,
			"%s: this cluster does not use TLS, so credentials would be sent over the "
			"network unencrypted",
			url);
		append_tunnels(contact, plan, &security, err);
	} else {
		err_set(err, ERR_ENV, "%s: to connect, you need %s", url, needs.s);
		append_needs(contact, plan, url, &security, err);
	}
	return true;
}

/* Returns the host that the error is about, if it has never answered. Else NULL. */
static const struct plan_host *find_failed_host(const struct plan *plan, const struct err *err)
{
	vec_for (cluster, &plan->clusters)
		vec_for (host, &cluster->hosts)
			if (!host->name && str_same(err->url, host->url))
				return host;
	return NULL;
}

bool contact_explain(const struct contact *contact, const struct plan *plan, struct err *err)
{
	struct plan *given = NULL;
	const struct plan_host *host = NULL;
	bool is_explained;

	if (err->code != ERR_ENV)
		return false;
	if (!plan && contact->typed_hosts) {
		given_read_plan(contact->adhoc, &given, &(struct err)ERR_INIT);
		plan = given;
	}
	if (plan)
		host = find_failed_host(plan, err);
	is_explained = host && explain_host(contact, plan, host->url, err);
	plan_free(given);
	return is_explained;
}
