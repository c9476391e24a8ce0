#include "collector/inspect/discover/reach.h"
#include "collector/cluster/identify.h"
#include "collector/driver/follow.h"
#include "collector/inspect/discover/security.h"
#include "collector/plan/access.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/net/auth.h"
#include "lib/str.h"
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

/* Discovered addresses are often unreachable, and the waits add up. A node that has accepted the
 * connection gets more time: at a user's first login, it has to hash the password. */
#define DISCOVERED_CONNECT_LIMIT_US (3 * US_PER_S)

/* ---- where a URL leads ----------------------------------------------------------------------- */

/* Returns a URL with the scheme and port of `like`. The caller frees it. */
static char *url_with_host(const char *like, const char *host)
{
	return mem_printf(strchr(host, ':') ? "%s://[%s]:%d" : "%s://%s:%d",
			  address_is_tls(like) ? "https" : "http", host, address_port(like));
}

static bool is_same_machine(const char *url, const char *other)
{
	plan_texts addresses = {0};
	bool is_same;

	follow_resolve(NULL, url, &addresses);
	is_same = follow_find_address(NULL, other, &addresses) >= 0;
	vec_free(&addresses);
	return is_same;
}

bool reach_same_place(const char *url, const char *other)
{
	if (str_same(url, other))
		return true;
	return address_port(url) == address_port(other) && is_same_machine(url, other);
}

static bool is_this_machine(const char *url)
{
	plan_texts addresses = {0};
	bool is_own;

	follow_resolve(NULL, url, &addresses);
	is_own = addresses.n > 0;
	vec_for (address, &addresses)
		is_own &= address_is_own(*address);
	vec_free(&addresses);
	return is_own;
}

bool reach_same_server(const char *url, const char *other)
{
	if (reach_same_place(url, other))
		return true;
	/* A server need not listen on every address of this machine. */
	return (address_is_loopback(url) || is_this_machine(url)) && is_this_machine(other) &&
	       security_has_same_certificate(url, other);
}

bool reach_is_name_of(const char *name, const struct plan_host *node)
{
	const char *address = node->process.address;
	mem_auto char *url = url_with_host(node->url, name);
	mem_auto char *address_url = address ? url_with_host(node->url, address) : NULL;

	return (address && is_same_machine(url, address_url)) || is_same_machine(url, node->url);
}

/* Returns the name that DNS or /etc/hosts has for an IP address, or NULL. The caller frees it. */
static char *name_of_address(const char *address)
{
	const struct addrinfo want = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	char name[NI_MAXHOST];
	bool has_name;

	if (getaddrinfo(address, NULL, &want, &found))
		return NULL;
	has_name = getnameinfo(found->ai_addr, found->ai_addrlen, name, sizeof name, NULL, 0,
			       NI_NAMEREQD) == 0;
	freeaddrinfo(found);
	return has_name ? mem_strdup(name) : NULL;
}

/* ---- the ways to a node ---------------------------------------------------------------------- */

enum way_kind {
	WAY_DIRECT,	  /* to the node's own address */
	WAY_PUBLISHED,	  /* a name that the node publishes, and that leads elsewhere or nowhere */
	WAY_OTHER,	  /* such as a forwarded port */
	WAY_MAYBE_SHARED, /* a URL of the user that may be that of a load balancer */
};

struct way {
	enum way_kind kind;
	char *url;
	char *address; /* of its host; NULL: this machine resolves that */
};

/* The search for one node. */
struct search {
	const struct reach *r;
	const struct reach_node *nodes; /* all of them */
	size_t n_nodes;
	const struct reach_node *node;
	const char *given; /* the user's URL at which it has answered; NULL: none */
	VEC(struct way) ways;
};

static void add_way(struct search *s, enum way_kind kind, const char *url, const char *address)
{
	vec_for (way, &s->ways)
		if (str_same(way->url, url) && str_same(way->address, address))
			return;
	vec_push(&s->ways, (struct way){kind, mem_strdup(url), mem_strdup(address)});
}

static void add_host(struct search *s, enum way_kind kind, const char *host, const char *address)
{
	mem_auto char *url = url_with_host(s->node->listed->url, host);

	add_way(s, kind, url, address);
}

/* A name that is only a guess must resolve to the node's address. name may be NULL. */
static void add_guess(struct search *s, const char *name)
{
	if (name && address_is_name(name) && reach_is_name_of(name, s->node->listed))
		add_host(s, WAY_DIRECT, name, NULL);
}

/* Returns what follows the node's name in the URL's host: "" or ".example.com". Returns NULL if the
 * host is not named after the node. The caller frees it. */
