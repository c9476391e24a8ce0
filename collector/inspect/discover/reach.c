#include "collector/inspect/discover/reach.h"
#include "collector/cluster/identify.h"
#include "collector/plan/access.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/net/auth.h"
#include "lib/str.h"
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

/* Discovered addresses are often unreachable, and the waits add up. */
#define DISCOVERED_LIMIT_US (3 * US_PER_S)

/* ---- where a URL leads ----------------------------------------------------------------------- */

static struct addrinfo *resolve_url(const char *url)
{
	const struct addrinfo want = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	mem_auto char *host = address_host(url);
	mem_auto char *port = mem_printf("%d", address_port(url));

	if (getaddrinfo(host, port, &want, &found))
		found = NULL;
	return found;
}

bool reach_same_place(const char *url, const char *other)
{
	struct addrinfo *a = resolve_url(url), *b = resolve_url(other);
	bool same = strcmp(url, other) == 0;

	for (const struct addrinfo *x = a; x; x = x->ai_next)
		for (const struct addrinfo *y = b; y; y = y->ai_next)
			same |= x->ai_addrlen == y->ai_addrlen &&
				memcmp(x->ai_addr, y->ai_addr, x->ai_addrlen) == 0;
	if (a)
		freeaddrinfo(a);
	if (b)
		freeaddrinfo(b);
	return same;
}

/* ---- asking ---------------------------------------------------------------------------------- */

static const char *given_url(const struct reach *r, const char *name)
{
	const struct plan_host *host = plan_host_named(&r->plan->clusters.v[0], name);

	return host ? host->url : NULL;
}

int reach_check(const struct reach *r, const char *url, struct err *err)
{
	return plan_access_has_credentials(&r->plan->access) ? auth_check_url(url, err) : 0;
}

int reach_adopt_url(const struct reach *r, const char *url, struct plan_host *host, struct err *err)
{
	struct plan_host asked = {.url = mem_strdup(url)};
	bool is_given = str_same(url, given_url(r, host->name));
	int64_t limit_us = is_given ? IDENTIFY_LIMIT_US : DISCOVERED_LIMIT_US;

	if (reach_check(r, url, err) == 0 &&
	    identify_host(&asked, limit_us, r->loop, r->http, err) == 0 &&
	    strcmp(asked.name, host->name) != 0)
		err_set(err, ERR_ENV, "%s: this is node %s", url, asked.name);
	if (err->code) {
		plan_host_done(&asked);
	} else {
		plan_host_done(host);
		*host = asked;
	}
	return err->code;
}

/* Returns false after a failure. The first one stays in err. */
static bool try_url(const struct reach *r, const char *url, struct plan_host *host, struct err *err)
{
	struct err why = ERR_INIT;

	if (err->code == ERR_INTERRUPTED)
		return false;
	if (reach_adopt_url(r, url, host, &why) == 0) {
		*err = (struct err)ERR_INIT;
		return true;
	}
	if (why.code == ERR_INTERRUPTED)
		*err = why;
	err_set(err, why.code, "%s", why.text);
	return false;
}

/* Tries a name that this machine cannot resolve, together with the address. If that works, the pair
 * is added to r->addresses. */
static bool try_name(const struct reach *r, const char *name, const char *address,
		     struct plan_host *host, struct err *err)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
	struct plan_setting pair;
	struct reach attempt = *r; /* the name may lead elsewhere if this fails */
	mem_auto char *url = NULL;
	bool ok;

	if (!name[0] || name[strspn(name, letters)] || address_is_loopback(name) ||
	    http_open_like(r->http, &attempt.http, err))
		return false;
	http_add_address(attempt.http, name, address);
	url = mem_printf("https://%s:%d", name, address_port(host->url));
	pair = (struct plan_setting){mem_strdup(name), mem_strdup(address)};
	ok = try_url(&attempt, url, host, err); /* replaces the texts of host */
	if (ok) {
		http_add_address(r->http, pair.key, pair.value);
		vec_push(r->addresses, pair);
	} else {
		free(pair.key);
		free(pair.value);
	}
	http_close(attempt.http);
	return ok;
}

/* Tries what may be wrong with the node's own address: its certificate names the node only, or this
 * machine cannot resolve its name. */
static bool try_address(const struct reach *r, struct plan_host *host, struct err *err)
{
	mem_auto char *own = address_host(host->url), *url = NULL;
	const char *address = host->process.address;
	bool ok = false;

	if (address_is_ip(own) && address_is_tls(host->url)) {
		ok = try_name(r, host->name, own, host, err);
	} else if (!address_is_ip(own) && address && address_is_tls(host->url)) {
		ok = try_name(r, own, address, host, err);
	} else if (!address_is_ip(own) && address &&
		   !plan_access_has_credentials(&r->plan->access)) {
		/* Without TLS, nothing proves that the address is the name's, so no credentials go
		 * there. */
		url = mem_printf(strchr(address, ':') ? "http://[%s]:%d" : "http://%s:%d", address,
				 address_port(host->url));
		ok = try_url(r, url, host, err);
	}
	return ok;
}

/* ---- finding a URL --------------------------------------------------------------------------- */

int reach_node(const struct reach *r, struct plan_host *host, struct err *err)
{
	const char *given = given_url(r, host->name);

	/* Of two words for one place, people know the one that they gave. */
	if (given &&
	    (r->all_given || plan_address(r->plan, given) || reach_same_place(given, host->url)) &&
	    try_url(r, given, host, err))
		return 0;
	if (try_url(r, host->url, host, err) || try_address(r, host, err))
		return 0;
	/* The user's URL comes last, because it may be that of a load balancer. */
	if (given && try_url(r, given, host, err))
		return 0;
	return err->code;
}

/* Returns the user's URL for a pod if that will outlive the pod, as far as one can tell: the user
 * has listed all nodes, or the URL has the pod's name. Otherwise NULL. */
static const char *lasting_given_url(const struct reach *r, const char *pod)
{
	const char *given = given_url(r, pod);
	mem_auto char *host = given ? address_host(given) : NULL;

	return given && (r->all_given || str_starts(host, pod)) ? given : NULL;
}

/* The charts of Elastic and OpenSearch call the pod es-0 "es-0.es-headless". */
static char *name_in_charts(const char *pod)
{
	const char *dash = strrchr(pod, '-');
	size_t n = dash ? (size_t)(dash - pod) : strlen(pod);

	return mem_printf("%s.%.*s-headless", pod, (int)n, pod);
}

int reach_pod(const struct reach *r, struct plan_host *host, const char *name, struct err *err)
{
	const char *given = lasting_given_url(r, host->name);
	mem_auto char *published = address_host(host->url);

	if (given && try_url(r, given, host, err))
		return 0;
	if (address_is_ip(published)) {
		mem_auto char *guess = name_in_charts(host->name);
		char *url = mem_printf("%s://%s:%d", address_is_tls(host->url) ? "https" : "http",
				       name ? name : guess, address_port(host->url));

		free(host->url);
		host->url = url;
	}
	return try_url(r, host->url, host, err) ? 0 : err->code;
}
