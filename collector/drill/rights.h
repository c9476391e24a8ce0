/* rights: what the credentials of a drill must be allowed to do, in the words of each product.
 *
 * Elasticsearch with security reports what credentials may do. OpenSearch does not, so its lines
 * only name what is needed. docs/credentials.md has roles that grant all of it. The cluster's hosts
 * must have been identified, and s->http must have its credentials. */
#ifndef REJOIN_COLLECTOR_DRILL_RIGHTS_H
#define REJOIN_COLLECTOR_DRILL_RIGHTS_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

#define RIGHTS_OWN_INDICES "rejoin-drill-*"

/* Adds lines about all that the plan needs, except the index of probe.search. */
void rights_check(const struct session *s, const struct plan_cluster *cluster, ready_lines *lines);
/* Adds a line about the index that probe.search creates if the plan names none. */
void rights_check_search_index(const struct session *s, const struct plan_cluster *cluster,
			       ready_lines *lines);

#endif
