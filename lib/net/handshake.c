#include "lib/net/handshake.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <errno.h>
#include <netdb.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

struct handshake {
	struct loop *loop;
	struct loop_source *source; /* NULL once it is over */
	int fd;
	SSL_CTX *context;
	SSL *ssl;
	struct handshake_result result;
};

static void finish(struct handshake *handshake, const char *why)
{
	if (!handshake->result.expires_utc_us)
		str_format(handshake->result.why, sizeof handshake->result.why, "%s", why);
	loop_unwatch(handshake->loop, handshake->source);
	handshake->source = NULL;
}

static void keep_expiry(struct handshake_result *result, const X509 *cert)
{
	struct tm tm = {0};
	int64_t expires_us;

	if (!ASN1_TIME_to_tm(X509_get0_notAfter(cert), &tm))
		return;
	expires_us = timegm(&tm) * US_PER_S;
	if (!result->expires_utc_us || expires_us < result->expires_utc_us)
		result->expires_utc_us = expires_us;
}

/* libssl calls this to verify the chain. Rejecting it ends the handshake. */
static int on_chain(X509_STORE_CTX *store, void *arg)
{
	STACK_OF(X509) *chain = X509_STORE_CTX_get0_untrusted(store);

	keep_expiry(arg, X509_STORE_CTX_get0_cert(store));
	for (int i = 0; i < sk_X509_num(chain); i++) {
		X509 *cert = sk_X509_value(chain, i);

		if (!(X509_get_extension_flags(cert) & EXFLAG_SI))
			keep_expiry(arg, cert);
	}
	return 0;
}

static void on_socket(void *arg, uint32_t events)
{
	struct handshake *handshake = arg;
	socklen_t size = sizeof(int);
	int error = 0, wanted;

	if (events & EPOLLERR)
		getsockopt(handshake->fd, SOL_SOCKET, SO_ERROR, &error, &size);
	/* A server that hangs up is reported below, however early it does so. */
	if (error && error != EPIPE && error != ECONNRESET) {
		finish(handshake, strerror(error));
		return;
	}
	ERR_clear_error();
	wanted = SSL_get_error(handshake->ssl, SSL_connect(handshake->ssl));
	/* libcurl shares the queue of errors. */
	ERR_clear_error();
	if (wanted == SSL_ERROR_WANT_READ)
		loop_rewatch(handshake->loop, handshake->source, EPOLLIN);
	else if (wanted == SSL_ERROR_WANT_WRITE)
		loop_rewatch(handshake->loop, handshake->source, EPOLLOUT);
	else
		finish(handshake, "no TLS certificate was presented");
}

static int connect_socket(struct handshake *handshake, const char *ip, const char *port,
			  struct err *err)
{
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
				       .ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;

	if (getaddrinfo(ip, port, &hints, &found))
		return err_set(err, ERR_ENV, "not an IP address with a port");
	handshake->fd = socket(found->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (handshake->fd < 0 ||
	    (connect(handshake->fd, found->ai_addr, found->ai_addrlen) && errno != EINPROGRESS))
		err_set(err, ERR_ENV, "%s", strerror(errno));
	freeaddrinfo(found);
	return err->code;
}

static int prepare_tls(struct handshake *handshake, struct err *err)
{
	handshake->context = SSL_CTX_new(TLS_client_method());
	if (handshake->context) {
		SSL_CTX_set_verify(handshake->context, SSL_VERIFY_PEER, NULL);
		SSL_CTX_set_cert_verify_callback(handshake->context, on_chain, &handshake->result);
		handshake->ssl = SSL_new(handshake->context);
	}
	if (handshake->ssl && SSL_set_fd(handshake->ssl, handshake->fd))
		return 0;
	ERR_clear_error();
	return err_set(err, ERR_ENV, "libssl cannot begin a handshake");
}

struct handshake *handshake_begin(struct loop *loop, const char *ip, const char *port)
{
	struct handshake *handshake = mem_alloc(sizeof *handshake);
	struct err err = ERR_INIT;

	handshake->loop = loop;
	handshake->fd = -1;
	if (connect_socket(handshake, ip, port, &err) || prepare_tls(handshake, &err) ||
	    loop_watch(loop, handshake->fd, EPOLLOUT, on_socket, handshake, &handshake->source,
		       &err))
		finish(handshake, err.text);
	return handshake;
}

bool handshake_is_over(const struct handshake *handshake)
{
	return !handshake->source;
}

struct handshake_result handshake_end(struct handshake *handshake)
{
	struct handshake_result result;

	if (!handshake_is_over(handshake))
		finish(handshake, "timed out");
	result = handshake->result;
	SSL_free(handshake->ssl);
	SSL_CTX_free(handshake->context);
	if (handshake->fd >= 0)
		close(handshake->fd);
	free(handshake);
	return result;
}
