#include "collector/inspect/discover/security.h"
#include "collector/cluster/api/advice.h"
#include "collector/cluster/api/node_api.h"
#include "collector/plan/access.h"
#include "lib/clock.h"
#include "lib/crypto/cert.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PLAIN_LIMIT_US (3 * US_PER_S)
/* This includes loading the system's CA certificates, which takes seconds on a busy machine. */
#define TLS_LIMIT_US (10 * US_PER_S)

struct visit {
	const struct plan_access *access;
	const char *url;
	struct loop *loop;
	struct http *http;
	struct security *security;
};

static bool visit_open(struct visit *visit)
{
	struct err ignored = ERR_INIT;

	if (loop_open(&visit->loop, &ignored) || loop_catch_signals(visit->loop, &ignored) ||
	    http_open(visit->loop, &visit->http, &ignored))
		return false;
	vec_for (address, &visit->access->addresses)
		http_add_address(visit->http, address->key, address->value);
	return true;
}

static void visit_close(const struct visit *visit)
{
	http_close(visit->http);
	loop_close(visit->loop);
}

/* Returns all that the user has given for TLS, without the credentials. */
static struct http_access tls_as_given(const struct plan_access *access)
{
	return (struct http_access){.ca_file = access->ca_file,
				    .cert_file = access->cert_file,
				    .key_file = access->key_file,
				    .pin = access->pin,
				    .server_name = access->server_name,
				    .keeps_certificate = true,
				    .insecure = access->insecure};
}

/* Returns a host name in the answer's certificate that contains `part`, or NULL. The caller frees
 * it. */
static char *name_in_certificate(const struct ask_answer *answer, const char *part)
{
	mem_auto char *name =
		answer->certificate.n ? cert_choose_name(answer->certificate.s, part) : NULL;

	return name && address_is_name(name) ? mem_strdup(name) : NULL;
}

static void send_request(const struct visit *visit, const char *scheme,
			 const struct http_access *how, struct ask_answer *ret_answer)
{
	mem_auto char *url = mem_printf("%s://%s%s", scheme, address_after_scheme(visit->url),
					NODE_API_DESCRIPTION);
	int64_t limit_us = address_is_tls(url) ? TLS_LIMIT_US : PLAIN_LIMIT_US;

	http_set_access(visit->http, how);
	ask_once(visit->loop, visit->http, "GET", url, NULL, limit_us, true, ret_answer);
}

static void judge_answer(const struct visit *visit, const struct ask_answer *answer)
{
	if (answer->cause == FAILURE_DASHBOARD || answer->cause == FAILURE_REDIRECT) {
		advice_refuse(visit->http, visit->url, answer, &visit->security->why_no_node);
		return;
	}
	visit->security->needs_credentials =
		answer->cause == FAILURE_CREDENTIALS && !plan_access_has_credentials(visit->access);
	visit->security->is_opensearch = answer->is_opensearch;
}

/* Returns false if the port does not serve plain HTTP. */
static bool try_http(const struct visit *visit)
{
	struct ask_answer answer = {0};
	bool is_served;

	send_request(visit, "http", &(struct http_access){0}, &answer);
	is_served = answer.status && answer.cause != FAILURE_NEEDS_TLS;
	visit->security->is_plain = is_served;
	if (is_served)
		judge_answer(visit, &answer);
	str_done(&answer.body);
	return is_served;
}

static void judge_certificate(const struct visit *visit, const struct ask_answer *answer)
{
	mem_auto char *host = address_host(visit->url), *name = name_in_certificate(answer, "");
	mem_auto char *service = name_in_certificate(answer, ".svc");

	if (service)
		str_format(visit->security->service_name, sizeof visit->security->service_name,
			   "%s", service);
	if (visit->access->insecure || visit->access->server_name)
		return;
	if (name && !cert_is_for_host(answer->certificate.s, host))
		str_format(visit->security->server_name, sizeof visit->security->server_name, "%s",
			   name);
}

/* Newer versions of libcurl check the name first, which hides whether the CA is trusted. So this
 * asks again for a name that the certificate has. */
static bool is_untrusted_by_own_name(const struct visit *visit, const struct ask_answer *unchecked)
{
	mem_auto char *name = name_in_certificate(unchecked, "");
	const struct http_access named = {.ca_file = visit->access->ca_file, .server_name = name};
	struct ask_answer answer = {0};

	if (name)
		send_request(visit, "https", &named, &answer);
	str_done(&answer.body);
	return answer.cause == FAILURE_UNTRUSTED;
}

