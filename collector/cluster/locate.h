/* locate: finds a node whose container or pod has another address than the plan says.
 *
 * A node keeps its URL, which the recording and its certificate know. Only where that URL leads is
 * changed, as by cluster.addresses. While a driver is open, it reports each move by itself
 * (DRIVER_MOVED). The other functions are for moves that no running rejoin has seen. They ask the
 * driver where a node may be, and believe it once the node answers there with its name. */
#ifndef REJOIN_COLLECTOR_CLUSTER_LOCATE_H
#define REJOIN_COLLECTOR_CLUSTER_LOCATE_H

#include "collector/driver/driver.h"
#include "lib/net/http.h"

/* Makes the URL of this host of the plan lead to address. Returns false if it did already. */
bool locate_follow(struct plan *plan, struct http *http, const struct plan_host *host,
		   const char *address);

/* Looks for each node of the plan that does not answer at its URL, and tells the user of those that
 * it finds. Their names need not be known. Does nothing if the plan's driver knows no addresses. */
void locate_nodes(struct plan *plan, struct loop *loop, struct http *http);
/* The same for one node whose name is known. driver need not be open. Returns false if the node
 * was not found, and another one answers at its URL. */
bool locate_node(struct plan *plan, struct http *http, struct driver *driver,
		 const struct plan_host *host);

/* Returns the IP address of each member by its name, as the node at url knows them. */
json_t *locate_ask_members(struct loop *loop, struct http *http, const char *url);

#endif