static char *domain_after_node(const char *url, const char *node)
{
	mem_auto char *host = address_host(url);

	if (!str_starts(host, node) || !strchr(".", host[strlen(node)]))
		return NULL;
	return mem_strdup(host + strlen(node));
}

/* Has the user meant the given URL for this node alone? */
static bool is_given_for_node(const struct search *s)
{
	mem_auto char *domain = domain_after_node(s->given, s->node->listed->name);

	if (s->r->all_given || domain)
		return true;
	/* For pods, the name in cluster.addresses is usually that of their Service. */
	return s->r->hosting != HOSTING_PODS && plan_address(s->r->plan, s->given);
}

/* The name of a headless Service, or one for round-robin DNS, also leads to other nodes. */
static bool is_given_name_of_node(const struct search *s)
{
	mem_auto char *host = address_host(s->given);

	if (address_is_ip(host) || !reach_same_place(s->given, s->node->listed->url))
		return false;
	for (size_t i = 0; i < s->n_nodes; i++)
		if (&s->nodes[i] != s->node && reach_same_place(s->given, s->nodes[i].listed->url))
			return false;
	return true;
}

/* If the user calls the node es1 "es1.example.com", then es2 is likely in that domain, too. */
static void add_names_like_given(struct search *s)
{
	vec_for (host, &s->r->plan->clusters.v[0].hosts) {
		mem_auto char *domain =
			host->name ? domain_after_node(host->url, host->name) : NULL;
		mem_auto char *name =
			domain ? mem_printf("%s%s", s->node->listed->name, domain) : NULL;

		add_guess(s, name);
	}
}

/* published is the host of the URL that the node publishes, and address its IP address or NULL. */
static void add_names(struct search *s, const char *published, const char *address)
{
	const struct plan_host *listed = s->node->listed;
	bool is_remote = address && !address_is_loopback(address) && !str_same(address, "::1");

	if (is_remote)
		add_names_like_given(s);
	if (!address_is_ip(published))
		add_way(s, WAY_PUBLISHED, listed->url, NULL);
	if (s->node->pod_name)
		add_host(s, WAY_OTHER, s->node->pod_name, NULL);
	if (is_remote)
		add_guess(s, listed->name);
	/* The name of a container's or pod's address changes with that address. */
	if (is_remote && s->r->hosting == HOSTING_SERVICES) {
		mem_auto char *machine = name_of_address(address);

		add_guess(s, machine);
	}
}

/* A certificate may have a name that this machine cannot resolve. */
static void add_name_at_address(struct search *s, const char *name, const char *address)
{
	if (address_is_tls(s->node->listed->url) && address_is_name(name) &&
	    !address_is_loopback(name))
		add_host(s, WAY_DIRECT, name, address);
}

static void add_address(struct search *s, const char *published, const char *address)
{
	const struct plan_host *listed = s->node->listed;

	/* Without TLS, nothing proves that the address is the name's, so no credentials go there.
	 */
	if (!address_is_ip(published) && !address_is_tls(listed->url) &&
	    plan_access_has_credentials(&s->r->plan->access))
		return;
	add_name_at_address(s, published, address);
	add_host(s, WAY_DIRECT, address, NULL);
	add_name_at_address(s, listed->name, address);
}

/* Lists the ways in the order in which they are tried. */
static void list_ways(struct search *s)
{
	const struct plan_host *listed = s->node->listed;
	mem_auto char *published = address_host(listed->url);
	const char *address = address_is_ip(published) ? published : listed->process.address;

	if (s->given && is_given_for_node(s))
		add_way(s, WAY_OTHER, s->given, NULL);
	vec_for (url, &s->node->port_urls)
		add_way(s, WAY_OTHER, *url, NULL);
	if (s->given && is_given_name_of_node(s))
		add_way(s, WAY_DIRECT, s->given, NULL);
	add_names(s, published, address);
	if (address)
		add_address(s, published, address);
	if (s->given)
		add_way(s, WAY_MAYBE_SHARED, s->given, NULL);
}

/* ---- asking ---------------------------------------------------------------------------------- */

int reach_check(const struct reach *r, const char *url, struct err *err)
{
	return plan_access_has_credentials(&r->plan->access) ? auth_check_url(url, err) : 0;
}

/* Asks on a new connection who is there. ERR_ENV unless that is the node. Call plan_host_done after
 * a failure too. */
static int ask_way(const struct search *s, const struct way *way, struct plan_host *ret_host,
		   struct err *err)
{
	const struct reach *r = s->r;
	mem_auto char *host = address_host(way->url);
	struct http *http = NULL;

