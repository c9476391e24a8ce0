#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/net/auth.h"
#include "lib/net/http_impl.h"
#include "lib/net/tls_queue.h"
#include "lib/str.h"
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { MAX_RETRY_AFTER_S = 6 * 60 * 60, MAX_HEADERS_BYTES = 300 * 1024 };

struct http_call {
	struct http *http;
	CURL *easy;
	struct curl_slist *headers;
	struct curl_slist *connect_to;
	int n_moves;	   /* of http->moves that connect_to has */
	CURLU *base;	   /* scheme, host and port */
	char *host;	   /* of the URL, if base has the server name in its place; else NULL */
	char *certificate; /* of the last answer */
	char *target;	   /* path and query, sent as they are */
	char *method;	   /* NULL: GET */
	char *sent;	   /* the body of the request; NULL: none */
	long port;	   /* local port of the connection used last */
	int64_t timeout_us;
	struct str body; /* of the answer */
	struct str answer_headers;
	size_t max_bytes;
	bool too_long;
	bool busy;
	int64_t sent_us;
	struct tls_client tls;
	struct loop_timer wait;	 /* while the request waits in the TLS queue */
	struct loop_timer abort; /* see http_call_abort */
	char why[CURL_ERROR_SIZE];
	struct http_answer answer; /* the last one */
	http_fn *fn;
	void *arg;
};

static size_t on_body(char *data, size_t size, size_t n, void *arg)
{
	struct http_call *call = arg;
	if (call->body.n + size * n > call->max_bytes) {
		call->too_long = true;
		return 0;
	}
	str_add_n(&call->body, data, size * n);
	return size * n;
}

/* libcurl passes one line at a time, with its line ending and without a NUL. */
static size_t on_header(char *line, size_t size, size_t n, void *arg)
{
	struct http_call *call = arg;
	struct str *text = &call->answer_headers;
	const char *colon = memchr(line, ':', n), *end = line + n, *value;
	long status = 0;

	/* Polls have no use for headers, and must stay cheap. */
	curl_easy_getinfo(call->easy, CURLINFO_RESPONSE_CODE, &status);
	if (status < 300 || !colon || text->n > MAX_HEADERS_BYTES)
		return n;
	for (const char *c = line; c < colon; c++)
		str_addf(text, "%c", tolower((unsigned char)*c));
	value = colon + 1;
	while (value < end && isspace((unsigned char)*value))
		value++;
	while (value < end && isspace((unsigned char)end[-1]))
		end--;
	str_addf(text, ": %.*s\n", (int)(end - value), value);
	return n;
}

static CURLcode on_handshake(CURL *easy, void *context, void *arg)
{
	tls_queue_begin_handshake(arg);
	return CURLE_OK;
}

static int on_connected(void *arg, char *peer_ip, char *own_ip, int peer_port, int own_port)
{
	tls_queue_note_reaction(arg);
	return CURL_PREREQFUNC_OK;
}

/* Of several entries for a host, libcurl takes the first. */
static void add_addresses(struct http_call *call, const struct curl_slist *entries)
{
	for (; entries; entries = entries->next)
		call->connect_to = curl_slist_append(call->connect_to, entries->data);
}

/* libcurl checks a certificate against the host of base. So that is the server name, and this
 * entry leads it to wherever the URL's own host is. */
static void lead_server_name_to_host(struct http_call *call)
{
	mem_auto char *own = mem_printf("%s::", call->host), *entry = NULL;
	const struct curl_slist *known = call->connect_to;

	while (known && strncasecmp(known->data, own, strlen(own)) != 0)
		known = known->next;
	/* An empty host matches every URL. */
	entry = known ? mem_printf("::%s", known->data + strlen(own))
		      : mem_printf("::%s:", call->host);
	curl_slist_free_all(call->connect_to);
	call->connect_to = curl_slist_append(NULL, entry);
}

