/* members: lists the nodes of a running cluster, and notices if one is missing. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_MEMBERS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_MEMBERS_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Asks the node at r->from for all nodes. Fills in cluster, product, version, n_eligible,
 * signs and hosts, which are sorted by name and have the URLs that the nodes publish, if any.
 * ret_missing gets ERR_ENV if a node that votes is not in the list. Its text names the drill that
 * may have stopped it. */
int members_list(const struct reach *r, struct survey *found, struct err *ret_missing,
		 struct err *err);

#endif
