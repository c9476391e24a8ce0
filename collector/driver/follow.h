/* follow: for drivers whose nodes may come back at another address. */
#ifndef REJOIN_COLLECTOR_DRIVER_FOLLOW_H
#define REJOIN_COLLECTOR_DRIVER_FOLLOW_H

#include "collector/driver/driver.h"

/* Adds the IP addresses that a URL leads to. plan has cluster.addresses, and may be NULL. */
void follow_resolve(const struct plan *plan, const char *url, plan_texts *ret_addresses);
/* Returns the index of the address that the URL leads to, and must go on leading to; -1: it leads
 * to none of them. */
int follow_find_address(const struct plan *plan, const char *url, const plan_texts *addresses);
/* Reports DRIVER_MOVED, unless followed is -1. followed is what follow_find_address has returned
 * for the node's earlier addresses. There must be at least one now. The node did not run there
 * before since_us. */
void follow_report(struct driver *driver, int node, int followed, const plan_texts *addresses,
		   int64_t since_us);

#endif
