/* identify: finds out who the nodes are, in a cluster that is not the collector's own. */
#ifndef REJOIN_COLLECTOR_CLUSTER_IDENTIFY_H
#define REJOIN_COLLECTOR_CLUSTER_IDENTIFY_H

#include "collector/plan/plan.h"
#include "lib/clock.h"
#include "lib/net/http.h"

/* How long a node may take to respond at a URL that the user gave. */
#define IDENTIFY_LIMIT_US (10 * US_PER_S)

/* Asks the host for its name, and fills in name, master_eligible and process. ERR_ENV if it does
 * not answer like a node. */
int identify_host(struct plan_host *host, int64_t timeout_us, struct loop *loop, struct http *http,
		  struct err *err);

/* Asks every host of plan->clusters[cluster] for its name, and fills in name and master_eligible of
 * hosts.v[]. Runs the loop until all have answered. ERR_ENV if a host does not answer or two have
 * the same name. Of a large cluster, only the watched hosts stay: see watched_fit_plan. */
int identify_hosts(struct plan *plan, int cluster, struct loop *loop, struct http *http,
		   struct err *err);

/* Asks the hosts, whose names are known, for their processes anew (hosts.v[].process): each restart
 * makes another one. A node that does not answer, or has another name, has no process then, only
 * the name of its cluster. */
void identify_processes(struct plan *plan, int cluster, struct loop *loop, struct http *http);

/* Calls identify_hosts for every cluster that is present, and checks that as many nodes are
 * master-eligible as the plan says (else ERR_ENV). Does nothing if the driver makes the nodes
 * itself. */
int identify_clusters(struct plan *plan, struct loop *loop, struct http *http, struct err *err);

#endif
