/* shards: would a node that was away get its replicas back? The cluster allocates them anew, by
 * rules that did not matter as long as they stayed where they were. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_SHARDS_H
#define REJOIN_COLLECTOR_PREFLIGHT_SHARDS_H

#include "collector/preflight/inquiry.h"

/* Checks of comeback.c. */
void shards_check_allocation(struct inquiry *inquiry); /* needs REQUEST_SETTINGS */
void shards_check_disks(struct inquiry *inquiry);      /* needs REQUEST_DISKS */
void shards_check_shutdowns(struct inquiry *inquiry);

#endif
