/* http_impl: what http.c (the loop, the sockets, the access) and http_call.c (the calls) share.
 * Only the files of http include it. */
#ifndef REJOIN_LIB_NET_HTTP_IMPL_H
#define REJOIN_LIB_NET_HTTP_IMPL_H

#include "lib/net/http.h"
#include "lib/vec.h"
#include <curl/curl.h>

/* Hosts that have moved, which all http that were opened like each other share. */
struct http_moves {
	int n_users;
	int n;
	struct curl_slist *list; /* for CURLOPT_CONNECT_TO, the last one first */
};

struct http {
	struct loop *loop;
	CURLM *multi;
	struct loop_timer timer;      /* curl's own timer */
	struct loop_timer reap;	      /* finds requests that ended inside http_send */
	int n_added;		      /* handles in the multi */
	struct http_access access;    /* its texts are copies */
	bool has_own_ca;	      /* access.ca_file is not the system's */
	int64_t connect_timeout_us;   /* 0: libcurl's default */
	struct curl_slist *addresses; /* for CURLOPT_CONNECT_TO */
	struct http_moves *moves;
	VEC(struct http_socket *) sockets; /* by descriptor; NULL: not watched */
};

/* http_call.c: ends a request. Calls fn, which may free the call. */
void http_call_end(struct http_call *call, CURLcode code);
/* http_call.c: makes a request fail from the loop, if libcurl cannot carry it out. libcurl's
 * callbacks may call this. */
void http_call_abort(struct http_call *call, const char *why);
/* http_failure.c: returns why a request has ended with this code and message of libcurl. */
enum failure_cause http_failure_of(CURL *easy, CURLcode code, const char *message);

#endif
