/* http: HTTP requests on the event loop (libcurl's multi interface, curl_multi_socket_action).
 *
 * A call is one endpoint with one kept-alive connection and at most one request in flight. Make it
 * once with http_call_new and send it many times with http_send. Redirects are not followed,
 * proxies are not used. After a timeout, a request may wait for its turn: see tls_queue.h. */
#ifndef REJOIN_LIB_NET_HTTP_H
#define REJOIN_LIB_NET_HTTP_H

#include "lib/err.h"
#include "lib/net/loop.h"
#include <stddef.h>
#include <stdint.h>

struct http; /* all calls of one loop */
int http_open(struct loop *loop, struct http **ret_http, struct err *err);

/* The command line options with which the user has set parts of the access, for messages. Each is a
 * string literal such as "--ca", or NULL. */
struct http_options {
	const char *ca, *server_name, *credentials;
};

/* How to reach the servers. http_set_access copies the texts. */
struct http_access {
	const char *ca_file;   /* PEM; NULL: the system's */
	const char *cert_file; /* PEM, a client certificate; NULL: none */
	const char *key_file;  /* PEM, its private key; NULL: cert_file has it */
	const char *pin;       /* of the server's public key, "sha256//BASE64"; NULL: any */
	/* The name that every server's certificate must have; NULL: the host of its URL. Requests
	 * still go where the URL says. */
	const char *server_name;
	bool keeps_certificate;	   /* for http_answer, which makes each new connection slower */
	bool insecure;		   /* neither certificate nor host name is checked */
	const char *authorization; /* value of that header: a secret, wiped when http is closed */
	const char *unix_socket;   /* all calls use it; NULL: TCP */
	/* Trust only the file of CAs, not also the system's folder of them. Only then does libcurl
	 * keep what it has read. The system's file otherwise blocks the loop at each new
	 * connection. */
	bool ignores_ca_folder;
	struct http_options options;
};
/* Applies to calls made from now on. */
void http_set_access(struct http *http, const struct http_access *access);
/* Changes only server_name, which may be NULL. Applies to calls made from now on. */
void http_set_server_name(struct http *http, const char *name);
/* Limits the time to connect, which includes the name lookup and the TLS handshake. It counts
 * towards a call's own timeout. Applies to calls made from now on. */
void http_set_connect_timeout(struct http *http, int64_t timeout_us);
/* Which access was set, to explain a failure. NULL: none. */
const char *http_own_ca(const struct http *http);   /* ca_file; not the system's */
const char *http_own_cert(const struct http *http); /* cert_file */
const char *http_server_name(const struct http *http);
struct http_options http_options_of(const struct http *http);
const char *http_auth_scheme(const struct http *http); /* "Basic", "ApiKey" or "Bearer" */
/* Connects to address whenever a URL has this host, as if /etc/hosts said so. address is an IP
 * address or another name. Certificates must still name the host. Applies to calls made from now
 * on. */
void http_add_address(struct http *http, const char *host, const char *address);
/* The host is at another address from the next request on, also for calls that exist, and for every
 * http that was opened like this one or from which this one was. */
void http_move(struct http *http, const char *host, const char *address);
/* Opens another http on the same loop, with the same access and addresses. */
int http_open_like(const struct http *http, struct http **ret_http, struct err *err);
/* The same, but for it alone, the host is at this address. */
int http_open_at(const struct http *http, const char *host, const char *address,
		 struct http **ret_http, struct err *err);
void http_close(struct http *http); /* free its calls first */

enum http_result {
	HTTP_ANSWERED,	/* a whole answer with any status */
	HTTP_NET_ERROR, /* refused, reset, cut short, not HTTP */
	HTTP_TIMEOUT,
};

struct http_answer {
	enum http_result result;
	long status; /* 0 unless answered */
	/* From status 300 on, else "": a line "name: value" for each header, the name in lower
	 * case. Valid as long as body. */
	const char *headers;
	int64_t retry_after_s; /* from Retry-After, at most 6 hours; 0: none */
	const char *body;      /* NUL-terminated; valid until the call sends again or is freed */
	size_t n;	       /* its bytes */
	int64_t sent_us;       /* just before the request was handed to the network */
	int64_t done_us;       /* when the whole answer, or its failure, was known */
	/* How many connections the request used besides the call's own kept-alive one, usually 0.
	 * If that one is lost, libcurl silently sends the request again on another; sent_us is
	 * still that of the first attempt. */
	int n_connects;
	enum failure_cause cause; /* NET_ERROR, TIMEOUT: the reason, if it is known */
	const char *why;	  /* NET_ERROR, TIMEOUT: the reason in words */
	/* PEM, if keeps_certificate is set and the request has made a TLS connection; else NULL.
	 * Valid as long as body. */
	const char *certificate;
	bool too_long; /* NET_ERROR: more than max_bytes; body holds the beginning */
};

/* True if a request that failed with this status may work a moment later. 0 stands for no answer.
 */
static inline bool http_may_pass(long status)
{
	return status == 0 || status == 408 || status == 429 || (status >= 500 && status != 501);
}

struct http_call;
typedef void http_fn(void *arg, const struct http_answer *answer);

/* Makes a call that sends GET url. Answers longer than max_bytes count as HTTP_NET_ERROR. fn may be
 * NULL: then wait until http_busy is false, and read http_answer_of. */
struct http_call *http_call_new(struct http *http, const char *url, int64_t timeout_us,
				size_t max_bytes, http_fn *fn, void *arg);
void http_call_set_url(struct http_call *call, const char *url); /* from the next request on */
void http_call_set_timeout(struct http_call *call, int64_t timeout_us); /* the same */
/* Leaves out the header Authorization from the next request on. The call must be idle. */
void http_call_omit_credentials(struct http_call *call);
/* Sets the method and the JSON body (NULL: none) from the next request on. Both are copied. NULL,
 * NULL makes it a GET again. */
void http_call_set_request(struct http_call *call, const char *method, const char *body);
/* Starts a request; fn is called from the loop, never from inside http_send. The call must be idle.
 */
void http_send(struct http_call *call);
bool http_busy(const struct http_call *call);
const struct http_answer *http_answer_of(const struct http_call *call); /* the last one */
void http_call_free(struct http_call *call); /* ends a request in flight; NULL is fine */

const char *http_library_version(void); /* libcurl's */

#endif
