/* client: sends requests, one at a time, to the cluster that a recording is exported to. */
#ifndef REJOIN_REPORT_EXPORT_CLIENT_H
#define REJOIN_REPORT_EXPORT_CLIENT_H

#include "lib/cli/access.h"
#include "lib/err.h"
#include <stdint.h>

struct client_access {
	struct access_options options;
	int64_t first_pause_us; /* after the first failed try; doubles with each */
};

struct client;
/* The caller closes *ret_client, also after a failure. */
int client_open(const char *url, const struct client_access *given, struct client **ret_client,
		struct err *err);
void client_close(struct client *client); /* NULL is fine */

/* Sends a request and waits for its answer. Status 429 or 503, a failed connection and a timeout
 * are tried again after a pause, which doubles each time and is at least what Retry-After asks for.
 * ERR_ENV: no try was answered, or the status is not 200 or 201. ret_body is valid until the next
 * request. */
int client_ask(struct client *client, const char *method, const char *path, const char *body,
	       const char **ret_body, struct err *err);

/* Pauses after failed try n (1, 2, ...). The pause doubles with each try, and lasts at least
 * at_least_s or a minute, whichever is shorter. ERR_INTERRUPTED: a signal ended it. */
int client_pause(struct client *client, int n, int64_t at_least_s, struct err *err);

enum { CLIENT_TRIES = 6 };

#endif
