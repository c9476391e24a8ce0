/* Runs libcurl's multi interface on the loop, and keeps the settings for reaching the servers. */
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/auth.h"
#include "lib/net/http_impl.h"
#include "lib/str.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

/* A socket that libcurl wants watched: a connection in use, or that of a name's lookup. */
struct http_socket {
	struct http *http;
	struct loop_source *source;
	curl_socket_t fd;
};

static void drop_socket(struct http_socket *socket)
{
	if (!socket)
		return;
	loop_unwatch(socket->http->loop, socket->source);
	socket->http->sockets.v[socket->fd] = NULL;
	free(socket);
}

/* Returns NULL for a handle of libcurl's own. */
static struct http_call *call_of(CURL *easy)
{
	char *call = nullptr;

	curl_easy_getinfo(easy, CURLINFO_PRIVATE, &call);
	return (struct http_call *)call;
}

static void reap(void *arg)
{
	struct http *http = arg;
	CURLMsg *msg;
	int left;
	while ((msg = curl_multi_info_read(http->multi, &left)))
		if (msg->msg == CURLMSG_DONE)
			http_call_end(call_of(msg->easy_handle), msg->data.result);
}

static void on_timer(void *arg)
{
	struct http *http = arg;
	int running;
	curl_multi_socket_action(http->multi, CURL_SOCKET_TIMEOUT, 0, &running);
	reap(http);
}

static void on_socket(void *arg, uint32_t events)
{
	struct http_socket *socket = arg;
	struct http *http = socket->http;
	int mask = 0, running;

	if (events & (EPOLLIN | EPOLLHUP | EPOLLRDHUP))
		mask |= CURL_CSELECT_IN;
	if (events & EPOLLOUT)
		mask |= CURL_CSELECT_OUT;
	if (events & EPOLLERR)
		mask |= CURL_CSELECT_ERR;
	curl_multi_socket_action(http->multi, socket->fd, mask, &running); /* may free socket */
	reap(http);
}

static int watch_socket(struct http *http, curl_socket_t fd, int what)
{
	uint32_t events =
		(what & CURL_POLL_IN ? EPOLLIN : 0) | (what & CURL_POLL_OUT ? EPOLLOUT : 0);
	struct http_socket *socket = mem_alloc(sizeof *socket);
	struct err err = ERR_INIT;

	*socket = (struct http_socket){.http = http, .fd = fd};
	if (loop_watch(http->loop, fd, events, on_socket, socket, &socket->source, &err))
		free(socket);
	else
		http->sockets.v[fd] = socket;
	return err.code;
}

/* After CURL_POLL_REMOVE, libcurl may close the socket without notice. This never returns an error,
 * because libcurl would then stop its timer, and no other request would end. */
static int socket_wanted(CURL *easy, curl_socket_t fd, int what, void *arg, void *known)
{
	struct http *http = arg;

	while (http->sockets.n <= (size_t)fd)
		vec_push(&http->sockets, NULL);
	drop_socket(http->sockets.v[fd]);
	if (what != CURL_POLL_REMOVE && watch_socket(http, fd, what) && call_of(easy))
		http_call_abort(call_of(easy), "the event loop cannot watch the connection");
	return 0;
}

static int timer_wanted(CURLM *multi, long timeout_ms, void *arg)
{
	struct http *http = arg;
	if (timeout_ms < 0)
		loop_timer_stop(http->loop, &http->timer);
	else
		loop_timer_set(http->loop, &http->timer, clock_us() + timeout_ms * US_PER_MS);
	return 0;
}

static void drop_moves(struct http *http)
{
	if (--http->moves->n_users)
		return;
	curl_slist_free_all(http->moves->list);
	free(http->moves);
}

int http_open(struct loop *loop, struct http **ret_http, struct err *err)
{
	struct http *http;

	if (curl_global_init(CURL_GLOBAL_DEFAULT))
		return err_set(err, ERR_ENV, "libcurl cannot be initialised");
#if LIBCURL_VERSION_NUM < 0x075700 /* 7.87 */
	/* OpenSSL writes to the socket itself here, so a closed connection raises SIGPIPE. */
	sigaction(SIGPIPE, &(struct sigaction){.sa_handler = SIG_IGN}, NULL);
#endif
	http = mem_alloc(sizeof *http);
	http->moves = mem_alloc(sizeof *http->moves);
	http->moves->n_users = 1;
	http->loop = loop;
	http->multi = curl_multi_init();
	if (!http->multi) {
		drop_moves(http);
		free(http);
		return err_set(err, ERR_ENV, "libcurl cannot be initialised");
	}
	http->timer = (struct loop_timer){.fn = on_timer, .arg = http};
	http->reap = (struct loop_timer){.fn = reap, .arg = http};
	curl_multi_setopt(http->multi, CURLMOPT_SOCKETFUNCTION, socket_wanted);
	curl_multi_setopt(http->multi, CURLMOPT_SOCKETDATA, http);
	curl_multi_setopt(http->multi, CURLMOPT_TIMERFUNCTION, timer_wanted);
	curl_multi_setopt(http->multi, CURLMOPT_TIMERDATA, http);
	curl_multi_setopt(http->multi, CURLMOPT_MAXCONNECTS, 512L);
#if LIBCURL_VERSION_NUM >= 0x081400
	/* By default, 20 slow lookups would hold up all others. */
	curl_multi_setopt(http->multi, CURLMOPT_RESOLVE_THREADS_MAX, 512L);
#endif
	*ret_http = http;
	return 0;
}

