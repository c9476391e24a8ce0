#include "collector/cluster/api/advice.h"
#include "lib/clock.h"
#include "lib/crypto/cert.h"
#include "lib/str.h"
#include <string.h>

#define WHERE_CA_IS                                                                                \
	"certs/http_ca.crt in a node's config folder (root-ca.pem in OpenSearch's demo "           \
	"configuration)"

/* ---- no answer ------------------------------------------------------------------------------- */

/* The texts that these functions look for are OpenSSL's. */

bool advice_is_untrusted(const struct ask_answer *answer)
{
	const char *why = answer->why;

	return strstr(why, "self-signed cert") || strstr(why, "self signed cert") ||
	       strstr(why, "unable to get local issuer") || strstr(why, "unable to get issuer") ||
	       strstr(why, "unable to verify the first cert");
}

/* Servers send one of several alerts. With TLS 1.2, it may be a mere "handshake failure". */
bool advice_wants_cert(const struct ask_answer *answer)
{
	const char *why = answer->why;

	return strstr(why, "alert certificate") || strstr(why, "alert bad certificate") ||
	       strstr(why, "alert unknown ca") || strstr(why, "alert handshake failure");
}

bool advice_wants_http(const struct ask_answer *answer)
{
	return strstr(answer->why, "wrong version number");
}

bool advice_is_for_other_name(const char *why)
{
	return strstr(why, "certificate subject name");
}

bool advice_is_unreachable(const char *why)
{
	return strstr(why, "Failed to connect") || strstr(why, "timed out") ||
	       strstr(why, "imeout");
}

static int refuse_cert(const char *cert, const char *why, struct err *err)
{
	const char *alert = strstr(why, "alert ");
	int n = (int)strcspn(alert, ",");

	if (!cert)
		return err_set(err, ERR_ENV,
			       "the node probably requires a client certificate (TLS %.*s); add "
			       "--cert FILE --key FILE",
			       n, alert);
	return err_set(err, ERR_ENV,
		       "the node rejected the client certificate %s (TLS %.*s); use one that is "
		       "valid, and signed by a CA that the node trusts",
		       cert, n, alert);
}

static int refuse_untrusted(const char *ca, struct err *err)
{
	if (!ca)
		return err_set(err, ERR_ENV,
			       "this machine does not trust the CA that signed the node's "
			       "certificate; add --ca FILE, where FILE is a copy of " WHERE_CA_IS);
	return err_set(err, ERR_ENV,
		       "the CA in cluster.tls.ca (%s) did not sign the node's certificate; use "
		       "this cluster's CA certificate: " WHERE_CA_IS,
		       ca);
}

static int refuse_expired(const char *ca, struct err *err)
{
	char end[32];
	int64_t end_us = 0;
	struct err ignored = ERR_INIT;

	if (ca && cert_read_end(ca, &end_us, &ignored) == 0 && end_us < clock_anchor_read().utc_us)
		return err_set(err, ERR_ENV,
			       "the CA certificate in cluster.tls.ca (%s) expired on %.10s", ca,
			       clock_second_text(end_us, end));
	return err_set(err, ERR_ENV, "the node's certificate has expired; renew it on the node");
}

/* Returns what to do about a request that got no answer in HTTP, or "". */
static const char *next_step(const char *url, const struct ask_answer *answer)
{
	const char *why = answer->why;
	bool tls = str_starts(url, "https://");

	if (!tls && strstr(why, "Empty reply")) /* Elasticsearch hangs up on a plain request */
		return "; try https://, or wait if the node is still starting";
	if (tls && advice_wants_http(answer))
		return "; try http://";
	if (advice_is_for_other_name(why))
		return "; use a name that the certificate is valid for, either in the URL or with "
		       "--server-name";
	if (strstr(why, "HTTP/0.9"))
		return "; is this the transport port? The HTTP port is usually 9200";
	/* A container's port is open before its node is. */
	if (strstr(why, "reset by peer") || strstr(why, "Empty reply") ||
	    strstr(why, "SSL_ERROR_SYSCALL") || strstr(why, "unexpected eof"))
		return "; the node may still be starting";
	return "";
}

static int refuse_silence(const struct http *http, const char *url, const struct ask_answer *answer,
			  struct err *err)
{
	const char *why = answer->why;