	*ret_host = (struct plan_host){.url = mem_strdup(way->url)};
	if (reach_check(r, way->url, err) || http_open_like(r->http, &http, err))
		return err->code;
	if (way->address)
		http_add_address(http, host, way->address);
	if (!str_same(way->url, s->given))
		http_set_connect_timeout(http, DISCOVERED_CONNECT_LIMIT_US);
	if (identify_host(ret_host, IDENTIFY_LIMIT_US, r->loop, http, err) == 0 &&
	    !str_same(ret_host->name, s->node->listed->name))
		err_set(err, ERR_ENV, "%s: this is node %s", way->url, ret_host->name);
	http_close(http);
	return err->code;
}

static int try_way(const struct search *s, const struct way *way, struct reach_result *result,
		   struct err *err)
{
	/* A load balancer does not pick the same node twice in a row. */
	int n_asks = way->kind == WAY_MAYBE_SHARED ? 2 : 1;

	for (int i = 0; i < n_asks && !err->code; i++) {
		reach_result_done(result);
		ask_way(s, way, &result->host, err);
	}
	if (err->code)
		reach_result_done(result);
	else
		result->address = mem_strdup(way->address);
	return err->code;
}

/* Of several failures, the user needs to hear of a certificate, or else of the node's address. */
static bool tells_more(const struct way *way, const struct err *why, const struct err *known)
{
	if (known->cause == FAILURE_OTHER_NAME)
		return false;
	return why->cause == FAILURE_OTHER_NAME || way->kind == WAY_DIRECT ||
	       way->kind == WAY_PUBLISHED;
}

static void try_ways(const struct search *s, struct reach_result *result)
{
	bool is_address_dead = false;
	struct err known = ERR_INIT;

	vec_for (way, &s->ways) {
		struct err why = ERR_INIT;

		if (way->kind == WAY_DIRECT && is_address_dead)
			continue;
		if (try_way(s, way, result, &why) == 0 || loop_interrupted(s->r->loop))
			return;
		if (!known.code || tells_more(way, &why, &known))
			known = why;
		/* Another name for that address would only wait just as long. */
		if (way->kind == WAY_DIRECT &&
		    (why.cause == FAILURE_NO_CONNECTION || why.cause == FAILURE_TIMEOUT))
			is_address_dead = true;
	}
	result->why = known;
}

void reach_result_done(struct reach_result *result)
{
	plan_host_done(&result->host);
	free(result->address);
	*result = (struct reach_result){0};
}

/* ---- all nodes ------------------------------------------------------------------------------- */

/* Returns how many nodes were reached. */
static size_t try_nodes(const struct reach *r, const struct reach_node *nodes, size_t n,
			struct reach_result *ret_results)
{
	size_t n_reached = 0;

	for (size_t i = 0; i < n && !loop_interrupted(r->loop); i++) {
		const struct plan_host *given =
			plan_host_named(&r->plan->clusters.v[0], nodes[i].listed->name);
		struct search s = {.r = r,
				   .nodes = nodes,
				   .n_nodes = n,
				   .node = &nodes[i],
				   .given = given ? given->url : NULL};

		list_ways(&s);
		try_ways(&s, &ret_results[i]);
		vec_for (way, &s.ways) {
			free(way->url);
			free(way->address);
		}
		vec_done(&s.ways);
		if (ret_results[i].host.url)
			n_reached++;
		else if (nodes[i].is_needed)
			break;
	}
	return n_reached;
}

static bool has_other_name(const struct reach_result *results, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (results[i].why.cause == FAILURE_OTHER_NAME)
			return true;
	return false;
}

char *reach_nodes(const struct reach *r, const struct reach_node *nodes, size_t n,
		  struct reach_result *ret_results)
{
	size_t n_reached = try_nodes(r, nodes, n, ret_results);
	mem_auto struct reach_result *results = NULL;
	mem_auto char *name = NULL;
	bool is_better;

	if (!has_other_name(ret_results, n) || r->plan->access.server_name ||
	    loop_interrupted(r->loop))
		return NULL;
	/* The user has trusted the certificate at r->from, and so whoever can prove its name. */
	name = security_trusted_name(&r->plan->access, r->from);
	if (!name)
		return NULL;
	results = mem_alloc(n * sizeof *results);
	http_set_server_name(r->http, name);
	is_better = try_nodes(r, nodes, n, results) > n_reached;
	for (size_t i = 0; i < n; i++) {
		reach_result_done(is_better ? &ret_results[i] : &results[i]);
		if (is_better)
			ret_results[i] = results[i];
	}
	return is_better ? mem_strdup(name) : NULL;
}