static void drop_access(struct http_access *access)
{
	free((char *)access->ca_file);
	free((char *)access->cert_file);
	free((char *)access->key_file);
	free((char *)access->pin);
	free((char *)access->server_name);
	free((char *)access->unix_socket);
	auth_wipe((char *)access->authorization);
}

/* libcurl only knows where the system that it was built for keeps its certificates, and the program
 * may run on another. Returns NULL if libcurl is right, or if there are none. */
static const char *system_ca_file(void)
{
	static const char *const files[] = {
		"/etc/ssl/certs/ca-certificates.crt",		     /* Debian, Arch, Alpine */
		"/etc/pki/tls/certs/ca-bundle.crt",		     /* Red Hat, Amazon */
		"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora */
		"/etc/ssl/ca-bundle.pem",			     /* SUSE */
	};
	const char *usual = curl_version_info(CURLVERSION_NOW)->cainfo;

	if (!usual || access(usual, R_OK) == 0)
		return NULL;
	for (size_t i = 0; i < sizeof files / sizeof *files; i++)
		if (access(files[i], R_OK) == 0)
			return files[i];
	return NULL;
}

void http_set_access(struct http *http, const struct http_access *access)
{
	const char *ca_file = access->ca_file ? access->ca_file : system_ca_file();

	drop_access(&http->access);
	http->has_own_ca = access->ca_file;
	http->access = (struct http_access){.ca_file = mem_strdup(ca_file),
					    .cert_file = mem_strdup(access->cert_file),
					    .key_file = mem_strdup(access->key_file),
					    .pin = mem_strdup(access->pin),
					    .unix_socket = mem_strdup(access->unix_socket),
					    .server_name = mem_strdup(access->server_name),
					    .keeps_certificate = access->keeps_certificate,
					    .insecure = access->insecure,
					    .options = access->options,
					    .ignores_ca_folder = access->ignores_ca_folder,
					    .authorization = mem_strdup(access->authorization)};
}

void http_set_server_name(struct http *http, const char *name)
{
	free((char *)http->access.server_name);
	http->access.server_name = mem_strdup(name);
}

void http_set_connect_timeout(struct http *http, int64_t timeout_us)
{
	http->connect_timeout_us = timeout_us;
}

const char *http_server_name(const struct http *http)
{
	return http->access.server_name;
}

struct http_options http_options_of(const struct http *http)
{
	return http->access.options;
}

const char *http_own_ca(const struct http *http)
{
	return http->has_own_ca ? http->access.ca_file : NULL;
}

const char *http_own_cert(const struct http *http)
{
	return http->access.cert_file;
}

const char *http_auth_scheme(const struct http *http)
{
	static const char *const schemes[] = {"Basic", "ApiKey", "Bearer"};

	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (http->access.authorization &&
		    str_starts(http->access.authorization, schemes[i]))
			return schemes[i];
	return NULL;
}

/* Returns an entry for CURLOPT_CONNECT_TO. Both ports are empty: any port, and the same one there.
 */
static char *connect_to(const char *host, const char *address)
{
	bool host_is_ipv6 = strchr(host, ':'), is_ipv6 = strchr(address, ':') && address[0] != '[';

	return mem_printf("%s%s%s::%s%s%s:", host_is_ipv6 ? "[" : "", host, host_is_ipv6 ? "]" : "",
			  is_ipv6 ? "[" : "", address, is_ipv6 ? "]" : "");
}

void http_add_address(struct http *http, const char *host, const char *address)
{
	mem_auto char *entry = connect_to(host, address);

	http->addresses = curl_slist_append(http->addresses, entry);
}

void http_move(struct http *http, const char *host, const char *address)
{
	mem_auto char *entry = connect_to(host, address);
	struct curl_slist *first = curl_slist_append(NULL, entry);

	first->next = http->moves->list;
	http->moves->list = first;
	http->moves->n++;
}

static int open_with_same_access(const struct http *http, struct http **ret_http, struct err *err)
{
	if (http_open(http->loop, ret_http, err))
		return err->code;
	http_set_access(*ret_http, &http->access);
	(*ret_http)->has_own_ca = http->has_own_ca;
	return 0;
}

int http_open_at(const struct http *http, const char *host, const char *address,
		 struct http **ret_http, struct err *err)
{
	if (open_with_same_access(http, ret_http, err))
		return err->code;
	http_add_address(*ret_http, host, address);
	return 0;
}

int http_open_like(const struct http *http, struct http **ret_http, struct err *err)
{
	if (open_with_same_access(http, ret_http, err))
		return err->code;
	drop_moves(*ret_http);
	(*ret_http)->moves = http->moves;
	http->moves->n_users++;
	for (const struct curl_slist *entry = http->addresses; entry; entry = entry->next)
		(*ret_http)->addresses = curl_slist_append((*ret_http)->addresses, entry->data);
	return 0;
}

void http_close(struct http *http)
{
	if (!http)
		return;
	curl_multi_cleanup(http->multi);
	drop_access(&http->access);
	curl_slist_free_all(http->addresses);
	drop_moves(http);
	loop_timer_stop(http->loop, &http->timer);
	loop_timer_stop(http->loop, &http->reap);
	for (size_t i = 0; i < http->sockets.n; i++)
		drop_socket(http->sockets.v[i]);
	vec_done(&http->sockets);
	free(http);
	curl_global_cleanup();
}

const char *http_library_version(void)
{
	return curl_version_info(CURLVERSION_NOW)->version;
}
