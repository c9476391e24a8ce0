/* certificates: can the nodes still open connections to each other? Those that are open outlive an
 * expired certificate, so the cluster stays green until a node has to connect anew.
 *
 * Elasticsearch lists its certificates, but does not say which one is for transport. A handshake
 * with the transport port shows that, but leaves a warning in the log of the node. So it is made
 * only if the list is missing, as on OpenSearch, or would make rejoin refuse the drill. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_CERTIFICATES_H
#define REJOIN_COLLECTOR_PREFLIGHT_CERTIFICATES_H

#include "collector/preflight/inquiry.h"

/* A check of comeback.c. It needs REQUEST_NODES. */
void certificates_check(struct inquiry *inquiry);

#endif
