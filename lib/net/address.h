/* address: takes URLs and addresses apart, and knows which of them are this machine's.
 *
 * Where a request would go is asked of libcurl's parser, since libcurl sends it. Texts are returned
 * as they were written, which that parser cannot do: it makes 127.0.0.1 of 127.1, and tells nothing
 * about a URL that it refuses. Messages, ssh and cluster.addresses need the user's spelling. */
#ifndef REJOIN_LIB_NET_ADDRESS_H
#define REJOIN_LIB_NET_ADDRESS_H

#include <stddef.h>

/* Returns what follows "://", or all of a text that has no scheme. */
const char *address_after_scheme(const char *url);
bool address_has_scheme(const char *url);
bool address_is_tls(const char *url);
/* Returns what follows host and port: "/_nodes?x", or "". */
const char *address_path(const char *url);
/* Returns the host without brackets: "::1" of "http://[::1]:9200". url has no path. The caller
 * frees it. */
char *address_host(const char *url);
/* Returns the port of the URL, or that of its scheme. 0 if libcurl refuses the URL. */
int address_port(const char *url);
/* Is the host of a URL, or a host by itself, written as localhost, 127.x.y.z or [::1]? The whole
 * name counts: 127.example.com is not loopback. */
bool address_is_loopback(const char *url);

/* A host and a port, as the nodes write them. */
struct address_endpoint {
	char host[256]; /* without brackets */
	long port;	/* 0: none is given */
};
/* Reads "10.0.0.1:9300", "[::1]:9300", "es1" or "es1/10.0.0.1:9300". False for NULL. */
bool address_read_endpoint(const char *text, struct address_endpoint *ret_endpoint);
/* Rewrites the host so that equal hosts have equal texts: "0:0:0:0:0:0:0:1" becomes "::1", "127.1"
 * and "::ffff:127.0.0.1" become "127.0.0.1", and names get lower case. It resolves no name. */
void address_normalize_endpoint(struct address_endpoint *endpoint);
bool address_endpoint_is_loopback(const struct address_endpoint *endpoint);

/* Can it be a host name? It has letters, digits and ".-_", and begins with neither dot nor dash. */
bool address_is_name(const char *host);
/* Is it the number of an IPv4 or IPv6 address, without brackets? */
bool address_is_ip(const char *host);

/* Does this machine have the IP address, such as "10.0.0.1" or "::1"? False for NULL and for names.
 */
bool address_is_own(const char *address);

#endif
