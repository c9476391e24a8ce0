#include "collector/inspect/discover/security.h"
#include "collector/cluster/api/advice.h"
#include "collector/cluster/api/node_api.h"
#include "collector/plan/access.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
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
	if (answer->dashboard || *answer->redirect) {
		advice_refuse(visit->http, visit->url, answer, &visit->security->why_no_node);
		return;
	}
	visit->security->needs_credentials =
		answer->status == 401 && !plan_access_has_credentials(visit->access);
	visit->security->is_opensearch = answer->is_opensearch;
}

/* Returns false if the port does not serve plain HTTP. */
static bool try_http(const struct visit *visit)
{
	struct ask_answer answer = {0};
	bool is_served;

	send_request(visit, "http", &(struct http_access){0}, &answer);
	is_served = answer.status && !advice_wants_https(&answer);
	if (is_served)
		judge_answer(visit, &answer);
	str_done(&answer.body);
	return is_served;
}

/* Returns false if the port does not speak TLS. */
static bool try_https(const struct visit *visit)
{
	const struct plan_access *access = visit->access;
	const struct http_access as_given = {.ca_file = access->ca_file,
					     .cert_file = access->cert_file,
					     .key_file = access->key_file,
					     .pin = access->pin,
					     .insecure = access->insecure};
	struct ask_answer answer = {0};
	bool is_untrusted, speaks_tls;

	send_request(visit, "https", &as_given, &answer);
	is_untrusted = advice_is_untrusted(&answer);
	visit->security->needs_ca = is_untrusted && !access->ca_file;
	/* Look behind a certificate that is not accepted. Such a server does not get the client's.
	 */
	if (!answer.status && strstr(answer.why, "certificate") && !advice_wants_cert(&answer))
		send_request(visit, "https", &(struct http_access){.insecure = true}, &answer);
	visit->security->needs_cert = advice_wants_cert(&answer) && !access->cert_file;
	speaks_tls = is_untrusted || answer.status || advice_wants_cert(&answer);
	judge_answer(visit, &answer);
	str_done(&answer.body);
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
	struct err ignored = ERR_INIT;

	*ret_security = (struct security){0};
	if (loop_open(&visit.loop, &ignored) == 0 &&
	    loop_catch_signals(visit.loop, &ignored) == 0 &&
	    http_open(visit.loop, &visit.http, &ignored) == 0) {
		vec_for (address, &access->addresses)
			http_add_address(visit.http, address->key, address->value);
		if (address_is_tls(url)) {
			if (!try_https(&visit) && try_http(&visit))
				ret_security->scheme = "http";
		} else if (!try_http(&visit) && try_https(&visit)) {
			ret_security->scheme = "https";
		}
	}
	if (ret_security->needs_cert && is_transport_port(url))
		err_set(&ret_security->why_no_node, ERR_ENV,
			"this is probably the port for other nodes; the one for clients is usually "
			"9200. If it is the right one, it wants https:// and a client certificate "
			"(--cert)");
	http_close(visit.http);
	loop_close(visit.loop);
}