static void collect_response(struct http_call *call)
{
	curl_easy_setopt(call->easy, CURLOPT_WRITEFUNCTION, on_body);
	curl_easy_setopt(call->easy, CURLOPT_WRITEDATA, call);
	curl_easy_setopt(call->easy, CURLOPT_HEADERFUNCTION, on_header);
	curl_easy_setopt(call->easy, CURLOPT_HEADERDATA, call);
	curl_easy_setopt(call->easy, CURLOPT_ERRORBUFFER, call->why);
}

static void prepare(struct http_call *call)
{
	const struct http_access *access = &call->http->access;

	curl_slist_free_all(call->connect_to);
	call->connect_to = NULL;
	call->n_moves = call->http->moves->n;
	add_addresses(call, call->http->moves->list);
	add_addresses(call, call->http->addresses);
	if (call->host)
		lead_server_name_to_host(call);

	curl_easy_setopt(call->easy, CURLOPT_SSL_VERIFYPEER, access->insecure ? 0L : 1L);
	curl_easy_setopt(call->easy, CURLOPT_SSL_VERIFYHOST, access->insecure ? 0L : 2L);
	if (access->ca_file)
		curl_easy_setopt(call->easy, CURLOPT_CAINFO, access->ca_file);
	/* Where libcurl knows no file of CAs, the folder is all there is. */
	if (access->ignores_ca_folder &&
	    (access->ca_file || curl_version_info(CURLVERSION_NOW)->cainfo))
		curl_easy_setopt(call->easy, CURLOPT_CAPATH, NULL);
	if (access->cert_file)
		curl_easy_setopt(call->easy, CURLOPT_SSLCERT, access->cert_file);
	if (access->key_file)
		curl_easy_setopt(call->easy, CURLOPT_SSLKEY, access->key_file);
	if (access->pin)
		curl_easy_setopt(call->easy, CURLOPT_PINNEDPUBLICKEY, access->pin);
	if (access->keeps_certificate)
		curl_easy_setopt(call->easy, CURLOPT_CERTINFO, 1L);
	curl_easy_setopt(call->easy, CURLOPT_CONNECT_TO, call->connect_to);
	if (access->unix_socket)
		curl_easy_setopt(call->easy, CURLOPT_UNIX_SOCKET_PATH, access->unix_socket);
	curl_easy_setopt(call->easy, CURLOPT_CURLU, call->base);
	curl_easy_setopt(call->easy, CURLOPT_REQUEST_TARGET, call->target);
	curl_easy_setopt(call->easy, CURLOPT_PRIVATE, call);
	collect_response(call);
	curl_easy_setopt(call->easy, CURLOPT_SSL_CTX_FUNCTION, on_handshake);
	curl_easy_setopt(call->easy, CURLOPT_SSL_CTX_DATA, &call->tls);
	curl_easy_setopt(call->easy, CURLOPT_PREREQFUNCTION, on_connected);
	curl_easy_setopt(call->easy, CURLOPT_PREREQDATA, &call->tls);
	curl_easy_setopt(call->easy, CURLOPT_CONNECTTIMEOUT_MS,
			 (long)(call->http->connect_timeout_us / US_PER_MS));
	curl_easy_setopt(call->easy, CURLOPT_NOSIGNAL, 1L);
	/* A pod that is back has a new address. Names are only looked up for new connections. */
	curl_easy_setopt(call->easy, CURLOPT_DNS_CACHE_TIMEOUT, 0L);
#if LIBCURL_VERSION_NUM >= 0x075700 /* 7.87 */
	/* After a time-out, leave the resolver's thread alone instead of waiting for it. */
	curl_easy_setopt(call->easy, CURLOPT_QUICK_EXIT, 1L);
#endif
	curl_easy_setopt(call->easy, CURLOPT_PROXY, "");
	curl_easy_setopt(call->easy, CURLOPT_NOPROXY, "*"); /* ignores $no_proxy */
#if LIBCURL_VERSION_NUM >= 0x075500			    /* 7.85 */
	curl_easy_setopt(call->easy, CURLOPT_PROTOCOLS_STR, "http,https");
#else
	curl_easy_setopt(call->easy, CURLOPT_PROTOCOLS, (long)(CURLPROTO_HTTP | CURLPROTO_HTTPS));
#endif
	curl_easy_setopt(call->easy, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
	curl_easy_setopt(call->easy, CURLOPT_HTTPHEADER, call->headers);
	if (call->sent)
		curl_easy_setopt(call->easy, CURLOPT_POSTFIELDS, call->sent);
	else
		curl_easy_setopt(call->easy, CURLOPT_HTTPGET, 1L);
	curl_easy_setopt(call->easy, CURLOPT_CUSTOMREQUEST, call->method);
	curl_easy_setopt(call->easy, CURLOPT_USERAGENT, "rejoin/" REJOIN_VERSION);
}

/* If a call's connection is lost, libcurl may give it an idle one of another call. It does not
 * count that as a new connection, but the local port differs. */
static int count_connects(struct http_call *call)
{
	long n_connects = 0, port = 0;
	curl_easy_getinfo(call->easy, CURLINFO_NUM_CONNECTS, &n_connects);
	curl_easy_getinfo(call->easy, CURLINFO_LOCAL_PORT, &port);
	if (n_connects == 0 && port > 0 && port != call->port)
		n_connects = 1;
	if (port > 0)
		call->port = port;
	return (int)n_connects;
}

static int64_t retry_after_s(const struct http_call *call)
{
	curl_off_t seconds = 0;

	curl_easy_getinfo(call->easy, CURLINFO_RETRY_AFTER, &seconds);
	if (seconds < 0) /* a date that has passed */
		return 0;
	return seconds < MAX_RETRY_AFTER_S ? seconds : MAX_RETRY_AFTER_S;
}

static const char *keep_certificate(struct http_call *call)
{
	struct curl_certinfo *chain = NULL;

	free(call->certificate);
	call->certificate = NULL;
	if (curl_easy_getinfo(call->easy, CURLINFO_CERTINFO, &chain) || chain->num_of_certs < 1)
		return NULL;
	for (const struct curl_slist *field = chain->certinfo[0]; field; field = field->next)
		if (!call->certificate && str_starts(field->data, "Cert:"))
			call->certificate = mem_strdup(field->data + strlen("Cert:"));
	return call->certificate;
}

static void deliver(struct http_call *call, const struct http_answer *answer)
{
	if (answer->result == HTTP_TIMEOUT)
		tls_queue_note_timeout(&call->tls);
	else
		tls_queue_note_reaction(&call->tls);
	call->busy = false;
	call->answer = *answer;
	if (call->fn)
		call->fn(call->arg, answer); /* may free the call */
}

/* For a Unix socket, libcurl's message names "localhost port 80", and gives no reason. */
static const char *failure_text(struct http_call *call, CURLcode code)
{
	long os_errno = 0;

	if (code == CURLE_COULDNT_CONNECT && call->http->access.unix_socket)
		curl_easy_getinfo(call->easy, CURLINFO_OS_ERRNO, &os_errno);
	if (os_errno)
		return strerror((int)os_errno);
	return call->why[0] ? call->why : curl_easy_strerror(code);
}

void http_call_end(struct http_call *call, CURLcode code)
{
	struct http_answer answer = {
		.done_us = clock_us(), .sent_us = call->sent_us, .headers = ""};

	loop_timer_stop(call->http->loop, &call->abort);
	answer.n_connects = count_connects(call);
	if (call->http->access.keeps_certificate)
		answer.certificate = keep_certificate(call);
	curl_multi_remove_handle(call->http->multi, call->easy);
	call->http->n_added--;
	answer.why = failure_text(call, code);
	answer.cause = http_failure_of(call->easy, code, call->why);
	if (code == CURLE_OPERATION_TIMEDOUT) {
		answer.result = HTTP_TIMEOUT;
	} else if (code != CURLE_OK) {
		answer.result = HTTP_NET_ERROR;
		answer.too_long = call->too_long;
		if (call->too_long)
			answer.why = "the response is too long";
	} else {
		answer.result = HTTP_ANSWERED;
		answer.why = NULL;
		curl_easy_getinfo(call->easy, CURLINFO_RESPONSE_CODE, &answer.status);
		answer.retry_after_s = retry_after_s(call);
		if (call->answer_headers.n)
			answer.headers = call->answer_headers.s;
	}
	/* If a kept-alive connection is lost, libcurl sends the request again. It counts this over
	 * the life of a handle and fails the sixth time, so reset the handle. */
	if (answer.n_connects) {
		curl_easy_reset(call->easy);
		prepare(call);
	}
	answer.body = call->body.s ? call->body.s : "";
	answer.n = call->body.n;
	deliver(call, &answer);
}

static void on_abort(void *arg)
{
	http_call_end(arg, CURLE_ABORTED_BY_CALLBACK);
}

void http_call_abort(struct http_call *call, const char *why)
{
	str_format(call->why, sizeof call->why, "%s", why);
	loop_timer_set(call->http->loop, &call->abort, clock_us());
}

/* Hands the request to libcurl, unless it has to wait. left_us 0: it has no time limit. */
static void start_or_wait(struct http_call *call, int64_t left_us)
{
	struct http *http = call->http;
	int running;

	if (left_us && !tls_queue_try_start(&call->tls)) {
		loop_timer_set(http->loop, &call->wait, clock_us() + left_us);
		return;
	}
	if (call->n_moves != http->moves->n)
		prepare(call);
	curl_easy_setopt(call->easy, CURLOPT_TIMEOUT_MS, (long)(left_us / US_PER_MS));
	CURLMcode refusal = curl_multi_add_handle(http->multi, call->easy);

	if (refusal)
		http_call_abort(call, curl_multi_strerror(refusal));
	http->n_added++;
	/* Send it now, not in the next round of the loop, so that sent_us is exact. */
	curl_multi_socket_action(http->multi, CURL_SOCKET_TIMEOUT, 0, &running);
	if (running < http->n_added)
		loop_timer_set(http->loop, &http->reap, call->sent_us);
}

static void on_wait_over(void *arg)
{
	struct http_call *call = arg;
	const struct http_answer timeout = {.result = HTTP_TIMEOUT,
					    .cause = FAILURE_TIMEOUT,
					    .why = "the TLS handshake timed out",
					    .headers = "",
					    .body = "",
					    .sent_us = call->sent_us,
					    .done_us = clock_us()};
	int64_t left_us = call->sent_us + call->timeout_us - timeout.done_us;

	if (left_us >= US_PER_MS)
		start_or_wait(call, left_us);
	else
		deliver(call, &timeout);
}

/* Puts the server name into base, and keeps the host that was there. */
static void apply_server_name(struct http_call *call)
{
	const char *name = call->http->access.server_name;
	char *scheme = NULL, *host = NULL;

	free(call->host);
	call->host = NULL;
	if (!name)
		return;
	curl_url_get(call->base, CURLUPART_SCHEME, &scheme, 0);
	curl_url_get(call->base, CURLUPART_HOST, &host, 0);
	if (str_same(scheme, "https") && curl_url_set(call->base, CURLUPART_HOST, name, 0) == 0)
		call->host = mem_strdup(host);
	curl_free(scheme);
	curl_free(host);
}

/* libcurl parses the URL again for each request. With a long path that takes longer than sending
 * it, so libcurl gets only the base as a URL, and the path as CURLOPT_REQUEST_TARGET. */
void http_call_set_url(struct http_call *call, const char *url)
{
	const char *path = address_path(url);
	mem_auto char *base = mem_printf("%.*s/", (int)(path - url), url);

	free(call->target);
	call->target = mem_printf("%s%s", *path == '/' ? "" : "/", path);
	if (!str_same(base, call->tls.server)) {
		tls_queue_leave(&call->tls);
		free(call->tls.server);
		call->tls.server = mem_strdup(base);
	}
	/* A bad URL fails the request later, with libcurl's message. */
	if (curl_url_set(call->base, CURLUPART_URL, base, 0) == 0)
		apply_server_name(call);
	prepare(call);
}

static void free_headers(struct http_call *call)
{
	for (struct curl_slist *h = call->headers; h; h = h->next)
		explicit_bzero(h->data, strlen(h->data));
	curl_slist_free_all(call->headers);
}

static void set_plain_headers(struct http_call *call)
{
	call->headers = curl_slist_append(NULL, "Accept: application/json");
	call->headers = curl_slist_append(call->headers, "Content-Type: application/json");
}

struct http_call *http_call_new(struct http *http, const char *url, int64_t timeout_us,
				size_t max_bytes, http_fn *fn, void *arg)
{
	struct http_call *call = mem_alloc(sizeof *call);
	*call = (struct http_call){.http = http,
				   .timeout_us = timeout_us,
				   .max_bytes = max_bytes,
				   .fn = fn,
				   .arg = arg};
	call->wait = (struct loop_timer){.fn = on_wait_over, .arg = call};
	call->abort = (struct loop_timer){.fn = on_abort, .arg = call};
	call->tls = (struct tls_client){.loop = http->loop, .wake = &call->wait};
	call->easy = curl_easy_init();
	if (!call->easy)
		abort(); /* it only fails if memory ran out */
	set_plain_headers(call);
	if (http->access.authorization) {
		char *header = mem_printf("Authorization: %s", http->access.authorization);

		call->headers = curl_slist_append(call->headers, header);
		auth_wipe(header);
	}
	call->base = curl_url();
	if (!call->base)
		abort();
	http_call_set_url(call, url);
	return call;
}

void http_call_set_timeout(struct http_call *call, int64_t timeout_us)
{
	call->timeout_us = timeout_us;
}

void http_call_omit_credentials(struct http_call *call)
{
	free_headers(call);
	set_plain_headers(call);
	prepare(call);
}

void http_call_set_request(struct http_call *call, const char *method, const char *body)
{
	char *old_method = call->method, *old_body = call->sent;
	call->method = mem_strdup(method);
	call->sent = mem_strdup(body);
	prepare(call);
	free(old_method);
	free(old_body);
}

void http_send(struct http_call *call)
{
	str_clear(&call->body);
	str_clear(&call->answer_headers);
	call->too_long = false;
	call->why[0] = '\0';
	call->busy = true;
	call->sent_us = clock_us();
	start_or_wait(call, call->timeout_us);
}

bool http_busy(const struct http_call *call)
{
	return call->busy;
}

const struct http_answer *http_answer_of(const struct http_call *call)
{
	return &call->answer;
}

void http_call_free(struct http_call *call)
{
	if (!call)
		return;
	if (call->busy && call->tls.state != TLS_WAITING) {
		curl_multi_remove_handle(call->http->multi, call->easy);
		call->http->n_added--;
	}
	loop_timer_stop(call->tls.loop, &call->wait);
	loop_timer_stop(call->tls.loop, &call->abort);
	tls_queue_leave(&call->tls);
	free(call->tls.server);
	curl_easy_cleanup(call->easy);
	free_headers(call);
	curl_slist_free_all(call->connect_to);
	str_done(&call->body);
	str_done(&call->answer_headers);
	curl_url_cleanup(call->base);
	free(call->host);
	free(call->certificate);
	free(call->target);
	free(call->method);
	free(call->sent);
	free(call);
}
