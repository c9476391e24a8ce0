/* Determines why a request got no response. */
#include "lib/crypto/cert.h"
#include "lib/net/http_impl.h"
#include <string.h>

/* libcurl has no code for these causes, and passes on the text of OpenSSL or the system. The first
 * row that matches counts. */
static const struct {
	const char *text;
	enum failure_cause cause;
} signs[] = {
	/* Servers send one of several alerts. With TLS 1.2, it may be a mere handshake failure. */
	{"alert certificate", FAILURE_CLIENT_CERT},
	{"alert bad certificate", FAILURE_CLIENT_CERT},
	{"alert unknown ca", FAILURE_CLIENT_CERT},
	{"alert handshake failure", FAILURE_CLIENT_CERT},
	{"wrong version number", FAILURE_NOT_TLS},
	{"packet length too long", FAILURE_NOT_TLS}, /* OpenSSL 3.2 */
	{"reset by peer", FAILURE_RESET},
	{"SSL_ERROR_SYSCALL", FAILURE_RESET},
	{"unexpected eof", FAILURE_RESET},
};

static enum failure_cause failure_in_message(const char *message)
{
	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strstr(message, signs[i].text))
			return signs[i].cause;
	return FAILURE_NONE;
}

static enum failure_cause failure_of_certificate(CURL *easy, const char *message)
{
	long result = 0;

	/* libcurl compares the name itself, so OpenSSL's result says nothing about it. */
	if (strstr(message, "certificate subject name"))
		return FAILURE_OTHER_NAME;
	curl_easy_getinfo(easy, CURLINFO_SSL_VERIFYRESULT, &result);
	return cert_failure_of(result);
}

enum failure_cause http_failure_of(CURL *easy, CURLcode code, const char *message)
{
	switch (code) {
	case CURLE_COULDNT_RESOLVE_HOST:
		return FAILURE_UNKNOWN_HOST;
	case CURLE_COULDNT_CONNECT:
		return FAILURE_NO_CONNECTION;
	case CURLE_OPERATION_TIMEDOUT:
		return FAILURE_TIMEOUT;
	case CURLE_GOT_NOTHING:
		return FAILURE_EMPTY_REPLY;
	case CURLE_UNSUPPORTED_PROTOCOL: /* A response without a status line counts as HTTP/0.9. */
	case CURLE_WEIRD_SERVER_REPLY:
		return FAILURE_NOT_HTTP;
	case CURLE_PEER_FAILED_VERIFICATION:
		return failure_of_certificate(easy, message);
	case CURLE_SSL_PINNEDPUBKEYNOTMATCH:
		return FAILURE_CERTIFICATE;
	case CURLE_SSL_CLIENTCERT:
		return FAILURE_CLIENT_CERT;
	case CURLE_SSL_CONNECT_ERROR:
	case CURLE_SEND_ERROR:
	case CURLE_RECV_ERROR:
		return failure_in_message(message);
	default:
		return FAILURE_NONE;
	}
}
