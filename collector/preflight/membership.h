/* membership: would a node find its cluster again and be let in, can another take over, and
 * would the cluster then accept changes? */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_MEMBERSHIP_H
#define REJOIN_COLLECTOR_PREFLIGHT_MEMBERSHIP_H

#include "collector/preflight/inquiry.h"

/* Checks of comeback.c. These need REQUEST_NODES. */
void membership_check_seeds(struct inquiry *inquiry);
void membership_check_bootstrap(struct inquiry *inquiry);
void membership_check_versions(struct inquiry *inquiry);
void membership_check_successor(struct inquiry *inquiry);
/* This one needs REQUEST_BLOCKS. */
void membership_check_read_only(struct inquiry *inquiry);

#endif
