/* security: finds out in one go all that a node demands of a client: TLS, trust in its CA, another
 * name, a client certificate, credentials. A real request only shows the first of these that is
 * missing.
 *
 * Some of its requests do not check the server's certificate. So none carries credentials, and what
 * they bring back is only used for advice. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SECURITY_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SECURITY_H

#include "collector/plan/plan.h"

/* What the node demands, beyond what the user has given. */
struct security {
	const char *scheme; /* "https" or "http" if the URL has the other; else NULL */
	bool is_plain;	    /* it serves HTTP without TLS */
	bool needs_ca, needs_cert, needs_credentials;
	/* A name that its certificate has, if that lacks the host of the URL; else "". */
	char server_name[256];
	/* Its name for a Service of Kubernetes, such as "search.logs.svc"; else "". */
	char service_name[256];
	bool is_opensearch;
	struct err why_no_node; /* ERR_ENV if something else answers there, such as Kibana */
};

/* Sends up to four requests to the host and port of url. Whatever they do not show is false. */
void security_detect(const struct plan_access *access, const char *url,
		     struct security *ret_security);

/* For a node that has answered at url, with TLS. Returns a name in its certificate: the URL's own
 * host, unless that is localhost or an address. NULL if there is none. The caller frees it. */
char *security_trusted_name(const struct plan_access *access, const char *url);
/* Would that node also be accepted at a port of localhost that is forwarded to it? */
bool security_allows_localhost(const struct plan_access *access, const char *url);

/* Do both servers present the same certificate? It need not be trusted. */
bool security_has_same_certificate(const char *url, const char *other);

#endif
