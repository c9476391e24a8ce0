/* advice: what a failed request to a node means, and what the user can do about it. */
#ifndef REJOIN_COLLECTOR_CLUSTER_API_ADVICE_H
#define REJOIN_COLLECTOR_CLUSTER_API_ADVICE_H

#include "collector/cluster/api/ask.h"

/* Returns "the cluster has no master" or another state in which a cluster refuses requests, or NULL
 * if the answer does not tell of one. */
const char *advice_state(const struct ask_answer *answer);

/* Why a request failed. */
bool advice_is_untrusted(const struct ask_answer *answer); /* no trusted CA signed for the node */
bool advice_wants_cert(const struct ask_answer *answer);  /* a client certificate, or another one */
bool advice_wants_http(const struct ask_answer *answer);  /* the port does not speak TLS */
bool advice_wants_https(const struct ask_answer *answer); /* a proxy says that it expects TLS */

/* The same from the text of a failure. */
bool advice_is_for_other_name(const char *why); /* the certificate is trusted, but lacks the name */
bool advice_is_unreachable(const char *why); /* nothing accepts a connection, or it stays silent */

/* Sets ERR_ENV to the failure in plain words, with the next step if there is one. http sent the
 * request to the node at base_url. Returns err's code. */
int advice_refuse(const struct http *http, const char *base_url, const struct ask_answer *answer,
		  struct err *err);

#endif
