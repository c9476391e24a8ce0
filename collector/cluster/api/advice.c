#include "collector/cluster/api/advice.h"
#include "lib/clock.h"
#include "lib/crypto/cert.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <string.h>

#define WHERE_CA_IS                                                                                \
	"certs/http_ca.crt in a node's config folder (root-ca.pem in OpenSearch's demo "           \
	"configuration), or ca.crt in the Secret NAME-es-http-certs-public (ECK) or NAME-certs "   \
	"(Elastic's chart)"

/* Sets the error. advice may be NULL. */
static int refuse(struct err *err, const char *problem, const char *advice)
{
	err_set(err, ERR_ENV, "%s", problem);
	return advice ? err_advise(err, "%s", advice) : err->code;
}

/* ---- no answer ------------------------------------------------------------------------------- */

/* Of OpenSSL's long message, this quotes only the alert. */
static int refuse_cert(const char *cert, const char *message, struct err *err)
{
	const char *found = strstr(message, "alert "), *alert = found ? found : "alert";
	int n = (int)strcspn(alert, ",");

	if (!cert) {
		err_set(err, ERR_ENV, "the node probably requires a client certificate (TLS %.*s)",
			n, alert);
		return err_advise(err, "add --cert FILE --key FILE");
	}
	err_set(err, ERR_ENV, "the node rejected the client certificate %s (TLS %.*s)", cert, n,
		alert);
	return err_advise(err, "use one that is valid, and signed by a CA that the node trusts");
}

static const char *ca_setting(const struct http *http)
{
	const char *option = http_options_of(http).ca;

	return option ? option : "cluster.tls.ca";
}

static int refuse_untrusted(const struct http *http, struct err *err)
{
	if (!http_own_ca(http))
		return refuse(
			err,
			"this machine does not trust the CA that signed the node's certificate",
			"add --ca FILE, where FILE is a copy of " WHERE_CA_IS);
	err_set(err, ERR_ENV, "the CA in %s (%s) did not sign the node's certificate",
		ca_setting(http), http_own_ca(http));
	return err_advise(err, "use this cluster's CA certificate: " WHERE_CA_IS);
}

static int refuse_expired(const struct http *http, struct err *err)
{
	const char *ca = http_own_ca(http);
	char end[32];
	int64_t end_us = 0;
	struct err ignored = ERR_INIT;

	if (ca && cert_read_end(ca, &end_us, &ignored) == 0 && end_us < clock_anchor_read().utc_us)
		return err_set(err, ERR_ENV, "the CA certificate in %s (%s) expired on %.10s",
			       ca_setting(http), ca, clock_second_text(end_us, end));
	return refuse(err, "the node's certificate has expired", "renew it on the node");
}

static int refuse_name(const struct http *http, const char *message, struct err *err)
{
	const char *option = http_options_of(http).server_name;

	if (!http_server_name(http))
		return refuse(err, message,
			      "use a name that the certificate is valid for, either in the URL or "
			      "with --server-name");
	err_set(err, ERR_ENV, "the node's certificate does not name %s", http_server_name(http));
	return err_advise(err, "give the node one that does, or change %s",
			  option ? option : "cluster.tls.server_name");
}

static int refuse_silence(const struct http *http, const char *url, const struct ask_answer *a,
			  struct err *err)
{
	/* Elasticsearch hangs up on a plain request if it expects TLS. */
	if (a->cause == FAILURE_EMPTY_REPLY && !address_is_tls(url))
		return refuse(err, a->why, "try https://, or wait if the node is still starting");
	switch (a->cause) {
	case FAILURE_CLIENT_CERT:
		return refuse_cert(http_own_cert(http), a->why, err);
	case FAILURE_UNTRUSTED:
		return refuse_untrusted(http, err);
	case FAILURE_EXPIRED:
		return refuse_expired(http, err);
	case FAILURE_OTHER_NAME:
		return refuse_name(http, a->why, err);
	case FAILURE_NOT_TLS:
		return refuse(err, a->why, "try http://");
	case FAILURE_NOT_HTTP:
		return refuse(err, a->why,
			      "is this the transport port? The HTTP port is usually 9200");
	case FAILURE_EMPTY_REPLY:
	case FAILURE_RESET: /* A container's port is open before its node is. */
		return refuse(err, a->why, "the node may still be starting");
	default:
		return refuse(err, a->why, NULL);
	}
}

/* ---- an answer ------------------------------------------------------------------------------- */

static int refuse_credentials(const struct http *http, struct err *err)
{
	const char *scheme = http_auth_scheme(http), *options = http_options_of(http).credentials;

	if (!scheme)
		return refuse(err, "this cluster requires credentials (HTTP 401)",
			      "add --user NAME --password-env VARIABLE, or --api-key-env VARIABLE");
	err_set(err, ERR_ENV, "%s rejected (HTTP 401)",
		strcmp(scheme, "Basic") == 0	? "the user name or the password was"
		: strcmp(scheme, "ApiKey") == 0 ? "the API key was"
						: "the bearer token was");
	return err_advise(err, "check %s", options ? options : "cluster.auth");
}

static int refuse_response(const struct http *http, const struct ask_answer *a, struct err *err)
{
	const char *colon = *a->reason ? ": " : "";

	switch (a->cause) {
	case FAILURE_DASHBOARD:
		err_set(err, ERR_ENV, "this is %s, not a node of the cluster", a->dashboard);
		return err_advise(err, "nodes usually listen on port 9200");
	case FAILURE_NEEDS_TLS:
		return refuse(err, "this port expects TLS", "use https://");
	case FAILURE_REDIRECT:
		err_set(err, ERR_ENV, "HTTP status %ld (redirect to %s)", a->status, a->redirect);
		return err_advise(
			err,
			"this is probably a login portal, so use a node's own address instead");
	case FAILURE_NO_MASTER:
	case FAILURE_STARTING:
		return refuse(err, a->why, NULL);
	case FAILURE_CREDENTIALS:
		return refuse_credentials(http, err);
	case FAILURE_AWS_POLICY:
		return refuse(err,
			      "this is Amazon's managed service (HTTP 403), whose nodes cannot be "
			      "stopped from here",
			      "'rejoin check --hosts' works if its access policy lets you in "
			      "without signed requests");
	case FAILURE_FORBIDDEN:
		return err_set(err, ERR_ENV,
			       "these credentials are not allowed to do this (HTTP 403)%s%s", colon,
			       str_cut(a->reason, 200));
	case FAILURE_ARCHIVED_SETTING: /* The rest of the server's reason blames a plugin. */
		err_set(err, ERR_ENV, "HTTP status %ld: %.*s]", a->status,
			(int)strcspn(a->reason, "]"), a->reason);
		return err_advise(err,
				  "the cluster accepts no change until you send "
				  "PUT /_cluster/settings {\"persistent\": {\"archived.*\": null}, "
				  "\"transient\": {\"archived.*\": null}}");
	default:
		return err_set(err, ERR_ENV, "HTTP status %ld%s%s", a->status, colon, a->reason);
	}
}

int advice_refuse(const struct http *http, const char *url, const struct ask_answer *a,
		  struct err *err)
{
	if (err->code)
		return err->code;
	err->cause = a->cause;
	return a->status ? refuse_response(http, a, err) : refuse_silence(http, url, a, err);
}