	if (advice_wants_cert(answer))
		return refuse_cert(http_own_cert(http), why, err);
	if (advice_is_untrusted(answer))
		return refuse_untrusted(http_own_ca(http), err);
	if (strstr(why, "certificate has expired"))
		return refuse_expired(http_own_ca(http), err);
	if (advice_is_for_other_name(why) && http_server_name(http))
		return err_set(err, ERR_ENV,
			       "the node's certificate does not name %s; give the node one that "
			       "does, or change cluster.tls.server_name",
			       http_server_name(http));
	return err_set(err, ERR_ENV, "%s%s", why, next_step(url, answer));
}

/* ---- an answer ------------------------------------------------------------------------------- */

/* A redirect that only changes the scheme keeps the path of the API, or drops it. */
static bool redirects_to_https(const struct ask_answer *a)
{
	const char *path;

	if (!str_starts(a->redirect, "https://"))
		return false;
	path = strchr(a->redirect + strlen("https://"), '/');
	return !path || strcmp(path, "/") == 0 || str_starts(path, "/_nodes") ||
	       str_starts(path, "/_cluster");
}

/* The proxy redirects a plain request, or says what is wrong: "The plain HTTP request was sent to
 * HTTPS port". */
bool advice_wants_https(const struct ask_answer *a)
{
	return redirects_to_https(a) ||
	       (a->status == 400 && (strstr(a->body.s, "HTTPS") || strstr(a->body.s, "SSL")));
}

/* Both products number the reasons for which they block requests, and word them differently. */
const char *advice_state(const struct ask_answer *a)
{
	if (a->status != 503 || !a->body.s)
		return NULL;
	if (strstr(a->body.s, "SERVICE_UNAVAILABLE/2/") ||
	    strstr(a->body.s, "master_not_discovered") ||
	    strstr(a->body.s, "manager_not_discovered"))
		return "the cluster has no master";
	if (strstr(a->body.s, "SERVICE_UNAVAILABLE/1/"))
		return "the cluster is still starting";
	return NULL;
}

static int refuse_credentials(const char *scheme, struct err *err)
{
	if (!scheme)
		return err_set(err, ERR_ENV,
			       "this cluster requires credentials (HTTP 401); add --user NAME "
			       "--password-env VARIABLE, or --api-key-env VARIABLE");
	return err_set(err, ERR_ENV, "%s rejected (HTTP 401); check cluster.auth",
		       strcmp(scheme, "Basic") == 0    ? "the user name or the password was"
		       : strcmp(scheme, "ApiKey") == 0 ? "the API key was"
						       : "the bearer token was");
}

int advice_refuse(const struct http *http, const char *url, const struct ask_answer *a,
		  struct err *err)
{
	const char *colon = *a->reason ? ": " : "", *state = advice_state(a);

	if (!a->status)
		return refuse_silence(http, url, a, err);
	if (a->dashboard)
		return err_set(
			err, ERR_ENV,
			"this is %s, not a node of the cluster; nodes usually listen on port "
			"9200",
			a->dashboard);
	if (str_starts(url, "http://") && advice_wants_https(a))
		return err_set(err, ERR_ENV, "this port expects TLS; use https://");
	if (*a->redirect)
		return err_set(err, ERR_ENV,
			       "HTTP status %ld (redirect to %s); this is probably a login portal, "
			       "so use a node's own address instead",
			       a->status, a->redirect);
	if (state)
		return err_set(err, ERR_ENV, "%s", state);
	if (a->status == 401)
		return refuse_credentials(http_auth_scheme(http), err);
	if (a->status == 403 && strstr(a->reason, "es:ESHttp"))
		return err_set(err, ERR_ENV,
			       "this is Amazon's managed service (HTTP 403), whose nodes cannot be "
			       "stopped from here; 'rejoin check --hosts' works if its access "
			       "policy lets you in without signed requests");
	if (a->status == 403)
		return err_set(err, ERR_ENV,
			       "these credentials are not allowed to do this (HTTP 403)%s%.200s",
			       colon, a->reason);
	/* The server's own words advise to look for a plugin. */
	if (str_starts(a->reason, "unknown setting [archived."))
		return err_set(
			err, ERR_ENV,
			"HTTP status %ld: %.*s]; the cluster accepts no change until you send "
			"PUT /_cluster/settings {\"persistent\": {\"archived.*\": null}, "
			"\"transient\": {\"archived.*\": null}}",
			a->status, (int)strcspn(a->reason, "]"), a->reason);
	return err_set(err, ERR_ENV, "HTTP status %ld%s%s", a->status, colon, a->reason);
}
