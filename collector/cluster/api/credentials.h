/* credentials: how to get access to a cluster that is not the collector's own. */
#ifndef REJOIN_COLLECTOR_CLUSTER_API_CREDENTIALS_H
#define REJOIN_COLLECTOR_CLUSTER_API_CREDENTIALS_H

#include "collector/plan/plan.h"
#include "lib/net/http.h"

/* Gives http the CA, pin, client certificate and credentials that plan->access names.
 *
 * ERR_ENV, with one line that names the cause, if a variable is unset or empty, or if a file is
 * missing, empty, too long or open to anyone but its owner (mode & 077). The same if credentials
 * would be sent to a host without https, unless it is a loopback address.
 *
 * A secret is read once, kept only in the http module and wiped there. It is never printed, stored
 * or put on a command line; errors name the variable or the file, not its content. */
int credentials_apply(const struct plan *plan, struct http *http, struct err *err);
/* The same for another server, at url, which has access of its own in a section of the plan such as
 * "probe.alerts". http must come from http_open, so that it has nothing of the cluster's. */
int credentials_apply_to(const struct plan_access *access, const char *section, const char *url,
			 struct http *http, struct err *err);
/* Returns the cluster's password, key or token, as auth_secret does. */
char *credentials_secret(const struct plan *plan);

#endif
