/* outage: the times since the fault in which the whole cluster had no master. An outage begins when
 * a survivor answers but no node that answers names a master. It lasts until one does. */
#ifndef REJOIN_SCHEMA_TRACK_OUTAGE_H
#define REJOIN_SCHEMA_TRACK_OUTAGE_H

#include "schema/track/state.h"

/* Call this after every poll since the fault. at is the time since that node's last view. */
void outage_note_poll(struct track *t, struct interval at);

bool outage_is_open(const struct track *t);
/* Returns a node that shows that there is no outage; NULL: none does. */
const struct track_node *outage_node_with_master(const struct track *t);

/* Adds the outages that began after the cluster had recovered from the fault. usable_us is when it
 * accepted a change again, or TRACK_NEVER. */
void outage_find_later(const struct track *t, int64_t usable_us, master_gaps *ret_outages);

#endif