/* Returns false if the port does not speak TLS. */
static bool try_https(const struct visit *visit)
{
	const struct plan_access *access = visit->access;
	const struct http_access as_given = tls_as_given(access);
	struct ask_answer answer = {0};
	struct security *security = visit->security;
	enum failure_cause first;
	bool is_untrusted, speaks_tls;

	send_request(visit, "https", &as_given, &answer);
	first = answer.cause;
	/* Look behind a certificate that is not accepted. Such a server does not get the client's.
	 */
	if (failure_is_of_certificate(first))
		send_request(visit, "https",
			     &(struct http_access){.keeps_certificate = true, .insecure = true},
			     &answer);
	is_untrusted = first == FAILURE_UNTRUSTED ||
		       (first == FAILURE_OTHER_NAME && is_untrusted_by_own_name(visit, &answer));
	security->needs_ca = is_untrusted && !access->ca_file;
	security->needs_cert = answer.cause == FAILURE_CLIENT_CERT && !access->cert_file;
	speaks_tls = is_untrusted || answer.status || answer.cause == FAILURE_CLIENT_CERT;
	/* Another name is no cure for a certificate that the user's CA did not sign. */
	if (!is_untrusted || !access->ca_file)
		judge_certificate(visit, &answer);
	judge_answer(visit, &answer);
	/* If no further option makes the certificate acceptable, that obstacle must be named first.
	 */
	if (failure_is_of_certificate(first) && !security->needs_ca && !*security->server_name)
		security->needs_credentials = false;
	str_done(&answer.body);
	str_done(&answer.certificate);
	return speaks_tls;
}

/* The port on which nodes talk to each other demands a certificate, too. */
static bool is_transport_port(const char *url)
{
	int port = address_port(url);

	return port >= 9300 && port <= 9309;
}

void security_detect(const struct plan_access *access, const char *url,
		     struct security *ret_security)
{
	struct visit visit = {.access = access, .url = url, .security = ret_security};

	*ret_security = (struct security){0};
	if (visit_open(&visit)) {
		if (address_is_tls(url)) {
			if (!try_https(&visit) && try_http(&visit))
				ret_security->scheme = "http";
		} else if (!try_http(&visit) && try_https(&visit)) {
			ret_security->scheme = "https";
		}
	}
	if (ret_security->needs_cert && is_transport_port(url))
		err_set(&ret_security->why_no_node, ERR_ENV,
			"this is probably the transport port; the HTTP port is usually 9200. If it "
			"really is the HTTP port, it requires https:// and a client certificate "
			"(--cert)");
	visit_close(&visit);
}

/* Sets only the certificate of *ret_answer, and only if `access` trusts it. The caller frees it. */
static void fetch_certificate(const struct plan_access *access, const char *url,
			      struct ask_answer *ret_answer)
{
	const struct http_access as_given = tls_as_given(access);
	struct visit visit = {.access = access, .url = url};

	*ret_answer = (struct ask_answer){0};
	if (visit_open(&visit))
		send_request(&visit, "https", &as_given, ret_answer);
	if (!ret_answer->status && !access->insecure)
		str_clear(&ret_answer->certificate);
	str_done(&ret_answer->body);
	visit_close(&visit);
}

char *security_trusted_name(const struct plan_access *access, const char *url)
{
	struct ask_answer answer;
	char *name = address_host(url);

	if (address_is_name(name) && !address_is_loopback(name))
		return name;
	free(name);
	fetch_certificate(access, url, &answer);
	name = name_in_certificate(&answer, "");
	str_done(&answer.certificate);
	return name;
}

bool security_has_same_certificate(const char *url, const char *other)
{
	const struct plan_access unchecked = {.insecure = true};
	struct ask_answer first, second;
	bool is_same;

	fetch_certificate(&unchecked, url, &first);
	fetch_certificate(&unchecked, other, &second);
	is_same = first.certificate.n && str_same(first.certificate.s, second.certificate.s);
	str_done(&first.certificate);
	str_done(&second.certificate);
	return is_same;
}

bool security_allows_localhost(const struct plan_access *access, const char *url)
{
	struct ask_answer answer;
	bool is_named;

	if (!address_is_tls(url) || access->server_name || access->insecure)
		return true;
	fetch_certificate(access, url, &answer);
	is_named = answer.certificate.n && cert_is_for_host(answer.certificate.s, "localhost");
	str_done(&answer.certificate);
	return is_named;
}
