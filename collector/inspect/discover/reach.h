/* reach: finds a URL at which a node itself answers from here.
 *
 * The user may have given the address of a load balancer, behind which other nodes answer once a
 * node is stopped. So the address that the node publishes comes first, unless the user gave one for
 * each node. A URL only counts if a node of the right name answers there. Credentials go nowhere
 * without auth_check_url.
 *
 * A container whose published port answers does not get here: see containers.h. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_REACH_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_REACH_H

#include "collector/plan/plan.h"
#include "lib/net/http.h"

struct reach {
	struct loop *loop;
	struct http *http;
	struct plan *plan;	  /* the user's hosts, with the names of those that answer */
	bool all_given;		  /* one of them leads to each node */
	plan_settings *addresses; /* gets what a URL needs of cluster.addresses */
};

/* ERR_ENV if credentials for this URL would cross the network unencrypted. */
int reach_check(const struct reach *r, const char *url, struct err *err);

/* Asks the node at url for its name, and if that is host->name, replaces *host by what
 * identify_host has found there. Otherwise ERR_ENV. */
int reach_adopt_url(const struct reach *r, const char *url, struct plan_host *host,
		    struct err *err);

/* Finds a URL for the host and puts it into host->url. Before, that is the URL that the node
 * publishes. ERR_ENV says why that one does not work. */
int reach_node(const struct reach *r, struct plan_host *host, struct err *err);

/* The same for a pod. Its IP address changes whenever it starts, so only names count. name is the
 * one that Kubernetes gives it; NULL: not known. On failure, host->url has that name, or else the
 * one that the charts of Elastic and OpenSearch give a pod. */
int reach_pod(const struct reach *r, struct plan_host *host, const char *name, struct err *err);

/* Do both URLs lead to the same address and port? */
bool reach_same_place(const char *url, const char *other);

#endif
