/* service: requests to whatever runs the nodes, such as a container engine or Kubernetes. It speaks
 * HTTP, over a unix socket or TCP, and JSON in both directions.
 *
 * Errors pass on the service's own message in one line. Nothing here knows about nodes. */
#ifndef REJOIN_COLLECTOR_DRIVER_SERVICE_H
#define REJOIN_COLLECTOR_DRIVER_SERVICE_H

#include "lib/clock.h"
#include "lib/err.h"
#include "lib/net/http.h"
#include "lib/net/loop.h"
#include "lib/str.h"
#include <jansson.h>

/* The words of its messages: "docker: the engine at unix:///run/docker.sock does not respond". */
struct service_words {
	const char *driver; /* "docker" */
	const char *it;	    /* "engine" */
	const char *kind;   /* "a Docker engine" */
};

#define SERVICE_LIMIT_US (15 * US_PER_S)

struct service {
	const struct service_words *words;
	struct loop *loop;
	struct http *http;
	int64_t limit_us;  /* for each question that waits for its answer */
	char *where;	   /* "unix:///var/run/docker.sock" */
	char *socket_path; /* NULL for TCP */
	char *base;	   /* what comes before each path: "http://localhost" */
};
void service_done(struct service *service); /* frees its calls, too */

/* Makes a request. http_send sends it. body is JSON; "" for an empty one, NULL for none. limit_us
 * 0: it may take as long as it likes. */
struct http_call *service_call(struct service *service, const char *method, const char *path,
			       const char *body, int64_t limit_us, http_fn *fn, void *arg);

/* A busy service responds with 429 and has done nothing. Returns when to send the request again,
 * after it was sent n_tries times. 0: the answer is final. The functions below do this themselves.
 */
int64_t service_retry_at_us(const struct http_answer *answer, int n_tries);

/* GETs a log and waits for it. ERR_ENV unless the status is 200, and ERR_INTERRUPTED if a signal
 * has ended the wait. A log longer than max_bytes is cut and sets ret_cut. */
int service_read_log(struct service *service, const char *path, size_t max_bytes,
		     struct str *ret_body, bool *ret_cut, struct err *err);
/* GETs a path and parses the answer as JSON, which the caller owns. ERR_ENV unless its status is
 * 200. ret_status (may be NULL) gets the HTTP status, or 0 if there was no answer. */
int service_get(struct service *service, const char *path, json_t **ret_json, long *ret_status,
		struct err *err);
/* The same for a POST, which may also be answered with 201. */
int service_post(struct service *service, const char *path, const char *body, json_t **ret_json,
		 struct err *err);

/* Adds one line: the service's error message, or why there was no answer. */
void service_explain(const struct service *service, const struct http_answer *answer,
		     struct str *ret_text);
int service_fail_stranger(const struct service *service,
			  struct err *err); /* it is something else */

/* Reads "2026-01-01T00:00:00.123456789Z" to the second; Podman writes "+01:00" for Z. Returns 0 for
 * the year 1, which means never, and if there is no such text. */
int64_t service_utc_us(const json_t *json, const char *key);

#endif
