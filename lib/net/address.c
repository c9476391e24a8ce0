#include "lib/net/address.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <arpa/inet.h>
#include <ctype.h>
#include <curl/curl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- URLs ------------------------------------------------------------------------------------ */

const char *address_after_scheme(const char *url)
{
	const char *mark = strstr(url, "://");

	return mark ? mark + strlen("://") : url;
}

bool address_has_scheme(const char *url)
{
	return address_after_scheme(url) != url;
}

bool address_is_tls(const char *url)
{
	return str_starts(url, "https://");
}

const char *address_path(const char *url)
{
	const char *host = address_after_scheme(url);

	return host + strcspn(host, "/?#");
}

/* Returns a copy of the host with which text begins. *ret_rest gets what follows it. */
static char *cut_host(const char *text, const char **ret_rest)
{
	size_t n;

	if (*text == '[') {
		text++;
		n = strcspn(text, "]");
		*ret_rest = text + n + strspn(text + n, "]");
	} else {
		n = strcspn(text, ": ");
		*ret_rest = text + n;
	}
	return mem_strndup(text, n);
}

char *address_host(const char *url)
{
	const char *rest;

	return cut_host(address_after_scheme(url), &rest);
}

/* Returns a part of the URL as libcurl reads it, or NULL if it refuses the URL. The path is left
 * out, as it is in a request (see http_call_set_url). The caller frees it. */
static char *parse_part(const char *url, CURLUPart which)
{
	mem_auto char *base = mem_strndup(url, (size_t)(address_path(url) - url));
	CURLU *parsed = curl_url();
	char *part = NULL, *copy;

	if (!parsed)
		abort(); /* it only fails if memory ran out */
	if (!curl_url_set(parsed, CURLUPART_URL, base,
			  CURLU_DEFAULT_SCHEME | CURLU_NON_SUPPORT_SCHEME))
		curl_url_get(parsed, which, &part, CURLU_DEFAULT_PORT);
	copy = mem_strdup(part);
	curl_free(part);
	curl_url_cleanup(parsed);
	return copy;
}

int address_port(const char *url)
{
	mem_auto char *port = parse_part(url, CURLUPART_PORT);

	return port ? (int)strtol(port, NULL, 10) : 0;
}

bool address_is_loopback(const char *url)
{
	mem_auto char *host = parse_part(url, CURLUPART_HOST);
	const char *written = address_after_scheme(url);
	struct in_addr v4;

	if (!host)
		return false;
	/* Credentials depend on this, so a spelling that libcurl had to interpret does not count.
	 */
	if (!str_starts(written, host) || !strchr(":/?#", written[strlen(host)]))
		return false;
	if (str_same(host, "localhost") || str_same(host, "[::1]"))
		return true;
	return inet_pton(AF_INET, host, &v4) == 1 && ntohl(v4.s_addr) >> 24 == IN_LOOPBACKNET;
}

/* ---- what nodes say of their addresses ------------------------------------------------------- */

bool address_read_endpoint(const char *text, struct address_endpoint *ret_endpoint)
{
	mem_auto char *host = NULL;
	const char *rest;

	if (!text)
		return false;
	if (strchr(text, '/'))
		text = strchr(text, '/') + 1;
	host = cut_host(text + strspn(text, " "), &rest);
	str_format(ret_endpoint->host, sizeof ret_endpoint->host, "%s", host);
	ret_endpoint->port = *rest == ':' ? strtol(rest + 1, NULL, 10) : 0;
	return *host != '\0';
}

void address_normalize_endpoint(struct address_endpoint *endpoint)
{
	char *host = endpoint->host;
	struct in6_addr v6;
	struct in_addr v4;

	for (char *c = host; *c; c++)
		*c = (char)tolower((unsigned char)*c);
	if (inet_aton(host, &v4))
		inet_ntop(AF_INET, &v4, host, sizeof endpoint->host);
	if (inet_pton(AF_INET6, host, &v6) != 1)
		return;
	if (IN6_IS_ADDR_V4MAPPED(&v6))
		inet_ntop(AF_INET, &v6.s6_addr[sizeof v6 - sizeof v4], host, sizeof endpoint->host);
	else
		inet_ntop(AF_INET6, &v6, host, sizeof endpoint->host);
}

bool address_endpoint_is_loopback(const struct address_endpoint *endpoint)
{
	const char *host = endpoint->host;

	return str_starts(host, "127.") || str_same(host, "::1") || str_same(host, "localhost");
}

/* ---- IP addresses ---------------------------------------------------------------------------- */

bool address_is_name(const char *host)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";

	return host[0] && !strchr(".-", host[0]) && !host[strspn(host, letters)] &&
	       !address_is_ip(host);
}

bool address_is_ip(const char *host)
{
	unsigned char address[sizeof(struct in6_addr)];

	return inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
}

static bool is_same(const struct sockaddr *a, const struct sockaddr *b)
{
	if (!b || a->sa_family != b->sa_family)
		return false;
	if (a->sa_family == AF_INET6)
		return memcmp(&((const struct sockaddr_in6 *)a)->sin6_addr,
			      &((const struct sockaddr_in6 *)b)->sin6_addr,
			      sizeof(struct in6_addr)) == 0;
	return ((const struct sockaddr_in *)a)->sin_addr.s_addr ==
	       ((const struct sockaddr_in *)b)->sin_addr.s_addr;
}

/* Does the address lead to this machine, whichever addresses its interfaces have? */
static bool is_always_own(const struct sockaddr *address)
{
	const struct sockaddr_in *v4 = (const struct sockaddr_in *)address;

	if (address->sa_family == AF_INET6)
		return IN6_IS_ADDR_UNSPECIFIED(&((const struct sockaddr_in6 *)address)->sin6_addr);
	return v4->sin_addr.s_addr == INADDR_ANY ||
	       ntohl(v4->sin_addr.s_addr) >> 24 == IN_LOOPBACKNET;
}

/* Trying to bind to the address would not tell: with net.ipv4.ip_nonlocal_bind, any will do. */
bool address_is_own(const char *address)
{
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_DGRAM};
	struct addrinfo *found = NULL;
	struct ifaddrs *all = NULL;
	bool is_own;

	if (!address || getaddrinfo(address, NULL, &hints, &found))
		return false;
	is_own = is_always_own(found->ai_addr);
	if (!is_own && getifaddrs(&all) == 0)
		for (const struct ifaddrs *one = all; one && !is_own; one = one->ifa_next)
			is_own = is_same(found->ai_addr, one->ifa_addr);
	if (all)
		freeifaddrs(all);
	freeaddrinfo(found);
	return is_own;
}
