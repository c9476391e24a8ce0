/* reach: finds a URL at which each node itself answers from here, on a host, in a container or in a
 * pod. It tries the ways of list_ways in their order: names first, because they outlive addresses
 * and are what certificates and ssh know, and then the node's address.
 *
 * A URL only counts if a node of the right name answers there. Credentials go nowhere without
 * auth_check_url, and to no server whose certificate was not accepted. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_REACH_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_REACH_H

#include "collector/driver/driver.h"
#include "lib/net/http.h"

struct reach {
	struct loop *loop;
	struct http *http;
	struct plan *plan; /* the user's hosts, with the names of those that answer */
	const char *from;  /* the first of them that answered */
	bool all_given;	   /* one of them leads to each node */
	enum hosting hosting;
};

/* What is known of a node before it is asked. */
struct reach_node {
	const struct plan_host *listed; /* with the URL that it publishes */
	plan_texts port_urls;		/* of the ports that its container publishes */
	char *pod_name;			/* in DNS; NULL: not known */
	bool is_needed;			/* if it is not reached, the nodes after it are not tried */
};

struct reach_result {
	struct plan_host host; /* what answered; its url is NULL if the node was not reached */
	char *address;	       /* that the URL needs in cluster.addresses; NULL: none */
	struct err why;	       /* it was not reached; no error if it was not tried */
};

/* Fills in a result for each of the n nodes. If their certificates do not name them, but have a
 * name of the certificate at r->from, returns that name for cluster.tls.server_name, and the caller
 * frees it. Otherwise returns NULL. */
char *reach_nodes(const struct reach *r, const struct reach_node *nodes, size_t n,
		  struct reach_result *ret_results);
void reach_result_done(struct reach_result *result);

/* ERR_ENV if credentials for this URL would cross the network unencrypted. */
int reach_check(const struct reach *r, const char *url, struct err *err);

/* Do both URLs lead to the same address and port? */
bool reach_same_place(const char *url, const char *other);
/* The same, or to two addresses of this machine with the same TLS server, which it connects to. */
bool reach_same_server(const char *url, const char *other);
/* Does the host name resolve to the node's own address, or to that of its URL? */
bool reach_is_name_of(const char *name, const struct plan_host *node);

#endif
